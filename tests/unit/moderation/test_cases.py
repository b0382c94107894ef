"""The page of a case has all that a moderator needs to decide."""

from datetime import timedelta
from functools import partial

import pytest
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from accounts.models import User
from moderation.models import Action, Report, Snapshot
from moderation.services.enforcing import enforce, enforce_due_actions
from tests.support.factories import PASSWORD
from tests.support.features.moderation import QUEUE, actions_against, report
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image
from tweets.models import Tweet


def appeal(author, action_id):
    author.client.post(f"/users/me/moderation/{action_id}/answer", {"text": "It was a quote."})


@pytest.mark.core
def test_a_case_keeps_the_context_and_says_whether_the_tweet_exists(author, reporter, desk):
    parent = reporter.post("my dog died")
    reply = author.reply(parent, "good")
    report(reporter, author, reply)
    assert "It still exists" in desk.read()
    author.edit(reply, "I am sorry")
    assert "edited after the report" in desk.read()

    author.delete(reply)
    reporter.delete(parent)

    page = " ".join(desk.read().split())
    assert "It replies to @bob" in page
    assert "my dog died" in page
    assert "It no longer exists" in page
    assert f"Post of {timezone.now():%-d %b %Y}" in page
    assert ">good<" in desk.client.get(QUEUE).text


def test_the_context_has_no_message_and_nothing_that_the_reporter_cannot_read(
    author, reporter, reader, desk
):
    author.follow(reader)
    hidden = reader.post("for my followers", visibility="followers")
    message = reporter.post("@alice between us", visibility="mentioned")
    replies = author.reply(hidden, "@bob one"), author.reply(message, "two")

    report(reporter, author, *replies)

    copies = Snapshot.objects.exclude(tweet_id=None)
    assert [copy.context for copy in copies] == [[{"relation": "reply"}]] * 2


@pytest.mark.parametrize("is_blocker", [True, False])
def test_a_block_does_not_protect_a_tweet_from_reports(author, reporter, desk, is_blocker):
    reporter.follow(author)
    public, addressed = author.post("insult"), author.post("@bob worse", visibility="followers")
    other = author.post("for my followers", visibility="followers")
    reporter.block(author) if is_blocker else author.block(reporter)
    author.edit(public, "harmless")

    assert report(reporter, author, other).status_code == 404
    assert report(reporter, author, public, addressed).status_code == 200
    assert "insult" in desk.read()


def test_the_form_offers_a_blocked_accounts_tweets_and_takes_a_link(author, reporter):
    tweet = author.post("insult")
    reporter.block(author)
    browser = Client()
    browser.post("/login", {"email": "bob", "password": PASSWORD})
    send = partial(browser.post, "/@alice/report")

    assert f'name="tweet_ids" value="{tweet}"' in browser.get("/@alice/report").text
    assert "not the link of a post" in send({"reason": "abuse", "link": "alice"}).text
    send({"reason": "abuse", "link": f"https://example.com/@alice/{tweet}#reply"})
    assert Snapshot.objects.filter(tweet_id=tweet).exists()


def test_the_reason_survives_from_one_action_to_the_next(author, reporter, desk):
    assert "Choose a reason. The person reads it." in desk.send("warn", reason="").text
    tweet = author.post()
    report(reporter, author, tweet, reason="abuse")

    desk.act("remove", tweet, reason="abuse")

    assert '<option value="abuse" selected>' in desk.read()


@pytest.mark.core
def test_an_unreported_tweet_is_removed_from_its_menu_and_its_author_reads_it(
    author, reporter, desk
):
    tweet, others = author.post("cheap pills"), reporter.post()
    message = author.post("@bob private", visibility="mentioned")
    browser = Client()
    browser.post("/login", {"email": "mona", "password": PASSWORD})
    assert f"/moderate?tweet={tweet}" in browser.get("/@alice").text
    page = desk.client.get(browser.get(f"/moderate?tweet={tweet}")["Location"]).text
    assert f'value="{tweet}" checked' in " ".join(page.split())
    assert "private" not in desk.client.get(desk.url, {"tweet": message}).text

    desk.act("remove", tweet, others, message)

    assert set(Tweet.objects.values_list("id", flat=True)) == {others, message}
    assert actions_against(author)[0]["removed_tweets"] == [
        {"id": str(tweet), "text": "cheap pills"}
    ]
    browser = Client()
    browser.post("/login", {"email": "alice", "password": PASSWORD})
    assert "cheap pills" in browser.get("/settings/moderation").text


