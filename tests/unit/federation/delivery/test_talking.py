"""Replies, likes, reposts and messages go to the people whom they concern."""

from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import QueuedMail
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import DEAD_AFTER, Addressee, Host, SentFollow, SentLike
from federation.services.delivery import publishing
from federation.services.pruning import prune_federation
from notifications.models import MailSetting
from notifications.services.mailing import mail_unread
from tests.support.features.federating import account_of, tweet_of
from tests.support.servers.peers import Person
from tweets.models import DraftReference


@pytest.fixture
def note(fediverse, dora, follow):
    return fediverse.publish(dora)


@pytest.mark.core
def test_a_reply_reaches_the_answered_person_and_so_do_its_changes(
    fediverse, peer, dora, note, as_alice
):
    body = {"content": "yes", "visibility": "followers"}
    id = as_alice.post(f"/tweet/{tweet_of(note).id}/reply", body).json()["tweet"]["id"]
    fediverse.run()
    as_alice.patch(f"/tweet/{id}", {"content": "no"})
    fediverse.run()
    as_alice.delete(f"/tweet/{id}")
    fediverse.run()

    reply = peer.activities[0]["object"]
    assert (reply["inReplyTo"], reply["cc"]) == (note["id"], [dora.uri])
    assert reply["tag"] == [{"type": "Mention", "href": dora.uri, "name": f"@{dora.handle}"}]
    assert (peer.take_types(), Addressee.objects.count()) == (["Create", "Update", "Delete"], 0)


@pytest.mark.parametrize(("action", "type"), [("like", "Like"), ("repost", "Announce")])
def test_each_reaction_has_its_own_id_which_its_undo_repeats(
    fediverse, peer, note, as_alice, action, type
):
    for request in (as_alice.post, as_alice.delete, as_alice.post):
        request(f"/tweet/{tweet_of(note).id}/{action}")
        fediverse.run()

    first, undo, second = peer.take()
    assert (first["type"], first["object"], undo["object"]["object"]) == (
        type,
        note["id"],
        note["id"],
    )
    assert undo["object"]["id"] == first["id"] != second["id"]


def test_followers_learn_that_a_reposted_post_is_gone(fediverse, dora, emil, alice, note, as_alice):
    fediverse.follow(emil, alice)
    for action in ("like", "repost"):
        as_alice.post(f"/tweet/{tweet_of(note).id}/{action}")
    fediverse.run()

    fediverse.send(dora, "Delete", note["id"])

    assert (emil.peer.take_types(), SentLike.objects.count()) == (["Announce", "Undo"], 0)


def test_mentions_and_quotes_link_to_their_origin(fediverse, peer, dora, note, post):
    post(f"@{dora.handle} look", quote_of=str(tweet_of(note).id))
    fediverse.run()

    content = peer.take()[0]["object"]["content"]
    assert f'href="{peer.url}/@dora" class="u-url mention"' in content
    assert f'RE: <a href="{note["id"]}"' in content


@pytest.mark.core
def test_a_message_and_its_deletion_go_to_its_recipients_alone(
    fediverse, peer, dora, emil, alice, follow, post, as_alice
):
    fediverse.follow(emil, alice)
    fediverse.follow(neighbour := Person(peer, "fred"), alice)
    id = post("secret", recipient_ids=[str(account_of(dora).id)])
    fediverse.run()
    statuses = [
        fediverse.get(tweet_uri(id), reader).status_code for reader in (dora, emil, neighbour, None)
    ]
    as_alice.patch(f"/tweet/{id}", {"content": "top secret"})
    fediverse.run()
    as_alice.delete(f"/tweet/{id}")
    fediverse.run()

    assert statuses == [200, 404, 404, 404]
    assert (peer.activities[0]["to"], peer.activities[0]["cc"]) == ([dora.uri], [])
    assert (peer.take_types(), emil.peer.take()) == (["Create", "Update", "Delete"], [])


