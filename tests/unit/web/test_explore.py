"""The tabs of a search, and recent searches."""

import re
import secrets
from collections.abc import Iterator

import pytest
from django.test import Client

from accounts.models import User
from search.index import index
from search.indexing.rebuild import read_documents
from tests.support.factories import TweetFactory
from tests.unit.web.conftest import Visit


@pytest.fixture
def _empty_index() -> Iterator[None]:
    index().clear()
    yield
    index().clear()


def search(client: Client, *texts: str) -> None:
    for text in texts:
        assert client.get("/explore", {"q": text, "tab": "people"}).status_code == 200


def recent(client: Client) -> list[str]:
    return re.findall(r'name="forget" value="([^"]*)"', client.get("/explore").text)


@pytest.mark.core
@pytest.mark.usefixtures("_empty_index")
def test_each_tab_has_its_results(alice: User, bob: User, visit: Visit) -> None:
    texts = ("bob bob", "The newer post names bob once")
    index().write(read_documents([TweetFactory.create(content=text).id for text in texts]))
    index().refresh()
    client = visit(alice)

    def shown(tab: str) -> list[str]:
        page = client.get("/explore", {"q": "bob", "tab": tab}).text
        return sorted((text for text in ("Follow @bob", *texts) if text in page), key=page.index)

    assert shown("top") == shown("unknown") == ["Follow @bob", *texts]
    assert shown("newest") == [*reversed(texts)]
    assert shown("people") == ["Follow @bob"]


@pytest.mark.usefixtures("_empty_index")
def test_the_page_says_how_it_read_a_search(alice: User, visit: Visit) -> None:
    tweet = TweetFactory.create(content="Fine weather", created_at="2026-12-25T12:39:00Z")
    index().write(read_documents([tweet.id]))
    index().refresh()
    client = visit(alice)

    def ask(q: str) -> str:
        return client.get("/explore", {"q": q}).text

    partial = ask("what is the weather like")
    assert "Fine weather" in partial
    assert "No post has all of your words" in partial
    assert "No post has all of your words" not in ask("weather")
    assert "<bdi>is:a&lt;b&gt;</bdi>" in ask("is:a<b>")
    assert "A search may have 50 terms at most" in ask("a OR " * 51 + "b")

    client.cookies["browser_zone"] = "Nowhere/Else"
    assert "Nothing found" in ask("since:2026-12-26")
    client.cookies["browser_zone"] = "Pacific/Kiritimati"
    assert "Fine weather" in ask("since:2026-12-26")

    opened = client.get("/explore", {"q": f"http://testserver/@bob/{tweet.id}"})
    assert opened["Location"] == f"/t/{tweet.id}"


@pytest.mark.parametrize("url", ["http://testserver/@bob", "testserver/@bob/media?from=share"])
def test_the_url_of_a_profile_opens_it(client: Client, url: str) -> None:
    assert client.get("/explore", {"q": url})["Location"] == "/@bob"


@pytest.mark.django_db
def test_the_url_of_a_profile_on_another_site_is_searched_for(client: Client) -> None:
    assert client.get("/explore", {"q": "https://other.example/@bob"}).status_code == 200


def test_recent_searches_can_be_removed(alice: User, visit: Visit) -> None:
    client = visit(alice)
    search(client, "snow", "<b>", "rain", "Snow")
    assert recent(client) == ["Snow", "rain", "&lt;b&gt;"]

    client.post("/explore", {"forget": "<b>"})
    assert recent(client) == ["Snow", "rain"]

    client.post("/explore")
    assert recent(client) == []


def test_recent_searches_end_with_the_session(alice: User, bob: User, visit: Visit) -> None:
    client, other = visit(alice), visit(bob)
    search(client, "snow")
    other.cookies["searches"] = client.cookies["searches"].value

    deleted = client.post("/logout").cookies["searches"]

    assert (deleted.value, deleted["path"]) == ("", "/explore")
    assert recent(other) == []


def test_long_searches_push_out_older_ones(alice: User, visit: Visit) -> None:
    client, texts = visit(alice), [secrets.token_urlsafe(370) for _ in range(5)]
    search(client, *texts)

    assert recent(client) == texts[::-1][:3]
