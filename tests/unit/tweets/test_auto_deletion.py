"""Automatic deletion removes what the preview counted, and nothing that the rule keeps."""

from datetime import timedelta
from random import Random

import pytest
from django.db import connections
from django.db.models import F
from django.utils import timezone

from accounts import services as accounts
from common.database.transactions import alias
from common.ids import EPOCH, first_id_at
from tests.support.factories import PASSWORD
from tests.support.features import mailbox
from tweets import services
from tweets.models import AutoDeletion, OpenPoll, Pin, Tweet
from tweets.services import auto_deletion

PATH = "/users/me/auto-deletion"
COLUMNS_BY_TRAIT = {
    "messages": {"visibility": "mentioned"},
    "imported": {"imported": True},
    "media": {"media": "[]"},
}


def write_old(user, days=30, **columns):
    at = timezone.now() - timedelta(days=days)
    id = first_id_at(max(at, EPOCH)) + Tweet.objects.count() + 1
    return Tweet.objects.create(id=id, user_id=user.id, created_at=at, **columns)


def set_rule(client, **choices):
    return client.put(PATH, {"after_days": 7, "password": PASSWORD, **choices})


def run_a_day_later():
    AutoDeletion.objects.update(due_at=F("due_at") - timedelta(days=1))
    auto_deletion.delete_old_tweets()


@pytest.mark.core
def test_it_warns_waits_a_day_and_deletes_what_the_preview_counted(alice, bob, as_alice):
    original, young = write_old(bob, num_reposts=1), write_old(alice, days=6)
    write_old(alice)
    write_old(alice, repost_of=original)
    preview = as_alice.get(f"{PATH}/preview?after_days=7").json()
    assert preview == {"num_tweets": 1, "num_reposts": 1, "is_more": False}

    set_rule(as_alice)
    auto_deletion.delete_old_tweets()
    assert Tweet.objects.count() == 4
    assert "begins in 24 hours" in mailbox.deliver()[alice.email]

    run_a_day_later()
    assert dict(Tweet.objects.values_list("id", "num_reposts")) == {original.id: 0, young.id: 0}


@pytest.mark.parametrize(
    ("field", "value", "status"),
    [("after_days", 6, 422), ("keep_from_likes", 0, 422), ("password", "wrong", 403)],
)
def test_a_refusal_names_its_field(as_alice, field, value, status):
    response = set_rule(as_alice, **{field: value})
    assert (response.status_code, field in response.content.decode()) == (status, True)
    assert as_alice.get(PATH).json() == {"auto_deletion": None}


def test_imports_from_before_the_first_id_go_by_their_dates(alice, as_alice):
    write_old(alice, days=3700, imported=True)
    younger = write_old(alice, days=3600, imported=True)
    set_rule(as_alice, after_days=3650, keep_imported=False)
    run_a_day_later()
    assert list(Tweet.objects.all()) == [younger]


@pytest.mark.parametrize(
    ("is_open", "keep_polls", "stays"),
    [(True, False, True), (False, True, True), (False, False, False)],
)
def test_a_poll_stays_while_it_is_open_or_kept(alice, as_alice, is_open, keep_polls, stays):
    as_alice.post("/tweet", {"content": "Tea?", "poll": {"options": ["yes", "no"]}})
    poll = write_old(alice, poll=Tweet.objects.get().poll)
    if is_open:
        OpenPoll.objects.update(tweet_id=poll.id)
    set_rule(as_alice, keep_polls=keep_polls)
    run_a_day_later()
    assert Tweet.objects.filter(id=poll.id).exists() is stays


def test_it_pauses_for_a_suspension_and_for_a_backlog(alice, as_alice, drain, monkeypatch):
    write_old(alice)
    set_rule(as_alice)
    accounts.suspend(user_id=alice.id)
    run_a_day_later()
    accounts.restore(user_id=alice.id)
    monkeypatch.setattr(auto_deletion, "MAX_BACKLOG", 0)
    run_a_day_later()
    assert Tweet.objects.exists()

    drain()
    auto_deletion.delete_old_tweets()
    assert Tweet.objects.exists()  # the end of the suspension gives another day
    run_a_day_later()
    assert not Tweet.objects.exists()


