from datetime import timedelta

from django.core.management import call_command
from django.utils import timezone

from accounts.models import Block, User
from accounts.services import create_list
from common.ids import new_id
from common.redis.client import redis_client
from deploy.local import claims
from grpc_services.clients.accounts import Relation
from grpc_services.clients.tweets import Mention
from hydration.audit import find_stale, iter_cached
from hydration.codec import encode_relation, marks_key, relations_key, tweet_key, user_key
from hydration.read import load
from tests.support.features.audit import Audit, Scenario
from tweets import services
from tweets.models import Like, Tweet
from tweets.text.entities import dump_mentions


def test_stale_fragments_are_found_and_dropped(scenario: Scenario, audit: Audit) -> None:
    User.objects.filter(id=scenario.alice.id).update(display_name="Alice the Second")
    Like.objects.filter(user_id=scenario.bob.id).delete()
    Tweet.objects.filter(id=scenario.reposted).update(num_likes=0, content="edited by hand")
    Tweet.objects.filter(id=scenario.tweets[0]).update(content="edited, too")

    assert audit(only=["cache"]) == sorted(
        [
            f"cache: {marks_key(scenario.bob.id)} is stale {scenario.reposted}",
            f"cache: {tweet_key(scenario.reposted)} is stale",
            f"cache: {tweet_key(scenario.tweets[0])} is stale",
            f"cache: {user_key(scenario.alice.id)} is stale",
        ]
    )

    call_command("audit", wait=0, only=["cache"])


# Requests of alice and bob that change cached values. {0} is alice's tweet, {1} is one of carol's.
REQUESTS = """
alice PATCH /users/me {"display_name": "Alice Again"}
alice PATCH /tweet/{0} {"content": "edited"}
alice POST /tweet/{0}/pin
alice DELETE /tweet/{0}/pin
bob DELETE /tweet/{1}/like
bob POST /tweet/{1}/like
bob DELETE /tweet/{1}/repost
bob POST /tweet/{1}/repost
bob POST /tweet/{0}/bookmark
bob DELETE /tweet/{0}/bookmark
bob POST /tweet/{0}/mute
bob DELETE /tweet/{0}/mute
bob POST /tweet/{0}/reply {"content": "hi"}
bob POST /tweet {"content": "hi", "quote_of": "{0}"}
bob POST /users/alice/mute
bob DELETE /users/alice/mute
bob POST /users/me/filters {"phrase": "snow"}
bob POST /lists/{list}/members/alice
bob PATCH /lists/{list} {"exclusive": false}
bob PATCH /lists/{list} {"exclusive": true}
bob DELETE /lists/{list}/members/alice
bob POST /lists/{list}/members/alice
bob DELETE /lists/{list}
bob DELETE /follow/{alice}
bob POST /follow {"following_id": "{alice}"}
alice POST /users/bob/block
alice DELETE /users/bob/block
alice PATCH /users/me {"locked": true}
alice DELETE /tweet/{0}
"""


def test_the_workers_repeat_every_drop(scenario: Scenario) -> None:
    """The writers die after their commit: nothing commits here, so they drop nothing."""
    ids = {
        "{0}": scenario.tweets[0],
        "{1}": scenario.reposted,
        "{alice}": scenario.alice.id,
        "{list}": create_list(user_id=scenario.bob.id, name="Near", exclusive=True).id,
    }
    for line in REQUESTS.strip().splitlines():
        name, method, *rest = line.split(maxsplit=3)
        path, body = (*rest, "")[:2]
        for text, id in ids.items():
            path, body = path.replace(text, str(id)), body.replace(text, str(id))
        for reader in (scenario.alice, scenario.bob):
            for tweet in (scenario.tweets[0], scenario.reposted):
                load([tweet], viewer_id=reader.id)
        client = getattr(scenario, name).client
        answer = client.generic(method, path, body, content_type="application/json")
        assert answer.status_code in (200, 204), line
        scenario.drain()
        assert [stale for names in iter_cached() for stale in find_stale(names)] == [], line


def test_the_fragment_of_a_deleted_tweet_is_found_and_dropped(
    scenario: Scenario, audit: Audit
) -> None:
    Tweet.objects.filter(id=scenario.tweets[0]).delete()

    assert audit(only=["cache"]) == [f"cache: {tweet_key(scenario.tweets[0])} is stale"]


def test_a_stale_relation_is_found_but_no_mute_that_has_ended(
    scenario: Scenario, audit: Audit
) -> None:
    now, alice, bob, carol = timezone.now(), scenario.alice, scenario.bob, scenario.carol
    name = relations_key(bob.id)
    ended = Relation(following=True, muting=True, muted_until=now - timedelta(minutes=1))
    redis_client().hset(name, str(alice.id), encode_relation(ended))
    call_command("audit", wait=0, only=["cache"])

    Block.objects.create(id=new_id(), user_id=carol.id, target_id=bob.id)
    assert audit(only=["cache"]) == [f"cache: {name} is stale {carol.id}"]


def test_a_mention_that_became_text_is_not_stale(scenario: Scenario) -> None:
    tweet = services.post_tweet(user_id=scenario.alice.id, content="@fay hello")
    mention = Mention(user_id=new_id(), username="fay", start=0, end=4)  # has no account
    Tweet.objects.filter(id=tweet.id).update(mentions=dump_mentions([mention]))
    claims.empty_redis(redis_client())

    [shown] = load([tweet.id], viewer_id=None)

    assert b'"mentions":[]' in shown.json
    call_command("audit", wait=0, only=["cache"])
