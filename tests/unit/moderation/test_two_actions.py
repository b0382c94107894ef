"""One decision removes tweets and suspends their author."""

import pytest
from django.contrib.auth.models import Permission

from accounts.models import User
from moderation.models import Action, LogEntry, Report
from moderation.services import deciding
from moderation.services.enforcing import enforce_due_actions
from tests.support.channels import outage_of
from tests.support.features.moderation import actions_against, report
from tweets.models import Tweet

BOTH = "remove suspend"


@pytest.fixture
def tweet(author, reporter):
    tweet_id = author.post("Cheap pills")
    report(reporter, author, tweet_id)
    return tweet_id


def effects(author, tweet):
    found = {
        "removed": not Tweet.objects.filter(id=tweet).exists(),
        "suspended": not User.objects.get(id=author.id).is_active,
    }
    return [name for name, is_in_force in found.items() if is_in_force]


def test_each_part_is_logged_and_the_suspension_can_be_undone(author, tweet, desk):
    suspension = desk.act(BOTH, tweet, duration="7")

    assert effects(author, tweet) == ["removed", "suspended"]
    assert [entry.step for entry in LogEntry.objects.order_by("id")] == ["remove", "suspend"]
    assert Action.objects.get(ends_at__isnull=False).id == suspension
    desk.undo(suspension)
    assert effects(author, tweet) == ["removed"]
    assert desk.queue() == []
    assert len(actions_against(author)) == 2


def test_each_part_has_its_own_appeal(author, tweet, desk):
    desk.act(BOTH, tweet)
    removal, suspension = Action.objects.order_by("id")
    for action in (removal, suspension):
        deciding.appeal(user_id=author.id, action_id=action.id, text="I am a pharmacist.")

    desk.press(grant=removal.id)

    assert effects(author, tweet) == ["removed", "suspended"]
    assert desk.queue() == [("alice", 0, 1)]


def test_the_queue_offers_it_too(author, tweet, desk):
    desk.select("moderation/case", "decide", author.id, kind=BOTH, reason="spam", seen=2**62)

    assert effects(author, tweet) == ["removed", "suspended"]


def test_the_relay_completes_the_removal_after_the_suspension(author, tweet, desk, settings):
    with outage_of("tweets", settings):
        desk.act(BOTH, tweet)
    assert effects(author, tweet) == ["suspended"]

    enforce_due_actions()

    assert effects(author, tweet) == ["removed", "suspended"]


@pytest.mark.parametrize("lacking", ["tweets", "change_user", "delete_tweet"])
def test_neither_part_is_taken_if_one_is_refused(author, tweet, desk, mona, lacking):
    mona.groups.get().permissions.remove(*Permission.objects.filter(codename=lacking))

    response = desk.send(BOTH, *([] if lacking == "tweets" else [tweet]))

    assert response.status_code == 200
    assert (effects(author, tweet), Action.objects.count()) == ([], 0)
    assert Report.objects.get().closed_at is None
