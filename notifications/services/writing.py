"""Writes notifications, together with the groups and inboxes that count them."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from itertools import batched

from django.db.models import Exists, F, OuterRef, QuerySet

from common.database.single_rows import execute_prepared
from common.database.transactions import atomic, execute_with_values
from common.ids import new_id, new_ids
from grpc_services.clients.accounts import Pair
from notifications.announcing import announce
from notifications.expected import (
    BATCH_SIZE,
    GroupKey,
    Key,
    find_expected,
    find_muted,
    find_unreachable,
)
from notifications.models import Group, Inbox, Notification, State, Verdict
from notifications.policy import apply_policies
from notifications.selectors import (
    Row,
    find_groups,
    find_recipients,
    find_rows,
    read_rows,
    select_already_read_in_chat,
)
from notifications.services.fast_path import add_if_plain
from notifications.services.mail_settings import schedule_mails
from notifications.services.push_queue import find_devices, queue_pushes
from notifications.services.short_ids import end_of_millisecond, next_short_id

# -1 stands for null, because PostgreSQL cannot infer the type of a column of nulls.
_INSERT_SQL = """
WITH new (id, app_id, group_id, actor_id, state, held_state, chat_id) AS ({rows})
INSERT INTO notifications_notification
    (id, app_id, group_id, actor_id, state, held_state, chat_id, user_id, kind)
SELECT new.id, app_id, group_id, actor_id, state, NULLIF(held_state, -1), NULLIF(chat_id, -1),
    user_id, kind
