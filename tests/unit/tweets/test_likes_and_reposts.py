"""Likes and reposts are idempotent both ways, with exact counters and an event for each change."""

from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts import services as accounts_services
from accounts.models import User
from messaging.codec import decode
from messaging.models import OutboxEvent
from tests.support.factories import FollowFactory, TweetFactory, UserFactory
from tests.support.features.tweets import tick
from tests.support.fixture_types import SignIn
from tests.support.responses import assert_refused, published
from tweets import services
from tweets.models import Like, Tweet

# The counter, the viewer's field, and the events of doing and undoing it.
KINDS = {
    "like": ("num_likes", "liked", "tweet.liked", "tweet.unliked"),
    "repost": ("num_reposts", "reposted", "tweet.reposted", "tweet.unreposted"),
}
kinds = pytest.mark.parametrize("kind", KINDS)


def rows(kind: str) -> int:
    return Like.objects.count() if kind == "like" else Tweet.objects.reposts().count()


def events() -> list[Any]:
    return [
        decode(event.routing_key, event.body.encode())
        for event in OutboxEvent.objects.order_by("id")
    ]


@kinds
def test_it_is_counted_and_shown_to_the_user(
    as_bob: APIClient, api: APIClient, tweet: Tweet, kind: str
) -> None:
    counter, seen, _, _ = KINDS[kind]
    answer = as_bob.post(f"/tweet/{tweet.id}/{kind}")

    assert answer.status_code == 200
    shown = answer.json()["tweet"]
    assert (shown["id"], shown[counter], shown[seen]) == (str(tweet.id), 1, True)
    assert as_bob.get(f"/tweet/{tweet.id}").json()["tweet"] == shown
    assert seen not in api.get(f"/tweet/{tweet.id}").json()["tweet"]


@pytest.mark.core
@kinds
def test_doing_it_twice_equals_doing_it_once(as_bob: APIClient, tweet: Tweet, kind: str) -> None:
    counter, _, done, _ = KINDS[kind]
    answers = [as_bob.post(f"/tweet/{tweet.id}/{kind}") for _ in range(2)]

    assert [answer.status_code for answer in answers] == [200, 200]
    assert answers[0].json() == answers[1].json()
    assert answers[1].json()["tweet"][counter] == rows(kind) == 1
    assert published() == [done]


@pytest.mark.core
@kinds
def test_undoing_it_twice_equals_undoing_it_once(
    as_bob: APIClient, tweet: Tweet, kind: str
) -> None:
    counter, seen, done, undone = KINDS[kind]
    as_bob.post(f"/tweet/{tweet.id}/{kind}")
    answers = [as_bob.delete(f"/tweet/{tweet.id}/{kind}") for _ in range(2)]

    assert [answer.status_code for answer in answers] == [200, 200]
    assert answers[0].json() == answers[1].json()
    shown = answers[1].json()["tweet"]
    assert (shown[counter], shown[seen], rows(kind)) == (0, False, 0)
    assert published() == [done, undone]


@kinds
def test_undoing_it_without_doing_it_changes_nothing(
    as_bob: APIClient, alice: User, tweet: Tweet, kind: str
) -> None:
    answer = as_bob.delete(f"/tweet/{tweet.id}/{kind}")
    assert (answer.status_code, answer.json()["tweet"][KINDS[kind][0]]) == (200, 0)
    assert published() == []


@kinds
def test_any_user_may_do_it_the_author_included(
    as_alice: APIClient, as_bob: APIClient, tweet: Tweet, kind: str
) -> None:
    as_bob.post(f"/tweet/{tweet.id}/{kind}")
    answer = as_alice.post(f"/tweet/{tweet.id}/{kind}")
    assert answer.json()["tweet"][KINDS[kind][0]] == rows(kind) == 2
    as_bob.delete(f"/tweet/{tweet.id}/{kind}")
    shown = as_alice.get(f"/tweet/{tweet.id}").json()["tweet"]
    assert (shown[KINDS[kind][0]], shown[KINDS[kind][1]]) == (1, True)


