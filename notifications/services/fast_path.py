"""Adds a single notification in one statement, where `writing.Changes` needs nine round trips.

On a small site, the worker usually handles one event at a time, so this is the common case.
"""

from django.db import IntegrityError, connections

from common.database.queries import fetch
from common.database.transactions import alias, violates_constraint
from common.ids import RANDOM_BITS, new_id
from notifications.expected import Expected, Key
from notifications.models import State
from notifications.services.short_ids import next_short_id

# Each CTE reads the one before it, so the inbox is locked first. The subqueries may miss a
# notification that was committed during the wait for that lock; the unique constraint then rolls
# everything back. `selectors._FIND_GROUPS_SQL` explains why `user_id` is compared with BETWEEN
# instead of `=`.
_ADD_SQL = """
WITH inbox AS (
    UPDATE notifications_inbox
    SET newest_id = %(id)s, num_unread = num_unread + (%(id)s > read_up_to)::int
    WHERE user_id = %(user_id)s AND newest_id < %(millisecond_start)s AND COALESCE(
        (SELECT 1 FROM notifications_policy WHERE user_id = %(user_id)s),
        (SELECT 1 FROM notifications_mailsetting WHERE user_id = %(user_id)s),
        (SELECT 1 FROM notifications_subscription WHERE user_id = %(user_id)s LIMIT 1),
        (SELECT 1 FROM notifications_notification WHERE actor_id = %(actor_id)s AND group_id = (
            SELECT id FROM notifications_group WHERE subject_id = %(subject_id)s
                AND user_id BETWEEN %(user_id)s AND %(user_id)s AND kind = %(kind)s
        ))
    ) IS NULL
    RETURNING user_id
), upserted_group AS (
    INSERT INTO notifications_group (user_id, kind, subject_id, num_shown, newest_id)
    SELECT user_id, %(kind)s, %(subject_id)s, 1, %(id)s FROM inbox
    ON CONFLICT (subject_id, user_id, kind)
    DO UPDATE SET num_shown = notifications_group.num_shown + 1, newest_id = %(id)s
    RETURNING id, user_id, kind
)
INSERT INTO notifications_notification
    (id, app_id, group_id, actor_id, state, chat_id, user_id, kind)
SELECT %(id)s, %(app_id)s, id, %(actor_id)s, 0, NULLIF(%(chat_id)s, -1), user_id, kind
FROM upserted_group
RETURNING id
"""


def add_if_plain(key: Key, expected: Expected) -> bool:
    """Inserts the notification if it needs no special handling, and returns whether it did.

    The notification must be new, shown, and not about a direct message. Its recipient must have an
    `Inbox` row, and must not have a notification policy, a push subscription, a mail setting, or
    another notification from this millisecond or later. The database must be PostgreSQL.
    """
    if expected.states.get(key) != State.SHOWN or expected.chat_ids.get(key):
        return False
    if connections[alias("notifications")].vendor != "postgresql":
        return False
    id = new_id()
    try:
        rows = fetch(
            "notifications",
            _ADD_SQL,
            id=id,
            app_id=next_short_id(id, previous=0),
            millisecond_start=id >> RANDOM_BITS << RANDOM_BITS,
            chat_id=expected.chat_ids.get(key, -1),
            **key._asdict(),
        )
    except IntegrityError as error:
        if not violates_constraint(error, "notifications_once", "notifications_notification_pkey"):
            raise
        return False
    return bool(rows)