FROM new JOIN notifications_group own ON own.id = group_id
WHERE true ON CONFLICT DO NOTHING RETURNING id
"""
_INSERT_GROUPS_SQL = """
WITH new (user_id, kind, subject_id) AS ({rows})
INSERT INTO notifications_group (user_id, kind, subject_id, num_shown) SELECT *, 0 FROM new
RETURNING user_id, kind, subject_id, id
"""
_UPDATE_CHATS_SQL = """
WITH change (id, chat_id) AS ({rows})
UPDATE notifications_notification SET chat_id = change.chat_id
FROM change WHERE notifications_notification.id = change.id
"""
_UPDATE_GROUPS_SQL = """
WITH change (id, shown) AS ({rows})
UPDATE notifications_group SET num_shown = num_shown + change.shown, newest_id = (
    SELECT max(id) FROM notifications_notification
    WHERE group_id = notifications_group.id AND state = 0
)
FROM change WHERE notifications_group.id = change.id
"""
_UPDATE_INBOXES_SQL = """
WITH change (user_id, newest_id, num_unread) AS ({rows})
UPDATE notifications_inbox SET newest_id = change.newest_id, num_unread = change.num_unread
FROM change WHERE notifications_inbox.user_id = change.user_id
"""
_OLDEST_HELD_SQL = """(
    SELECT min(id) FROM notifications_notification
    WHERE user_id = pair.user_id AND actor_id = pair.actor_id AND held_state = 0
)"""
_ADD_REQUESTS_SQL = f"""
WITH pair (user_id, actor_id) AS ({{rows}})
INSERT INTO notifications_request (id, user_id, actor_id)
SELECT * FROM (SELECT {_OLDEST_HELD_SQL} id, user_id, actor_id FROM pair) found
WHERE id IS NOT NULL ON CONFLICT DO NOTHING
"""  # noqa: S608 no user input
_DELETE_REQUESTS_SQL = f"""
WITH pair (user_id, actor_id) AS ({{rows}})
DELETE FROM notifications_request WHERE answer = '' AND id IN (
    SELECT id FROM pair JOIN notifications_request USING (user_id, actor_id)
    WHERE {_OLDEST_HELD_SQL} IS NULL
)
"""  # noqa: S608 no user input


def refresh(keys: Iterable[Key], *, dropped: Collection[Key] = (), is_repair: bool = False) -> None:
    """Creates, changes and deletes these notifications to match the other services' state.

    It reads that state again after each write. A concurrent change is therefore never lost: either
    the next read sees it, or its own event is handled after the write and corrects the rows. The
    keys in `dropped` are stored but never shown. With `is_repair`, nothing is pushed to devices.
    """
    by_recipient = sorted(dict.fromkeys(keys), key=lambda key: key.user_id)
    for batch in batched(by_recipient, BATCH_SIZE):
        silenced_keys = {*find_muted(batch), *dropped}
        last_written = None
        withheld_keys: set[Key] = set()
        while (expected := find_expected(batch)) != last_written:
            dropped_states = dict.fromkeys(silenced_keys & expected.states.keys(), State.DROPPED)
            if len(batch) > 1 or dropped_states or not add_if_plain(batch[0], expected):
                withheld_keys |= _write(
                    batch, expected.states | dropped_states, expected.chat_ids, is_repair
                )
            last_written = expected
        announce([key for key in batch if key not in withheld_keys])


def delete_older(keys: Collection[Key], *, before_id: int, states: Collection[int] = State) -> None:
    """Deletes those of the notifications that precede `before_id`, so `refresh` makes new ones."""
    rows = find_rows(keys, find_groups(keys))
    if old_keys := [key for key, row in rows.items() if row.id < before_id and row.state in states]:
        _write(old_keys, {}, {}, is_repair=False)


def _write(
    keys: Collection[Key],
    states: Mapping[Key, State],
    chat_ids: Mapping[Key, int],
    is_repair: bool,
) -> set[Key]:
    """Sets each notification's state, and deletes the notifications missing from `states`.

    Dropped rows stay dropped. Returns the new notifications that a policy holds or drops.
    """
    recipients = find_recipients(states)
    if recipients.without_inbox:
        create_inboxes(recipients.without_inbox)
    verdicts = apply_policies(
        [key for key in states if key.user_id in recipients.with_policy], chat_ids
    )
    push_keys = (
        [] if is_repair else [key for key in states if key.user_id in recipients.with_devices]
    )
    devices = find_devices(push_keys)
    with atomic("notifications"):
        changes = Changes(Inbox.objects.lock({key.user_id for key in keys}))
        target_states = {
            key: state for key, state in states.items() if key.user_id in changes.inboxes
        }
        groups = find_groups(keys)
        existing = changes.insert(target_states, groups, chat_ids, verdicts)
        for state in (State.SHOWN, State.HIDDEN, State.DROPPED):
            changes.update(
                [row for key, row in existing.items() if target_states[key] == state], state
            )
        obsolete_keys = [key for key in keys if key not in states]
        changes.delete(list(find_rows(obsolete_keys, groups).values()))
        changes.set_chat_ids(existing, chat_ids)
        changes.mark_read_in_chats(key for key in target_states if chat_ids.get(key))
        changes.save()
        queue_pushes(changes.new_ids, chat_ids, devices)
        if not is_repair:
            schedule_mails(key for key in changes.new_ids if key.user_id in recipients.with_mail)
    return verdicts.keys() - existing.keys()


def update_requests(pairs: Collection[Pair]) -> None:
    """Adds and deletes the requests of these recipients and actors, whose inboxes are locked."""
    execute_with_values("notifications", _ADD_REQUESTS_SQL, pairs)
    execute_with_values("notifications", _DELETE_REQUESTS_SQL, pairs)


def create_inboxes(user_ids: Collection[int]) -> None:
    """Creates the missing inboxes of members. Notifications require an inbox.

    It runs in its own transaction, so that a writer does not hold an uncommitted inbox row while it
    waits for locks.
    """
    existing = Inbox.objects.filter(user_id__in=user_ids).values_list("user_id", flat=True)
    missing = set(user_ids).difference(existing)
    if new_user_ids := sorted(missing - find_unreachable(missing)):
        Inbox.objects.bulk_create([Inbox(user_id=id) for id in new_user_ids], ignore_conflicts=True)


class Changes:
    """The changes of one transaction for some recipients. The caller has locked their inboxes."""

    def __init__(self, inboxes: dict[int, Inbox]) -> None:
        self.inboxes = inboxes
        self.new_ids: dict[Key, int] = {}  # the inserted notifications that are shown
        self._shown_deltas: Counter[int] = Counter()  # the change of `num_shown`, by group
        # recipients and actors whose held notifications changed
        self._held_pairs: set[Pair] = set()

    def insert(
        self,
        target_states: Mapping[Key, State],
        groups: Mapping[GroupKey, int],
        chat_ids: Mapping[Key, int],
        verdicts: Mapping[Key, Verdict],
    ) -> dict[Key, Row]:
        """Creates the notifications that do not exist, and returns those that already do.

        Each recipient's notifications get ascending ids.
        """
        groups = {
            **groups,
            **_create_groups({key.group for key in target_states}.difference(groups)),
        }
        existing: dict[Key, Row] = {}
        pending = {
            key: State.DROPPED if key in verdicts else state for key, state in target_states.items()
        }
        held_states = {
            key: int(target_states[key])
            for key, verdict in verdicts.items()
            if verdict == "hold" and target_states.get(key) in (State.SHOWN, State.HIDDEN)
        }
        self._held_pairs.update(key.user_pair for key in held_states)
        while pending:  # retries for ids that are taken by another recipient's notification
            ids = self._draw_ids(pending)
            values = [
                (
                    *ids[key],
                    groups[key.group],
                    key.actor_id,
                    int(pending[key]),
                    held_states.get(key, -1),
                    chat_ids.get(key, -1),
                )
                for key in pending
            ]
            inserted_ids = {id for (id,) in execute_prepared("notifications", _INSERT_SQL, values)}
            for key, (id, _) in ids.items():
                if id in inserted_ids:
                    row = Row(id, groups[key.group], key.user_id, key.actor_id, pending.pop(key))
                    self._count(row, row.state == State.SHOWN)
                    if row.state == State.SHOWN:
                        self.new_ids[key] = id
            rows = find_rows(pending, groups)
            existing |= rows
            pending = {key: state for key, state in pending.items() if key not in rows}
        return existing

    def update(self, rows: Collection[Row], state: State) -> None:
        """Sets the state. Dropped rows stay dropped, and held rows stay held unless dropped."""
        if held_rows := [row for row in rows if row.held_state not in (None, state)]:
            held_state = None if state == State.DROPPED else state
            Notification.objects.filter(id__in=[row.id for row in held_rows]).update(
                held_state=held_state
            )
            self._held_pairs.update((row.user_id, row.actor_id) for row in held_rows)
        changed_rows = [row for row in rows if row.state not in (state, State.DROPPED)]
        if changed_rows:
            Notification.objects.filter(id__in=[row.id for row in changed_rows]).update(state=state)
        for row in changed_rows:
            self._count(row, (state == State.SHOWN) - (row.state == State.SHOWN))

    def release(self, held_rows: Collection[Row]) -> None:
        """Moves held notifications to their `held_state`. They keep their ids and their order."""
        rows = Notification.objects.filter(id__in=[row.id for row in held_rows])
        rows.update(state=F("held_state"), held_state=None)
        for row in held_rows:
            self._count(row, row.held_state == State.SHOWN)

    def delete(self, rows: Sequence[Row]) -> None:
        """Deletes the notifications, and the groups that become empty."""
        if not rows:
            return
        Notification.objects.filter(id__in=[row.id for row in rows]).delete()
        for row in rows:
            self._count(row, -(row.state == State.SHOWN))
            if row.held_state is not None:
                self._held_pairs.add((row.user_id, row.actor_id))
        remaining_rows = Notification.objects.filter(group=OuterRef("pk"))
        groups = Group.objects.filter(id__in={row.group_id for row in rows})
        groups.exclude(Exists(remaining_rows)).delete()

    def set_chat_ids(self, rows: Mapping[Key, Row], chat_ids: Mapping[Key, int]) -> None:
        """Stores the rows' chats. Editing a direct message's mentions can change its chat."""
        updates = [
            (row.id, chat_ids[key]) for key, row in rows.items() if row.chat_id != chat_ids.get(key)
        ]
        execute_with_values("notifications", _UPDATE_CHATS_SQL, updates)

    def mark_read_in_chats(self, keys: Iterable[Key]) -> None:
        """Marks the notifications whose message was read in its chat."""
        if key_list := list(keys):
            ids = [row.id for row in find_rows(key_list, find_groups(key_list)).values()]
            self.mark_read(select_already_read_in_chat().filter(id__in=ids))

    def mark_read(self, notifications: QuerySet[Notification]) -> int:
        """Marks shown notifications as read. Returns their number."""
        rows = read_rows(notifications)
        Notification.objects.filter(id__in=[row.id for row in rows]).update(marked_read=True)
        for row in rows:
            self._count(row, -1)
            self._count(row._replace(marked_read=True), 1)
        return len(rows)

    def save(self) -> None:
        """Updates the requests, groups and inboxes of the changed notifications."""
        update_requests(self._held_pairs)
        if self._shown_deltas:
            execute_prepared("notifications", _UPDATE_GROUPS_SQL, list(self._shown_deltas.items()))
            inboxes = [
                (id, inbox.newest_id, inbox.num_unread) for id, inbox in self.inboxes.items()
            ]
            execute_prepared("notifications", _UPDATE_INBOXES_SQL, inboxes)

    def _draw_ids(self, keys: Collection[Key]) -> dict[Key, tuple[int, int]]:
        """Returns an id and a short id per key. Each recipient starts in an unused millisecond."""
        ids = {}
        short_ids: dict[int, int] = {}  # each recipient's latest short id
        for key, id in zip(keys, new_ids(len(keys)), strict=True):
            inbox, previous = self.inboxes[key.user_id], short_ids.get(key.user_id, 0)
            last_used_id = inbox.newest_id if previous else end_of_millisecond(inbox.newest_id)
            if id <= last_used_id:  # another worker's clock may also have been ahead
                id = new_id(after=last_used_id)
            inbox.newest_id, short_ids[key.user_id] = id, next_short_id(id, previous=previous)
            ids[key] = id, short_ids[key.user_id]
        return ids

    def _count(self, row: Row, delta: int) -> None:
        self._shown_deltas[row.group_id] += delta
        inbox = self.inboxes[row.user_id]
        if row.id > inbox.read_up_to and not row.marked_read:
            inbox.num_unread += delta


def _create_groups(keys: Collection[GroupKey]) -> dict[GroupKey, int]:
    rows = execute_prepared("notifications", _INSERT_GROUPS_SQL, keys)
    return {(user_id, kind, subject_id): id for user_id, kind, subject_id, id in rows}
