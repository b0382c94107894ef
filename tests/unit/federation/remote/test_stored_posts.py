"""The tweets service's side of remote posts."""

import pytest

from common.errors import Forbidden
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tweets.models import TweetTag


def test_an_old_reply_sorts_after_its_parent_whatever_its_date(fediverse):
    dora = make_remote_user()
    parent = make_remote_tweet(dora)

    reply = make_remote_tweet(dora, "#snow", parent_id=parent.id, published_ms=1)

    parent.refresh_from_db()
    assert (reply.imported, reply.root_id, parent.num_replies) == (True, parent.id, 1)
    assert reply.id > parent.id
    assert TweetTag.objects.values_list("is_remote", "imported").get() == (True, True)


def test_nobody_posts_in_the_name_of_a_member(alice):
    alice.url = "https://far.example/@alice"

    with pytest.raises(Forbidden):
        make_remote_tweet(alice)


def test_a_message_reaches_only_the_members_who_accept_it(alice, bob, as_alice):
    as_alice.patch("/users/me", {"messages_from": "following"})

    message = make_remote_tweet(make_remote_user(), to=[alice, bob], visibility="mentioned")

    assert message.addressed_ids == (bob.id,)
