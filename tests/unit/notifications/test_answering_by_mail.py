"""The mail of a poll has its content and a link, and reminds those who have not answered."""

import re
import sys
from contextlib import suppress
from datetime import timedelta

import pytest
from django.db.models import F
from django.test import Client
from django.utils import timezone

from accounts import services as accounts
from accounts.models import Broadcast, EmailState, QueuedMail, User
from accounts.services import broadcasts
from messaging.codec import decode
from messaging.models import OutboxEvent
from moderation.models import LogEntry
from notifications.handlers import notify_of_broadcasts
from notifications.models import Notification, Subscription
from tests.support.factories import UserFactory
from tests.support.features import groups
from tests.support.features.broadcasts import club, deliver_all  # noqa: F401 fixture
from tests.support.features.groups import juniors, leader, member  # noqa: F401 fixtures
from tests.support.features.polls import let_expire, vote
from tests.support.features.push import push_service  # noqa: F401 fixture
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_document
from tests.unit.notifications.test_broadcasts import admin, founder, log_in  # noqa: F401 fixtures
from tweets.models import Vote

pytestmark = [pytest.mark.usefixtures("club"), pytest.mark.django_db(transaction=True)]

POLL = {"options": ["I come", "I can't"], "shows_voters": True}
CONFIRMATION = {"options": ["I have read this"], "shows_voters": True}


@pytest.fixture
def announce(juniors, leader):  # noqa: F811
    """Returns a function that posts to the group, notifies it, and returns bob's mail."""

    def announce(content="Who comes on Tuesday?", **fields):
        announce.id = leader.post(content, group_id=str(juniors.id), **{"poll": POLL} | fields)
        broadcasts.start_group_broadcast(leader.id, announce.id)
        return deliver_all()[0]

    return announce


def link_in(message):
    return next(iter(re.findall(r"https://club.example(/answer\S+)", message.body)), None)


def pass_a_day():
    Broadcast.objects.update(created_at=F("created_at") - timedelta(days=1))
    Subscription.objects.update(pushed_groups={})  # these last a minute


def test_the_mail_says_who_wants_what_by_when(announce, alice):
    User.objects.filter(id=alice.id).update(display_name="Alice Brandt")
    document = make_document(alice.id, "Plan.pdf")

    message = announce("Who comes\non\u202e Tuesday? " + "x" * 99, media_ids=[str(document.id)])

    assert message.subject == f"Juniors: Who comes on Tuesday? {'x' * 37}…"
    assert re.match(r"Alice Brandt asks for your answer by \w+day, .+ UTC\.\n\n", message.body)
    assert "\n\nOptions:\n- I come\n- I can't\n\nFiles:\n- Plan.pdf\n\n" in message.body
    assert ("Do not forward" in message.body, message.attachments) == (True, [])


@pytest.mark.parametrize(
    ("fields", "warning"),
    [({"content_warning": "Exams"}, "Exams"), ({"sensitive": True}, "Sensitive")],
)
def test_a_warning_hides_every_word(announce, fields, warning):
    message = announce(**fields)

    assert message.subject == f"Juniors: Content warning: {warning}"
    assert not re.search("Who comes|I come|/answer", message.body)
    assert "asks for your answer by" in message.body


def test_only_a_named_poll_without_documents_to_confirm_has_a_link(announce, alice):
    files = [str(make_document(alice.id).id)]

    assert link_in(announce(poll={"options": ["a", "b"]})) is None
    assert link_in(message := announce(poll=CONFIRMATION, media_ids=files)) is None
    assert "asks you to confirm" in message.body
    assert link_in(announce(poll=CONFIRMATION))


def test_opening_the_link_changes_nothing_and_a_press_answers(announce, leader, bob):  # noqa: F811
    link, browser = link_in(announce()), Client()

    assert browser.head(link).status_code == 200
    page = browser.get(link + "&choice=0")
    assert ("You are answering as" in page.text, "Who comes" in page.text) == (True, False)
    assert not Vote.objects.exists()
    saved = browser.post(link, {"choice": "1", "round": "0"})

    assert "Your answer is saved" in saved.text
    [voter] = leader.client.get(f"/tweet/{announce.id}/voters").json()["users"]
    assert (voter["username"], voter["choices"], voter["is_by_mail"]) == ("bob", [1], True)
    assert (list(browser.cookies), User.objects.get(id=bob.id).last_login) == ([], None)


def test_several_choices_are_checkboxes(announce):
    link, browser = link_in(announce(poll=POLL | {"multiple": True})), Client()

    assert "Choose at least one" in browser.post(link, {"round": "0"}).text
    assert browser.post(link, {"choice": ["0", "1"], "round": "0"}).text.count(" checked") == 2


@pytest.mark.parametrize(
    "change",
    ["removal", "address", "trust", "epoch", "left", "end", "warning", "link", "public site"],
)
def test_a_link_is_refused_after_a_change(announce, juniors, leader, bob, settings, change):  # noqa: F811
    link, row = link_in(announce()), User.objects.filter(id=bob.id)
    {
        "removal": lambda: groups.remove(juniors, bob),
        "address": lambda: row.update(email="new@example.com"),
        "trust": lambda: row.update(email_state=EmailState.UNCONFIRMED),
        "epoch": lambda: accounts.end_sessions(user_id=bob.id),
        "left": lambda: row.update(left_at=timezone.now()),
        "end": lambda: let_expire(announce.id),
        "warning": lambda: leader.edit(announce.id, "Who?", content_warning="Exams"),
        "link": lambda: None,
        "public site": lambda: setattr(settings, "MEMBERS_ONLY", False),
    }[change]()
    link = link.replace("link=", "link=A") if change == "link" else link

    for page in (Client().get(link), Client().post(link, {"choice": "0", "round": "0"})):
        assert (page.status_code, "This link no longer works" in page.text) == (422, True)
        assert ("I come" in page.text, "/login?next=" in page.text) == (False, True)
    assert not Vote.objects.exists()


