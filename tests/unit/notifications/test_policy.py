"""A recipient's policy holds or drops notifications, and the recipient answers the requests."""

from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from common.ids import first_id_at
from grpc_services.clients import own_data
from notifications import services
from notifications.expected import Key
from notifications.models import AcceptedSender, Inbox, Notification, Policy, Request
from notifications.services import pruning, requests
from tests.support.factories import FollowFactory, UserFactory
from tests.support.features.messages import send
from tests.support.features.push import PushService
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import app_of
from tests.unit.notifications.conftest import Notified
from upkeep.auditing.notifications import CHECK

PATH = "/users/me/notifications"


class Recipient(Person):
    def __init__(self, user: User, drain: Drain) -> None:
        super().__init__(user)
        self._drain = drain

    def choose(self, **verdicts: str) -> Any:
        return self._ok(self.client.patch(f"{PATH}/policy", verdicts))

    def requests(self) -> list[Any]:
        self._drain()
        return self._ok(self.client.get(f"{PATH}/requests"))["requests"]

    def waiting(self) -> dict[str, int]:
        """The number of held notifications by username."""
        return {one["actor"]["username"]: one["count"] for one in self.requests()}

    def answer(self, action: str) -> None:
        ids = [request["id"] for request in self.requests()]
        answered = self._ok(self.client.post(f"{PATH}/requests/{action}", {"ids": ids}))
        assert answered == {"answered": len(ids)}


@pytest.fixture
def recipient(alice: User, drain: Drain) -> Recipient:
    return Recipient(alice, drain)


@pytest.fixture
def stranger(recipient: Recipient, bob: User, drain: Drain) -> Person:
    """Bob, whose mention and like alice holds."""
    recipient.choose(not_following="hold")
    stranger = Person(bob)
    stranger.post("@alice hi")
    stranger.like(recipient.post())
    drain()
    return stranger


def find_problems() -> list[str]:
    return [finding.problem for checked in CHECK.find() for finding in checked.findings]


def id_of_age(days: int) -> int:
    return first_id_at(timezone.now() - timedelta(days=days))


@pytest.mark.parametrize(
    ("rule", "held"),
    [
        ("not_following", {"follower", "recent", "new", "limited"}),
        ("not_followers", {"friend", "recent", "new", "limited"}),
        ("new_accounts", {"new"}),
        ("limited_accounts", {"limited"}),
        ("messages", set()),
    ],
)
def test_each_rule_holds_its_senders(
    alice: User, recipient: Recipient, notified: Notified, rule: str, held: set[str]
) -> None:
    ages = {"friend": 1, "follower": 40, "recent": 35, "new": 29, "limited": 31}
    users = {name: UserFactory.create(username=name, id=id_of_age(ages[name])) for name in ages}
    User.objects.filter(username__in=["friend", "limited"]).update(limited=True)
    FollowFactory.create(follower=alice, following=users["friend"])
    FollowFactory.create(follower=users["follower"], following=alice, id=id_of_age(4))
    FollowFactory.create(follower=users["recent"], following=alice, id=id_of_age(2))
    recipient.choose(**{rule: "hold"})

    for user in users.values():
        Person(user).post("@alice hi")

    assert set(recipient.waiting()) == held
    assert set(notified(alice)) == {f"mention by {name}" for name in users.keys() - held}


@pytest.mark.core
def test_a_message_is_held_unless_the_recipient_has_written_to_its_sender(
    alice: User, bob: User, carol: User, recipient: Recipient, notified: Notified, drain: Drain
) -> None:
    recipient.choose(messages="hold")
    send(recipient, "Tea?", Person(bob))
    drain()

    send(Person(bob), "Yes", recipient)
    send(Person(carol), "Buy this", recipient)

    assert (recipient.waiting(), notified(alice)) == ({"carol": 1}, ["mention by bob"])


def test_dropping_wins_and_lasts(
    alice: User, bob: User, recipient: Recipient, notified: Notified
) -> None:
    recipient.choose(not_following="hold")
    policy = recipient.choose(new_accounts="drop")["policy"]
    tweet_id = Person(bob).post("@alice hi")

    assert (policy["not_following"], policy["not_followers"]) == ("hold", "show")
    assert (recipient.waiting(), notified(alice)) == ({}, [])
    recipient.choose(not_following="show", new_accounts="show")
    services.refresh([Key(alice.id, "mention", tweet_id, bob.id)])
    assert (notified(alice), Policy.objects.count(), find_problems()) == ([], 0, [])


