"""Conversations and the tabs of a profile, without scripts."""

import re

import pytest
from django.test import Client

from accounts.models import User
from tests.support.features.tweets import tick, write
from tests.unit.tweets.test_conversations import say, talk
from tests.unit.web.conftest import Visit
from tweets import services


def texts(address: str, client: Client | None = None) -> list[str]:
    """Of tweets, gaps, and links to more replies."""
    page = (client or Client()).get(address).text
    found = re.findall(r'class="(?:content|gap|more-replies)"[^>]*>(?:<[^>]+>)*([^<]+)', page)
    return [text.strip() for text in found]


def test_all_parts_stand_before_the_answers(alice: User, bob: User) -> None:
    root = write(alice, "0").id
    say(bob, root, "early")
    talk(root, alice, alice, alice, alice)

    assert texts(f"/@alice/{root}") == [*"01234", "early"]


def test_the_reply_box_does_not_split_the_parts(alice: User, visit: Visit) -> None:
    root = write(alice).id
    [part] = talk(root, alice)

    page = visit(alice).get(f"/@alice/{root}").text

    assert page.index(f'id="t{part}"') < page.index('<div id="reply">')


def test_a_long_thread_goes_on_behind_a_link(alice: User) -> None:
    root = write(alice, "0").id
    talk(root, *[alice] * 53)

    assert texts(f"/@alice/{root}") == [*map(str, range(53)), "Show 1 reply"]
    assert texts(f"/@alice/{root}?branch=1") == texts(f"/@alice/{root}")


def test_a_link_leads_to_further_replies(alice: User, bob: User) -> None:
    root = write(alice, "root").id
    for number in range(14):
        say(bob, root, str(number))

    page = Client().get(f"/@alice/{root}").text
    [link] = re.findall(r'href="([^"]+)"[^>]*> Show 2 more replies', page)

    assert texts(link) == ["root", "12", "13"]


def test_a_deleted_middle_is_a_gap_from_above_and_below(alice: User, bob: User) -> None:
    root = write(alice, "root").id
    middle, last = talk(root, bob, alice)
    services.delete_tweet(tweet_id=middle, user_id=bob.id)

    for id in (root, last):
        assert texts(f"/@alice/{id}") == ["root", "This post was deleted.", "2"]


def test_each_tab_has_its_tweets_once(alice: User, bob: User, visit: Visit) -> None:
    client, liked = visit(alice), write(bob, "liked").id
    say(alice, liked, "reply")
    write(alice, "older")
    client.post(f"/t/{liked}/like")
    client.post(f"/t/{write(alice, 'pinned').id}/pin")

    assert texts("/@alice") == ["pinned", "older"]
    assert texts("/@alice/replies") == ["reply"]
    assert texts("/likes", client) == ["liked"]
    assert 'href="/likes"' in client.get("/@alice").text
    assert 'href="/likes"' not in client.get("/@bob").text


@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_a_quote_says_that_its_original_was_edited_since(alice: User, bob: User) -> None:
    original = write(alice).id
    services.post_tweet(user_id=bob.id, content="so true", quote_of=original)
    assert "edited" not in Client().get("/@bob").text
    tick()

    services.edit_tweet(tweet_id=original, user_id=alice.id, content="the opposite")

    assert "edited since" in Client().get("/@bob").text
