"""The subscription `home`: the tweets that come into one's timeline."""

import pytest

from accounts.models import User
from tests.support.features.live import Client, LiveProcess
from tests.support.features.timelines import Person, deliver_all


@pytest.mark.core
def test_a_followed_authors_tweet_arrives_as_the_feed_shows_it(
    process: LiveProcess, transport: str, writer: Person, follower: Person, bob: User
) -> None:
    client = Client(process, bob, transport=transport)
    assert client.next()["event"] == "subscribed"

    tweet_id = writer.post("The first snow.")
    deliver_all()

    event = client.next()
    assert (event["event"], event["to"]) == ("tweet", ["home"])
    assert [event["data"]] == follower.feed()["tweets"]
    assert event["data"]["id"] == str(tweet_id)


def test_a_reply_says_if_the_conversations_leave_it_out(
    process: LiveProcess, writer: Person, follower: Person, bob: User, carol: User
) -> None:
    parents = [one.post() for one in (Person(carol), writer, follower)]
    deliver_all()
    client = Client(process, bob)
    assert client.next()["event"] == "subscribed"

    replies = [*map(writer.reply, parents), follower.reply(parents[1])]
    deliver_all()

    arrived = [client.next()["data"] for _ in replies]
    assert [int(one["id"]) for one in arrived if one.get("side_talk")] == replies[:1]
    assert set(replies) - set(follower.feed_ids(view="conversations")) == {replies[0]}


def test_a_message_says_that_the_conversations_leave_it_out(
    process: LiveProcess, writer: Person, follower: Person, bob: User
) -> None:
    deliver_all()
    client = Client(process, bob)
    assert client.next()["event"] == "subscribed"

    follower.post(f"@{writer.username} psst", visibility="mentioned")
    deliver_all()

    assert client.next()["data"]["side_talk"]


def test_an_edit_resets_nobody_who_has_the_tweet(
    process: LiveProcess, writer: Person, follower: Person, bob: User, carol: User
) -> None:
    follower.follow_tag("snow")
    Person(carol).follow_tag("news")
    deliver_all()
    clients = [Client(process, user) for user in (bob, carol)]
    assert [client.next()["event"] for client in clients] == ["subscribed"] * 2

    first = writer.post("#news")
    deliver_all()
    for content in ("#news #snow", "#news", "#news today"):
        writer.edit(first, content)
        deliver_all()
    last = writer.post("more #news")
    deliver_all()

    for client in clients:
        assert [client.next()["data"]["id"] for _ in range(2)] == [str(first), str(last)]


def test_an_edit_resets_nobody_who_was_mentioned_before(
    process: LiveProcess, writer: Person, follower: Person, bob: User
) -> None:
    first = writer.post(f"hello @{bob.username}", visibility="mentioned")
    deliver_all()
    client = Client(process, bob)
    assert client.next()["event"] == "subscribed"

    writer.edit(first, f"good evening @{bob.username}")
    deliver_all()
    last = writer.post("hello")
    deliver_all()

    assert client.next()["data"].get("id") == str(last)


def test_a_hidden_repost_does_not_arrive(process, writer, follower, bob, carol, sign_in):
    sign_in(bob).patch("/users/alice/follow", {"shows_reposts": False})
    original_id = Person(carol).post()
    deliver_all()
    client = Client(process, bob)
    assert client.next()["event"] == "subscribed"

    writer.repost(original_id)
    deliver_all()
    tweet_id = writer.post()
    deliver_all()

    assert client.next()["data"]["id"] == str(tweet_id)


def test_a_repost_says_that_it_repeats_a_recent_entry(
    process: LiveProcess, writer: Person, follower: Person, bob: User
) -> None:
    id = writer.post()
    deliver_all()
    follower.feed()
    client = Client(process, bob)
    assert client.next()["event"] == "subscribed"

    writer.repost(id)
    deliver_all()

    assert client.next()["data"]["repeats"] is True
    assert "entry_id" in follower.feed()["tweets"][0]
