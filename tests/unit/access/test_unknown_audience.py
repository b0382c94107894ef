"""A tweet of an unknown group reaches nobody, because the table of audiences gives it no fact.

Each test also runs with a post for followers, which shows that its paths can reach somebody.
"""

from collections.abc import Callable

import pytest
from django.test import Client

from accounts import services as accounts
from accounts.models import User
from common.database.transactions import atomic
from common.fediverse.ids import tweet_uri
from feed.repair.rebuilding import rebuild
from grpc_services.clients.tweets import Mention
from grpc_services.domain.audiences import Facts, facts_of
from grpc_services.domain.constants import narrowest
from messaging.outbox import publish
from moderation.services.copying import copy_reported_by_host
from tests.support.factories import UserFactory
from tests.support.features import live, redis_lists
from tests.support.features.federating import Network, share
from tests.support.features.moderation import make_moderator
from tests.support.features.timelines import Person
from tests.support.features.tweets import write
from tests.support.fixture_types import Drain
from tests.support.servers import peers
from tweets import selectors
from tweets.events import tweet_created
from tweets.models import Like
from tweets.text.entities import dump_mentions

Store = Callable[[], int]
both_audiences = pytest.mark.parametrize("visibility", ["followers", "group"])


@pytest.fixture
def store(alice: User, bob: User, carol: User, visibility: str, drain: Drain) -> Store:
    """Stores alice's tweet, which mentions carol. bob follows alice, with the bell on."""
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    accounts.change_follow(user_id=bob.id, target_id=alice.id, notifies=True)
    drain()

    def store() -> int:
        mentions = [Mention(user_id=carol.id, username="carol", start=0, end=6)]
        audience = {"visibility": visibility, "group_id": 1 if visibility == "group" else None}
        with atomic("tweets"):
            tweet = write(alice, "@carol a secret", mentions=dump_mentions(mentions), **audience)
            publish(tweet_created(tweet, mentions), service="tweets")
        drain()
        return tweet.id

    return store


def test_an_invented_visibility_has_no_fact_and_cannot_be_narrowed() -> None:
    assert facts_of("circle") == facts_of("") == Facts(*[False] * len(Facts._fields))
    with pytest.raises(ValueError, match="circle"):
        narrowest("public", "circle")


@both_audiences
def test_followers_and_mentioned_people(
    alice: User, bob: User, carol: User, store: Store, visibility: str
) -> None:
    author, follower, mentioned = map(Person, (alice, bob, carol))
    follower.feed()  # makes his timeline, so that fan-out writes to it
    id = store()
    requests = [
        *((person, f"/tweet/{id}") for person in (author, follower, mentioned)),
        *((person, "/users/alice/tweets") for person in (follower, mentioned)),
        *((person, "/users/me/notifications") for person in (follower, mentioned)),
        (follower, "/feed"),
    ]

    for _cache in ("cold", "warm"):
        for person, path in requests:
            response = person.client.get(path)
            assert response.status_code in (200, 404), path
            assert ("a secret" in response.text) == (visibility == "followers"), path
    reply = mentioned.client.post(f"/tweet/{id}/reply", {"content": "So?"})
    assert reply.status_code == (200 if visibility == "followers" else 404)


@both_audiences
def test_timelines_and_counts(alice: User, bob: User, store: Store, visibility: str) -> None:
    rebuild(bob.id)
    id = store()
    expected = [id] if visibility == "followers" else []

    assert (id in redis_lists.raw(bob.id)) == bool(expected)
    assert [entry.id for entry in selectors.list_entries([alice.id], limit=9)] == expected
    assert User.objects.get(id=alice.id).num_tweets == len(expected)
    assert selectors.count_tweets([alice.id]).get(alice.id, 0) == len(expected)


@both_audiences
def test_moderators(alice: User, carol: User, store: Store, visibility: str) -> None:
    id = store()
    Like.objects.create(tweet_id=id, user_id=carol.id)
    admin = Client()
    admin.force_login(make_moderator("mona"))
    is_open = visibility == "followers"

    assert ("a secret" in admin.get("/admin/tweets/tweet/").text) == is_open
    assert len(copy_reported_by_host([id], author_id=alice.id, limit=9)) == is_open
    admin.force_login(UserFactory.create(is_staff=True, is_superuser=True))
    assert (str(id) in admin.get("/admin/tweets/like/").text) == is_open


@both_audiences
def test_other_servers(
    alice: User, fediverse: Network, dora: peers.Person, store: Store, visibility: str
) -> None:
    fediverse.follow(dora, share(alice))
    id = store()
    fediverse.run()
    may_leave = visibility == "followers"

    assert dora.peer.take_types() == ["Create"] * may_leave
    assert fediverse.get(tweet_uri(id), dora).status_code == (200 if may_leave else 404)


@both_audiences
@pytest.mark.django_db(transaction=True)
def test_live_updates(
    alice: User, bob: User, carol: User, store: Store, visibility: str, drain: Drain
) -> None:
    id, author = store(), Person(alice)
    last_id = author.post()
    drain()
    with live.live_process() as process:
        clients = [
            live.Client(process, user, subscribe=["home"], watch=[id, last_id])
            for user in (bob, carol)
        ]
        for client in clients:
            client.next()

        for tweet_id in (id, last_id):
            author.delete(tweet_id)
            drain()

        for client in clients:
            while (event := client.next())["event"] != "tweet_deleted":
                pass
            assert event["data"]["id"] == str(id if visibility == "followers" else last_id)
