"""The API of a user's notifications."""

from typing import Any

import pytest
from django.db import connections
from django.test.utils import CaptureQueriesContext
from rest_framework.test import APIClient

from accounts import services as accounts
from accounts.models import Block, User
from common.database.transactions import alias
from common.ids import MAX_ID, new_id
from notifications import services
from notifications.expected import Key
from notifications.models import Notification
from notifications.services import recipients
from tests.support.factories import TweetFactory, UserFactory
from tests.support.fixture_types import Drain
from tests.support.responses import assert_refused
from tweets import services as tweets
from tweets.models import Like, Tweet

URL = "/users/me/notifications"


def read(client: APIClient, **query: Any) -> dict[str, Any]:
    answer = client.get(URL, query)
    assert answer.status_code == 200, answer.content
    page: dict[str, Any] = answer.json()
    return page


def unread(client: APIClient) -> int:
    return int(client.get(f"{URL}/unread").json()["unread"])


def like(tweet: Tweet, count: int) -> list[User]:
    """Likes by new users, in order, with their notifications."""
    users = [UserFactory.create() for _ in range(count)]
    Like.objects.bulk_create([Like(tweet=tweet, user_id=user.id) for user in users])
    services.refresh(Key(tweet.user_id or 0, "like", tweet.id, user.id) for user in users)
    return users


def test_an_item_has_the_actor_and_the_tweet(
    as_alice: APIClient, bob: User, tweet: Tweet, drain: Drain
) -> None:
    tweets.like(tweet_id=tweet.id, user_id=bob.id)
    drain()
    [item] = read(as_alice)["notifications"]
    assert (item["kind"], item["count"], item["read"]) == ("like", 1, False)
    assert [actor["username"] for actor in item["actors"]] == ["bob"]
    assert item["actors"][0]["relation"]["following"] is False
    assert (item["tweet"]["id"], item["tweet"]["num_likes"]) == (str(tweet.id), 1)
    assert item["created_at"].endswith("Z")


def test_a_follow_has_no_tweet(as_alice: APIClient, alice: User, bob: User, drain: Drain) -> None:
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    drain()
    [item] = read(as_alice)["notifications"]
    assert (item["kind"], item["tweet"]) == ("follow", None)


def test_pages_go_back_without_gaps(as_alice: APIClient, tweet: Tweet) -> None:
    users = like(tweet, 5)
    seen, cursor = [], ""
    while cursor is not None:
        page = read(as_alice, limit=2, cursor=cursor)
        seen += [item["actors"][0]["id"] for item in page["notifications"]]
        cursor = page["next"]
        like(tweet, 1)  # a newer one shifts nothing
    assert seen == [str(user.id) for user in reversed(users)]


def test_kinds_leave_out_all_others(
    as_alice: APIClient, alice: User, bob: User, tweet: Tweet, drain: Drain
) -> None:
    tweets.like(tweet_id=tweet.id, user_id=bob.id)
    tweets.repost(tweet_id=tweet.id, user_id=bob.id)
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    drain()
    for grouped in ("true", "false"):
        page = read(as_alice, kinds="like,follow", grouped=grouped)
        assert sorted(item["kind"] for item in page["notifications"]) == ["follow", "like"]
    assert len(read(as_alice, kinds="")["notifications"]) == 3
    assert_refused(as_alice.get(URL, {"kinds": "like,applause"}), 400, "kinds")


@pytest.mark.core
def test_a_group_joins_the_likes_of_a_tweet(
    as_alice: APIClient, alice: User, bob: User, tweet: Tweet
) -> None:
    other = TweetFactory.create(user_id=alice.id)
    users = like(tweet, 5)
    like(other, 1)
    first, second = read(as_alice, grouped="true")["notifications"]
    assert (first["count"], first["tweet"]["id"]) == (1, str(other.id))
    assert (second["count"], second["tweet"]["id"]) == (5, str(tweet.id))
    assert [one["id"] for one in second["actors"]] == [str(user.id) for user in users[:1:-1]]

    like(tweet, 1)
    newest = read(as_alice, grouped="true", limit=1)
    assert newest["notifications"][0]["count"] == 6
    [older] = read(as_alice, grouped="true", cursor=newest["next"])["notifications"]
    assert older["tweet"]["id"] == str(other.id)


