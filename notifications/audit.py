"""Checks notifications against the tweets and accounts services, and counters against the rows."""

from collections.abc import Collection, Iterator
from itertools import batched
from typing import Any

from django.db import connections
from django.db.migrations.recorder import MigrationRecorder
from django.db.models import Count, Exists, F, Max, OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce

from common.database.transactions import alias, aliases, atomic
from common.ids import first_id_at
from grpc_services.clients import participants
from grpc_services.clients.accounts import Pair
from messaging import events
from messaging.codec import decode_readable
from messaging.models import OutboxEvent
from notifications import selectors
from notifications.announcing import announce_unread
from notifications.expected import (
    BATCH_SIZE,
    NO_SUBJECT,
    Key,
    find_expected,
    find_unreachable,
    keys_of,
)
from notifications.models import (
    AcceptedSender,
    Group,
    Inbox,
    MailSetting,
    Notification,
    Policy,
    Request,
    State,
    Subscription,
)
from notifications.services.writing import update_requests

_SHOWN_ROWS = Notification.objects.filter(state=State.SHOWN).order_by()
_ROWS_OF_GROUP = _SHOWN_ROWS.filter(group=OuterRef("pk")).values("group")
_UNREAD = _SHOWN_ROWS.filter(
    user_id=OuterRef("pk"), id__gt=OuterRef("read_up_to"), marked_read=False
).values("user_id")
_NUM_SHOWN = Coalesce(Subquery(_ROWS_OF_GROUP.annotate(counted=Count("id")).values("counted")), 0)
_NEWEST_ID = Subquery(_ROWS_OF_GROUP.annotate(counted=Max("id")).values("counted"))
_NUM_UNREAD = Coalesce(Subquery(_UNREAD.annotate(counted=Count("id")).values("counted")), 0)
# The user id columns of rows that an older version may have left behind when it deleted an
# account's inbox.
_USER_COLUMNS: tuple[tuple[QuerySet[Any], str], ...] = (
    (Subscription.objects.all(), "user_id"),
    (Policy.objects.all(), "user_id"),
    (MailSetting.objects.all(), "user_id"),
    (Request.objects.all(), "user_id"),
    (AcceptedSender.objects.all(), "user_id"),
    (AcceptedSender.objects.all(), "actor_id"),
)


def iter_stored() -> Iterator[list[Key]]:
    """Yields batches of the keys of all notifications."""
    after_id = 0
    while page := selectors.list_keys(
        Notification.objects.all(), after_id=after_id, limit=BATCH_SIZE
    ):
        yield [key for _, key in page]
        after_id = page[-1][0]


def iter_recent() -> Iterator[list[Key]]:
    """Yields batches of the keys of the notifications that the events in the outbox caused."""
    yield from batched((key for event in _recent_events() for key in _caused_by(event)), BATCH_SIZE)


def find_wrong(keys: Collection[Key]) -> dict[Key, str]:
    """Returns the problems of the notifications with these keys; `BATCH_SIZE` keys at most.

    A dropped notification is not reported as long as the action that caused it still exists.
    """
    expected, chat_ids = find_expected(keys)
    stored = selectors.find_rows(keys, selectors.find_groups(keys))
    missing = expected.keys() - stored.keys()
    unreachable_ids = find_unreachable({key.user_id for key in missing})
    problems = {key: "no" for key in missing if key.user_id not in unreachable_ids}
    unmarked = selectors.select_already_read_in_chat().filter(
        id__in=[row.id for row in stored.values()]
    )
    unmarked_ids = set(unmarked.values_list("id", flat=True))
    for key, row in stored.items():
        if key not in expected:
            problems[key] = "a surplus"
        elif row.state not in (expected[key], State.DROPPED):
            problems[key] = f"a wrongly {State(row.state).label.lower()}"
        elif row.held_state not in (None, expected[key]):
            problems[key] = (
                "a wrongly listed" if row.held_state == State.SHOWN else "a wrongly hidden"
            )
        elif row.chat_id not in (None, chat_ids.get(key)):
            problems[key] = "a misfiled"
        elif row.id in unmarked_ids:
            problems[key] = "a wrongly unread"
    return problems


def iter_inboxes() -> Iterator[list[int]]:
    """Yields batches of the recipients."""
    after_id = 0
    inboxes = Inbox.objects.order_by("user_id").values_list("user_id", flat=True)
    while page := list(inboxes.filter(user_id__gt=after_id)[:BATCH_SIZE]):
        yield page
        after_id = page[-1]


def iter_without_inbox() -> Iterator[list[int]]:
    """Yields users who have rows but no inbox, which an older version may have deleted."""
    for rows, column in _USER_COLUMNS:
        orphans = rows.exclude(Exists(Inbox.objects.filter(pk=OuterRef(column))))
        user_ids = orphans.order_by(column).values_list(column, flat=True).distinct()
        after_id = 0
        while page := list(user_ids.filter(**{f"{column}__gt": after_id})[:BATCH_SIZE]):
            yield page
            after_id = page[-1]


def find_miscounted(user_ids: Collection[int]) -> dict[int, list[str]]:
    """Returns the counters that differ from the rows, by recipient.

    Each statement sees the counters as of the same moment as the rows, so locking is unnecessary.
    """
    problems: dict[int, list[str]] = {}
    inboxes = Inbox.objects.filter(user_id__in=user_ids).annotate(counted=_NUM_UNREAD)
    for user_id, stored, counted in inboxes.values_list("user_id", "num_unread", "counted"):
        if stored != counted:
            problems[user_id] = [f"num_unread is {stored}, counted {counted}"]
    groups = Group.objects.filter(user_id__in=user_ids).annotate(counted=_NUM_SHOWN)
    newest = Coalesce("newest_id", 0) - Coalesce(_NEWEST_ID, 0)
    for group in groups.alias(ahead=newest).exclude(num_shown=F("counted"), ahead=0):
        problem = f"group {group.id} shows {group.num_shown}, counted {group.counted}"
        problems.setdefault(group.user_id, []).append(problem)
    for user_id, actor_id in _find_wrong_requests(user_ids):
        problems.setdefault(user_id, []).append(f"the request of {actor_id} is missing or empty")
    return problems


