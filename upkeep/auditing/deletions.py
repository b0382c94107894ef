"""Finds rows left over from deleted accounts: tweets, reposts, likes, marks and relations."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, cast

from django.db.models import QuerySet
from django.utils import timezone

import accounts.selectors
import accounts.services
import tweets.services
from accounts.models import Digest, Follow, FormerUsername, Identity, LastUnreadMail, Login, User
from accounts.services.removal import DOMAIN_TABLES, UNCOUNTED_TABLES
from common.database.transactions import alias
from common.ids import first_id_at
from messaging.codec import decode_readable
from messaging.events import RemovalSliced
from messaging.models import OutboxEvent
from tweets.models import AutoDeletion, ChatMember, Draft, Like, Origin, Tweet, Vote
from tweets.services.deletion import MARK_MODELS
from upkeep.auditing.checks import Check, CheckedPage, Finding

PAGE_SIZE = 1000
# One slice of a removal takes less time than this. Each slice publishes the event for the next
# slice, so a removal without such a recent event has stopped.
_MAX_SLICE_DURATION = timedelta(minutes=5)


@dataclass(frozen=True, slots=True)
class _UserRows:
    """One kind of row that must be deleted with its user."""

    label: str  # completes the finding "user 7 is deleted but has …"
    rows: QuerySet[Any]
    user_column: str = "user_id"


def _list_user_rows() -> list[_UserRows]:
    # Likes and reposts of deleted tweets are left out, because the tweet's deletion removes them.
    reposts = Tweet.objects.reposts().filter(repost_of__user_id__isnull=False)
    likes = Like.objects.filter(tweet__user_id__isnull=False)
    kinds = [
        _UserRows("tweets", Tweet.objects.tweets()),
        _UserRows("drafts", Draft.objects.all()),
        _UserRows("reposts", reposts),
        _UserRows("likes", likes),
        _UserRows("origins of imported tweets", Origin.objects.all()),
        _UserRows("votes", Vote.objects.all()),
        _UserRows("a rule for automatic deletion", AutoDeletion.objects.all()),
        _UserRows("chats", ChatMember.objects.all()),
        _UserRows("follows", Follow.objects.all(), "follower_id"),
        _UserRows("followers", Follow.objects.all(), "following_id"),
        _UserRows("sessions", Login.objects.all()),
        _UserRows("a link to the provider", Identity.objects.all()),
        _UserRows("former usernames", FormerUsername.objects.all()),
        _UserRows("a record of mail", LastUnreadMail.objects.all()),
        _UserRows("a record of digests", Digest.objects.all()),
    ]

    # The services list their other tables themselves, so those are labelled by their models.
    for model, column, _ in UNCOUNTED_TABLES + DOMAIN_TABLES:
        kinds.append(_UserRows(f"{model.__name__}.{column}", model._base_manager.all(), column))
    for model in MARK_MODELS:
        kinds.append(_UserRows(model.__name__, model._base_manager.all()))
    return kinds


def find() -> Iterator[CheckedPage]:
    after_id = 0
    while user_ids := _next_user_ids(after_id):
        yield CheckedPage(len(user_ids), _findings(user_ids))
        after_id = user_ids[-1]


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    return _findings({finding.id for finding in findings})


def repair(findings: Sequence[Finding]) -> None:
    for finding in findings:
        tweets.services.remove_user(finding.id)
        accounts.services.forget_private_rows(finding.id)
        while accounts.services.remove_relations(user_id=finding.id):
            pass


def _next_user_ids(after_id: int) -> list[int]:
    """Returns the next users, by id, who have a tweet, repost, like, mark or relation."""
    tables = {(kind.rows.model, kind.user_column) for kind in _list_user_rows()}
    user_ids: set[int] = set()
    for model, user_column in tables:
        rows = model._base_manager.filter(**{f"{user_column}__gt": after_id}).order_by(user_column)
        user_ids.update(rows.values_list(user_column, flat=True).distinct()[:PAGE_SIZE])
    return sorted(user_ids)[:PAGE_SIZE]


def _being_removed() -> set[int]:
    """Returns the users whose rows a worker may still be removing."""
    key = RemovalSliced.routing_key
    recent_events = OutboxEvent.objects.using(alias("tweets")).filter(
        routing_key=key, id__gt=first_id_at(timezone.now() - _MAX_SLICE_DURATION)
    )
    events = decode_readable(recent_events.values_list("routing_key", "body"))
    return {cast(RemovalSliced, event).user_id for event in events}


def _findings(user_ids: Collection[int]) -> list[Finding]:
    deleted_ids = accounts.selectors.find_deleted_user_ids(user_ids)
    if not deleted_ids:
        return []
    remaining_kinds = {
        id: _find_remaining_kinds(id) for id in sorted(deleted_ids - _being_removed())
    }
    return [
        Finding(f"user {id}", "is deleted but has", id, detail=", ".join(kinds))
        for id, kinds in remaining_kinds.items()
        if kinds
    ]


def _find_remaining_kinds(user_id: int) -> list[str]:
    return [
        kind.label
        for kind in _list_user_rows()
        if kind.rows.filter(**{kind.user_column: user_id}).exists()
    ]


CHECK = Check(
    name="deletions",
    unit="users",
    find=find,
    recheck=recheck,
    repair=repair,
    deletes=lambda _: "all rows of missing accounts",
    count_stored=User.objects.count,
)