def test_after_an_edit_nobody_answers_what_they_have_not_read(announce, leader):  # noqa: F811
    link = link_in(announce())
    leader.edit(announce.id, "Who comes on Friday?", poll={"options": ["No", "Yes"]})
    assert "The post was edited" in Client().get(link).text
    stale = Client().post(link, {"choice": "0", "round": "0"})
    assert "has changed the poll" in stale.text

    link = link_in(announce(poll=CONFIRMATION))
    leader.edit(announce.id, "Other rules")
    assert Client().post(link, {"choice": "0", "round": "0"}).status_code == 422
    assert not Vote.objects.exists()
    leader.edit(announce.id, "Other rules", poll={"options": ["I have read this", "No"]})
    Client().post(link, {"choice": "0", "round": "0"})
    assert leader.client.get(f"/tweet/{announce.id}/voters").json()["users"][0]["is_outdated"]


def test_a_waiting_reminder_is_dropped_when_its_poll_ends(announce, leader):  # noqa: F811
    announce()
    pass_a_day()
    broadcasts.start_group_broadcast(leader.id, announce.id, is_reminder=True)
    let_expire(announce.id)

    assert deliver_all() == []


def test_somebody_who_is_logged_in_is_led_to_the_post(announce, carol):
    link = link_in(announce())

    response = log_in(carol).post(link, {"choice": "0", "round": "0"})

    assert (response["Location"], Vote.objects.count()) == (f"/t/{announce.id}", 0)


def test_a_reminder_reaches_each_missing_member_once(
    announce,
    juniors,  # noqa: F811
    member,  # noqa: F811
    alice,
    carol,
    push_service,  # noqa: F811
    monkeypatch,
):
    late = UserFactory.create(username="late")
    groups.add(juniors, carol, late)
    device, browser = push_service.add_device(), log_in(alice)
    form = {"endpoint": device.endpoint, "choice": "posts", **device.keys}
    log_in(carol).post("/settings/notifications", form)
    announce()
    assert len(push_service.titles(device)) == 1
    vote(member, announce.id, 0)
    url = f"/t/{announce.id}/notify?remind"
    assert "You can remind them 24" in browser.get(f"/@alice/{announce.id}/voters?missing").text
    assert "less than 24 hours ago" in browser.get(url).text
    pass_a_day()
    assert url in browser.get(f"/@alice/{announce.id}/voters?missing").text
    assert "2 members get a notification" in " ".join(browser.get(url).text.split())
    browser.post(url)

    monkeypatch.setattr(broadcasts, "SLICE_SIZE", 1)
    while Broadcast.objects.exclude(cursor=None).exists():
        with monkeypatch.context() as killed, suppress(SystemExit):  # before the slice commits
            killed.setattr(broadcasts.outbox, "publish", lambda *_, **__: sys.exit())
            broadcasts.send_broadcasts()
        broadcasts.send_broadcasts()
    assert sorted(QueuedMail.objects.values_list("username", flat=True)) == ["carol", "late"]
    vote(Person(late), announce.id, 0)

    [message] = deliver_all()
    assert (message.to, message.subject) == (
        [carol.email],
        "Reminder: Juniors: Who comes on Tuesday?",
    )
    assert len(push_service.titles(device)) == 2


def test_a_repeated_event_reminds_once(announce, leader, bob, drain):  # noqa: F811
    announce()
    drain()
    first_id = Notification.objects.get(user_id=bob.id).id
    pass_a_day()
    broadcasts.start_group_broadcast(leader.id, announce.id, is_reminder=True)
    broadcasts.send_broadcasts()
    row = OutboxEvent.objects.filter(routing_key="broadcast.sliced").latest("id")
    events = [decode(row.routing_key, row.body)]

    notify_of_broadcasts(events)
    second_id = Notification.objects.get(user_id=bob.id).id
    notify_of_broadcasts(events)

    assert first_id < second_id == Notification.objects.get(user_id=bob.id).id


def test_a_moderator_reminds_three_times_and_queues_no_second_mail(admin, founder, alice, drain):  # noqa: F811
    id = Person(founder).post("Our policy", poll=CONFIRMATION | {"expires_in": 30 * 86_400})
    browser = log_in(founder)
    page, url = f"/@founder/{id}/voters?missing", f"/admin/notify/{id}/?remind"
    assert f'href="/moderate?notify={id}">Notify everybody' in browser.get(page).text
    assert "nobody has been notified" in admin.post(url).text
    broadcasts.start_broadcast(founder, id)
    broadcasts.send_broadcasts()
    pass_a_day()
    assert f"/moderate?notify={id}&amp;remind" in browser.get(page).text
    assert browser.get(f"/moderate?notify={id}&remind")["Location"] == url

    for _ in range(3):
        assert admin.post(url).status_code == 302
        broadcasts.send_broadcasts()
        pass_a_day()

    assert "3 reminders at most" in admin.post(url).text
    assert QueuedMail.objects.count() == 1
    drain()
    assert LogEntry.objects.filter(step="remind").count() == 3
    let_expire(id)
    assert ["The poll has ended." in message.body for message in deliver_all()] == [True]
    assert "no open poll" in admin.post(url).text
