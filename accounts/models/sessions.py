"""Revoked tokens, and password reset requests."""

from django.db import models
from django.db.models.functions import Now
from django.utils import timezone


class SpentRefresh(models.Model):
    """A used or revoked refresh token, or an ended family of refresh tokens.

    A family consists of all tokens that descend from one log-in. If concurrent requests use the
    same token, the request that inserts the row gets the new pair of tokens.
    """

    # the token's `jti`, or the `family_key` of a family
    jti = models.CharField(primary_key=True, max_length=64)
    # set by the database's clock, because the row's age is also measured by that clock
    spent_at = models.DateTimeField(db_default=Now())
    # when the token, or the family's last token, expires; the row can be deleted after that
    expires_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return self.jti

    @staticmethod
    def family_key(family: str) -> str:
        return f"family:{family}"


class Revocation(models.Model):
    """Access tokens that are refused before they expire.

    Processes read the revocations from Redis, which can lose them: see `services.revocations`.
    """

    # the member of the Redis set, built by `user_member` or `family_member` in
    # `common.http.revocation`
    member = models.CharField(primary_key=True, max_length=64)
    # when the last of the revoked tokens expires; the row can be deleted after that
    expires_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return self.member


class ResetRequest(models.Model):
    """A password reset request for an e-mail address, which may not belong to any account.

    The row is kept until the link is mailed: see `services.recovery`.
    """

    # in lower case
    email = models.CharField(primary_key=True, max_length=254)
    asked_at = models.DateTimeField(default=timezone.now)
    # the earliest time at which a relay mails the link
    try_at = models.DateTimeField(default=timezone.now, db_index=True)
    # true if an earlier attempt transmitted the mail, but the mail server did not confirm it
    was_unconfirmed = models.BooleanField(default=False, db_default=False)

    def __str__(self) -> str:
        return f"a request of {self.asked_at:%F}"