def test_a_group_names_the_next_actors_when_the_newest_take_back_their_likes(
    as_alice: APIClient, tweet: Tweet, drain: Drain
) -> None:
    users = like(tweet, 5)
    for user in users[2:]:
        tweets.unlike(tweet_id=tweet.id, user_id=user.id)
    drain()
    [item] = read(as_alice, grouped="true")["notifications"]
    assert item["count"] == 2
    assert [one["id"] for one in item["actors"]] == [str(users[1].id), str(users[0].id)]


@pytest.mark.parametrize("grouped", ["true", "false"])
def test_the_queries_of_a_page_do_not_grow_with_its_groups(
    grouped: str, as_alice: APIClient, tweet: Tweet
) -> None:
    def count() -> int:
        with CaptureQueriesContext(connections[alias("notifications")]) as captured:
            read(as_alice, grouped=grouped)
        return len(captured)

    like(tweet, 4)
    read(as_alice, grouped=grouped)  # fills the cache
    few = count()
    like(tweet, 40)
    read(as_alice, grouped=grouped)
    assert count() == few


def test_what_became_invisible_just_now_is_left_out_and_the_page_stays_full(
    as_alice: APIClient, alice: User, tweet: Tweet
) -> None:
    users = like(tweet, 6)
    for user in users[3:]:
        Block.objects.create(id=new_id(), user=user, target=alice)  # its event is not handled yet
    page = read(as_alice, limit=2)
    shown = [item["actors"][0]["id"] for item in page["notifications"]]
    assert shown == [str(users[2].id), str(users[1].id)]


# Reading


@pytest.mark.core
def test_reading_moves_a_mark_that_never_goes_back(as_alice: APIClient, tweet: Tweet) -> None:
    like(tweet, 4)
    ids = [item["id"] for item in read(as_alice)["notifications"]]
    for up_to, left in ((ids[2], 2), (ids[3], 2), (ids[0], 0), (ids[1], 0)):
        answer = as_alice.post(f"{URL}/read", {"up_to": up_to})
        assert answer.json() == {"unread": left}
        assert unread(as_alice) == left
        assert sum(not item["read"] for item in read(as_alice)["notifications"]) == left


def test_later_notifications_are_unread_whatever_was_read(
    as_alice: APIClient, tweet: Tweet
) -> None:
    like(tweet, 1)
    as_alice.post(f"{URL}/read", {"up_to": str(MAX_ID)})
    like(tweet, 2)
    assert unread(as_alice) == 2


def test_a_user_without_notifications(as_alice: APIClient) -> None:
    assert read(as_alice) == {"notifications": [], "next": None}
    assert unread(as_alice) == 0
    assert as_alice.post(f"{URL}/read", {"up_to": "7"}).json() == {"unread": 0}
    assert_refused(as_alice.post(f"{URL}/read", {"up_to": "x"}), 404)
    assert_refused(as_alice.post(f"{URL}/read", {}), 400, "up_to")


# Deleting


def test_a_deleted_notification_stays_deleted(
    as_alice: APIClient, bob: User, tweet: Tweet, drain: Drain
) -> None:
    tweets.like(tweet_id=tweet.id, user_id=bob.id)
    drain()
    [item] = read(as_alice)["notifications"]
    assert as_alice.delete(f"{URL}/{item['id']}").status_code == 204
    assert_refused(as_alice.delete(f"{URL}/{item['id']}"), 404)
    services.refresh([Key(tweet.user_id or 0, "like", tweet.id, bob.id)])  # a repeated event
    assert read(as_alice)["notifications"] == []
    assert unread(as_alice) == 0


def test_deleting_a_group_leaves_what_came_later(
    as_alice: APIClient, tweet: Tweet, drain: Drain, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(recipients, "BATCH_SIZE", 2)  # a message for each further batch
    like(tweet, 5)
    [item] = read(as_alice, grouped="true")["notifications"]
    like(tweet, 1)
    assert as_alice.delete(f"{URL}/{item['id']}?grouped=true").status_code == 204
    drain()
    [left] = read(as_alice, grouped="true")["notifications"]
    assert (left["count"], unread(as_alice)) == (1, 1)
    assert Notification.objects.count() == 6
