"""The descriptions of sessions, and log-ins that are in progress."""

from typing import ClassVar

from django.db import models
from django.utils import timezone


class Method(models.TextChoices):
    """How a session began. If the user gave a second factor, it names that factor."""

    PASSWORD = "password"  # noqa: S105 the name of a method
    REGISTRATION = "registration"
    RESET_LINK = "reset_link"
    PASSWORD_LINK = "password_link"  # noqa: S105 the name of a method
    SSO = "sso"
    AUTHENTICATOR = "authenticator"
    PASSKEY = "passkey"
    RECOVERY_CODE = "recovery_code"
    UNKNOWN = "unknown"  # an older version began the session


FACTOR_METHODS = (Method.AUTHENTICATOR, Method.PASSKEY, Method.RECOVERY_CODE)


class Login(models.Model):
    """Describes one family of tokens.

    It never makes a token valid. A family without a row works, and gets one at its next refresh.
    """

    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField()
    family = models.CharField(max_length=64, unique=True)
    # the session has ended if the user's `session_epoch` differs
    epoch = models.IntegerField()
    # such as "Firefox on Linux"; empty if it is unknown
    device = models.TextField(blank=True)
    # a value of `Method`
    method = models.CharField(max_length=20)
    started_at = models.DateTimeField(default=timezone.now)
    # when the newest tokens were issued
    used_at = models.DateTimeField(default=timezone.now, db_index=True)
    # when the user last logged in or repeated the log-in in this session
    confirmed_at = models.DateTimeField(null=True)
    # when that last included a second factor
    factor_at = models.DateTimeField(null=True)

    class Meta:
        indexes: ClassVar = [
            models.Index(fields=["user_id", "epoch", "-id"], name="accounts_login_user"),
            # This index finds the sessions that must repeat their log-in when a factor is removed.
            models.Index(
                fields=["user_id", "epoch"],
                condition=models.Q(factor_at__isnull=False),
                name="accounts_login_with_factor",
            ),
        ]

    def __str__(self) -> str:
        return f"session {self.id}"


class Step(models.TextChoices):
    SECOND_FACTOR = "second_factor"  # the password was right, or the provider has vouched
    USE_PASSKEY = "use_passkey"
    ADD_PASSKEY = "add_passkey"
    PROVIDER = "provider"  # the browser is at the provider of single sign-on
    NEW_IDENTITY = "new_identity"  # the person chooses between a new account and an existing one


class PendingLogin(models.Model):
    """A step that waits for the browser. Only the request that deletes the row may finish it."""

    # the digest of a cookie's secret, or of the challenge that a passkey signs
    digest = models.CharField(primary_key=True, max_length=64)
    # a value of `Step`
    step = models.CharField(max_length=20)
    # The user and their session epoch. They are null until a passkey tells who logs in.
    user_id = models.BigIntegerField(null=True)
    epoch = models.IntegerField(null=True)
    # the facts that single sign-on passes on to the next step
    details = models.JSONField(null=True)
    expires_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return self.step
