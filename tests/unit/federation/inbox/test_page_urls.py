"""Some servers name a post or a person by the URL that their user has pasted."""

import pytest

from accounts import services as accounts
from accounts.models import Block, Follow
from common.fediverse.ids import tweet_uri
from moderation.models import Case
from tests.support.features.federating import SITE_URL, account_of, tweet_of
from tests.support.servers.peers import edit_of, serve_json
from tweets.models import Tweet

PROFILE_URL = f"{SITE_URL}/@alice"


def add_page(person, note):
    path = f"/pages/{len(person.peer.routes)}"
    person.peer.routes[path] = serve_json(note)
    return person.peer.url + path


@pytest.mark.parametrize("path", ["/@alice/{}", "/@alice/{}/?from=feed#top", "/t/{}"])
def test_a_reply_names_our_page(fediverse, dora, post, path):
    id = post()

    note = fediverse.publish(dora, inReplyTo=SITE_URL + path.format(id))

    assert tweet_of(note).parent_id == int(id)


@pytest.mark.parametrize(("type", "counter"), [("Like", "num_likes"), ("Announce", "num_reposts")])
def test_a_reaction_and_its_undo_name_our_page(fediverse, dora, post, type, counter):
    id = post()
    activity = fediverse.send(dora, type, f"{PROFILE_URL}/{id}")
    assert getattr(Tweet.objects.get(id=id), counter) == 1

    fediverse.send(dora, "Undo", activity | {"id": None})

    assert getattr(Tweet.objects.get(id=id), counter) == 0


def test_a_page_gives_no_more_access_than_an_id(fediverse, dora, bob, post, sign_in):
    unshared_id, restricted_id = post(client=sign_in(bob)), post(visibility="followers")
    urls = [
        f"{SITE_URL}/@bob/{unshared_id}",
        f"{PROFILE_URL}/{restricted_id}",
        f"{dora.peer.url}/@alice/{post()}",
    ]

    for url in urls:
        fediverse.send(dora, "Like", url)
        fediverse.publish(dora, inReplyTo=url)
    for url in (f"{SITE_URL}/@bob", f"{SITE_URL}/@nobody", f"{dora.peer.url}/@alice"):
        fediverse.send(dora, "Follow", url)
        fediverse.publish(dora, mentions=[url])

    assert {(tweet.num_likes, tweet.num_replies) for tweet in Tweet.objects.all()} == {(0, 0)}
    assert not Tweet.objects.exclude(url="").exists()
    assert (Follow.objects.count(), dora.peer.take()) == (0, [])


@pytest.mark.parametrize(("type", "model"), [("Follow", Follow), ("Block", Block)])
def test_a_relation_and_its_undo_name_our_profile(fediverse, dora, alice, type, model):
    fediverse.get(f"/ap/users/{alice.id}")
    activity = fediverse.send(dora, type, PROFILE_URL)
    assert model.objects.count() == 1

    fediverse.send(dora, "Undo", activity | {"id": None})

    assert model.objects.count() == 0


def test_an_accept_names_our_profile(fediverse, dora, alice):
    accounts.follow(follower_id=alice.id, following_id=fediverse.look_up(dora.uri).result_id)
    fediverse.run()

    fediverse.send(dora, "Accept", {"type": "Follow", "actor": PROFILE_URL, "object": dora.uri})

    assert Follow.objects.get().following == account_of(dora)


def test_a_report_names_our_profile(fediverse, dora, alice):
    fediverse.send(dora, "Flag", [PROFILE_URL])

    assert Case.objects.get().username == "alice"


def test_a_mention_names_our_profile(fediverse, dora, alice):
    note = fediverse.publish(dora, f'<a href="{PROFILE_URL}">@alice</a> hi', mentions=[PROFILE_URL])

    assert (tweet_of(note).content, tweet_of(note).mentions != "") == ("@alice hi", True)


def test_a_message_and_its_edit_name_our_profile(fediverse, dora, alice):
    note = fediverse.publish(dora, "helo", to=PROFILE_URL)

    fediverse.send(dora, "Update", edit_of(note, content="hello"))

    assert (tweet_of(note).content, tweet_of(note).addressed_ids) == ("hello", (alice.id,))


@pytest.mark.parametrize("is_known", [False, True])
def test_a_reply_names_a_remote_page(fediverse, dora, emil, follow, post, is_known):
    parent = emil.note(inReplyTo=tweet_uri(root_id := post()))
    if is_known:
        fediverse.send(emil, "Create", parent)

    reply = tweet_of(fediverse.publish(dora, inReplyTo=add_page(emil, parent)))

    assert (reply.parent_id, reply.root_id) == (tweet_of(parent).id, int(root_id))


def test_a_circle_of_pages_ends(fediverse, dora, follow):
    first = dora.note()
    second = dora.note(inReplyTo=add_page(dora, first))
    first["inReplyTo"] = add_page(dora, second)

    fediverse.send(dora, "Create", second)

    assert (tweet_of(first).parent_id, tweet_of(second).parent_id) == (None, tweet_of(first).id)


def test_a_repost_names_a_remote_page_which_is_not_trusted(fediverse, dora, emil, follow, feed):
    page_url = add_page(dora, emil.note("true") | {"content": "forged"})
    announce = fediverse.send(dora, "Announce", page_url)
    assert feed() == ["true"]

    fediverse.send(dora, "Undo", announce)

    assert feed() == []
