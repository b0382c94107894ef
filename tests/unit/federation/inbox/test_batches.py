"""Posts that arrive together are stored by one call, and none of them affects another."""

import pytest
from django.db import OperationalError, connection

from accounts import services as accounts
from federation.models import Actor, Incoming
from federation.services import batching, saving
from federation.services.remote import posts
from grpc_services.clients.remote_tweets import RemotePost
from tests.support.features.federating import account_of, tweet_of
from tweets.models import Tweet


@pytest.fixture(autouse=True)
def _both_are_followed(fediverse, alice, emil, follow):
    fediverse.follow_remote(alice, emil)


def build_pending_post(person):
    uri = f"{person.uri}/1"
    post = RemotePost(account_of(person).id, uri, uri, "hello", "public", 0, is_wanted=True)
    return next(saving.save(post))


def deliver_together(fediverse, notes):
    for person, note in notes:
        assert fediverse.post(person, person.activity("Create", note)).status_code == 202
    fediverse.run()


def test_each_post_of_a_batch_gets_its_own_id(dora, emil):
    batch = [build_pending_post(dora), build_pending_post(emil)]

    batching.flush(batch)

    ids = dict(Tweet.objects.values_list("uri", "id"))
    assert [pending.result() for pending in batch] == [ids[f"{dora.uri}/1"], ids[f"{emil.uri}/1"]]


def test_a_post_that_is_deleted_while_it_is_pending_is_not_stored(dora, emil):
    batch = [build_pending_post(dora), build_pending_post(emil)]
    posts.delete(batch[0].argument.uri, Actor.objects.get(uri=dora.uri))

    batching.flush(batch)

    assert [pending.result() for pending in batch] == [0, Tweet.objects.get().id]


def test_a_copy_that_a_deletion_has_missed_is_deleted(dora, emil):
    batching.flush([build_pending_post(dora), build_pending_post(emil)])
    posts.withdraw(f"{dora.uri}/1", Actor.objects.get(uri=dora.uri), saving.DELETED_VERSION)

    batching.flush([build_pending_post(dora), build_pending_post(emil)])  # as after a crash

    assert Tweet.objects.get().user_id == account_of(emil).id


def test_a_reply_joins_a_restricted_parent_that_is_pending(fediverse, dora, emil):
    parent = dora.note(to=dora.followers)
    reply = emil.note(to=emil.followers, mentions=[dora.uri], inReplyTo=parent["id"])

    deliver_together(fediverse, [(dora, parent), (emil, reply)])

    assert tweet_of(reply).parent_id == tweet_of(parent).id


def test_a_refused_post_is_counted_and_the_other_is_stored(fediverse, dora, emil, feed, results):
    accounts.suspend(user_id=account_of(dora).id, by_superuser=True, moderator="mod")

    deliver_together(fediverse, [(dora, dora.note("no")), (emil, emil.note("yes"))])

    assert (feed(), results()) == (["yes"], {"applied": 1, "not_permitted": 1})


def test_a_post_that_fails_its_batch_waits_alone(fediverse, dora, emil, feed):
    def fail_to_store_the_post(execute, sql, params, *rest):
        if "tweets_tweet" in sql and "later" in str(params):
            raise OperationalError("deadlock detected")
        return execute(sql, params, *rest)

    with connection.execute_wrapper(fail_to_store_the_post):
        deliver_together(fediverse, [(dora, dora.note("later")), (emil, emil.note("now"))])
    assert (feed(), Incoming.objects.get().num_failures) == (["now"], 0)

    fediverse.end_pauses()
    fediverse.run()
    assert feed() == ["later", "now"]
