"""Third-party apps, and the access that users gave them. Secrets are stored as digests."""

from typing import ClassVar

from django.db import models
from django.db.models import Q

from accounts.models.users import User
from common.ids import parse_id

MAX_APP_NAME_LENGTH = 60


class App(models.Model):
    """A registered app. Anybody can register any name, and most apps register once per device."""

    id = models.BigIntegerField(primary_key=True)
    client_id = models.CharField(max_length=64, unique=True)
    secret_digest = models.CharField(max_length=64)
    name = models.CharField(max_length=MAX_APP_NAME_LENGTH)
    website = models.TextField(blank=True)
    redirect_uris = models.JSONField()
    # the widest scopes that it may request: names from `common.tokens.scopes`, separated by spaces
    scope = models.TextField()
    # True once a token has been issued. Such an app is never pruned, because clients store their
    # credentials and do not register again. It stays false for a bot's app, which ends with its
    # only grant.
    was_used = models.BooleanField(default=False)

    class Meta:
        indexes: ClassVar = [
            models.Index(fields=["id"], condition=Q(was_used=False), name="accounts_app_unused"),
        ]

    def __str__(self) -> str:
        return self.name


class AppCode(models.Model):
    """An OAuth authorization code: a user's consent, until the app exchanges it for a token."""

    digest = models.CharField(max_length=64, primary_key=True)
    app = models.ForeignKey(App, models.DO_NOTHING, "+", db_constraint=False, db_index=False)
    user = models.ForeignKey(User, models.DO_NOTHING, "+", db_constraint=False, db_index=False)
    epoch = models.IntegerField()
    scope = models.TextField()
    redirect_uri = models.TextField()
    # PKCE's S256 challenge, or empty
    code_challenge = models.CharField(max_length=128, blank=True)
    expires_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return f"a code for app {self.app_id}"


class Grant(models.Model):
    """An app's token. It is valid while the row exists and the user's epoch matches."""

    id = models.BigIntegerField(primary_key=True)
    digest = models.CharField(max_length=64, unique=True)
    app = models.ForeignKey(App, models.DO_NOTHING, "+", db_constraint=False, db_index=False)
    # null for a token of the app itself, which reads anonymously and can register accounts
    user = models.ForeignKey(
        User, models.DO_NOTHING, "+", null=True, db_constraint=False, db_index=False
    )
    epoch = models.IntegerField()
    scope = models.TextField()
    # accurate to about an hour
    used_at = models.DateTimeField()
    # the digest of the code and the PKCE verifier that the token was issued for, or empty
    code_digest = models.CharField(max_length=64, blank=True, db_default="")

    class Meta:
        indexes: ClassVar = [
            models.Index(fields=["user", "-id"], name="accounts_grant_of"),
            models.Index(fields=["app"], condition=Q(user=None), name="accounts_grant_of_app"),
        ]

    def __str__(self) -> str:
        return f"grant {self.id} to app {self.app_id}"

    @property
    def family(self) -> str:
        """The `family` claim of the access tokens with which a gateway acts for the app."""
        return f"grant{self.id}"

    @staticmethod
    def find_id_of(family: str) -> int | None:
        """Returns the id of a token family's grant, or None if the family belongs to a log-in."""
        return parse_id(family.removeprefix("grant")) if family.startswith("grant") else None
