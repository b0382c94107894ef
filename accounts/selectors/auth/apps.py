"""Reads of third-party apps and their tokens."""

from hashlib import sha256

from django.db.models import F, Q, QuerySet

from accounts.models import Grant
from common.errors import Unauthenticated


def digest_of(secret: str) -> str:
    """Hashes a secret. The secrets are random, so a slow password hash is not needed."""
    return sha256(secret.encode()).hexdigest()


def get_grant(token: str) -> Grant:
    """Returns the grant for an app's token, with its app and user.

    Raises `Unauthenticated` if the token is not valid.
    """
    is_valid = Q(user=None) | Q(epoch=F("user__session_epoch"), user__suspended_at=None)
    grant = (
        Grant.objects.select_related("app", "user")
        .filter(is_valid, digest=digest_of(token))
        .first()
    )
    if grant is None:
        # Only programs get this error.
        raise Unauthenticated("the access token is invalid: log in again")
    return grant


def select_grants(user_id: int) -> QuerySet[Grant]:
    """Returns the user's valid grants, with their apps."""
    return Grant.objects.select_related("app").filter(
        user_id=user_id, epoch=F("user__session_epoch")
    )
