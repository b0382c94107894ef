"""The composer's audience and language, and how pages spell hashtags."""

import re

import pytest
from django.test import Client
from pytest_django import Settings

from accounts.models import User
from accounts.services import block
from tests.support.factories import PASSWORD, UserFactory
from tests.unit.web.conftest import Visit
from tweets.models import Tweet
from tweets.services import post_tweet

FOLLOWERS = ("followers", "Followers")


def chosen(client: Client, address: str = "/home", **headers: str) -> list[tuple[str, str]]:
    """The value and the name of the audience, then of the language."""
    html = client.get(address, headers=headers).text
    return re.findall(r'<option(?: data-usual)? value="([a-z]*)" selected>([^<]+)', html)


def test_the_audience_follows_the_lock(alice: User, visit: Visit) -> None:
    client = visit(alice)
    assert chosen(client)[0] == ("", "Everyone")
    client.post("/settings/privacy", {"locked": "on"})
    assert chosen(client)[0] == chosen(visit(alice))[0] == FOLLOWERS
    client.post("/settings/privacy")
    assert chosen(client)[0] == ("", "Everyone")


def test_a_lock_from_another_device_holds(alice: User, visit: Visit) -> None:
    posting, opening = visit(alice), visit(alice)
    User.objects.filter(id=alice.id).update(locked=True)

    posting.post("/compose", {"content": "Hi", "visibility": chosen(posting)[0][0]})

    assert Tweet.objects.get().visibility == "followers"
    assert chosen(posting)[0] == chosen(opening, "/compose")[0] == FOLLOWERS


def test_a_reply_marks_wider_audiences(alice: User, bob: User, visit: Visit) -> None:
    tweet = post_tweet(user_id=alice.id, content="@bob psst", visibility="mentioned")
    client, address = visit(bob), f"/compose?reply={tweet.id}"
    assert chosen(client, address)[0] == ("mentioned", "Direct message")
    assert client.get(address).text.count("data-wider") == 3


def test_a_reply_takes_over_the_warning(alice: User, bob: User, visit: Visit) -> None:
    client = visit(bob)
    page = visit(alice).post("/compose", {"content": "He dies", "content_warning": "Spoiler"})
    reply = {"reply": Tweet.objects.get().id, "content": "No!"}

    assert 'value="Spoiler"' in client.get(page["Location"]).text

    draft = client.post("/compose", reply | {"do": "schedule"})["Location"]

    assert 'value="Spoiler"' not in client.get(draft.removesuffix("/schedule")).text


def test_the_language_is_remembered_and_survives_an_edit(alice: User, visit: Visit) -> None:
    client = visit(alice)
    del client.cookies["language"]  # unlike a browser, the test client keeps a deleted cookie
    assert chosen(client, accept_language="de-AT,en;q=0.5")[1] == ("de", "German")

    address = client.post("/compose", {"content": "雪", "language": "ja"})["Location"]
    client.post(f"{address}/edit", {"content": "雨"})

    assert 'lang="ja"' in client.get(address).text
    assert chosen(client, accept_language="de")[1] == ("ja", "Japanese")


def test_too_many_words_are_not_counted(alice: User, visit: Visit) -> None:
    assert visit(alice).post("/compose/lengths", {"words": "a" * 4001}).status_code == 422


@pytest.mark.parametrize("address", ["/complete?text=%23gr", "/tags", "/explore"])
def test_a_hashtag_is_spelled_as_by_most_people(
    alice: User, visit: Visit, empty_redis: None, address: str
) -> None:
    for _ in range(3):
        post_tweet(user_id=alice.id, content="#GROSSE")
    for author in UserFactory.create_batch(2):
        post_tweet(user_id=author.id, content="#Größe")
    client = visit(alice)
    client.post("/tags/grosse")

    html = client.get(address).text

    assert "#Größe" in html
    assert "#grosse" not in html


def test_a_hashtag_without_visible_uses_is_spelled_as_followed(
    alice: User, bob: User, visit: Visit
) -> None:
    block(user_id=alice.id, target_id=bob.id)
    post_tweet(user_id=bob.id, content="#DOGSOF")
    client = visit(alice)
    client.post("/tags/DogsOf")
    assert "#DogsOf" in client.get("/tags").text


@pytest.mark.parametrize(
    ("typed", "first"),
    [
        (":thumbs", ["👍", "👎"]),
        (":+1", ["👍"]),
        (":-1", ["👎"]),
        (":Heart", ["\N{HEAVY BLACK HEART}\N{VARIATION SELECTOR-16}"]),
        (":germany", ["🇩🇪"]),
        (":melting", ["\N{MELTING FACE}"]),
        (":popper", ["🎉"]),
    ],
)
def test_emoji_are_found_by_name(alice: User, visit: Visit, typed: str, first: list[str]) -> None:
    html = visit(alice).get("/complete", {"text": typed}).text

    offered = re.findall('data-text="(.+?)"', html)
    assert offered[: len(first)] == first
    assert len(offered) <= 6


@pytest.mark.parametrize(
    ("language", "typed", "character", "name"),
    [
        ("de", ":daumen", "👍", "daumen hoch"),
        ("de", ":Fussball", "⚽", "fußball"),
        ("de", ":thumbsup", "👍", "thumbsup"),
        ("es", ":pulgar", "👍", "pulgar hacia arriba"),
        ("es", ":corazon_rojo", "❤️", "corazón rojo"),
        ("es", ":joy", "😂", "joy"),
        ("fr", ":étoile", "⭐", "étoile"),
        ("fr", ":coeur-rouge", "❤️", "cœur rouge"),
        ("pt-br", ":pipoca", "🍿", "pipoca"),
        ("nl", ":tada", "🎉", "tada"),  # there are no Dutch names
    ],
)
def test_emoji_are_found_in_the_language_of_the_page_and_in_english(
    alice: User,
    visit: Visit,
    settings: Settings,
    language: str,
    typed: str,
    character: str,
    name: str,
) -> None:
    settings.LANGUAGES = [(language, language), ("en", "English")]

    html = visit(alice).get("/complete", {"text": typed}).text

    assert re.findall(">([^<]+)</span> (.+?)</li>", html)[0] == (character, name)


@pytest.mark.parametrize("typed", [":", ":_", ":humbs", ":<b>", ":daumen"])
def test_other_words_find_no_emoji(alice: User, visit: Visit, typed: str) -> None:
    assert visit(alice).get("/complete", {"text": typed}).text.strip() == ""


def test_the_next_member_does_not_inherit_the_language(
    alice: User, bob: User, visit: Visit
) -> None:
    client = visit(alice)
    client.post("/compose", {"content": "Guten Tag", "language": "de"})

    client.post("/logout")
    assert not client.cookies["language"].value

    client.cookies["language"] = "de"  # as after a session that expired
    client.post("/login", {"email": bob.email, "password": PASSWORD})
    assert not client.cookies["language"].value
