"""The events of each subscription. Both transports share the hub, so most tests use one."""

from collections.abc import Callable
from typing import Any

import pytest

from accounts.models import User
from common.live.log import EDITED, HOME, Record, append
from notifications.expected import Key
from notifications.handlers import WORKER as notifications
from notifications.services import refresh
from tests.support.deliveries import handle, pending
from tests.support.factories import UserFactory
from tests.support.features.live import Client, LiveProcess
from tests.support.features.polls import ask, let_expire, totals, vote
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tweets.models import Like
from tweets.services import end_polls

OVER_BOTH = pytest.mark.parametrize("transport", ["websocket", "events"])


@pytest.fixture
def transport() -> str:
    return "websocket"


@pytest.fixture
def connect(
    process: LiveProcess, transport: str, follower: Person, bob: User
) -> Callable[..., Client]:
    """Connects bob, who follows alice."""

    def connect(*subscribe: str, **options: Any) -> Client:
        client = Client(process, bob, transport=transport, subscribe=subscribe, **options)
        assert client.next()["event"] == "subscribed"
        return client

    return connect


@OVER_BOTH
def test_public_brings_every_public_tweet_that_answers_none(
    connect: Callable[..., Client], carol: User, drain: Drain
) -> None:
    client, author = connect("public"), Person(carol)
    first = author.post("one")
    author.reply(first, "an answer")
    author.client.post("/tweet", {"content": "for few", "visibility": "unlisted"})
    second = author.post("two")
    drain()

    events = [client.next(), client.next()]

    assert [(event["event"], event["to"]) for event in events] == [("tweet", ["public"])] * 2
    listed = author.client.get("/public").json()["tweets"]
    assert [event["data"]["id"] for event in events] == [str(first), str(second)]
    assert [tweet["id"] for tweet in listed] == [str(second), str(first)]


@OVER_BOTH
def test_a_hashtag_brings_its_tweets(
    connect: Callable[..., Client], carol: User, drain: Drain
) -> None:
    client, author = connect("tag:Snow"), Person(carol)
    author.post("no tag")
    tagged = author.post("The first #SNOW of the year")
    drain()

    event = client.next()

    assert (event["to"], event["data"]["id"]) == (["tag:snow"], str(tagged))


def test_a_hashtag_brings_the_edit_that_removed_it(
    connect: Callable[..., Client], carol: User, drain: Drain
) -> None:
    author = Person(carol)
    tweet_id = author.post("#snow and #ice")
    drain()
    client = connect("tag:snow")

    author.edit(tweet_id, "only #ice")
    author.edit(tweet_id, "only water")
    drain()

    assert client.next()["data"]["content"] == "only water"


@OVER_BOTH
def test_a_thread_brings_its_answers(
    connect: Callable[..., Client], writer: Person, carol: User, drain: Drain
) -> None:
    tweet_id = writer.post()
    drain()
    client = connect(f"tweet:{tweet_id}")
    Person(carol).post("elsewhere")
    answer = Person(carol).reply(tweet_id)
    drain()

    event = client.next()

    assert (event["to"], event["data"]["id"]) == ([f"tweet:{tweet_id}"], str(answer))


@pytest.mark.core
def test_home_brings_edits_deletions_and_undone_reposts(
    connect: Callable[..., Client], writer: Person, carol: User, drain: Drain
) -> None:
    tweet_id, other = writer.post("teh snow"), Person(carol).post()
    writer.repost(other)
    drain()
    client = connect("home")

    writer.client.patch(f"/tweet/{tweet_id}", {"content": "the snow"})
    drain()
    edited = client.next()
    assert (edited["event"], edited["data"]["content"]) == ("tweet_edited", "the snow")

    writer.delete(tweet_id)
    drain()
    deleted = client.next()
    assert (deleted["event"], deleted["data"]) == ("tweet_deleted", {"id": str(tweet_id)})

    entry_id = int(writer.feed()["tweets"][0]["entry_id"])
    writer.undo_repost(other)
    drain()
    assert client.next()["data"] == {"id": str(entry_id)}


