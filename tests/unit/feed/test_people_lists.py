"""The feed of a list. `visibility_table` says whose tweets it shows."""

from typing import Any

import pytest

from accounts.models import User
from tests.support.factories import FollowFactory, UserFactory
from tests.support.features.timelines import Person
from tests.support.features.tweets import write


def read(reader: Person, list_id: int, **query: Any) -> tuple[list[int], str | None]:
    page = reader.client.get(f"/lists/{list_id}/feed", query).json()
    return [int(tweet["id"]) for tweet in page["tweets"]], page["next"]


@pytest.mark.core
def test_pages_are_full_of_the_members_earlier_tweets(alice: User, bob: User, carol: User) -> None:
    shown = []
    for _ in range(3):
        shown.insert(0, write(alice).id)
        write(alice, visibility="followers")
        write(carol)
    reader = Person(bob)
    list_id = reader.make_list(alice)

    first, cursor = read(reader, list_id, limit=2)

    assert first == shown[:2]
    assert read(reader, list_id, limit=2, cursor=cursor) == (shown[2:], None)


def test_reposts_of_a_locked_member_are_for_followers(alice: User, bob: User, carol: User) -> None:
    User.objects.filter(id=alice.id).update(locked=True)
    FollowFactory.create(follower=bob, following=alice)
    tweet_id = write(carol).id
    Person(alice).repost(tweet_id)
    follower, stranger = Person(bob), Person(carol)

    assert read(follower, follower.make_list(alice)) == ([tweet_id], None)
    assert read(stranger, stranger.make_list(alice)) == ([], None)


def test_conversations_keep_replies_to_members_and_join_threads(
    alice: User, bob: User, carol: User
) -> None:
    writer, stranger = Person(alice), Person(UserFactory.create())
    question = Person(carol).post()
    reply = writer.reply(question)
    side_talk = writer.reply(stranger.post())
    first = writer.post("1/2")
    second = writer.reply(first, "2/2")
    reader = Person(bob)
    list_id = reader.make_list(alice, carol)

    newer, cursor = read(reader, list_id, view="conversations", limit=1)

    assert newer == [first, second]
    assert read(reader, list_id, view="conversations", cursor=cursor) == ([question, reply], None)
    assert read(reader, list_id) == ([second, first, side_talk, reply, question], None)
    assert stranger.client.get(f"/lists/{list_id}/feed?view=conversations").status_code == 404


def test_a_crowded_conversation_leaves_room_on_a_list(alice: User, bob: User, carol: User) -> None:
    other, question = write(alice).id, write(alice).id
    replies = [Person(carol).reply(question) for _ in range(12)]
    reader = Person(bob)

    page = read(reader, reader.make_list(alice, carol), view="conversations", limit=2)

    assert page == ([question, *replies[-4:], other], None)
