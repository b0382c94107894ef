"""The direction and the language of members' texts."""

import re

import pytest
from django.test import Client

from accounts.models import User
from tests.unit.web.conftest import Visit
from tweets.services import post_tweet

WARNING = "تحذير: نتائج المباراة (2-1)!"
JAPANESE = "今日は直行します"


def directions(html: str, name: str) -> set[str]:
    """Returns the `dir` of each input that has this name."""
    tags = re.findall(rf'<input[^>]* name="{name}"[^>]*>', html)
    return {"".join(re.findall(r'dir="(\w+)"', tag)) for tag in tags}


def test_a_warning_has_its_direction_and_language(alice: User, visit: Visit) -> None:
    tweet = post_tweet(user_id=alice.id, content="هدف", content_warning=WARNING, language="ar")
    html = visit(alice).get(f"/@alice/{tweet.id}").text
    assert f'<summary dir="auto" lang="ar">{WARNING}</summary>' in html


def test_a_quoted_text_has_its_own_language(alice: User, bob: User, visit: Visit) -> None:
    quoted = post_tweet(user_id=alice.id, content=JAPANESE, language="ja")
    client = visit(bob)
    client.post("/compose", {"content": "Look", "quote": quoted.id, "language": "en"})
    assert f'<span lang="ja">{JAPANESE}</span>' in client.get("/@bob").text


@pytest.mark.parametrize("path", ["/compose?quote={}", "/@alice/{}/delete"])
def test_an_excerpt_has_its_language(alice: User, visit: Visit, path: str) -> None:
    tweet = post_tweet(user_id=alice.id, content=JAPANESE, language="ja")
    assert f'lang="ja">{JAPANESE}<' in visit(alice).get(path.format(tweet.id)).text


def test_the_label_of_a_quoted_warning_stays_english(alice: User, visit: Visit) -> None:
    tweet = post_tweet(user_id=alice.id, content="هدف", content_warning=WARNING, language="ar")
    html = visit(alice).get(f"/compose?quote={tweet.id}").text
    assert f'Content warning: <bdi lang="ar">{WARNING}</bdi>' in html


def test_an_excerpt_is_escaped(alice: User, visit: Visit) -> None:
    tweet = post_tweet(user_id=alice.id, content="<i>Hallo", language="de")
    html = visit(alice).get(f"/compose?quote={tweet.id}").text
    assert '<span lang="de">&lt;i&gt;Hallo</span>' in html


def test_the_name_above_a_repost_is_isolated(alice: User, bob: User, visit: Visit) -> None:
    User.objects.filter(id=bob.id).update(display_name="ليلى!")
    tweet = post_tweet(user_id=alice.id, content="Hello")
    client = visit(bob)
    client.post(f"/t/{tweet.id}/repost")
    assert "<bdi>ليلى!</bdi></a> reposted" in client.get("/@bob").text


@pytest.mark.parametrize(
    ("path", "name", "direction"),
    [
        ("/settings/profile", "display_name", "auto"),
        ("/settings/profile", "location", "auto"),
        ("/settings/profile", "field_name", "auto"),
        ("/settings/profile", "field_value", "auto"),
        ("/settings/profile", "q", "auto"),
        ("/explore", "q", "auto"),
        ("/messages/new", "q", "auto"),
        ("/lists", "name", "auto"),
        ("/settings/profile", "website", "ltr"),
        ("/settings/password", "new_password", "ltr"),
    ],
)
def test_only_addresses_and_passwords_stay_left_to_right(
    alice: User, visit: Visit, path: str, name: str, direction: str
) -> None:
    assert directions(visit(alice).get(path).text, name) == {direction}


@pytest.mark.parametrize("name", ["display_name", "location", "name_1", "value_1"])
def test_profile_texts_have_their_direction_in_the_admin(
    alice: User, superuser: Client, name: str
) -> None:
    html = superuser.get(f"/admin/accounts/user/{alice.id}/change/").text
    assert directions(html, name) == {"auto"}
