"""Posts arrive from other servers: who reads them, and who may change them."""

from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from common.fediverse.ids import tweet_uri, user_uri
from federation.errors import REASONS
from federation.models import Refusal
from tests.support.features.federating import HOST, SITE_URL, account_of, share, tweet_of
from tests.support.servers.peers import EVERYONE, Person, edit_of
from tweets.models import Tweet, TweetVersion
from tweets.services import remove_tweets
from tweets.text.entities import load_mentions


def kinds_of(client):
    return [item["kind"] for item in client.get("/users/me/notifications").json()["notifications"]]


@pytest.mark.core
def test_a_post_reaches_the_feed_but_not_the_public_list(fediverse, dora, follow, as_alice):
    published = timezone.now() - timedelta(hours=2)
    note = fediverse.publish(dora, "<p>one</p><p><b>two</b></p>", published=published.isoformat())

    [tweet] = as_alice.get("/feed").json()["tweets"]
    assert (tweet["content"], tweet["author"]["username"], tweet["url"]) == (
        "one\n\ntwo",
        dora.handle,
        note["id"],
    )
    assert tweet["created_at"][:19] == published.isoformat()[:19]
    assert as_alice.get("/public").json()["tweets"] == []
    assert dora.peer.take() == []


def test_an_old_post_is_new_only_if_it_addresses_a_member(
    fediverse, dora, alice, follow, feed, as_alice
):
    old = fediverse.publish(dora, "old", published="2019-01-01T00:00:00Z")
    fediverse.publish(dora, "late", published="2019-01-01T00:00:00Z", mentions=[user_uri(alice.id)])

    assert (feed(), tweet_of(old).created_at.year) == (["late\n@alice"], 2019)
    assert "mention" in kinds_of(as_alice)


def test_a_date_is_never_in_the_future(fediverse, dora, follow):
    note = fediverse.publish(dora, published="9999-12-31T23:59:59-23:00")

    assert tweet_of(note).created_at <= timezone.now()


def test_an_unwanted_post_leaves_only_a_count(fediverse, peer, dora, bob, moderator):
    fediverse.publish(dora)
    fediverse.publish(dora, mentions=[user_uri(bob.id)])  # bob does not share
    fediverse.send(dora, "Listen", dora.uri)

    assert not Tweet.objects.exists()
    assert not User.objects.exclude(handle=None).exists()
    assert set(Refusal.objects.values_list("host", "reason", "count")) == {
        (peer.host, "unwanted", 2),
        (peer.host, "unsupported", 1),
    }
    assert REASONS["unwanted"] in moderator.get("/admin/federation/refusal/", {"q": peer.host}).text


@pytest.mark.core
def test_only_tags_mention_and_they_show_the_real_name(fediverse, dora, emil, alice, bob, follow):
    share(bob)
    tags = [
        {"type": "Mention", "href": user_uri(alice.id), "name": f"@alice@{HOST}"},
        {"type": "Mention", "href": emil.uri, "name": f"@carol@{HOST}"},
    ]
    text = f'<a href="{SITE_URL}/@alice">@alice</a>, @bob, @bob@{HOST}, '
    text += f'<a href="{emil.uri}">@carol</a>.'

    tweet = tweet_of(fediverse.publish(dora, text, tag=tags))

    assert tweet.content == f"@alice, @bob, @bob@{HOST}, @{emil.handle}."
    assert {
        (mention.user_id, tweet.content[mention.start : mention.end])
        for mention in load_mentions(tweet.mentions)
    } == {(alice.id, "@alice"), (account_of(emil).id, f"@{emil.handle}")}


def test_a_long_post_is_cut_but_keeps_its_reader(fediverse, dora, alice, as_alice):
    note = fediverse.publish(
        dora, "word " * 20_000 + f"@alice@{HOST}", to=dora.followers, mentions=[user_uri(alice.id)]
    )

    content = as_alice.get(f"/tweet/{tweet_of(note).id}").json()["tweet"]["content"]
    text, _, ending = content.partition("\n")
    assert (len(text), text[-1]) == (5000, "…")
    assert ending == "[This post was too long, and was cut here.]\n@alice"


def test_a_strangers_reply_joins_the_thread(fediverse, dora, post, as_alice):
    id = post()

    note = fediverse.publish(dora, inReplyTo=tweet_uri(id))

    assert (tweet_of(note).parent_id, kinds_of(as_alice)) == (int(id), ["reply"])
    assert fediverse.get(f"{tweet_uri(id)}/replies").json()["first"]["orderedItems"] == [note["id"]]
    assert fediverse.get(tweet_uri(tweet_of(note).id)).status_code == 404


@pytest.mark.parametrize("obstacle", ["block", "audience"])
def test_nobody_replies_to_a_tweet_that_they_may_not_see(fediverse, dora, alice, post, obstacle):
    id = post(visibility="followers" if obstacle == "audience" else "public")
    if obstacle == "block":
        accounts.block(user_id=alice.id, target_id=fediverse.look_up(dora.uri).result_id)

    fediverse.publish(dora, inReplyTo=tweet_uri(id))

    assert Tweet.objects.get().num_replies == 0


