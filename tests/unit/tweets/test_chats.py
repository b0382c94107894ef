"""Chats: tweets for the mentioned only, grouped by who takes part."""

from collections.abc import Sequence
from functools import partial
from itertools import batched
from typing import Any

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from common.chat_ids import chat_id_of
from grpc_services.clients import own_data
from tests.support.factories import PASSWORD, TweetFactory, UserFactory
from tests.support.features.drafts import make_due, save, schedule
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.races import run_concurrently
from tweets.models import ChatMember, ChatMute, ChatTweet, Completion, Draft, Tweet
from tweets.services import complete_old_tweets, file_in_chats
from tweets.services.scheduling import post_due_drafts

PATH = "/users/me/conversations"
People = list[Person]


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


@pytest.mark.core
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


@pytest.mark.core
def test_a_mute_holds_until_it_ends_and_a_block_takes_no_message_away(
    people: People, drain: Drain
) -> None:
    alice, bob, carol = people
    own, theirs = say(bob, "@alice @carol hello"), say(alice, "@bob @carol hello")
    alone = say(alice, "@bob hello")

    bob.mute(alice)
    drain()
    assert listed(bob) == [("alice", alone, False), ("alice carol", theirs, False)]
    assert said(bob, alice, carol) == [theirs, own]

    bob.block(alice)
    drain()
    assert [chat[:2] for chat in listed(bob)] == [("alice", alone), ("alice carol", theirs)]
    assert [chat[:2] for chat in listed(alice)] == [("bob", alone), ("bob carol", theirs)]
    assert said(bob, alice, carol) == said(alice, bob, carol) == [theirs, own]

    bob.client.delete("/users/alice/block")
    bob.client.delete("/users/alice/mute")
    drain()
    bob.client.post(f"/tweet/{alone}/mute")
    assert listed(bob) == [("alice", alone, False), ("alice carol", theirs, True)]


@pytest.mark.parametrize("hides_notifications", [False, True])
def test_a_muted_users_message_is_listed_and_notifies_as_the_mute_says(
    people: People, drain: Drain, hides_notifications: bool
) -> None:
    alice, bob, _ = people
    mute = {"duration": 3600, "notifications": hides_notifications}
    assert alice.client.post("/users/bob/mute", mute).status_code == 200

    message = say(bob, "@alice hello")
    drain()

    assert listed(alice) == [("bob", message, not hides_notifications)]
    notifications = alice.client.get("/users/me/notifications").json()["notifications"]
    assert bool(notifications) != hides_notifications


def test_a_deleted_account_leaves_its_chats(people: People, drain: Drain) -> None:
    alice, bob, _ = people
    own = say(bob, "@alice @carol hello")
    say(alice, "@bob @carol hello")

    alice.client.delete("/users/me", {"password": PASSWORD})
    drain()

    assert listed(bob) == [("carol", own, False)]
    assert not ChatMember.objects.filter(user_id=alice.id).exists()


def test_mutes_and_drafts_of_messages_are_exported_and_deleted_with_the_account(
    people: People, drain: Drain
) -> None:
    alice, bob, _ = people
    say(bob, "@alice hello")
    alice.client.patch(path_of(alice, bob), {"muted": True})
    alice.client.patch("/users/me", {"messages_from": "following"})
    save(alice.client, "later", recipient_ids=[str(bob.id)])

    [muted], [draft], [profile] = (
        own_data.get_page(service, part, user_id=alice.id).items
        for service, part in (
            ("tweets", "muted_chats"),
            ("tweets", "drafts"),
            ("accounts", "profile"),
        )
    )
    accounts.delete_user(user_id=alice.id)
    drain()

    assert muted["users"] == draft["recipients"] == [{"id": str(bob.id), "username": "bob"}]
    assert profile["messages_from"] == "following"
    assert [model.objects.count() for model in (ChatMute, Draft)] == [0, 0]


def test_my_messages_stay_when_the_other_leaves(people: People, drain: Drain) -> None:
    alice, bob, carol = people
    own = {other: say(alice, f"@{other.username} hello") for other in (bob, carol)}
    theirs = say(bob, "@alice hello")
    say(carol, "@alice hello")

    accounts.suspend(user_id=bob.id)
    accounts.delete_user(user_id=carol.id)
    drain()

    assert listed(alice) == [("", own[bob], False), ("", own[carol], False)]
    for other in (bob, carol):
        page = alice.client.get(path_of(alice, other)).json()
        assert [int(one["id"]) for one in page["tweets"]] == [own[other]]
        assert page["conversation"]["unreachable_ids"] == [str(other.id)]
    assert alice.feed_ids(view="conversations") == []
    accounts.restore(user_id=bob.id)
    drain()
    assert said(alice, bob) == [theirs, own[bob]]


