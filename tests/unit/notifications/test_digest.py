"""Members who stay away get a weekly digest, once an administrator has turned it on."""

import re
from datetime import timedelta

import pytest
from django.core import mail
from django.test import Client
from django.utils import timezone

from accounts import services as accounts
from accounts.mail.lateness import count_late
from accounts.models import BroadcastTurn, QueuedMail
from accounts.services import broadcasts
from accounts.services.digests import queue_digests, switch_digest
from accounts.services.mailing import queue_mail
from mastodon_api.sessions import forget_sessions
from tests.support.factories import UserFactory
from tests.support.features import groups
from tests.support.features.broadcasts import club, deliver_all  # noqa: F401 fixture
from tests.support.features.messages import send
from tests.support.features.timelines import Person
from tests.support.visitors.third_party import app_of
from tests.unit.notifications.test_broadcasts import admin, founder, log_in  # noqa: F401 fixtures

pytestmark = [pytest.mark.usefixtures("club"), pytest.mark.django_db(transaction=True)]


@pytest.fixture
def wait(monkeypatch):
    """Returns a function that moves the clock ahead."""
    now, skipped = timezone.now, [timedelta()]
    monkeypatch.setattr(timezone, "now", lambda: now() + sum(skipped, timedelta()))
    return lambda **duration: skipped.append(timedelta(**duration))


@pytest.fixture
def author(alice):
    switch_digest(is_on=True, moderator="founder")
    return Person(alice)


def queue_for(user, count=1):
    QueuedMail.objects.bulk_create(
        QueuedMail(kind="digest", email=user.email, username=user.username, user_id=user.id)
        for _ in range(count)
    )


def read_digest(user):
    queue_for(user)
    return "".join(message.body for message in deliver_all())


def test_a_site_sends_none_until_an_administrator_turns_it_on(admin, founder, alice, bob, wait):  # noqa: F811
    author, url = Person(alice), "/admin/accounts/digest/"
    author.post("Before")
    for _ in range(7):
        queue_digests()
        wait(days=1)
    assert (QueuedMail.objects.count(), read_digest(bob)) == (0, "")
    wait(days=-7)
    assert url in admin.get("/admin/").text
    assert url in log_in(founder).get("/home").text

    admin.post(url, {"on": ""})
    author.post("Afterwards")

    assert re.findall("Before|Afterwards", read_digest(bob)) == ["Afterwards"]
    admin.post(url, {"off": ""})
    assert read_digest(bob) == ""


def test_a_public_site_has_none(author, admin, bob, settings):  # noqa: F811
    author.post()
    settings.MEMBERS_ONLY = False

    assert (read_digest(bob), admin.get("/admin/accounts/digest/").status_code) == ("", 404)


def test_in_two_weeks_an_absent_member_gets_two_and_an_apps_user_none(author, bob, carol, wait):
    app, days = app_of(carol), []

    for _ in range(14):
        forget_sessions()  # their cache has a clock of its own
        app.get("accounts/verify_credentials")
        queue_digests()
        queue_digests()
        days += [timezone.now()] * QueuedMail.objects.filter(user_id=bob.id).count()
        assert not QueuedMail.objects.filter(user_id=carol.id).exists()
        QueuedMail.objects.all().delete()
        wait(days=1)

    assert [day.weekday() for day in days] == [bob.id % 7] * 2


def test_it_has_only_what_its_reader_may_and_wants_to_read(author, bob, carol):
    reader, muted, blocker = Person(bob), Person(carol), Person(UserFactory.create())
    closed = groups.make_group(author, reader, name="Committee")
    own_open = groups.make_group(author, reader, name="Choir", is_closed=False)
    reader.follow(author)
    reader.mute(muted)
    reader.mute_word("football", action="warn")
    blocker.block(reader)
    for person, fields in [
        (muted, {}),
        (blocker, {}),
        (reader, {}),
        (author, {"visibility": "followers"}),
        (author, {"content_warning": "Exams"}),
        *[(author, {"group_id": str(closed.id)})] * 2,
        (author, {"group_id": str(groups.make_group(author, name="Staff").id)}),
    ]:
        person.post("unwanted", **fields)
    send(author, "unwanted", reader)
    author.post("unwanted football")
    author.reply(author.post("The regatta " + "x" * 250), "unwanted")
    groups.post_to(own_open, author, "We sing")

    text = read_digest(bob)

    assert not re.search("unwanted|Staff", text)
    assert "Committee: 2 new posts\nhttps://club.example/g/committee\n" in text
    assert "wrote in Choir:\nWe sing\nhttps://club.example/t/" in text
    assert "Content warning: Exams" in text
    assert f"The regatta {'x' * 187}…\n" in text


def test_it_has_the_ten_posts_with_the_most_reactions(author, bob, carol):
    ids = [author.post(f"number {number}.") for number in range(12)]
    Person(carol).like(ids[0])

    assert re.findall(r"number (\d+)", read_digest(bob)) == list(map(str, [0, *range(11, 2, -1)]))


def test_a_member_who_returns_or_unsubscribes_gets_none(author, bob, carol):
    author.post()
    [link] = re.findall(r"/unsubscribe\S+", read_digest(bob))

    assert Client().post(link.replace("digest", "broadcasts")).status_code == 422
    assert "The weekly digest is off" in Client().post(link).text
    log_in(carol)

    assert read_digest(bob) == read_digest(carol) == ""
    page = log_in(bob).get("/settings/notifications").text
    assert ('name="digest">' in page, 'name="broadcasts" checked' in page) == (True, True)


def test_an_empty_digest_takes_no_turn(author, bob):
    assert read_digest(bob) == ""
    assert not BroadcastTurn.objects.exists()


def test_other_mails_overtake_500_digests_which_are_never_late(author, founder, bob, wait):  # noqa: F811
    news = Person(founder).post("News")
    queue_for(bob, 500)
    wait(hours=1)
    assert count_late() == 0
    broadcasts.start_broadcast(founder, news)
    broadcasts.send_broadcasts()
    queue_mail("registered", email=bob.email, username="bob", user_id=bob.id)

    for _ in range(4):
        accounts.send_mails()
        wait(seconds=2)

    kinds = [re.search("News|Last week|$", message.subject)[0] for message in mail.outbox]
    assert kinds == ["", "News", "News", "Last week"]