def test_earlier_notifications_and_edits_pass(
    alice: User, bob: User, recipient: Recipient, notified: Notified, drain: Drain
) -> None:
    tweet_id = Person(bob).post("@alice hi")
    recipient.repost(tweet_id)
    drain()
    recipient.choose(not_following="drop")

    Person(bob).edit(tweet_id, "@alice hello")

    assert notified(alice) == ["edited by bob", "mention by bob"]


def test_a_request_counts_its_notifications_and_names_the_newest_tweet(
    alice: User, recipient: Recipient, stranger: Person, notified: Notified
) -> None:
    newest = stranger.post("@alice again")
    stranger.follow(recipient)

    [request] = recipient.requests()

    assert (request["count"], request["tweet"]["id"]) == (4, str(newest))
    assert recipient.choose()["waiting"] == {"requests": 1, "notifications": 4}
    assert len(notified(alice, held="true", grouped="true")) == 4
    assert notified(alice, held="true", kinds="like", actor_id=stranger.id) == ["like by bob"]
    assert notified(alice) == notified(alice, grouped="true") == []
    assert find_problems() == []


@pytest.mark.core
def test_accepting_shows_them_and_the_later_ones_and_pushes_only_those(
    alice: User,
    recipient: Recipient,
    stranger: Person,
    notified: Notified,
    push_service: PushService,
) -> None:
    phone = push_service.add_device()
    alerts = {"alerts": {"mention": True}}
    app_of(alice).post("push/subscription", subscription=phone.subscription, data=alerts)
    stranger.post("@alice held")

    recipient.answer("accept")
    stranger.post("@alice later")
    push_service.send()

    assert sorted(notified(alice)) == ["like by bob", *["mention by bob"] * 3]
    assert [payload["body"] for payload in push_service.read(phone)] == ["@alice later"]
    assert (recipient.waiting(), find_problems()) == ({}, [])


def test_an_accepted_message_that_was_read_in_its_chat_is_read(
    bob: User, recipient: Recipient
) -> None:
    recipient.choose(messages="hold")
    send(Person(bob), "Tea?", recipient)
    [request] = recipient.requests()
    recipient.client.post(f"/users/me/conversations/{request['tweet']['conversation_id']}/read")

    recipient.answer("accept")

    [shown] = recipient.client.get(PATH).json()["notifications"]
    assert (shown["read"], Inbox.objects.get(user_id=recipient.id).num_unread) == (True, 0)


def test_dismissing_deletes_them_and_a_later_one_asks_again(
    alice: User, recipient: Recipient, stranger: Person, notified: Notified
) -> None:
    recipient.answer("dismiss")
    services.refresh_caused_by_actor(stranger.id)
    assert (recipient.waiting(), notified(alice), find_problems()) == ({}, [], [])

    stranger.post("@alice again")

    assert recipient.waiting() == {"bob": 1}