@pytest.mark.parametrize("visibility", ["followers", "mentioned"])
def test_an_edit_moves_a_tweet_to_its_new_reader(
    fediverse, peer, dora, emil, follow, post, as_alice, visibility
):
    fediverse.look_up(emil.uri)
    id = post(f"@{dora.handle} hello", visibility=visibility)
    fediverse.run()

    as_alice.patch(f"/tweet/{id}", {"content": f"@{emil.handle} about dora"})
    fediverse.run()

    assert (peer.take_types(), emil.peer.take_types()) == (
        ["Create", "Delete"],
        ["Create", "Update"],
    )


def test_a_waiting_message_does_not_pass_a_block(fediverse, peer, dora, alice, follow, post):
    post(recipient_ids=[str(account_of(dora).id)])
    accounts.block(user_id=alice.id, target_id=account_of(dora).id)

    fediverse.run()

    assert sorted(peer.take_types()) == ["Block", "Undo"]


def test_a_message_is_sent_even_to_a_dead_host(fediverse, peer, dora, follow, post):
    Host.objects.update(failing_since=timezone.now() - 2 * DEAD_AFTER)

    post(recipient_ids=[str(account_of(dora).id)])
    fediverse.run()

    assert peer.take_types() == ["Create"]


def test_a_deleted_account_leaves_no_record_of_whom_it_talked_to(fediverse, alice, note, as_alice):
    id, models = tweet_of(note).id, (Addressee, DraftReference, SentFollow, SentLike)
    as_alice.post(f"/tweet/{id}/like")
    as_alice.post(f"/tweet/{id}/reply", {"content": "yes", "visibility": "followers"})
    as_alice.post("/users/me/drafts", {"parts": [{"content": "look", "quote_of": str(id)}]})
    fediverse.run()
    assert [model.objects.count() for model in models] == [1] * 4

    accounts.delete_user(user_id=alice.id)
    fediverse.run()
    while prune_federation():
        pass

    assert [model.objects.count() for model in models] == [0] * 4


@pytest.mark.parametrize(("policy", "num_replies"), [("following", 1), ("followers", 0)])
def test_a_remote_reply_must_fit_the_policy(fediverse, dora, follow, as_alice, policy, num_replies):
    id = as_alice.post("/tweet", {"content": "hi", "reply_policy": policy}).json()["tweet"]["id"]
    fediverse.publish(dora, inReplyTo=tweet_uri(id))
    assert len(as_alice.get(f"/tweet/{id}").json()["replies"]) == num_replies


@pytest.mark.parametrize("is_followed", [True, False])
def test_only_a_followed_person_causes_a_mail(
    fediverse, dora, emil, follow, as_alice, monkeypatch, is_followed
):
    monkeypatch.setattr("notifications.services.mailing.UNREAD_DELAY", timedelta())
    as_alice.put("/users/me/notifications/mail", {"mentions": True, "messages": True})
    id = as_alice.post("/tweet", {"content": "hi"}).json()["tweet"]["id"]
    fediverse.publish(dora if is_followed else emil, inReplyTo=tweet_uri(id))
    assert MailSetting.objects.exclude(due_at=None).update(due_at=timezone.now())

    mail_unread()

    assert QueuedMail.objects.exists() is is_followed


@pytest.mark.parametrize("tweets_go_first", [False, True])
def test_a_deleted_accounts_replies_are_deleted_singly_and_first(
    fediverse, peer, dora, alice, post, monkeypatch, tweets_go_first
):
    monkeypatch.setattr(publishing, "MAX_SINGLE_DELETIONS", 2)
    fediverse.look_up(dora.uri)
    ids = [int(post(f"@{dora.handle} {text}")) for text in ("one", "two", "three")]
    post("for nobody there")
    fediverse.run()
    fediverse.pass_time(seconds=5)
    peer.take()

    accounts.delete_user(user_id=alice.id)
    if tweets_go_first:
        publishing.publish_deletions({id: id for id in ids})
    fediverse.run()

    *deletions, last = (activity["object"] for activity in peer.take())
    assert sorted(tombstone["id"] for tombstone in deletions) == [*map(tweet_uri, ids[1:])]
    assert last == user_uri(alice.id)
