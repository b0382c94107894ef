"""The events that records become."""

import json

from django.db import connections
from django.test.utils import CaptureQueriesContext

from accounts.models import User
from common.database.transactions import alias
from common.http.authentication import Session, Viewer
from common.live.log import FOLLOW_REQUEST, NOTIFICATIONS, Record
from live.positions import START, EventId
from live.presentation import MatchedRecord, present
from live.subscriber import Subscriber
from tests.support.factories import UserFactory


def test_many_requests_to_follow_cost_as_much_as_one(bob: User) -> None:
    session = Session(Viewer(id=bob.id, username="bob"), 0, None, 0)
    tabs = {Subscriber(session, [NOTIFICATIONS]): (NOTIFICATIONS,) for _ in range(2)}
    matched = [
        MatchedRecord(
            EventId("", START),
            Record(event=FOLLOW_REQUEST, subject_id=user.id, topics=(NOTIFICATIONS,)),
            tabs,
        )
        for user in UserFactory.create_batch(5)
    ]

    with CaptureQueriesContext(connections[alias("accounts")]) as for_one:
        present(matched[:1])
    with CaptureQueriesContext(connections[alias("accounts")]) as for_all:
        events = present(matched)

    assert len(for_all) == len(for_one) > 0
    shown = [int(json.loads(event.data)["user"]["id"]) for _, event in events]
    assert shown == [each.record.subject_id for each in matched for _ in tabs]
