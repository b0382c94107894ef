"""Reads of notifications by their keys, and of counters."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet

from common.database.index_order import newest_of
from common.database.queries import IN_IDS, fetch, find_row
from common.database.single_rows import execute_prepared
from common.database.transactions import execute_with_values
from grpc_services.clients.accounts import Pair
from grpc_services.clients.notifications import Unread
from notifications.expected import TWEET_KINDS, GroupKey, Key
from notifications.models import (
    ADDRESSED_KINDS,
    NO_CHAT,
    POST_KINDS,
    Group,
    Inbox,
    Notification,
    ReadChat,
    State,
)

_FIND_RECIPIENTS_SQL = """
WITH asked (user_id) AS ({rows})
SELECT user_id,
    (SELECT 1 FROM notifications_inbox WHERE user_id = asked.user_id),
    (SELECT 1 FROM notifications_policy WHERE user_id = asked.user_id),
    (SELECT 1 FROM notifications_subscription WHERE user_id = asked.user_id LIMIT 1),
    (SELECT 1 FROM notifications_mailsetting WHERE user_id = asked.user_id)
FROM asked
"""
# Comparing `user_id` with BETWEEN makes the prepared statement use the unique index. With `=`, its
# plan may read all of the recipient's groups of that kind. An open range would read deleted groups.
_FIND_GROUPS_SQL = """
WITH asked (user_id, kind, subject_id) AS ({rows})
SELECT *, (
    SELECT id FROM notifications_group WHERE subject_id = asked.subject_id
        AND user_id BETWEEN asked.user_id AND asked.user_id AND kind = asked.kind
)
FROM asked
"""
_FIND_ROWS_SQL = """
WITH asked (group_id, actor_id) AS ({rows})
SELECT stored.id, stored.group_id, stored.user_id, stored.actor_id, stored.state,
    stored.marked_read, stored.chat_id, stored.held_state
FROM asked
JOIN notifications_notification stored
    ON stored.group_id = asked.group_id AND stored.actor_id = asked.actor_id
"""
_FIND_BETWEEN_SQL = """
WITH asked (user_id, actor_id) AS ({rows})
SELECT stored.user_id, stored.kind, own.subject_id, stored.actor_id
FROM asked
JOIN notifications_notification stored
    ON stored.actor_id = asked.actor_id AND stored.user_id = asked.user_id
JOIN notifications_group own ON own.id = stored.group_id
WHERE stored.kind IN ('quote', 'edited', 'poll', 'follow_accepted')
"""

# Unread direct messages are counted on each read, because the inbox stores no counter for them.
_UNREAD_SQL = f"""
SELECT user_id, num_unread, CASE WHEN num_unread = 0 THEN 0 ELSE (
    SELECT count(*) FROM notifications_notification
    WHERE user_id = inbox.user_id AND id > inbox.read_up_to
        AND chat_id > 0 AND NOT marked_read AND state = 0
) END
FROM notifications_inbox inbox WHERE user_id {IN_IDS}
"""  # noqa: S608 no user input

# The columns of a `Key`.
_KEY_COLUMNS = ("user_id", "kind", "group__subject_id", "actor_id")


class Row(NamedTuple):
    """A stored notification."""

    id: int
    group_id: int
    user_id: int
    actor_id: int
    state: int
    marked_read: bool = False
    chat_id: int | None = None
    held_state: int | None = None


class ReadPositions(NamedTuple):
    """The ids up to which a recipient has read and cleared the notifications."""

    read_up_to: int = 0
    cleared_up_to: int = 0


class Recipients(NamedTuple):
    """The users whose notifications need further queries."""

    without_inbox: set[int]
    with_policy: set[int]
    with_devices: set[int]
    with_mail: set[int]


def find_recipients(keys: Iterable[Key]) -> Recipients:
    rows = execute_prepared("notifications", _FIND_RECIPIENTS_SQL, {(key.user_id,) for key in keys})
    return Recipients(
        without_inbox={id for id, has_inbox, *_ in rows if not has_inbox},
        with_policy={id for id, _, has_policy, *_ in rows if has_policy},
        with_devices={id for id, _, _, has_devices, _ in rows if has_devices},
        with_mail={id for id, *_, wants_mail in rows if wants_mail},
    )


def find_groups(keys: Iterable[Key]) -> dict[GroupKey, int]:
    """Returns the ids of the keys' existing groups."""
    group_keys = {key.group for key in keys}
    rows = execute_prepared("notifications", _FIND_GROUPS_SQL, group_keys)
    return {(user_id, kind, subject_id): id for user_id, kind, subject_id, id in rows if id}


def find_rows(keys: Collection[Key], groups: Mapping[GroupKey, int]) -> dict[Key, Row]:
    """Returns the notifications that exist, by key."""
    keys_by_pair = {(groups[key.group], key.actor_id): key for key in keys if key.group in groups}
    rows = map(Row._make, execute_prepared("notifications", _FIND_ROWS_SQL, keys_by_pair))
    return {keys_by_pair[row.group_id, row.actor_id]: row for row in rows}


def read_rows(notifications: QuerySet[Notification], *, limit: int | None = None) -> list[Row]:
    rows = notifications.values_list(*Row._fields)
    return [Row(*row) for row in (rows if limit is None else rows[:limit])]


def filter_stored(keys: Collection[Key]) -> list[Key]:
    """Returns the keys that have a notification."""
    return list(find_rows(keys, find_groups(keys)))


def find_between(pairs: Collection[Pair]) -> list[Key]:
    """Returns the notifications that depend on whether a recipient follows the actor.

    Each pair is a recipient and an actor.
    """
    return [Key(*row) for row in execute_with_values("notifications", _FIND_BETWEEN_SQL, pairs)]


