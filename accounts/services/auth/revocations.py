"""Revokes access tokens.

A revocation is stored in the same database transaction as the change that ends the sessions, and is
copied to Redis after the commit.

Redis may be down at that moment, or lose revocations later if it restarts without its data or a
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
    """Revokes access tokens when the current transaction on the accounts database commits.

    `member` identifies the tokens. Build it with `user_member` or `family_member` from
    `common.http.revocation`.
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
    """Ends all sessions of a user whose row is locked. Also saves `changed_fields`."""
    user.session_epoch += 1
    user.save(update_fields=[*changed_fields, "session_epoch"])
    revoke(revocation.user_member(user.id, before_epoch=user.session_epoch))


def end_sessions_of_users(users: Iterable[User]) -> None:
    with atomic("accounts"):
        for user in User.objects.filter(id__in=[user.id for user in users]).select_for_update():
            end_all_sessions(user)


def end_sessions_of_everybody() -> None:
    """Ends the sessions of all users, after a backup has been restored.

    The restored data does not record which sessions ended after the backup. Existing tokens may
    also carry higher epochs than the restored rows, for example from an earlier restore. So the new
    epoch is the number of seconds since 2020, which is higher than the epoch of any token.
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