@kinds
def test_an_unknown_tweet_is_not_found(as_bob: APIClient, kind: str) -> None:
    assert_refused(as_bob.post(f"/tweet/7/{kind}"), 404)
    assert published() == []


@kinds
def test_a_deleted_tweet_is_not_found(
    as_alice: APIClient, as_bob: APIClient, tweet: Tweet, kind: str
) -> None:
    as_alice.delete(f"/tweet/{tweet.id}")
    assert_refused(as_bob.post(f"/tweet/{tweet.id}/{kind}"), 404)
    assert rows(kind) == 0
    assert published() == ["tweet.deleted"]


@kinds
def test_a_suspended_users_tweet_is_not_found(
    as_bob: APIClient, alice: User, tweet: Tweet, kind: str
) -> None:
    accounts_services.suspend(user_id=alice.id)
    assert_refused(as_bob.post(f"/tweet/{tweet.id}/{kind}"), 404)
    assert rows(kind) == 0


@pytest.mark.django_db(transaction=True)
@kinds
def test_the_answer_to_taking_it_back_does_not_tell_whether_a_hidden_tweet_exists(
    as_alice: APIClient, as_bob: APIClient, alice: User, bob: User, tweet: Tweet, kind: str
) -> None:
    as_bob.post(f"/tweet/{tweet.id}/{kind}")
    accounts_services.block(user_id=alice.id, target_id=bob.id)
    blocked = as_bob.delete(f"/tweet/{tweet.id}/{kind}")
    assert (blocked.status_code, blocked.json()["tweet"], rows(kind)) == (200, None, 0)
    assert as_alice.get(f"/tweet/{tweet.id}").json()["tweet"][KINDS[kind][0]] == 0
    assert published()[-1] == KINDS[kind][3]

    as_alice.delete(f"/tweet/{tweet.id}")
    assert as_bob.delete(f"/tweet/{tweet.id}/{kind}").content == blocked.content


@kinds
@pytest.mark.parametrize("method", ["post", "delete"])
def test_it_needs_a_token(api: APIClient, tweet: Tweet, kind: str, method: str) -> None:
    assert_refused(getattr(api, method)(f"/tweet/{tweet.id}/{kind}"), 401)


@kinds
def test_while_accounts_is_down_it_needs_a_cached_relation(
    as_bob: APIClient, tweet: Tweet, kind: str, accounts_down: Any
) -> None:
    as_bob.get(f"/tweet/{tweet.id}")  # caches the author, and bob's relation to them
    unchecked = TweetFactory.create(user_id=UserFactory.create().id)
    accounts_down()
    assert as_bob.post(f"/tweet/{unchecked.id}/{kind}").status_code == 503
    shown = as_bob.post(f"/tweet/{tweet.id}/{kind}").json()["tweet"]
    assert shown[KINDS[kind][0]] == 1


@kinds
def test_the_id_of_a_repost_means_its_original(
    as_alice: APIClient, as_bob: APIClient, tweet: Tweet, kind: str
) -> None:
    as_bob.post(f"/tweet/{tweet.id}/repost")
    entry = Tweet.objects.reposts().get()

    done = as_alice.post(f"/tweet/{entry.id}/{kind}").json()["tweet"]
    assert (done["id"], done[KINDS[kind][1]], "entry_id" in done) == (str(tweet.id), True, False)
    undone = as_alice.delete(f"/tweet/{entry.id}/{kind}").json()["tweet"]
    assert (undone["id"], undone[KINDS[kind][1]]) == (str(tweet.id), False)


def test_a_repost_can_be_undone_by_its_own_id(as_bob: APIClient, tweet: Tweet) -> None:
    as_bob.post(f"/tweet/{tweet.id}/repost")
    entry = Tweet.objects.reposts().get()
    shown = as_bob.delete(f"/tweet/{entry.id}/repost").json()["tweet"]
    assert (shown["id"], shown["num_reposts"]) == (str(tweet.id), 0)


def test_the_events_of_a_like_name_the_user_and_the_author(
    as_bob: APIClient, alice: User, bob: User, tweet: Tweet
) -> None:
    as_bob.post(f"/tweet/{tweet.id}/like")
    as_bob.delete(f"/tweet/{tweet.id}/like")
    for event in events():
        assert (event.tweet_id, event.user_id, event.author_id) == (tweet.id, bob.id, alice.id)


