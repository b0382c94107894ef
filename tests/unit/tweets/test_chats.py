"""Chats: tweets for the mentioned only, grouped by who takes part."""

from collections.abc import Callable
from datetime import timedelta
from functools import partial
from typing import Any

import pytest
from django.utils import timezone

from accounts.models import User
from common.chat_ids import chat_id_of
from tests.support.factories import PASSWORD
from tests.support.races import at_once
from tests.support.timelines import Person
from tweets.models import ChatMember, ChatTweet, Completion
from tweets.services import backfill, complete_old_tweets

PATH = "/users/me/conversations"
People = list[Person]
Drain = Callable[[], None]


@pytest.fixture
def people(alice: User, bob: User, carol: User) -> People:
    return [Person(alice), Person(bob), Person(carol)]


def say(author: Person, content: str) -> int:
    return author.post(content, visibility="mentioned")


def listed(viewer: Person) -> list[tuple[str, int, bool]]:
    """The others, the last tweet and the unread mark of each chat, read a chat a page."""
    found, cursor = [], ""
    while cursor is not None:
        page = viewer.client.get(f"{PATH}?limit=1&cursor={cursor}").json()
        found += page["conversations"]
        cursor = page["next"]
    assert viewer.client.get(f"{PATH}/unread").json() == {"unread": sum(c["unread"] for c in found)}
    return [
        (" ".join(user["username"] for user in c["users"]), int(c["last_tweet"]["id"]), c["unread"])
        for c in found
    ]


def path_of(*members: Person) -> str:
    return f"{PATH}/{chat_id_of(one.id for one in members)}"


def said(viewer: Person, *others: Person) -> list[int]:
    return [int(one["id"]) for one in viewer.client.get(path_of(viewer, *others)).json()["tweets"]]


def test_tweets_are_grouped_by_who_takes_part(people: People) -> None:
    alice, bob, carol = people
    first, to_both = say(alice, "@bob hello"), say(alice, "@carol @bob hello")
    answer = bob.reply(first)
    say(alice, "a note to @alice")
    alice.post("@bob for followers", visibility="followers")

    assert listed(alice) == [("bob", answer, True), ("bob carol", to_both, False)]
    assert listed(bob) == [("alice", answer, False), ("alice carol", to_both, True)]
    assert said(bob, alice) == [answer, first]
    assert carol.client.get(path_of(alice, bob)).status_code == 404


def test_a_read_mark_goes_neither_back_nor_ahead(people: People) -> None:
    alice, bob, _ = people
    first, second = say(alice, "@bob one"), say(alice, "@bob two")

    def mark(id: int) -> Any:
        return bob.client.post(f"{path_of(alice, bob)}/read", {"up_to": str(id)}).json()["unread"]

    assert [mark(first), mark(2 * second), mark(first)] == [1, 0, 0]
    third = say(alice, "@bob three")
    assert listed(bob) == [("alice", third, True)]


def test_edits_and_deletions_move_and_remove_tweets(people: People) -> None:
    alice, bob, carol = people
    first, second = say(bob, "@alice one"), say(alice, "@bob two")

    alice.edit(second, "@carol two")
    assert (listed(bob), listed(carol)) == ([("alice", first, False)], [("alice", second, True)])

    alice.delete(second)
    bob.delete(first)
    assert (ChatMember.objects.count(), ChatTweet.objects.count()) == (0, 0)


def test_blocks_and_mutes_hold_until_they_end(people: People, drain: Drain) -> None:
    alice, bob, carol = people
    own, theirs = say(bob, "@alice @carol hello"), say(alice, "@bob @carol hello")
    alone = say(alice, "@bob hello")

    bob.mute(alice)
    drain()
    assert listed(bob) == [("alice carol", own, False)]
    assert said(bob, alice, carol) == [theirs, own]

    bob.block(alice)
    drain()
    assert (listed(bob), listed(alice)) == ([("carol", own, False)], [("carol", theirs, False)])
    assert said(bob, alice, carol) == [own]

    bob.client.delete("/users/alice/block")
    bob.client.delete("/users/alice/mute")
    drain()
    bob.client.post(f"/tweet/{alone}/mute")
    assert listed(bob) == [("alice", alone, False), ("alice carol", theirs, True)]


def test_a_deleted_account_leaves_its_chats(people: People, drain: Drain) -> None:
    alice, bob, _ = people
    own = say(bob, "@alice @carol hello")
    say(alice, "@bob @carol hello")

    alice.client.delete("/users/me", {"password": PASSWORD})
    drain()

    assert listed(bob) == [("carol", own, False)]
    assert not ChatMember.objects.filter(user_id=alice.id).exists()


@pytest.mark.parametrize("by", ["worker", "relay"])
def test_tweets_of_earlier_versions_are_filed(
    people: People, by: str, drain: Drain, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(backfill, "VISIBLE", timedelta(0))
    now = timezone.now()
    Completion.objects.create(version=1, started_at=now, claimed_until=now, first_id=0, next_id=0)
    alice, bob, _ = people
    answer = bob.reply(say(alice, "@bob hello"))
    ChatMember.objects.all().delete()
    ChatTweet.objects.all().delete()

    {"worker": drain, "relay": complete_old_tweets}[by]()

    assert (listed(alice), listed(bob)) == ([("bob", answer, True)], [("alice", answer, False)])


@pytest.mark.real
@pytest.mark.long
@pytest.mark.django_db(transaction=True)
def test_concurrent_writers_keep_a_chat_exact(alice: User, bob: User) -> None:
    def write(user: User) -> int:
        author = Person(user)
        kept = say(author, "@alice @bob stays")
        author.delete(say(author, "@alice @bob goes"))
        return kept

    kept = at_once([partial(write, user) for user in [alice, bob] * 8])

    assert said(Person(alice), Person(bob)) == sorted(kept, reverse=True)
    assert {member.newest_id for member in ChatMember.objects.all()} == {max(kept)}
