"""The moderation service takes reports from other servers, and marks ours for forwarding."""

import re
from functools import partial

import pytest
from django.core.management import call_command

from accounts import services as accounts
from common.errors import NotFound, TooMany
from common.ids import new_id
from grpc_services.clients import moderation
from grpc_services.clients.moderation import ForwardedReport
from messaging.models import OutboxEvent
from moderation.models import Report, Snapshot
from notifications.models import Notification
from tests.support.features.federating import account_of
from tests.support.features.moderation import CaseAdminClient, make_moderator, report
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tests.support.features.timelines import Person

HOST = "far.example"


@pytest.fixture
def receive(alice):
    return partial(
        moderation.receive_report,
        host=HOST,
        key="ab12",
        user_id=alice.id,
        tweet_ids=[],
        comment="rude",
    )


@pytest.fixture
def remote(fediverse, dora, alice):
    fediverse.follow(dora, alice)
    return account_of(dora)


def open_case(user):
    return CaseAdminClient(make_moderator("mona"), user.id)


def count_forwardings():
    return OutboxEvent.objects.filter(routing_key="report.forwarded").count()


def test_moderators_see_the_host_and_what_it_reported(receive, alice, as_alice, post):
    id = post("an insult")
    assert as_alice.patch(f"/tweet/{id}", {"content": "a compliment"}).status_code == 200

    receive(tweet_ids=[int(id)])

    page = open_case(alice).read()
    assert f"the server {HOST}" in page
    assert "an insult" in page


def test_a_report_is_filed_once_for_each_host_and_key(receive):
    receive()
    receive(comment="again")
    receive(host="other.example", comment="elsewhere")

    assert sorted(Report.objects.values_list("text", flat=True)) == ["elsewhere", "rude"]


def test_a_host_sends_fifty_reports_a_day(receive, alice):
    receive()
    Report.objects.bulk_create(
        Report(id=new_id(), case_id=alice.id, reporter_host=HOST) for _ in range(48)
    )
    receive(key="50")

    with pytest.raises(TooMany):
        receive(key="51")
    receive()  # a repetition is no further report
    receive(host="other.example")


def test_a_report_is_cut_to_our_limits_and_to_the_users_tweets(receive, post, bob):
    foreign_id = Person(bob).post("not by alice")
    ids = [int(post(f"number {n}")) for n in range(21)]

    receive(tweet_ids=[foreign_id, 404, *ids], comment="\x00" + "x" * 5000)

    assert Report.objects.get().text == "x" * 1000
    assert Snapshot.objects.exclude(tweet_id=None).count() == 20
    assert len(moderation.find_reported_tweets(ids)) == 20


def test_a_host_cannot_report_a_remote_person(receive, remote):
    with pytest.raises(NotFound):
        receive(user_id=remote.id)


def test_nobody_is_notified_when_a_hosts_report_is_dismissed(receive, alice, drain):
    receive()

    open_case(alice).act("dismiss")
    drain()

    assert not Notification.objects.exists()


def test_a_hosts_report_outlives_the_reported_account(receive, alice, fediverse):
    receive()

    accounts.delete_user(user_id=alice.id)
    fediverse.run()

    assert f"the server {HOST}" in open_case(alice).read()
    call_command("audit", "--only", "moderation", wait=0)


def test_reported_and_moderated_users_are_found(receive, alice, bob, remote):
    receive()
    open_case(remote).act("warn")

    assert moderation.find_reported_users([alice.id, bob.id, remote.id]) == {alice.id, remote.id}


def test_a_report_is_forwarded_once_on_request(bob, remote):
    send = partial(report, Person(bob), remote, key="k", text="spam", forward=True)
    id = int(send().json()["report"]["id"])

    assert send().json()["report"]["forwarded"] is True
    assert send(forward=False).status_code == 422
    assert count_forwardings() == 1
    assert moderation.get_forwarded_reports([id, 404]) == {
        id: ForwardedReport(user_id=remote.id, tweet_ids=(), comment="spam")
    }
    assert "forwarded to their server" in open_case(remote).read()


@pytest.mark.parametrize(("name", "fields"), [("remote", {}), ("alice", {"forward": True})])
def test_other_reports_stay_here(request, bob, name, fields):
    sent = report(Person(bob), request.getfixturevalue(name), **fields).json()["report"]

    assert "forwarded" not in sent
    assert count_forwardings() == 0
    assert moderation.get_forwarded_reports([int(sent["id"])]) == {}


@pytest.mark.parametrize("forward", [True, False])
def test_an_app_may_ask_to_forward(alices, remote, forward):
    sent = alices.post("/api/v1/reports", account_id=str(remote.id), forward=forward)

    assert sent["forwarded"] is forward


def test_the_page_has_an_unticked_box_only_for_a_remote_person(visit, bob, remote):
    browser, path = visit(bob), f"/@{remote.handle}/report"
    box = re.compile('<input [^>]*name="forward"[^>]*>')

    assert not box.search(browser.get("/@alice/report").text)
    assert "checked" not in box.search(browser.get(f"{path}?forward=on").text)[0]
    assert "checked" in box.search(browser.post(path, {"key": "k", "forward": "on"}).text)[0]

    browser.post(path, {"key": "k", "reason": "spam", "forward": "on"})

    assert count_forwardings() == 1


def test_a_forwarded_report_names_its_posts(bob, remote):
    reported, other = make_remote_tweet(remote), make_remote_tweet(remote)

    id = int(report(Person(bob), remote, reported.id, forward=True).json()["report"]["id"])

    assert moderation.get_forwarded_reports([id])[id].tweet_ids == (reported.id,)
    assert moderation.find_reported_tweets([reported.id, other.id]) == {reported.id}


@pytest.mark.parametrize("kind", ["warn", "sensitive", "limit", "suspend", "remove"])
def test_an_action_on_a_remote_person_notifies_only_the_reporter(fediverse, bob, kind):
    author = make_remote_user()
    tweet = make_remote_tweet(author)
    report(Person(bob), author, tweet.id)

    open_case(author).act(kind, tweet.id)
    fediverse.run()

    assert list(Notification.objects.values_list("user_id", "kind")) == [(bob.id, "report")]
    call_command("audit", "--only", "moderation", wait=0)  # it compares the action with its effect
