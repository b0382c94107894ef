"""Locks a pair of users.

Every write to a relation takes these locks, which keeps relations and follow counters consistent.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple

from accounts import permissions, selectors
from accounts.models import User
from common.database.transactions import atomic
from grpc_services.clients.accounts import Relation
from hydration.invalidate import Change, drop_after_commit


class LockedPair(NamedTuple):
    user: User
    target: User
    relation: Relation  # as the user sees the target


@contextmanager
def locked_pair(
    user_id: int, target_id: int, *, is_protective: bool = False, revokes_access: bool = False
) -> Iterator[LockedPair]:
    """Opens a transaction in which nobody else changes the relation of the two users.

    Raises an error unless the user may act on the target. With `is_protective`, the target may be
    suspended or may block the user. After the commit, the cached relation is invalidated. With
    `revokes_access`, a failed invalidation raises an outage error, so that the client repeats the
    request.
    """
    permissions.act_on_another.check(user_id=user_id, target_id=target_id)
    with atomic("accounts"):
        users = User.objects.lock(user_id, target_id)
        user, target = users.get(user_id), users.get(target_id)
        permissions.act_on.check(user=user, target=target, is_protective=is_protective)
        assert user is not None  # the permission check has raised otherwise
        assert target is not None
        relation = selectors.get_relations(user_id, [target_id])[target_id]
        permissions.see_user.check(blocked_by=relation.blocked_by and not is_protective)
        if not is_protective:
            permissions.act_across_domains.check(
                domain_blocking=relation.domain_blocking,
                domain_blocked_by=relation.domain_blocked_by,
            )
        yield LockedPair(user, target, relation)
        drop_after_commit(
            "accounts", Change(relations=[(user_id, target_id)]), is_required=revokes_access
        )