def test_quick_edits_of_a_tweet_are_few_events(
    connect: Callable[..., Client], writer: Person, drain: Drain
) -> None:
    first, second = writer.post("one"), writer.post("two")
    drain()
    client = connect("home")
    edits = [Record(event=EDITED, subject_id=id, topics=(HOME,)) for id in (first, second)]

    for _ in range(40):
        append(edits[:1])
    append(edits)
    ids = []
    while str(second) not in ids:
        ids.append(client.next()["data"]["id"])

    assert len(ids) < 10
    assert client.next()["data"]["id"] == str(first)


def test_home_brings_edits_and_deletions_of_tweets_with_a_followed_hashtag(
    connect: Callable[..., Client], follower: Person, carol: User, drain: Drain
) -> None:
    follower.follow_tag("snow")
    drain()
    author = Person(carol)
    tweet_id = author.post("#snow")
    drain()
    client = connect("home")

    author.edit(tweet_id, "#snow and ice")
    drain()
    assert client.next()["event"] == "tweet_edited"

    author.delete(tweet_id)
    drain()
    assert client.next()["data"] == {"id": str(tweet_id)}


def test_an_edit_takes_a_tweet_from_those_it_no_longer_mentions(
    connect: Callable[..., Client], writer: Person, drain: Drain
) -> None:
    body = {"content": "for @bob", "visibility": "mentioned"}
    tweet_id = writer.client.post("/tweet", body).json()["tweet"]["id"]
    drain()
    client = connect("home")

    writer.edit(int(tweet_id), "for myself")
    drain()
    writer.post()
    drain()

    event = client.next()
    assert (event["event"], event["data"]) == ("tweet_deleted", {"id": tweet_id})


@OVER_BOTH
def test_a_shown_tweet_brings_counts_edits_and_deletions(
    connect: Callable[..., Client], carol: User, bob: User, drain: Drain
) -> None:
    """Of any tweet that the client shows, whatever it subscribes to."""
    author = Person(carol)
    tweet_id = author.post()
    drain()
    client = connect("notifications", watch=[tweet_id])
    counts = client.next()
    assert (counts["event"], counts["data"]["num_likes"]) == ("counts", 0)

    Person(bob).like(tweet_id)
    drain()
    assert client.next()["data"] == {
        "id": str(tweet_id),
        "num_likes": 1,
        "num_replies": 0,
        "num_reposts": 0,
        "num_quotes": 0,
    }

    author.client.patch(f"/tweet/{tweet_id}", {"content": "hello again"})
    author.delete(tweet_id)
    drain()
    assert client.next()["event"] == "tweet_deleted"


@OVER_BOTH
def test_nobody_learns_of_the_deletion_of_a_tweet_that_was_hidden(
    connect: Callable[..., Client], carol: User, bob: User, drain: Drain
) -> None:
    """Neither in its thread nor by its id."""
    author = Person(carol)
    thread = author.post()

    def answer(content: str, visibility: str) -> int:
        body = {"content": content, "visibility": visibility}
        return int(author.client.post(f"/tweet/{thread}/reply", body).json()["tweet"]["id"])

    hidden = [answer("for carol", "mentioned"), answer("for her followers", "followers")]
    shown = [answer("for @bob", "followers"), answer("for everyone", "public")]
    drain()
    client = connect(f"tweet:{thread}", watch=hidden)

    for tweet_id in (*hidden, *shown):
        author.delete(tweet_id)
    drain()

    deleted = [event for event in (client.next() for _ in shown) if event["event"] != "counts"]
    assert [event["data"]["id"] for event in deleted] == list(map(str, shown))


@pytest.mark.long
def test_counts_bring_a_poll_without_its_results_until_the_end(
    connect: Callable[..., Client], writer: Person, carol: User, drain: Drain
) -> None:
    tweet_id = ask(Person(carol))
    drain()
    client = connect("notifications", watch=[tweet_id])
    client.next()

    vote(writer, tweet_id, 0)
    drain()
    poll = client.next()["data"]["poll"]
    assert (poll["num_voters"], totals(poll)) == (1, None)

    let_expire(tweet_id)
    end_polls()
    drain()
    assert totals(client.next()["data"]["poll"]) == [1, 0, 0]


def test_notifications_bring_requests_to_follow(
    connect: Callable[..., Client], follower: Person, carol: User, drain: Drain
) -> None:
    follower.client.patch("/users/me", {"locked": True})
    client = connect("notifications")
    Person(carol).client.post("/follow", {"following_id": str(follower.id)})
    drain()

    events = {event["event"]: event["data"] for event in [client.next() for _ in range(3)]}

    assert events.keys() == {"follow_request", "notification", "unread"}
    assert events["follow_request"]["user"]["username"] == "carol"
    assert events["follow_request"]["user"]["relation"]["requested_by"] is True