def test_the_rule_ends_with_its_account(alice, as_alice, drain):
    set_rule(as_alice)
    accounts.delete_user(user_id=alice.id)
    drain()
    assert not AutoDeletion.objects.exists()


def test_a_pin_counts_until_the_tweets_are_locked(alice, as_alice):
    tweet, reads = write_old(alice), []

    def pin_before_the_lock(execute, sql, *arguments):
        if len(reads) == 1:
            reads.append(sql)
            Pin.objects.create(id=1, user_id=alice.id, tweet_id=tweet.id)
        elif "tweets_pin" in sql:
            reads.append(sql)
        return execute(sql, *arguments)

    set_rule(as_alice)
    with connections[alias("tweets")].execute_wrapper(pin_before_the_lock):
        run_a_day_later()
    assert list(Tweet.objects.all()) == [tweet]


def test_removing_the_rule_stops_a_batch_that_was_read(alice, as_alice):
    tweet = write_old(alice)
    rule = auto_deletion.set_rule(user_id=alice.id, after_days=7)
    as_alice.delete(PATH)
    assert auto_deletion.delete_batch(rule, [tweet.id]) == 0


def test_the_preview_stops_at_its_limit(alice, bob, as_alice, monkeypatch):
    monkeypatch.setattr("tweets.selectors.auto_deletion.MAX_PREVIEW_ROWS", 2)
    write_old(alice, repost_of=write_old(bob))
    write_old(alice)
    write_old(alice)
    preview = as_alice.get(f"{PATH}/preview?after_days=7&keep_reposts=true").json()
    assert preview == {"num_tweets": 1, "num_reposts": 0, "is_more": True}


class Model:
    """Tracks the traits of a user's old tweets, and the traits that the rule keeps."""

    def __init__(self, user, random):
        self.user_id, self.random, self.traits = user.id, random, {}
        for _ in range(20):
            trait, likes = random.choice([*COLUMNS_BY_TRAIT, "plain"]), random.randrange(4)
            tweet = write_old(user, num_likes=likes, **COLUMNS_BY_TRAIT.get(trait, {}))
            self.traits[tweet.id] = {trait, "liked"} if likes == 3 else {trait}
        self.change_rule()

    def change_rule(self):
        flags = [*COLUMNS_BY_TRAIT, "pinned", "bookmarked"]
        self.kept = set(self.random.sample([*flags, "liked"], 4))
        auto_deletion.set_rule(
            user_id=self.user_id,
            after_days=7,
            keep_from_likes=3 if "liked" in self.kept else None,
            **{f"keep_{trait}": trait in self.kept for trait in flags},
        )

    def disturb(self, batch):
        change = self.random.choice(["rule", "pinned", "bookmarked"])
        if change == "rule":
            self.change_rule()
        elif batch and Pin.objects.count() < 5:
            id = self.random.choice(batch)
            mark = services.pin if change == "pinned" else services.bookmark
            mark(tweet_id=id, user_id=self.user_id)
            self.traits[id].add(change)

    def check_deleted(self):
        for id in self.traits.keys() - set(Tweet.objects.values_list("id", flat=True)):
            assert not self.traits.pop(id) & self.kept


@pytest.mark.parametrize("seed", range(8))
def test_nothing_kept_is_deleted_while_rules_and_marks_change(alice, monkeypatch, seed):
    monkeypatch.setattr(auto_deletion, "BATCH_SIZE", 4)
    model = Model(alice, Random(seed))

    for step in range(20):
        AutoDeletion.objects.update(due_at=timezone.now())
        rule = auto_deletion.lease_rule()
        batch = auto_deletion.read_batch(rule)
        if step < 8:
            model.disturb(batch)
        auto_deletion.delete_batch(rule, batch)
        model.check_deleted()

    assert all(traits & model.kept for traits in model.traits.values())