@pytest.mark.parametrize("is_edit", [False, True])
@pytest.mark.parametrize("is_direct", [False, True])
def test_the_answered_user_cannot_read_a_private_reply_that_leaves_her_out(
    fediverse, dora, alice, bob, post, as_alice, sign_in, is_direct, is_edit
):
    id, readers = post(), [user_uri(share(bob).id), user_uri(alice.id)]
    properties = {"inReplyTo": tweet_uri(id), "to": [] if is_direct else dora.followers}
    note = dora.note("about alice", mentions=readers[:1], **properties)
    if is_edit:
        fediverse.publish(dora, "to both", id=note["id"], mentions=readers, **properties)
        assert tweet_of(note).parent_id == int(id)

    fediverse.send(dora, "Update" if is_edit else "Create", edit_of(note))

    reply = tweet_of(note)
    assert (reply.parent_id, reply.parent_url) == (None, tweet_uri(id))
    assert as_alice.get(f"/tweet/{reply.id}").status_code == 404
    assert (kinds_of(as_alice), Tweet.objects.get(id=id).num_replies) == ([], 0)
    assert "about alice" in sign_in(bob).get(f"/tweet/{reply.id}").text


@pytest.mark.core
def test_a_message_reaches_its_addressees_and_nobody_whom_it_only_names(
    fediverse, dora, alice, bob, as_alice
):
    note = fediverse.publish(
        dora,
        f"@alice@{HOST} is @bob@{HOST} ill?",
        to=user_uri(alice.id),
        cc=[],
        mentions=[user_uri(share(bob).id)],
    )

    assert (tweet_of(note).addressed_ids, tweet_of(note).content) == (
        (alice.id,),
        f"is @bob@{HOST} ill?",
    )
    assert len(as_alice.get("/users/me/conversations").json()["conversations"]) == 1


def test_another_collection_is_not_the_authors_followers(fediverse, dora, emil, follow):
    fediverse.publish(dora, to=[emil.followers, f"{dora.uri}/close-friends"])

    assert not Tweet.objects.exists()


@pytest.mark.core
def test_an_edit_needs_a_later_time_and_keeps_the_audience(fediverse, dora, follow, feed):
    note = fediverse.publish(dora, "first", to=dora.followers)
    fediverse.send(dora, "Update", note | {"content": "undated"})
    assert feed() == ["first"]

    fediverse.send(dora, "Update", second := edit_of(note, content="second", to=EVERYONE))
    fediverse.send(dora, "Update", edit_of(second, content="for nobody", to=dora.uri))

    assert (feed(), tweet_of(note).visibility, TweetVersion.objects.get().content) == (
        ["second"],
        "followers",
        "first",
    )


@pytest.mark.parametrize("type", ["Create", "Update", "Delete"])
@pytest.mark.parametrize("is_neighbour", [False, True])
@pytest.mark.parametrize("claim", ["her own post", "dora's post", "dora's activity"])
def test_only_the_author_changes_a_post(
    fediverse, dora, emil, alice, follow, feed, type, is_neighbour, claim
):
    note = fediverse.publish(dora)
    mallory = Person(dora.peer if is_neighbour else emil.peer, "mallory")
    fediverse.follow_remote(alice, mallory)
    author = mallory if claim == "her own post" else dora
    actor = dora if claim == "dora's activity" else mallory

    fediverse.post(
        mallory, actor.activity(type, edit_of(note, content="forged", attributedTo=author.uri))
    )
    fediverse.run()

    assert feed() == ["hello"]


def test_a_forwarded_activity_is_checked_at_its_origin(fediverse, peer, dora, emil, follow, feed):
    note, secret = dora.note("true"), fediverse.publish(dora, "secret", to=dora.followers)
    fediverse.post(emil, dora.activity("Create", note | {"content": "forged"}))
    fediverse.run()
    assert feed() == ["true", "secret"]

    del peer.routes[note["id"].removeprefix(peer.url)]
    fediverse.post(emil, dora.activity("Delete", note["id"]))
    fediverse.post(emil, dora.activity("Delete", secret["id"]))
    fediverse.run()

    assert feed() == ["secret"]


@pytest.mark.core
def test_a_strangers_delete_causes_no_request_but_stops_the_late_post(fediverse, peer, dora, alice):
    note = dora.note(mentions=[user_uri(alice.id)])
    fediverse.send(dora, "Delete", note["id"])
    assert peer.num_connections == 0

    fediverse.send(dora, "Create", note)

    assert not Tweet.objects.exists()


def test_a_post_that_moderators_removed_stays_removed(fediverse, dora, follow):
    note = fediverse.publish(dora)
    remove_tweets([tweet_of(note).id], by_moderator=True)

    fediverse.send(dora, "Update", edit_of(note))
    fediverse.send(dora, "Announce", note["id"])

    assert not Tweet.objects.exists()


@pytest.mark.parametrize("setting", [{"messages_from": "following"}, {"federates": False}])
def test_an_edit_keeps_a_reader_who_takes_no_new_messages(
    fediverse, dora, alice, bob, as_alice, setting
):
    note = fediverse.publish(dora, "helo", to=user_uri(alice.id))
    as_alice.patch("/users/me", setting)

    fediverse.send(dora, "Update", edit_of(note, content="hello", cc=user_uri(bob.id)))

    assert (tweet_of(note).content, tweet_of(note).addressed_ids) == ("hello", (alice.id,))


def test_an_edited_reply_stays_below_a_suspended_parent(fediverse, dora, emil, follow):
    root = emil.note()
    note = fediverse.publish(dora, to=dora.followers, mentions=[emil.uri], inReplyTo=root["id"])
    fediverse.set_rule(emil.peer)

    fediverse.send(dora, "Update", edit_of(note, content="edited"))

    assert (tweet_of(note).content, tweet_of(note).parent_id) == ("edited", tweet_of(root).id)