def test_the_events_of_a_repost_carry_its_id(
    as_bob: APIClient, alice: User, bob: User, tweet: Tweet
) -> None:
    as_bob.post(f"/tweet/{tweet.id}/repost")
    entry = Tweet.objects.reposts().get()
    as_bob.delete(f"/tweet/{tweet.id}/repost")
    for event in events():
        assert (event.id, event.tweet_id) == (entry.id, tweet.id)
        assert (event.user_id, event.author_id) == (bob.id, alice.id)


def test_reposting_after_undoing_makes_a_new_entry(as_bob: APIClient, tweet: Tweet) -> None:
    ids = []
    for _ in range(2):
        as_bob.post(f"/tweet/{tweet.id}/repost")
        ids.append(Tweet.objects.reposts().get().id)
        as_bob.delete(f"/tweet/{tweet.id}/repost")
        tick()
    assert ids[0] < ids[1]


@pytest.mark.parametrize("kind", ["likes", "reposts"])
def test_others_replace_those_whom_the_reader_may_not_see(
    as_alice: APIClient, alice: User, tweet: Tweet, kind: str
) -> None:
    act = services.like if kind == "likes" else services.repost
    people = UserFactory.create_batch(6)
    for person in people:
        act(tweet_id=tweet.id, user_id=person.id)
    for person in people[2:]:
        accounts_services.block(user_id=alice.id, target_id=person.id)

    page = as_alice.get(f"/tweet/{tweet.id}/{kind}", {"limit": 2}).json()

    assert [user["id"] for user in page["users"]] == [str(people[1].id), str(people[0].id)]
    assert page["next"] is None


@pytest.mark.core
def test_a_locked_account_reposts_for_its_followers(
    as_alice: APIClient, as_bob: APIClient, alice: User, tweet: Tweet
) -> None:
    locked = UserFactory.create(locked=True)
    services.repost(tweet_id=tweet.id, user_id=locked.id)
    accounts_services.follow(follower_id=alice.id, following_id=locked.id)
    accounts_services.accept_request(user_id=locked.id, target_id=alice.id)

    shown = [
        len(client.get(f"/users/{locked.username}/tweets").json()["tweets"])
        for client in (as_alice, as_bob)
    ]

    assert shown == [1, 0]


@pytest.mark.parametrize(
    ("viewer", "is_named"),
    [("reposter", True), ("follower", True), ("author", True), ("other", False), ("guest", False)],
)
def test_strangers_do_not_find_a_locked_account_among_the_reposters(
    api: APIClient,
    sign_in: SignIn,
    bob: User,
    carol: User,
    tweet: Tweet,
    viewer: str,
    is_named: bool,
) -> None:
    locked, author = UserFactory.create(locked=True), User.objects.get(id=tweet.user_id)
    FollowFactory.create(follower=bob, following=locked)
    services.repost(tweet_id=tweet.id, user_id=carol.id)
    services.repost(tweet_id=tweet.id, user_id=locked.id)
    users = {"reposter": locked, "follower": bob, "author": author, "other": carol}
    client = sign_in(users[viewer]) if viewer in users else api

    [newest] = client.get(f"/tweet/{tweet.id}/reposts?limit=1").json()["users"]

    assert newest["username"] == (locked if is_named else carol).username


@pytest.mark.parametrize("kind", KINDS)
def test_a_stored_mark_is_confirmed_although_a_quoted_author_is_unknown(
    as_bob: APIClient, tweet: Tweet, carol: User, kind: str, accounts_down: Any
) -> None:
    as_bob.get(f"/tweet/{tweet.id}")  # caches the author, and bob's relation to them
    quoted = TweetFactory.create(user_id=carol.id)
    quote = TweetFactory.create(user_id=tweet.user_id, quote_of=quoted.id, quote_user_id=carol.id)
    accounts_down()
    shown = as_bob.post(f"/tweet/{quote.id}/{kind}").json()["tweet"]
    assert (shown[KINDS[kind][0]], shown["quoted"]) == (1, None)