def find_orphaned(user_ids: Collection[int]) -> set[int]:
    """Returns the users who have an inbox or a row in `_USER_COLUMNS`, but are no members."""
    owners = (
        rows.filter(**{f"{column}__in": user_ids}).values_list(column, flat=True).distinct()
        for rows, column in ((Inbox.objects.all(), "user_id"), *_USER_COLUMNS)
    )
    return find_unreachable(set().union(*owners))


def recount(user_id: int) -> None:
    with atomic("notifications"):
        Inbox.objects.lock([user_id])
        Group.objects.filter(user_id=user_id).update(num_shown=_NUM_SHOWN, newest_id=_NEWEST_ID)
        Inbox.objects.filter(user_id=user_id).update(num_unread=_NUM_UNREAD)
        for pairs in batched(_find_wrong_requests([user_id]), BATCH_SIZE):
            update_requests(pairs)
    announce_unread([user_id])


def _find_wrong_requests(user_ids: Collection[int]) -> list[Pair]:
    """Returns the pairs with held notifications but no request, or the other way round."""
    held_rows, requests = Notification.objects.filter(held_state=State.SHOWN), Request.objects.all()
    same_pair = {"user_id": OuterRef("user_id"), "actor_id": OuterRef("actor_id")}
    missing = held_rows.filter(user_id__in=user_ids).exclude(Exists(requests.filter(**same_pair)))
    empty = requests.filter(user_id__in=user_ids, answer="").exclude(
        Exists(held_rows.filter(**same_pair))
    )
    pair = ("user_id", "actor_id")
    return [*missing.values_list(*pair).distinct(), *empty.values_list(*pair)]


def _recent_events() -> Iterator[events.Event]:
    """Yields the outbox's events since the upgrade that introduced notifications."""
    migrations = MigrationRecorder(connections[alias("notifications")]).migration_qs
    since = migrations.get(app="notifications", name="0001_initial").applied
    for using in aliases():
        after_id = 0
        rows = (
            OutboxEvent.objects.using(using)
            .filter(routing_key__in=_NOTIFYING_ROUTING_KEYS)
            .order_by("id")
        )
        rows = rows.filter(created_at__gte=since)
        while page := list(rows.filter(id__gt=after_id)[:BATCH_SIZE]):
            yield from decode_readable((row.routing_key, row.body) for row in page)
            after_id = page[-1].id


_NOTIFYING_ROUTING_KEYS = [
    event.routing_key
    for event in (
        *(events.TweetCreated, events.TweetEdited, events.TweetLiked, events.TweetReposted),
        events.PollEnded,
        events.DraftFailed,
        *(events.ModerationDecided, events.ReportsClosed),
        *(events.UserFollowed, events.FollowRequested, events.FollowAccepted),
    )
]


def _caused_by(event: events.Event) -> Iterator[Key]:
    match event:
        case events.TweetCreated():
            yield from keys_of(event)
        case events.TweetEdited():
            yield from _caused_by_edit(event)
        case events.PollEnded():
            yield from _caused_by_poll(event)
        case events.DraftFailed():
            yield Key(event.user_id, "draft_failed", event.id, event.user_id)
        case events.TweetLiked():
            yield Key(event.author_id, "like", event.tweet_id, event.user_id)
        case events.TweetReposted():
            yield Key(event.author_id, "repost", event.tweet_id, event.user_id)
        case events.ModerationDecided():
            yield Key(event.user_id, "moderation", event.id, event.user_id)
        case events.ReportsClosed():
            yield from (Key(id, "report", event.id, id) for id in event.reporter_ids)
        case events.UserFollowed():
            yield Key(event.following_id, "follow", NO_SUBJECT, event.follower_id)
        case events.FollowRequested():
            yield Key(event.following_id, "follow_request", event.follower_id, event.follower_id)
        case events.FollowAccepted():
            yield Key(event.follower_id, "follow_accepted", event.following_id, event.following_id)


def _caused_by_poll(event: events.PollEnded) -> Iterator[Key]:
    yield Key(event.author_id, "poll", event.tweet_id, event.author_id)
    for user_id in _iter_voter_ids(event.tweet_id, were_reset=False):
        yield Key(user_id, "poll", event.tweet_id, event.author_id)


def _iter_voter_ids(tweet_id: int, *, were_reset: bool) -> Iterator[int]:
    after_id: int | None = 0
    while after_id is not None:
        page = participants.get_voter_ids(tweet_id, after_id=after_id, were_reset=were_reset)
        yield from page.items
        after_id = page.next


def _caused_by_edit(event: events.TweetEdited) -> Iterator[Key]:
    for user_id in event.mentioned_ids:
        yield Key(user_id, "mention", event.id, event.user_id)
    for user_id in _iter_voter_ids(event.id, were_reset=True) if event.poll_round else ():
        yield Key(user_id, "edited", event.id, event.user_id)
    before_id: int | None = first_id_at(event.edited_at)
    while before_id:
        page = participants.get_involved_ids(event.id, before_id=before_id)
        for user_id in set(page.items).difference(event.mentioned_ids):
            yield Key(user_id, "edited", event.id, event.user_id)
        before_id = page.next