@pytest.mark.core
@OVER_BOTH
def test_notifications_come_as_the_api_shows_them(
    connect: Callable[..., Client], follower: Person, carol: User, drain: Drain
) -> None:
    tweet_id = follower.post("Like me")
    drain()
    client = connect("notifications")
    Person(carol).like(tweet_id)
    drain()

    notified, unread = client.next(), client.next()

    [listed] = follower.client.get("/users/me/notifications").json()["notifications"]
    assert (notified["event"], notified["data"]) == ("notification", listed)
    assert (unread["event"], unread["data"]) == ("unread", {"unread": 1})
    Person(carol).post("psst", recipient_ids=[str(follower.id)])
    drain()
    assert client.next()["event"] == "notification"
    assert client.next()["data"] == {"unread": 2, "messages": 1}


@pytest.mark.core
def test_unread_notifications_are_counted_on_every_device(
    connect: Callable[..., Client], follower: Person, writer: Person, carol: User, drain: Drain
) -> None:
    tweet_id = follower.post("Like me")
    liking = [writer, Person(carol)]
    for person in liking:
        person.like(tweet_id)
    drain()
    client = connect("notifications")

    liking[0].client.delete(f"/tweet/{tweet_id}/like")
    drain()
    assert client.next()["data"] == {"unread": 1}

    [left] = follower.client.get("/users/me/notifications").json()["notifications"]
    follower.client.post("/users/me/notifications/read", {"up_to": left["id"]})
    assert client.next()["data"] == {"unread": 0}


def test_a_repeated_message_notifies_once(
    connect: Callable[..., Client], follower: Person, carol: User, drain: Drain
) -> None:
    """The worker may die after it wrote the notification, and before it announced it."""
    tweet_id = follower.post("Like me")
    drain()
    client = connect("notifications")
    Person(carol).like(tweet_id)
    likes = pending(notifications)
    handle([(worker, [delivery]) for worker, delivery in likes])
    # Read first, because the hub sends only the last of the counts that it reads together.
    events = [client.next(), client.next()]

    handle([(worker, [delivery]) for worker, delivery in likes])
    events.append(client.next())

    assert [event["event"] for event in events] == ["notification", "unread", "unread"]


def test_many_notifications_at_once_make_the_client_load_the_list(
    connect: Callable[..., Client], follower: Person, drain: Drain
) -> None:
    tweet_id = follower.post("Like me")
    drain()
    client = connect("notifications")
    likes = [Like(tweet_id=tweet_id, user_id=user.id) for user in UserFactory.create_batch(51)]
    Like.objects.bulk_create(likes)
    refresh(Key(follower.id, "like", tweet_id, like.user_id) for like in likes)

    events = [client.next(), client.next()]

    assert [event["event"] for event in events] == ["reset", "unread"]
    assert events[1]["data"] == {"unread": 51}


@pytest.mark.core
@pytest.mark.parametrize(("act", "name"), [("block", "hidden"), ("mute", "muted")])
def test_a_block_or_mute_hides_a_person(
    connect: Callable[..., Client],
    follower: Person,
    writer: Person,
    drain: Drain,
    act: str,
    name: str,
) -> None:
    client = connect("home")
    follower.client.post(f"/users/alice/{act}")
    writer.post("unseen")
    drain()

    events = [client.next()]
    while events[-1]["event"] != name:
        events.append(client.next())

    assert events[-1]["data"] == {"user_id": str(writer.id)}
    assert "tweet" not in {event["event"] for event in events}


def test_nobody_learns_who_blocks_them(
    connect: Callable[..., Client], follower: Person, writer: Person, drain: Drain
) -> None:
    client = connect("home")
    writer.client.post(f"/users/{follower.username}/block")
    drain()

    event = client.next()

    assert event["event"] == "reset"
    assert str(writer.id) not in str(event)


def test_a_follow_makes_the_client_load_its_home_page(
    connect: Callable[..., Client], follower: Person, carol: User, drain: Drain
) -> None:
    client = connect("home")
    follower.follow(Person(carol))
    drain()

    event = client.next()

    assert (event["event"], event["to"]) == ("reset", ["home"])
