"""Removes the relations and other rows of a deleted account."""

from django.db.models import F, Model
from django.db.models.functions import Greatest
from django.utils import timezone

from accounts.models import (
    AnnouncementRead,
    AppCode,
    Block,
    Broadcast,
    Digest,
    DomainBlock,
    DomainChange,
    FeaturedTag,
    Filter,
    FilterGroup,
    Follow,
    FollowRequest,
    FormerEmail,
    Grant,
    ListMember,
    Login,
    Membership,
    Move,
    Mute,
    Note,
    Passkey,
    PeopleList,
    PersonDomain,
    Preferences,
    RecoveryCode,
    Restriction,
    TagFollow,
    User,
)
from accounts.selectors.relations.domain_blocks import has_remote_people
from common.database.transactions import PRUNE_BATCH_SIZE, atomic, prune
from messaging import outbox
from messaging.events import FollowersRemoved

# One transaction removes this many follows, and so locks this many users.
BATCH_SIZE = 200

# The tables whose rows do not affect any counter. Each entry has the model, the column that refers
# to the deleted account, and an indexed column by which to order the rows.
UNCOUNTED_TABLES: list[tuple[type[Model], str, str]] = [
    (Restriction, "user_id", "id"),
    *((model, "user_id", "id") for model in (FollowRequest, Block, Mute, Note, TagFollow)),
    *((model, "target_id", "user_id") for model in (FollowRequest, Block, Mute, Note)),
    *((model, "user_id", "id") for model in (Filter, PeopleList, ListMember, Grant)),
    *((model, "user_id", "id") for model in (FilterGroup, FeaturedTag, Passkey, FormerEmail)),
    (RecoveryCode, "user_id", "user_id"),
    (Membership, "user_id", "group_id"),
    (Broadcast, "user_id", "id"),
    (Digest, "user_id", "user_id"),
    (Preferences, "user_id", "user_id"),
    (AnnouncementRead, "user_id", "announcement_id"),
    (AppCode, "user_id", "expires_at"),  # this table is small, as codes expire within minutes
    (ListMember, "target_id", "user_id"),
]
DOMAIN_TABLES: list[tuple[type[Model], str, str]] = [
    (DomainBlock, "user_id", "id"),
    (Move, "user_id", "user_id"),
    *((model, "user_id", "domain") for model in (PersonDomain, DomainChange)),
]


def remove_relations(*, user_id: int) -> bool:
    """Removes a batch of a deleted account's relations to others, in either direction.

    Returns whether it found any; does nothing for an account that exists. A batch of follows locks
    the users on the other side and updates their counters.
    """
    if User.objects.filter(id=user_id).exists():
        return False
    tables = UNCOUNTED_TABLES + (DOMAIN_TABLES if has_remote_people() else [])
    return (
        _remove_follows(user_id, "following_id", "follower_id", "num_following")
        or _remove_follows(user_id, "follower_id", "following_id", "num_followers")
        or _remove_logins(user_id)
        or any(
            prune(model._base_manager.filter(**{column: user_id}), by=order)
            for model, column, order in tables
        )
    )


def _remove_logins(user_id: int) -> bool:
    """Removes a batch of sessions as a range of their index, instead of looking up each row.

    A script that logs in for every request leaves very many.
    """
    logins = Login.objects.filter(user_id=user_id)
    keys = list(logins.order_by("epoch", "-id").values_list("epoch", "id")[:PRUNE_BATCH_SIZE])
    if not keys:
        return False
    last_epoch, last_id = keys[-1]
    logins.filter(epoch__lt=last_epoch).delete()
    logins.filter(epoch=last_epoch, id__gte=last_id).delete()
    return True


def _remove_follows(user_id: int, side: str, other_side: str, counter: str) -> bool:
    """Removes follows with the user on `side`, and decrements `counter` of the other users."""
    follows = Follow.objects.filter(**{side: user_id})
    with atomic("accounts"):
        other_ids = list(
            follows.order_by(other_side).values_list(other_side, flat=True)[:BATCH_SIZE]
        )
        if not other_ids:
            return False
        User.objects.only("id").lock(*other_ids)
        # Other transactions may have removed some of the follows before this transaction got the
        # locks.
        remaining = follows.filter(**{f"{other_side}__in": other_ids})
        ids = list(remaining.values_list(other_side, flat=True))
        remaining.delete()
        # A drifted counter must not fall below zero.
        User.objects.filter(id__in=ids).update(**{counter: Greatest(F(counter) - 1, 0)})
        if ids and side == "following_id":
            event = FollowersRemoved(user_id=user_id, follower_ids=tuple(ids), at=timezone.now())
            outbox.publish(event, service="accounts")
    return True