def test_the_relay_finishes_a_large_answer(
    alice: User,
    recipient: Recipient,
    stranger: Person,
    notified: Notified,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(requests, "BATCH_SIZE", 1)
    app = app_of(alice)

    recipient.answer("accept")

    assert (recipient.waiting(), len(notified(alice))) == ({}, 1)
    assert app.get("notifications/requests/merged") == {"merged": False}
    services.finish_requests()
    assert (len(notified(alice)), Request.objects.count()) == (2, 0)
    assert app.get("notifications/requests/merged") == {"merged": True}


def test_dismissing_all_leaves_the_newer_requests(
    carol: User, recipient: Recipient, stranger: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(requests, "BATCH_SIZE", 2)
    for user in UserFactory.create_batch(3):
        Person(user).post("@alice boo")
    seen = recipient.requests()[0]["id"]
    Person(carol).post("@alice hi")
    recipient.requests()

    response = recipient.client.post(f"{PATH}/requests/dismiss-all", {"up_to": seen})

    assert (response.status_code, recipient.waiting()) == (204, {"carol": 1})
    services.finish_requests()
    assert Notification.objects.filter(held_state__isnull=False).count() == 1
    assert Request.objects.count() == 1


@pytest.mark.core
def test_only_its_recipient_answers_a_request(recipient: Recipient, stranger: Person) -> None:
    [request] = recipient.requests()

    response = stranger.client.post(f"{PATH}/requests/accept", {"ids": [request["id"]]})

    assert (response.json(), recipient.waiting()) == ({"answered": 0}, {"bob": 2})


@pytest.mark.parametrize("action", ["block", "mute"])
def test_a_block_or_a_mute_hides_a_request_while_it_lasts(
    alice: User, recipient: Recipient, stranger: Person, notified: Notified, action: str
) -> None:
    recipient.client.post(f"/users/bob/{action}")
    assert (recipient.waiting(), notified(alice, held="true")) == ({}, [])
    assert (recipient.choose()["waiting"]["requests"], find_problems()) == (0, [])

    recipient.client.delete(f"/users/bob/{action}")

    assert (recipient.waiting()["bob"] > 0, notified(alice)) == (True, [])


def test_a_suspension_hides_a_request_while_it_lasts(
    alice: User, recipient: Recipient, stranger: Person, notified: Notified
) -> None:
    accounts.suspend(user_id=stranger.id)
    assert (recipient.waiting(), Request.objects.count()) == ({}, 0)

    accounts.restore(user_id=stranger.id)

    assert (recipient.waiting(), notified(alice)) == ({"bob": 2}, [])


def test_a_muted_word_still_hides_an_accepted_notification(
    alice: User, recipient: Recipient, stranger: Person, notified: Notified
) -> None:
    muted = recipient.mute_word("hi", action="hide")
    assert recipient.waiting() == {"bob": 1}

    recipient.answer("accept")

    assert notified(alice) == ["like by bob"]
    recipient.client.delete(muted)
    assert sorted(notified(alice)) == ["like by bob", "mention by bob"]


def test_a_block_takes_back_an_acceptance(
    recipient: Recipient, stranger: Person, drain: Drain
) -> None:
    recipient.answer("accept")
    recipient.block(stranger)
    recipient.client.delete("/users/bob/block")
    drain()

    stranger.post("@alice again")

    assert recipient.waiting() == {"bob": 1}


def test_a_request_goes_with_its_last_notification(bob: User, recipient: Recipient) -> None:
    recipient.choose(not_following="hold")
    tweet_id = Person(bob).post("@alice hi")
    assert recipient.waiting() == {"bob": 1}

    Person(bob).delete(tweet_id)

    assert (recipient.waiting(), Request.objects.count()) == ({}, 0)


def test_old_requests_are_pruned(stranger: Person, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pruning, "NOTIFICATION_RETENTION", timedelta(minutes=-1))

    assert (services.prune_notifications(), Request.objects.count()) == (2, 0)


@pytest.mark.parametrize(("deleted", "policies"), [("alice", 0), ("bob", 1)])
@pytest.mark.parametrize("is_accepted", [False, True])
def test_a_deleted_account_leaves_nothing(
    recipient: Recipient,
    stranger: Person,
    drain: Drain,
    deleted: str,
    policies: int,
    is_accepted: bool,
) -> None:
    if is_accepted:
        recipient.answer("accept")

    accounts.delete_user(user_id=User.objects.get(username=deleted).id)
    drain()

    left = [model.objects.count() for model in (Notification, Request, AcceptedSender, Policy)]
    assert left == [0, 0, 0, policies]


def test_the_export_has_the_policy_and_the_accepted_senders(
    recipient: Recipient, stranger: Person
) -> None:
    recipient.answer("accept")

    [policy], senders = (
        own_data.get_page("notifications", part, user_id=recipient.id).items
        for part in ("notification_policy", "accepted_senders")
    )

    assert policy == recipient.choose()["policy"]
    assert senders == [{"user_id": str(stranger.id), "username": "bob"}]


@pytest.mark.parametrize("damage", ["no request", "no notification", "mute", "deleted sender"])
def test_the_audit_repairs_the_rows_of_an_earlier_release(
    recipient: Recipient, stranger: Person, damage: str
) -> None:
    if damage == "no request":
        Request.objects.all().delete()
    elif damage == "no notification":
        Request.objects.create(id=1, user_id=recipient.id, actor_id=UserFactory.create().id)
    elif damage == "mute":
        recipient.mute(stranger)
    else:
        AcceptedSender.objects.create(user_id=recipient.id, actor_id=1)
    findings = [finding for checked in CHECK.find() for finding in checked.findings]

    CHECK.repair(findings)

    assert findings
    assert find_problems() == []
    assert (Request.objects.count(), AcceptedSender.objects.count()) == (damage != "mute", 0)
