"""A tweet's way from its menu into a chat, without scripts."""

import re
from html import unescape

import pytest
from django.test import Client

from accounts.models import User
from tests.unit.web.conftest import Visit
from tests.unit.web.test_chats import write
from tweets.models import Tweet


def follow_link(client: Client, page: str, pattern: str) -> str:
    url = re.findall(f'href="({pattern}[^"]*)"', page)[0]
    return client.get(unescape(url), follow=True).text


@pytest.mark.parametrize("earlier", [[], ["Hello"]])
def test_the_link_waits_in_the_form(
    alice: User, bob: User, visit: Visit, earlier: list[str]
) -> None:
    client = visit(alice)
    for text in earlier:
        write(client, "bob", text)

    page = client.get("/messages/new?tweet=7&q=bob").text
    chat = follow_link(client, page, "/messages/@bob")

    assert '<input type="hidden" name="tweet" value="7">' in page
    assert ">http://testserver/t/7</textarea>" in chat
    assert [tweet.content for tweet in Tweet.objects.all()] == earlier


def test_the_link_reaches_a_group(alice: User, bob: User, carol: User, visit: Visit) -> None:
    client = visit(alice)
    page = client.get("/messages/new?tweet=7&with=bob&q=carol").text

    page = follow_link(client, page, r"/messages/new\?with=bob,carol")

    assert "/t/7</textarea>" in follow_link(client, page, "/messages/@bob,carol")


@pytest.mark.parametrize("value", ["pay-me", "-1", "9" * 30])
def test_only_an_id_fills_the_form(alice: User, bob: User, visit: Visit, value: str) -> None:
    assert "></textarea>" in visit(alice).get("/messages/@bob", {"tweet": value}).text


def test_a_message_cannot_be_passed_on(alice: User, bob: User, visit: Visit) -> None:
    client = visit(alice)

    page = client.get(write(client, "bob")).text

    assert "Send in a message" not in page
    assert "data-share" not in page
