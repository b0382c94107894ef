"""Pictures in tweets and profiles, and their copies."""

from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from hydration.shapes.tweets import AttachmentSerializer
from media.models import Media
from media.services import changes
from tests.support.factories import FollowFactory
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tests.support.responses import assert_shaped
from tweets.models import Tweet, TweetMedia


def post(
    client: APIClient, *pictures: Media, path: str = "/tweet", key: str = "", **body: str
) -> Any:
    headers = {"Idempotency-Key": key} if key else {}
    return client.post(
        path, {"media_ids": [str(one.id) for one in pictures], **body}, headers=headers
    )


def listed(client: APIClient, query: str = "") -> Any:
    return client.get(f"/users/alice/tweets{query}").json()["tweets"]


@pytest.mark.core
def test_a_reply_without_text_reaches_feed_and_notifications(
    as_alice: APIClient, as_bob: APIClient, alice: User, bob: User, drain: Drain
) -> None:
    FollowFactory.create(follower=bob, following=alice)
    asked = post(as_bob, content="Show me").json()["tweet"]
    older, newer = make_image(alice.id, alt="older"), make_image(alice.id, alt="newer")

    posted = post(as_alice, newer, older, path=f"/tweet/{asked['id']}/reply").json()["tweet"]
    drain()

    assert [one["alt"] for one in posted["media"]] == ["newer", "older"]
    assert_shaped(posted["media"], AttachmentSerializer(many=True))
    assert as_bob.get("/feed").json()["tweets"][0] == posted
    assert as_bob.get("/users/me/notifications").json()["notifications"][0]["tweet"] == posted


@pytest.mark.parametrize("ids", [["x"], [1], [""], [None], "1", ["1"], ["9" * 30], list("12345")])
def test_bad_ids_are_refused(as_alice: APIClient, ids: object) -> None:
    answer = as_alice.post("/tweet", {"media_ids": ids})

    assert answer.status_code in (400, 422)
    assert "media_ids" in answer.json()["error"]["message"]


@pytest.mark.core
def test_a_picture_is_in_one_tweet_of_its_owner(
    as_alice: APIClient, as_bob: APIClient, alice: User
) -> None:
    picture = make_image(alice.id)
    assert post(as_bob, picture).status_code == 422
    first = post(as_alice, picture, key="one").json()

    assert post(as_alice, picture, key="one").json() == first
    assert post(as_alice, make_image(alice.id), key="one").status_code == 422
    assert post(as_alice, make_image(alice.id), picture, key="two").status_code == 422
    assert Tweet.objects.count() == TweetMedia.objects.count() == 1


def test_a_deleted_tweets_picture_can_be_posted_again(
    as_alice: APIClient, alice: User, drain: Drain
) -> None:
    picture = make_image(alice.id)
    as_alice.delete(f"/tweet/{post(as_alice, picture).json()['tweet']['id']}")

    post(as_alice, picture)
    drain()

    assert as_alice.head(listed(as_alice)[0]["media"][0]["url"]).status_code == 200


def test_only_a_tweet_with_pictures_may_lose_its_text(
    as_alice: APIClient, alice: User, tweet: Tweet
) -> None:
    posted = post(as_alice, make_image(alice.id), content="Look").json()["tweet"]

    edited = as_alice.patch(f"/tweet/{posted['id']}", {"content": ""}).json()["tweet"]

    assert (edited["content"], edited["media"]) == ("", posted["media"])
    assert as_alice.patch(f"/tweet/{tweet.id}", {"content": ""}).status_code == 422
    assert listed(as_alice, "?only=media") == [edited]


def test_cached_copies_follow_changes(as_alice: APIClient, alice: User, drain: Drain) -> None:
    kept, removed = make_image(alice.id), make_image(alice.id)
    avatar = make_image(alice.id, purpose="avatar")
    post(as_alice, kept, removed)
    as_alice.patch("/users/me", {"avatar_id": str(avatar.id)})
    drain()
    assert listed(as_alice)[0]["author"]["avatar_url"]

    as_alice.patch(f"/media/{kept.id}", {"alt": "A lake"})
    changes.remove(Media.objects.exclude(id=kept.id))
    drain()

    [shown] = listed(as_alice)
    assert [one["alt"] for one in shown["media"]] == ["A lake"]
    assert shown["author"]["avatar_url"] is None
    assert shown["edited_at"]


@pytest.mark.parametrize("purpose", ["avatar", "header"])
def test_a_profile_keeps_a_picture_until_it_is_removed(
    as_alice: APIClient, as_bob: APIClient, alice: User, purpose: str
) -> None:
    field, shown = f"{purpose}_id", f"{purpose}_url"
    body = {field: str(make_image(alice.id, purpose=purpose).id)}

    assert as_bob.patch("/users/me", body).status_code == 422
    assert as_alice.patch("/users/me", body).json()["user"][shown]
    assert as_alice.patch("/users/me", {"bio": "Hi"}).json()["user"][shown]
    assert as_alice.patch("/users/me", {field: ""}).json()["user"][shown] is None
