"""Revokes access tokens: in the database, with the change that ends the sessions, then in Redis.

Redis may be down at that moment, or lose revocations later: it restarts without its data, or a
replica that lacks the last writes takes over. So the relay calls `restore_revocations` every few
seconds.
"""

import logging
from collections.abc import Iterable

import redis.exceptions
from django.db.models import F
from django.db.models.functions import Greatest
from django.utils import timezone

from accounts import selectors
from accounts.models import Revocation, User
from common.database.transactions import atomic, on_commit, prune
from common.errors import OUTAGES
from common.http import revocation
from common.ids import EPOCH
from messaging import periodic

log = logging.getLogger(__name__)


def revoke(member: str) -> None:
    """Revokes access tokens when the open transaction of accounts commits.

    `member` is `user_member` or `family_member` of `common.http.revocation`.
    """
    expires_at = revocation.expiry()
    Revocation.objects.bulk_create(
        [Revocation(member=member, expires_at=expires_at)],
        update_conflicts=True,
        unique_fields=["member"],
        update_fields=["expires_at"],
    )

    def write() -> None:
        try:
            revocation.write({member: expires_at})
        except (*OUTAGES, redis.exceptions.ResponseError) as error:
            log.warning("could not revoke %s at once; the relay will: %s", member, error)

    on_commit("accounts", write)


def end_all_sessions(user: User, *changed_fields: str) -> None:
    """Ends all sessions of a user whose row is locked. Saves the named fields with the epoch."""
    user.session_epoch += 1
    user.save(update_fields=[*changed_fields, "session_epoch"])
    revoke(revocation.user_member(user.id, before_epoch=user.session_epoch))


def end_sessions_of_users(users: Iterable[User]) -> None:
    with atomic("accounts"):
        for user in User.objects.filter(id__in=[user.id for user in users]).select_for_update():
            end_all_sessions(user)


def end_sessions_of_everybody() -> None:
    """Ends every session, because a restore forgets which sessions ended after the backup.

    Tokens may carry later epochs than the restored rows, also from an earlier restore. So the new
    epoch is the number of seconds since 2020, which none of them has reached.
    """
    seconds = int((timezone.now() - EPOCH).total_seconds())
    with atomic("accounts"):
        User.objects.update(session_epoch=Greatest(F("session_epoch") + 1, seconds))
        revoke(revocation.everybody_member())


@periodic.when(lambda now: Revocation.objects.filter(expires_at__gt=now).order_by("expires_at"))
def restore_revocations() -> None:
    """Writes all revocations to Redis again, in batches. Idempotent."""
    for expiries in selectors.iter_revocations():
        revocation.write(expiries)


def prune_revocations() -> int:
    """Deletes a batch of rows whose tokens have expired. Returns their number."""
    return prune(Revocation.objects.filter(expires_at__lt=timezone.now()), by="expires_at")
