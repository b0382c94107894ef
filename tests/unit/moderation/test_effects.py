"""Actions take effect in other services, overlap, and survive outages."""

from functools import partial

import pytest
from django.core.management import CommandError, call_command
from django.test import Client
from django.utils import timezone

from accounts.models import User
from moderation.models import Action
from moderation.services.enforcing import enforce, enforce_due_actions
from search.index import index
from tests.support.channels import outage_of
from tests.support.features.moderation import report
from tweets import trends
from tweets.models import Tweet


def in_force(kind, user_id):
    user = User.objects.get(id=user_id)
    return {
        "limit": user.limited,
        "suspend": not user.is_active,
        "sensitive": Tweet.objects.filter(sensitive=True).exists(),
        "remove": not Tweet.objects.exists(),
    }[kind]


@pytest.fixture
def tweet(author, reporter):
    id = author.post("cheap #pills")
    report(reporter, author, id)
    return id


@pytest.mark.core
@pytest.mark.parametrize("kind", ["limit", "suspend", "sensitive"])
def test_an_effect_ends_with_the_last_action_and_a_late_call_changes_nothing(
    kind, author, tweet, desk
):
    first, second = desk.act(kind, tweet), desk.act(kind, tweet)
    late = Action.objects.get(id=first)

    desk.undo(first)
    assert in_force(kind, author.id)
    desk.undo(second)
    enforce(late)
    assert not in_force(kind, author.id)


def test_an_undo_leaves_an_earlier_versions_suspension(author, desk):
    User.objects.filter(id=author.id).update(suspended_at=timezone.now())

    desk.undo(desk.act("suspend"))

    assert in_force("suspend", author.id)


@pytest.mark.parametrize("kind", ["sensitive", "remove"])
def test_the_relay_completes_an_action_that_was_only_written(kind, author, tweet, desk, settings):
    with outage_of("tweets", settings):
        desk.act(kind, tweet)
    assert "waits for a service" in desk.read()
    assert not in_force(kind, author.id)

    enforce_due_actions()

    assert in_force(kind, author.id)
    assert Action.objects.get().due_at is None


def test_the_author_cannot_edit_a_mark_away_and_keeps_their_own(author, reporter, tweet, desk):
    own = author.post(sensitive=True)
    report(reporter, author, own)
    action = desk.act("sensitive", tweet, own)
    edit = partial(author.client.patch, f"/tweet/{tweet}")

    assert edit({"sensitive": False}).status_code == 403
    assert edit({"content": "other"}).json()["tweet"]["sensitive"]
    assert "<summary>Sensitive</summary>" in Client().get(f"/@alice/{tweet}").text
    desk.undo(action)
    assert Tweet.objects.get(sensitive=True).id == own


def test_a_limited_account_reaches_followers_and_visitors_only(
    author, reporter, reader, tweet, desk, drain, django_capture_on_commit_callbacks
):
    index().prepare()
    reporter.follow(author)
    reader.follow_tag("pills")
    for person in (reporter, reader):
        person.post("no #pills")
    timelines = {"/public", "/tags/pills/tweets", "/feed"}
    direct = {"/users/alice/tweets", f"/tweet/{tweet}", "/search/users?q=alice"}
    everything = {*timelines, *direct, "/search?q=cheap", "/search/users?q=ali"}

    def showing(person):
        return {path for path in everything if str(author.id) in person.client.get(path).text}

    drain()
    index().refresh()
    with django_capture_on_commit_callbacks(execute=True):
        action = desk.act("limit")
    assert showing(reader) == direct  # before any worker has run
    drain()
    index().refresh()
    assert showing(reader) == direct
    assert showing(reporter) >= timelines
    assert tweet in set(author.feed_ids()) & set(author.feed_ids())
    assert trends.calculate() == []

    desk.undo(action)
    drain()
    index().refresh()
    assert showing(reader) == everything
    assert len(trends.calculate()) == 1


def test_the_audit_repairs_lost_effects_and_remains(author, reporter, tweet, desk, drain, capsys):
    desk.act("sensitive", tweet)
    desk.act("limit")
    drain()
    audit = partial(call_command, "audit", "--only", "moderation", wait=0)
    audit()
    Tweet.objects.update(sensitive=False)
    User.objects.update(limited=False)
    User.objects.filter(id=reporter.id).delete()

    with pytest.raises(CommandError, match="3"):
        audit()
    audit(repair=True)
    audit()


def test_rss_warns_before_the_text_of_a_marked_tweet(author, reporter, desk, client):
    tweet = author.post("gore")
    report(reporter, author, tweet)

    desk.act("sensitive", tweet)

    description = client.get("/@alice/rss").text.rpartition("<description>")[2]
    assert "Content warning" in description.partition("gore")[0]