def test_a_chat_is_muted_hidden_and_marked_unread(people: People, drain: Drain) -> None:
    alice, bob, _ = people
    first = say(bob, "@alice one")

    def change(**values: bool) -> None:
        assert alice.client.patch(path_of(alice, bob), values).status_code == 200

    change(unread=False)
    assert listed(alice) == [("bob", first, False)]
    change(unread=True)
    assert listed(alice) == [("bob", first, True)]
    change(hidden=True)
    assert (listed(alice), said(alice, bob)) == ([], [first])
    second = say(bob, "@alice two")
    assert listed(alice) == [("bob", second, True)]

    change(muted=True)
    bob.delete(first)
    bob.delete(second)
    third = say(bob, "@alice three")
    drain()
    assert listed(alice) == [("bob", third, False)]
    assert alice.client.get(PATH).json()["conversations"][0]["muted"]
    assert alice.client.get("/users/me/notifications").json()["notifications"] == []
    change(muted=False)
    assert listed(alice) == [("bob", third, True)]


@pytest.mark.parametrize("has_unread", [True, False])
def test_a_scheduled_message_marks_nothing_as_read(
    people: People, drain: Drain, has_unread: bool
) -> None:
    alice, bob, _ = people
    schedule(alice.client, "@bob happy birthday", visibility="mentioned")
    if has_unread:
        say(bob, "@alice hello")

    make_due()
    post_due_drafts()
    drain()

    assert listed(alice) == [("bob", said(bob, alice)[0], has_unread)]


def test_an_edit_or_a_deletion_keeps_the_unread_mark(people: People) -> None:
    alice, bob, _ = people
    theirs, own = say(bob, "@alice one"), say(alice, "@bob two")
    alice.client.patch(path_of(alice, bob), {"unread": True})

    alice.edit(own, "@bob three")
    bob.delete(theirs)

    assert listed(alice) == [("bob", own, True)]


def test_a_chat_is_found_before_its_first_message(people: People) -> None:
    alice, bob, carol = people
    alice.follow(bob)
    carol.block(alice)

    found = alice.client.get(f"{PATH}/lookup?ids={carol.id},{bob.id}").json()["conversation"]

    assert f"{PATH}/{found['id']}" == path_of(alice, bob, carol)
    assert ([user["username"] for user in found["users"]], found["last_tweet"]) == (["bob"], None)
    assert (found["unreachable_ids"], found["followed_ids"]) == ([str(carol.id)], [str(bob.id)])


@pytest.mark.parametrize(
    ("num_chats", "num_messages"), [(50, 50), pytest.param(5000, 20_000, marks=pytest.mark.long)]
)
def test_the_queries_do_not_grow_with_chats_or_messages(
    people: People, num_chats: int, num_messages: int
) -> None:
    alice, bob, _ = people

    def add(other_ids: Sequence[int]) -> None:
        rows = Tweet.objects.bulk_create(
            TweetFactory.build(user_id=id, visibility="mentioned", recipients=f'["{alice.id}"]')
            for id in other_ids
        )
        for batch in batched(rows, 500):
            file_in_chats([row.id for row in batch])

    def count_queries(path: str) -> int:
        alice.client.get(path)  # fills the cache
        with CaptureQueriesContext(connection) as queries:
            assert alice.client.get(path).status_code == 200
        return len(queries)

    paths = (PATH, f"{PATH}/unread", path_of(alice, bob))
    add([bob.id])
    few = list(map(count_queries, paths))

    add([user.id for user in User.objects.bulk_create(UserFactory.build_batch(num_chats))])
    add([bob.id] * num_messages)

    assert list(map(count_queries, paths)) == few


@pytest.mark.parametrize("by", ["worker", "relay"])
def test_tweets_of_earlier_versions_are_filed(people: People, by: str, drain: Drain) -> None:
    Completion.objects.create(version=1, claimed_until=timezone.now(), first_id=0)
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

    kept = run_concurrently([partial(write, user) for user in [alice, bob] * 8])

    assert said(Person(alice), Person(bob)) == sorted(kept, reverse=True)
    assert {member.newest_id for member in ChatMember.objects.all()} == {max(kept)}