def test_a_removal_quotes_the_reported_text_and_moderators_read_it_only_for_an_appeal(
    author, reporter, desk
):
    message = author.post("@bob an insult", visibility="mentioned")
    report(reporter, author, message)
    author.edit(message, "@bob nice day")
    action = desk.act("remove", message)
    Report.objects.all().delete()  # as after 30 days

    assert actions_against(author)[0]["removed_tweets"][0]["text"] == "@bob an insult"
    assert "an insult" not in desk.read()
    appeal(author, action)
    assert "an insult" in desk.read()


def test_reported_tweets_stay_ticked_beside_one_from_a_menu(author, reporter, desk):
    threat, pills = author.post("a threat"), author.post("pills")
    report(reporter, author, threat)

    page = " ".join(desk.client.get(desk.url, {"tweet": pills}).text.split())

    assert f'value="{threat}" checked' in page


def test_the_author_also_reads_a_tweet_that_was_deleted_from_the_list(author, desk, drain):
    tweet = author.post("cheap pills")

    desk.select("tweets/tweet", "delete_selected", tweet)
    drain()

    assert actions_against(author)[0]["removed_tweets"] == [
        {"id": str(tweet), "text": "cheap pills"}
    ]


@pytest.mark.core
@pytest.mark.parametrize("kind", ["remove", "limit"])
def test_a_granted_appeal_takes_the_decision_off_the_record(author, reporter, desk, kind):
    tweet = author.post()
    report(reporter, author, tweet)
    action = desk.act(kind, tweet)
    appeal(author, action)

    desk.press(grant=action, response="You are right.")

    [decision] = actions_against(author)
    assert (bool(decision["undone_at"]), decision["response"]) == (True, "You are right.")
    assert not User.objects.get(id=author.id).limited
    assert desk.queue() == []
    assert "has just decided on this appeal" in desk.press(uphold=action).text


def test_the_queue_shows_the_reported_text_and_later_the_appeal(author, reporter, desk):
    tweet = author.post("cheap pills")
    report(reporter, author, tweet)
    assert "cheap pills" in desk.client.get(QUEUE).text

    appeal(author, desk.act("warn"))

    assert "Appeal: It was a quote." in desk.client.get(QUEUE).text


def test_a_refused_appeal_has_a_sentence_too(author, desk):
    action = desk.act("warn")
    assert "has no appeal" in desk.press(grant=action).text
    appeal(author, action)

    desk.press(uphold=action, response="Quotes count.")

    assert actions_against(author)[0]["response"] == "Quotes count."


@pytest.mark.core
def test_a_suspension_ends_at_its_time_unless_another_one_lasts(author, desk, drain):
    def is_active_after(action_id):
        Action.objects.filter(id=action_id).update(ends_at=timezone.now())
        enforce_due_actions()
        return User.objects.get(id=author.id).is_active

    day, week = desk.act("suspend", duration="1"), desk.act("suspend", duration="7")
    late = Action.objects.get(id=week)
    assert late.ends_at - late.created_at == pytest.approx(
        timedelta(days=7), abs=timedelta(minutes=1)
    )

    assert not is_active_after(day)
    assert is_active_after(week)
    enforce(late)
    assert User.objects.get(id=author.id).is_active
    drain()
    call_command("audit", "--only", "moderation", wait=0)


def test_the_lists_do_not_delete_what_staff_have_posted(author, desk, alice):
    User.objects.filter(id=alice.id).update(is_staff=True)
    tweet, picture = Person(alice).post(), make_image(alice.id)

    desk.select("tweets/tweet", "delete_selected", tweet)
    desk.select("tweets/tweet", "delete_selected", 1, select_across="1")
    desk.select("media/media", "delete_selected", picture.id)
    page = desk.client.post(f"/admin/tweets/tweet/{tweet}/delete/", {"post": "yes"}, follow=True)

    picture.refresh_from_db()
    assert (Tweet.objects.count(), picture.state) == (1, "ready")
    assert "Only an administrator can act on @alice" in page.text


def test_the_list_of_tweets_names_and_finds_a_suspended_author(author, desk):
    author.post()
    desk.act("suspend")

    assert "alice (suspended)" in desk.client.get("/admin/tweets/tweet/?q=@alice").text