def list_keys(
    notifications: QuerySet[Notification], *, after_id: int, limit: int
) -> list[tuple[int, Key]]:
    """Returns the next of these notifications with their ids, in order of id."""
    rows = notifications.filter(id__gt=after_id).order_by("id")
    return [(id, Key(*key)) for id, *key in rows.values_list("id", *_KEY_COLUMNS)[:limit]]


def find_about(tweet_ids: Collection[int], *, limit: int) -> list[Key]:
    """Returns some of the notifications about the tweets."""
    groups = Q(group__subject_id__in=tweet_ids, group__kind__in=TWEET_KINDS)
    return [
        Key(*row) for row in Notification.objects.filter(groups).values_list(*_KEY_COLUMNS)[:limit]
    ]


def find_among(user_ids: Collection[int], actor_ids: Collection[int], *, limit: int) -> list[Key]:
    """Returns some of the notifications that the actors caused for the users."""
    rows = Notification.objects.filter(user_id__in=user_ids, actor_id__in=actor_ids)
    return [Key(*row) for row in rows.order_by("actor_id").values_list(*_KEY_COLUMNS)[:limit]]


def find_addressed(tweet_ids: Collection[int]) -> list[Key]:
    """Returns the notifications of the users whom the tweets mention, reply to or quote."""
    groups = Q(group__subject_id__in=tweet_ids, group__kind__in=ADDRESSED_KINDS)
    return [Key(*row) for row in Notification.objects.filter(groups).values_list(*_KEY_COLUMNS)]


def find_posts_to(user_id: int, *, before_id: int, limit: int) -> list[tuple[int, Key]]:
    """Returns the user's notifications of others' tweets with their ids, the newest first."""
    rows = Notification.objects.filter(kind__in=POST_KINDS, id__lt=before_id)
    values = newest_of(rows, "user_id", user_id).values_list("id", *_KEY_COLUMNS)[:limit]
    return [(id, Key(*key)) for id, *key in values]


def find_caused(
    actor_id: int, *, user_id: int | None, after: Sequence[int], limit: int
) -> list[tuple[int, Key]]:
    """Returns the actor's notifications with their ids, in order of recipient and id.

    They begin after the recipient and id in `after`. `user_id` leaves out other recipients.
    """
    rows = Notification.objects.filter(actor_id=actor_id)
    if user_id is not None:
        rows = rows.filter(user_id=user_id)
    if after:
        last_user_id, last_id = after
        rows = rows.filter(user_id__gte=last_user_id).exclude(user_id=last_user_id, id__lte=last_id)
    values = rows.order_by("user_id", "id").values_list("id", *_KEY_COLUMNS)[:limit]
    return [(id, Key(*key)) for id, *key in values]


def unfiled() -> QuerySet[Notification]:
    """Selects the notifications whose chat is not known."""
    rows = Notification.objects.filter(kind__in=ADDRESSED_KINDS, chat_id__isnull=True)
    return rows.order_by("user_id", "-id")


def find_unfiled(*, user_id: int | None, limit: int) -> list[Key]:
    """Returns some notifications whose chat is not known, of one recipient or of all."""
    rows = unfiled() if user_id is None else unfiled().filter(user_id=user_id)
    return [Key(*row) for row in rows.values_list(*_KEY_COLUMNS)[:limit]]


def select_already_read_in_chat() -> QuerySet[Notification]:
    """Selects the notifications not yet marked as read whose message was read in its chat."""
    is_read = ReadChat.objects.filter(
        user_id=OuterRef("user_id"),
        chat_id=OuterRef("chat_id"),
        up_to__gte=OuterRef("group__subject_id"),
    )
    return Notification.objects.filter(
        Exists(is_read), state=State.SHOWN, marked_read=False, chat_id__gt=NO_CHAT
    )


def count_unread(user_ids: Collection[int]) -> dict[int, Unread]:
    """Returns the unread counts by user, without users who never had any notification.

    It uses raw SQL, because every page calls it and the ORM would take four times as long.
    """
    if not user_ids:
        return {}
    rows = fetch("notifications", _UNREAD_SQL, ids=list(user_ids))
    return {user_id: Unread(total, messages) for user_id, total, messages in rows}


def find_read_up_to(user_ids: Collection[int]) -> dict[int, int]:
    """Returns each user's read position, without users who never had any notification."""
    return dict(Inbox.objects.filter(user_id__in=user_ids).values_list("user_id", "read_up_to"))


def get_read_positions(user_id: int) -> ReadPositions:
    inbox = find_row(Inbox, user_id=user_id)
    if inbox is None:
        return ReadPositions()
    return ReadPositions(*(getattr(inbox, name) for name in ReadPositions._fields))


def find_recipients_of_posts(user_ids: Collection[int]) -> list[int]:
    """Returns the users with a notification, shown or not, of a mention, reply, quote or bell."""
    # this condition matches a partial index
    posts = Notification.objects.filter(user_id=OuterRef("pk"), kind__in=POST_KINDS)
    inboxes = Inbox.objects.filter(
        Exists(posts.filter(kind__in=(*ADDRESSED_KINDS, "post"))), user_id__in=user_ids
    )
    return list(inboxes.values_list("user_id", flat=True))


def has_decision(*, user_id: int, entry_id: int) -> bool:
    """Returns whether the user has been notified of this entry of the moderators' log."""
    return Group.objects.filter(user_id=user_id, kind="moderation", subject_id=entry_id).exists()
