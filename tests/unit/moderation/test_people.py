"""Reporters and the people concerned, in the API and on pages without scripts."""

import re
from functools import partial

import pytest
from django.test import Client

from accounts import services as accounts
from accounts.models import User
from common.ids import new_id
from grpc_services.clients.imports import ImportedTweet
from moderation.models import Snapshot
from notifications.expected import Key, find_expected
from tests.support.factories import PASSWORD
from tests.support.features.moderation import QUEUE, actions_against, report
from tests.support.features.timelines import Person
from tweets.models import Tweet
from tweets.services.importing.saving import EARLIEST_DATE, import_tweets


def browse(user):
    client = Client()
    client.post("/login", {"email": user.email, "password": PASSWORD})
    return client


@pytest.mark.core
def test_the_person_reads_the_decision_and_nothing_of_reporters(
    alice, author, reporter, desk, drain
):
    report(reporter, author)
    desk.act("dismiss")
    report(reporter, author, text="secret")
    desk.press(note="1", text="secret")
    desk.act("warn", explanation="<i>Stop</i>")
    drain()

    assert [one["kind"] for one in actions_against(author)] == ["warn"]
    assert author.client.get("/users/me/notifications/unread").json()["unread"] == 1
    browser = browse(alice)
    notices, page = browser.get("/notifications").text, browser.get("/settings/moderation").text
    assert 'href="/settings/moderation">You were warned' in notices
    assert "&lt;i&gt;Stop" in page
    shown = notices + page + str(actions_against(author))
    assert not [word for word in ("secret", "bob", "mona", str(reporter.id)) if word in shown]


def test_a_warning_names_no_message_because_its_reader_reported_it(author, reporter, desk):
    public, message = author.post(), author.post("@bob boo", visibility="mentioned")
    report(reporter, author, public, message)

    desk.act("warn", public, message)

    assert actions_against(author)[0]["tweet_ids"] == [str(public)]


def test_an_imported_tweet_is_not_dated_by_its_id(alice, author, reporter, desk):
    old = ImportedTweet(key="x:1", created_at=EARLIEST_DATE, content="pills", visibility="public")
    import_tweets([old], user_id=alice.id)
    tweets = Tweet.objects.get().id, author.post()
    report(reporter, author, *tweets)

    desk.act("remove", *tweets)

    page = browse(alice).get("/settings/moderation").text
    assert page.count("Imported post from before 2020") == page.count("Post of <time") == 1


def test_a_restored_person_is_notified_of_both_decisions(author, desk, drain):
    action = desk.act("suspend")
    drain()
    desk.undo(action)
    drain()

    restored = Person(User.objects.get(id=author.id))
    assert restored.client.get("/users/me/notifications/unread").json()["unread"] == 2


def test_a_late_decision_notifies_no_deleted_account(alice):
    accounts.delete_user(user_id=alice.id)

    assert not find_expected([Key(alice.id, "moderation", new_id(), alice.id)]).states


def test_a_blocked_person_finds_the_form_and_reports_by_username(author, reporter, bob, desk):
    tweet, browser = author.post("pills"), browse(bob)
    author.block(reporter)
    form = {"key": "k", "reason": "abuse"}

    for address in ("/@alice", "/@nobody", "/settings/moderation"):
        assert 'href="/report"' in browser.get(address).text
    assert "without spaces" in browser.get("/report", {"username": "a/ b"}).text
    assert browser.get("/report", {"username": " @Alice"})["Location"] == "/@Alice/report"
    assert "pills" not in browser.get(f"/@Alice/report?tweet={tweet}").text
    assert "No active account" in browser.post("/@nobody/report", form).text
    assert "Thank you" in browser.post("/@Alice/report", form, follow=True).text
    assert desk.queue() == [("alice", 1, 0)]


