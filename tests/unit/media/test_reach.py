"""An address ends when its picture is deleted or hidden."""

from typing import Any

import pytest
from django.test import Client
from django.utils import timezone
from rest_framework.test import APIClient

from accounts import services as accounts
from accounts.models import User
from media import handlers
from media.services import claims, pruning
from messaging.events import TweetDeleted, UserSuspended
from tests.support.features.uploads import (
    loads,
    make_image,
    post_image,
    stored_keys,
)
from tests.support.fixture_types import Drain

ADMIN = "/admin/media/media/"


def url_of(tweet: Any) -> str:
    return tweet["media"][0]["url"]


def reread(client: APIClient, tweet: Any) -> Any:
    return client.get(f"/tweet/{tweet['id']}").json()["tweet"]


@pytest.mark.core
@pytest.mark.parametrize("is_confirmed", [True, False])
@pytest.mark.parametrize("is_posted_again", [True, False])
def test_deleting_a_tweet_ends_its_addresses_alone(
    author: APIClient, alice: User, drain: Drain, is_confirmed: bool, is_posted_again: bool
) -> None:
    picture = make_image(alice.id)
    deleted, other = post_image(author, picture), post_image(author, make_image(alice.id))
    if is_confirmed:
        claims.confirm_claims()
    author.delete(f"/tweet/{deleted['id']}")
    again = post_image(author, picture, visibility="followers") if is_posted_again else other
    drain()
    assert not loads(url_of(deleted))
    assert not loads(deleted["media"][0]["preview_url"])

    repeated = TweetDeleted(id=int(deleted["id"]), user_id=alice.id, deleted_at=timezone.now())
    handlers.release_from_tweets([repeated])
    drain()
    assert loads(url_of(other))
    assert loads(url_of(reread(author, again)))


@pytest.mark.core
def test_pictures_follow_their_account(author: APIClient, alice: User, drain: Drain) -> None:
    url = url_of(post_image(author, make_image(alice.id)))
    accounts.suspend(user_id=alice.id)
    drain()
    assert not loads(url)
    accounts.restore(user_id=alice.id)
    drain()
    handlers.apply_suspensions([UserSuspended(id=alice.id, at=timezone.now())])  # a late one
    assert loads(url)
    accounts.delete_user(user_id=alice.id)
    drain()
    assert not loads(url)
    pruning.prune_media()
    assert not stored_keys()


def test_a_removed_avatar_is_out_of_reach(author: APIClient, alice: User, drain: Drain) -> None:
    id = str(make_image(alice.id, purpose="avatar").id)
    url = author.patch("/users/me", {"avatar_id": id}).json()["user"]["avatar_url"]
    drain()
    assert loads(url)
    author.patch("/users/me", {"avatar_id": ""})
    drain()
    assert not loads(url)


def test_a_moderator_finds_and_removes_a_picture(
    author: APIClient, staff: Client, alice: User, bob: User, drain: Drain
) -> None:
    picture, _other = make_image(alice.id), make_image(bob.id)
    tweet = post_image(author, picture)
    claims.confirm_claims()
    for term in ("@alice", tweet["id"], f"https://example.com{url_of(tweet)}"):
        assert list(staff.get(ADMIN, {"q": term}).context["cl"].result_list) == [picture]
    staff.post(ADMIN, {"action": "delete_selected", "_selected_action": picture.id, "post": "yes"})
    assert not loads(url_of(tweet))
    drain()
    assert reread(author, tweet)["media"] == []


def test_a_tweet_that_a_moderator_deletes_leaves_no_upload(
    author: APIClient, staff: Client, alice: User, drain: Drain
) -> None:
    picture = make_image(alice.id)
    tweet = post_image(author, picture)
    claims.confirm_claims()
    staff.post(f"/admin/tweets/tweet/{tweet['id']}/delete/", {"post": "yes"})
    drain()
    assert author.get(f"/media/{picture.id}").status_code == 404


@pytest.mark.core
def test_only_staff_with_the_permission_see_hidden_files(staff: Client, alice: User) -> None:
    picture = make_image(alice.id, is_hidden=True, holder_id=1, visibility="public")
    address = f"{ADMIN}{picture.id}/file/"
    assert staff.head(address).status_code == 200
    User.objects.update(is_superuser=False)
    assert staff.head(address).status_code == 403


def test_deleting_another_tweet_keeps_the_address_of_an_older_upload(author, alice, drain):
    picture = make_image(alice.id)
    other = author.post("/tweet", {"content": "between"}).json()["tweet"]
    tweet = post_image(author, picture)

    author.delete(f"/tweet/{other['id']}")
    drain()

    assert loads(url_of(tweet))
