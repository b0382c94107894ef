"""Third-party apps, and the access that users gave them. Secrets are stored as digests."""

from typing import ClassVar

from django.db import models
from django.db.models import Q

from accounts.models.users import User
from common.ids import parse_id

MAX_APP_NAME_LENGTH = 60


class App(models.Model):
    """A registration. Anybody can make one under any name, and most apps make one per device."""

    id = models.BigIntegerField(primary_key=True)
    client_id = models.CharField(max_length=64, unique=True)
    secret_digest = models.CharField(max_length=64)
    name = models.CharField(max_length=MAX_APP_NAME_LENGTH)
    website = models.TextField(blank=True)
    redirect_uris = models.JSONField()
    # the most that it may ask for: words of `common.scopes`, separated by spaces
    scope = models.TextField()
    # it has had a token, so it is kept: apps do not register again
    was_used = models.BooleanField(default=False)

    class Meta:
        indexes: ClassVar = [
            models.Index(fields=["id"], condition=Q(was_used=False), name="accounts_app_unused"),
        ]

    def __str__(self) -> str:
        return self.name


class AppCode(models.Model):
    """A user's consent, until the app exchanges it for a token."""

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
    """An app's token. It is valid while the row exists and the user's epoch is this one."""

    id = models.BigIntegerField(primary_key=True)
    digest = models.CharField(max_length=64, unique=True)
    app = models.ForeignKey(App, models.DO_NOTHING, "+", db_constraint=False, db_index=False)
    # null for a token of the app itself, which reads as a guest and can register accounts
    user = models.ForeignKey(
        User, models.DO_NOTHING, "+", null=True, db_constraint=False, db_index=False
    )
    epoch = models.IntegerField()
    scope = models.TextField()
    # exact to about an hour
    used_at = models.DateTimeField()
    # of the code and the PKCE verifier that it was issued for, or empty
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
        """Of the access tokens with which a gateway acts for the app."""
        return f"grant{self.id}"

    @staticmethod
    def find_id_of(family: str) -> int | None:
        """None for the family of a log-in."""
        return parse_id(family.removeprefix("grant")) if family.startswith("grant") else None
