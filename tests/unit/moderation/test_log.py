"""The log is complete and append-only."""

import pytest
from django.db import IntegrityError, connections

from accounts.models import User
from common.database.transactions import alias, atomic, execute
from messaging.codec import decode
from messaging.models import OutboxEvent
from moderation.models import Action, LogEntry
from moderation.services.recording import record
from tests.support.features.uploads import make_image


@pytest.mark.core
@pytest.mark.embedded
def test_the_database_refuses_to_change_the_log(desk):
    desk.act("warn")
    special = {
        "postgresql": "TRUNCATE moderation_logentry",
        "sqlite": "REPLACE INTO moderation_logentry SELECT * FROM moderation_logentry",
    }[connections[alias("moderation")].vendor]

    for statement in (
        "UPDATE moderation_logentry SET step = ''",
        "DELETE FROM moderation_logentry",
        special,
    ):
        with pytest.raises(IntegrityError, match="append-only"), atomic("moderation"):
            execute("moderation", statement, [])

    assert LogEntry.objects.get().step == "warn"


def test_other_admin_pages_reach_the_log_once_in_any_order(author, desk, drain):
    desk.select("tweets/tweet", "delete_selected", author.post())
    desk.select("media/media", "delete_selected", make_image(author.id).id)
    desk.select("accounts/user", "suspend", author.id)
    desk.select("accounts/user", "restore", author.id)
    rows = OutboxEvent.objects.filter(routing_key="staff.acted").order_by("-id")

    record([decode(row.routing_key, row.body.encode()) for row in rows])
    drain()

    steps = LogEntry.objects.filter(moderator="mona", user_id=author.id).order_by("id")
    assert [one.step for one in steps] == ["remove", "remove_media", "suspend", "restore"]
    assert Action.objects.get(kind="suspend").undone_at


def test_a_suspension_from_the_list_of_users_is_undone_in_the_queue(alice, desk, drain):
    desk.select("accounts/user", "suspend", alice.id)
    drain()
    assert desk.url in desk.client.get(f"/admin/accounts/user/{alice.id}/change/").text

    desk.undo(Action.objects.get().id)

    assert User.objects.get(id=alice.id).is_active