@pytest.mark.parametrize("blocker", ["author", "reporter"])
def test_the_form_offers_received_messages_under_a_block(
    author, reporter, reader, bob, drain, blocker
):
    in_group = author.post("an insult", recipient_ids=[str(reporter.id), str(reader.id)])
    threat = author.post("a threat", recipient_ids=[str(reporter.id)])
    reporter.post("go away", recipient_ids=[str(author.id)])
    of_carol = reader.post("hello", recipient_ids=[str(reporter.id)])
    tweet = author.post("in public")
    public = [(str(tweet), "")] if blocker == "reporter" else []
    author.block(reporter) if blocker == "author" else reporter.block(author)
    drain()
    browser = browse(bob)

    def offered(**query):
        page = browser.get("/@Alice/report", query).text
        return re.findall(r'name="tweet_ids" value="(\d+)"( checked)?', page)

    assert offered() == [(str(threat), ""), *public]
    assert offered(tweet=in_group) == [(str(in_group), " checked"), *public]
    assert (str(of_carol), " checked") not in offered(tweet=of_carol)
    form = {"key": "k", "reason": "abuse", "tweet_ids": [threat, in_group]}
    assert "Thank you" in browser.post("/@Alice/report", form, follow=True).text
    assert Snapshot.objects.filter(is_message=True).count() == 2


def test_a_log_out_and_a_log_in_delete_the_cookies_of_the_previous_account(mona, bob):
    left = browse(mona).post("/logout")
    entered = Client().post("/login", {"email": bob.email, "password": PASSWORD})

    for name in ("moderator", "chats"):
        assert left.cookies[name]["max-age"] == entered.cookies[name]["max-age"] == 0
    assert browse(mona).cookies["moderator"]["max-age"] > 0


def test_one_answer_returns_to_the_queue(author, desk):
    action = desk.act("warn")
    answer = partial(author.client.post, f"/users/me/moderation/{action}/answer")

    assert [answer({"text": text}).status_code for text in ("No", "No", "Yes")] == [200, 200, 409]
    assert desk.queue() == desk.queue(state="answered") == [("alice", 0, 1)]

    desk.press(uphold=action)
    assert desk.queue() == []
    assert actions_against(author)[0]["upheld_at"]


@pytest.mark.core
def test_a_suspended_person_reads_and_answers_and_nothing_else(alice, desk, api):
    action = desk.act("suspend", explanation="Too many pills")
    wrong = {"email": alice.email, "password": "wrong"}
    assert api.post("/users/login/suspended", wrong).status_code == 401
    browser = browse(alice)

    assert "Too many pills" in browser.get("/suspended").text
    browser.post("/suspended", {"action_id": action, "text": "I was hacked"})
    assert "I was hacked" in desk.read()
    assert browser.get("/home").status_code == 302
    api.credentials(HTTP_AUTHORIZATION=f"Bearer {browser.cookies['suspension'].value}")
    assert api.get("/users/me").status_code == 401
    browser.post("/suspended", {"leave": ""})
    assert browser.get("/suspended").status_code == 302


def test_the_form_keeps_a_refused_report_and_offers_mute_and_block(author, bob):
    tweet, browser = author.post(), browse(bob)
    address = f"/@alice/report?tweet={tweet}"
    assert address in browser.get("/@alice").text
    assert f'value="{tweet}" checked' in browser.get(address).text
    form = {"key": "k", "tweet_ids": tweet, "text": "all day"}

    refused = browser.post("/@alice/report", form).text
    assert "Choose a reason" in refused
    assert "all day" in refused
    sent = browser.post("/@alice/report", form | {"reason": "spam"}, follow=True).text

    assert "/@alice/mute" in sent
    assert "/@alice/block" in sent
    assert Snapshot.objects.filter(tweet_id=tweet).count() == 1


def test_only_moderators_are_led_to_the_queue_which_asks_again(mona, bob):
    moderator, other = browse(mona), browse(bob)

    assert '"/moderate"' in moderator.get("/settings").text
    assert moderator.get("/moderate")["Location"] == QUEUE
    assert "/admin/login/" in moderator.get(QUEUE)["Location"]
    assert '"/moderate"' not in other.get("/settings/moderation").text
    assert other.get("/moderate").status_code == 404
