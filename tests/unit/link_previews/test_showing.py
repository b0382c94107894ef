"""A card in pages, apps, feeds, exports and the admin."""

import json
from html import escape
from typing import Any

import pytest
from django.test import Client
from selectolax.lexbor import LexborHTMLParser

from accounts.models import User
from tests.support.features.jobs import export
from tests.support.features.link_previews import TITLE, LinkedSite, card_of, page
from tests.support.features.moderation import CaseAdminClient, make_moderator, report
from tests.support.features.timelines import Person
from tests.support.visitors.third_party import app_of
from tests.unit.web.conftest import Visit

MARKUP = '"></b><u>&amp;'


def parse(browser: Client, path: str) -> LexborHTMLParser:
    response = browser.get(path, follow=True)
    assert response.status_code == 200
    return LexborHTMLParser(response.text)


@pytest.fixture
def marked_up(linked_site: LinkedSite, author: Person) -> int:
    """A tweet whose card has a picture, and markup in its texts."""
    url = linked_site.serve_with_image(escape(MARKUP), description=f"<p>{escape(MARKUP)}</p>")
    return linked_site.post(author, url)


@pytest.mark.core
def test_pages_show_the_texts_and_our_picture(
    marked_up: int, linked_site: LinkedSite, author: Person
) -> None:
    for path in (f"/t/{marked_up}", "/@alice"):
        document = parse(Client(), path)

        [card] = document.css("a.link-preview")
        assert card.attributes["href"] == linked_site.url
        assert [one.text() for one in card.css(".about > *")] == ["127.0.0.1", MARKUP, MARKUP]
        assert card.css_first("img").attributes["src"] == card_of(marked_up, author)["image_url"]
        assert not document.css("u")


@pytest.mark.usefixtures("marked_up")
def test_rss_has_only_the_link(linked_site: LinkedSite) -> None:
    feed = Client().get("/@alice/rss").text

    assert linked_site.url in feed
    assert "u>" not in feed
    assert "u&gt;" not in feed


@pytest.mark.usefixtures("marked_up")
def test_the_export_has_the_texts(linked_site: LinkedSite, author: Person) -> None:
    archive = export(author.client)

    exported = json.loads(archive.read("tweets.jsonl"))["link_preview"]
    assert exported == {"url": linked_site.url, "title": MARKUP, "description": MARKUP}
    pages = [archive.read(name) for name in archive.namelist() if name.endswith(".html")]
    assert any(linked_site.url.encode() in content for content in pages)
    assert not any(b"<u>" in content for content in pages)


def test_the_admin_shows_the_texts(marked_up: int, staff: Client) -> None:
    document = parse(staff, f"/admin/tweets/tweet/{marked_up}/change/")

    assert f"127.0.0.1: {MARKUP}{MARKUP}" in document.css_first(".field-preview_of_link").text()
    assert not document.css("u")


def test_a_report_keeps_the_card(marked_up: int, author: Person, reader: Person) -> None:
    assert report(reader, author, marked_up).status_code == 200
    author.delete(marked_up)

    document = LexborHTMLParser(CaseAdminClient(make_moderator("mod"), author.id).read())

    assert f"Link preview (127.0.0.1): {MARKUP}" in document.text()
    assert not document.css("u")


def test_apps_get_a_card(
    marked_up: int, linked_site: LinkedSite, author: Person, bob: User
) -> None:
    own = card_of(marked_up, author)
    expected = {
        "type": "link",
        "url": linked_site.url,
        "title": MARKUP,
        "description": MARKUP,
        "html": "",
        "image": f"http://testserver{own['image_url']}",
        "width": 240,
        "height": 160,
        "blurhash": own["blurhash"],
        "provider_name": "127.0.0.1",
        "published_at": None,
    }

    card = app_of(bob).get(f"statuses/{marked_up}")["card"]

    assert {name: card[name] for name in expected} == expected


def test_apps_get_a_card_of_only_a_title(
    linked_site: LinkedSite, author: Person, bob: User
) -> None:
    tweet_id = linked_site.post(author, linked_site.url.replace("http", "HTTP"))

    card = app_of(bob).get(f"statuses/{tweet_id}")["card"]

    assert (card["url"], card["description"]) == (linked_site.url, "")
    assert (card["image"], card["blurhash"]) == (None, None)


@pytest.mark.parametrize("options", [{}, {"content_warning": "trains"}, {"sensitive": True}])
def test_a_warning_covers_the_card(
    linked_site: LinkedSite, author: Person, options: dict[str, Any]
) -> None:
    tweet_id = linked_site.post(author, **options)

    document = parse(Client(), f"/t/{tweet_id}")

    assert document.css(".link-preview")
    assert bool(document.css("details.warning:not([open]) .link-preview")) is bool(options)
    assert TITLE not in document.head.html


@pytest.mark.parametrize("phrase", ["trains", "sleeper"])
def test_a_muted_word_in_the_card_folds_the_tweet(
    linked_site: LinkedSite, author: Person, reader: Person, bob: User, visit: Visit, phrase: str
) -> None:
    reader.follow(author)
    reader.mute_word(phrase, action="warn")
    linked_site.post(author, linked_site.serve(page(description="By sleeper to Vienna")))

    assert reader.feed()["tweets"][0]["filtered"] == [phrase]
    assert parse(visit(bob), "/home").css("details.filtered .link-preview")
    [status] = app_of(bob).get("timelines/home")
    assert status["filtered"][0]["keyword_matches"] == [phrase]


def test_a_muted_word_in_the_card_hides_the_tweet(
    linked_site: LinkedSite, author: Person, reader: Person
) -> None:
    reader.follow(author)
    reader.mute_word("trains", action="hide")
    tweet_id = author.post(linked_site.url)
    linked_site.drain()
    assert reader.feed_ids() == [tweet_id]

    linked_site.fetch()

    assert reader.feed_ids() == []
