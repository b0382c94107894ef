"""Some servers write votes, undone requests and names in forms of their own."""

import pytest

from accounts import services as accounts
from accounts.models import FollowRequest
from common.fediverse.ids import tweet_uri, user_uri
from federation.protocol.polls import is_vote
from notifications.models import Notification
from tests.support.features.federating import account_of, tweet_of
from tests.support.features.questions import vote_for
from tests.support.servers.peers import Person
from tweets.models import Tweet, Vote


@pytest.mark.parametrize("content", ["<br>", "<p> </p>", "&nbsp;\u200b"])
def test_a_vote_whose_content_shows_nothing_is_counted(fediverse, dora, alice, post, content):
    id = post("Which?", poll={"options": ["tea", "coffee"]})
    poll = {"id": tweet_uri(id), "attributedTo": user_uri(alice.id)}

    fediverse.send(dora, "Create", vote_for(dora, poll, "tea") | {"content": content})

    assert (Vote.objects.count(), Tweet.objects.count(), Notification.objects.count()) == (1, 1, 0)


@pytest.mark.parametrize(
    "content",
    ["<p>yes</p>", '<img src="https://far.example/a.png">', "<br>" * 2000 + "yes"],
    ids=["text", "image", "late text"],
)
def test_a_reply_with_a_title_is_no_vote(dora, content):
    assert not is_vote(dora.note(content, name="tea", inReplyTo="https://far.example/1"))


@pytest.mark.parametrize("locked", [True, False])
def test_an_undo_of_our_user_ends_the_request_or_the_follow(fediverse, dora, alice, locked):
    accounts.update_profile(user_id=alice.id, locked=locked)
    fediverse.send(dora, "Follow", user_uri(alice.id))
    assert FollowRequest.objects.count() + account_of(dora).num_following == 1

    fediverse.send(dora, "Undo", user_uri(alice.id), id=f"{user_uri(alice.id)}/Undo_1")

    assert FollowRequest.objects.count() + account_of(dora).num_following == 0


@pytest.mark.parametrize(
    ("sent", "shown"),
    [
        ("O'Neil &amp; Co", "O'Neil & Co"),
        ("Q&#38;A &#x263A;", "Q&A ☺"),
        ("<b> cut&copy &notit;", "<b> cut&copy &notit;"),
        ("a&#x202e;b&#10;c", "ab c"),
    ],
)
def test_entities_in_names_and_titles_are_decoded(fediverse, peer, alice, as_alice, sent, shown):
    field = {"type": "PropertyValue", "name": sent, "value": "yes"}
    wanda = Person(peer, "wanda", name=sent, attachment=[field])
    fediverse.follow_remote(alice, wanda)

    article = fediverse.publish(wanda, "", type="Article", name=sent)

    user = as_alice.get(f"/users/{wanda.handle}").json()["user"]
    assert (user["display_name"], user["fields"][0]["name"]) == (shown, shown)
    assert tweet_of(article).content == f"{shown}\n{article['id']}"
