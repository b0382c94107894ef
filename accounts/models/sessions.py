"""Tokens that are refused before they expire, and requests for new passwords."""

from django.db import models
from django.db.models.functions import Now
from django.utils import timezone


class SpentRefresh(models.Model):
    """A used or revoked refresh token, or an ended family of refresh tokens.

    If concurrent requests use one token, the request that inserts the row gets the new pair.
    """

    # the token's `jti`, or the `family_key` of a family
    jti = models.CharField(primary_key=True, max_length=64)
    # by the database's clock, which is also the one that measures the age
    spent_at = models.DateTimeField(db_default=Now())
    # the token, or the family's last token, has expired by then: the row can be deleted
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
    # the last of the tokens has expired by then: the row can be deleted
    expires_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return self.member


class ResetRequest(models.Model):
    """Somebody forgot the password of the account with this e-mail address, if there is one.

    The row lasts until the link is mailed: see `services.recovery`.
    """

    # in lower case
    email = models.CharField(primary_key=True, max_length=254)
    asked_at = models.DateTimeField(default=timezone.now)
    # the earliest time at which a relay mails the link
    try_at = models.DateTimeField(default=timezone.now, db_index=True)
    # the mail server got it once without confirming it
    was_unconfirmed = models.BooleanField(default=False, db_default=False)

    def __str__(self) -> str:
        return f"a request of {self.asked_at:%F}"
