"""Previews for other sites, RSS, and addresses as people type them."""

import re
from html import unescape

import pytest
from django.test import Client

from accounts.models import User
from tests.support.factories import TweetFactory
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image, post_image
from tests.unit.web.conftest import Visit

BROWSER = {"accept": "text/html,*/*;q=0.8"}


def read_preview(client: Client, address: str) -> dict[str, str]:
    return dict(re.findall(r'property="og:(\w+)" content="([^"]*)"', client.get(address).text))


@pytest.mark.parametrize("address", ["/", "/@alice", "/tags/Gr%C3%B6%C3%9Fe"])
def test_a_preview_names_the_page_and_the_site(alice: User, address: str) -> None:
    preview = read_preview(Client(), f"{address}?from=mail")

    assert preview["url"] == f"http://testserver{address}"
    assert preview["site_name"] == "Microblog"
    assert Client().head(preview["image"])["Content-Type"] == "image/png"


@pytest.mark.parametrize("visibility", ["public", "unlisted", "followers", "mentioned"])
def test_only_open_tweets_have_a_preview(alice: User, visit: Visit, visibility: str) -> None:
    tweet = TweetFactory.create(user_id=alice.id, visibility=visibility, content_warning="Film")

    preview = read_preview(visit(alice), f"/@alice/{tweet.id}")

    is_open = visibility in ("public", "unlisted")
    assert preview.get("description") == ("Content warning: Film" if is_open else None)


@pytest.mark.parametrize("address", ["/@alice/rss", "/tags/film/rss"])
def test_rss_has_whole_tweets_for_everyone(alice: User, visit: Visit, address: str) -> None:
    client = visit(alice)
    for text, visibility in {"He dies": "unlisted", "Secret": "followers"}.items():
        quoted = TweetFactory.create(
            user_id=alice.id, content=text, content_warning="End", visibility=visibility
        )
        client.post(
            "/compose", {"content": "See #film", "quote": quoted.id, "visibility": "public"}
        )
    client.post("/compose", {"content": "Secret #film", "visibility": "followers"})

    feed = unescape(client.get(address).text)

    assert "Content warning: End</b></p><hr>He dies</blockquote>" in feed
    assert "Secret" not in feed


def test_a_slash_leads_programs_to_pages_alone(db: None) -> None:
    assert Client().get("/@alice/")["Location"] == "/@alice"
    assert Client().get("/explore/?q=a+b")["Location"] == "/explore?q=a+b"
    assert Client().get("/feed/").status_code == 404


def test_search_is_a_page_for_browsers_alone(db: None) -> None:
    assert Client().get("/search?q=%23a", headers=BROWSER)["Location"] == "/explore?q=%23a"
    for headers in ({}, BROWSER | {"authorization": "Bearer expired"}):
        assert Client().get("/search?q=a", headers=headers).status_code == 401


@pytest.mark.parametrize("address", ["/@alice/rss", "/tags/film/rss"])
def test_rss_has_an_authors_thread_but_no_reply_to_others(
    alice: User, bob: User, address: str
) -> None:
    author = Person(alice)
    for parent_id, text in [(author.post("News"), "More"), (Person(bob).post("Rye?"), "Never")]:
        response = author.client.post(f"/tweet/{parent_id}/reply", {"content": f"{text} #film"})
        assert response.status_code == 200

    feed = Client().get(address).text

    assert ("More" in feed, "Never" in feed) == (True, False)


def test_rss_breaks_the_lines_of_a_text_but_adds_no_tag_to_a_description(alice: User) -> None:
    client, image = Person(alice).client, make_image(alice.id)
    client.patch(f"/media/{image.id}", {"alt": "first line\nsecond line"})
    post_image(client, image, content="one\ntwo")

    feed = unescape(Client().get("/@alice/rss").text)

    assert "one<br>two" in feed
    assert 'alt="first line\nsecond line"' in feed
