"""The pages show the preview of a quoted tweet, and a linked tweet of this site."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from pytest_django import Settings

from accounts.models import User
from common.ids import STATUS_ID_OFFSET
from tests.support.features.link_previews import TITLE, LinkedSite, card_of
from tests.support.features.timelines import Person
from tests.unit.web.conftest import Visit

SITE = "https://example.com"
WORDS = "Herons on the ice"


@pytest.fixture(autouse=True)
def _site_url(settings: Settings) -> None:
    settings.SITE_URL = SITE


@pytest.mark.parametrize("warning", ["", "trains"])
def test_a_quote_shows_the_card_unless_a_warning_hides_it(
    linked_site: LinkedSite, author: Person, reader: Person, bob: User, visit: Visit, warning: str
) -> None:
    quoted_id = linked_site.post(author, content_warning=warning)

    html = visit(bob).get(f"/@bob/{reader.post('yes', quote_of=str(quoted_id))}").text

    assert (TITLE in html) is (not warning)


@pytest.mark.parametrize("follows", [False, True])
def test_a_strangers_message_shows_the_card_without_its_picture(
    linked_site: LinkedSite, author: Person, reader: Person, bob: User, visit: Visit, follows: bool
) -> None:
    tweet_id = linked_site.post(author, linked_site.serve_with_image())
    if follows:
        reader.follow(author)
    body = {"content": f"{SITE}/t/{tweet_id}", "recipient_ids": [str(reader.id)]}
    message = author.client.post("/tweet", body).json()["tweet"]
    linked_site.drain()

    html = visit(bob).get(f"/messages/{message['conversation_id']}").text

    assert TITLE in html
    assert (card_of(tweet_id, author)["image_url"] in html) is follows
    assert f'<a href="/t/{tweet_id}"' in html


@pytest.mark.parametrize("path", ["/home", "/@bob", "/@bob/{id}", "/@bob/{parent_id}"])
def test_a_linked_tweet_is_shown_and_nothing_is_fetched(
    linked_site: LinkedSite, author: Person, reader: Person, bob: User, visit: Visit, path: str
) -> None:
    link = f"{SITE}/@alice/{author.post(WORDS)}"
    parent_id = reader.post(link if path == "/@bob" else "first")
    id = reader.client.post(f"/tweet/{parent_id}/reply", {"content": link}).json()["tweet"]["id"]
    linked_site.drain()

    html = visit(bob).get(path.format(id=id, parent_id=parent_id)).text

    assert WORDS in html
    assert f'href="{link}"' not in html


def test_a_link_may_have_an_apps_id(
    author: Person, reader: Person, bob: User, visit: Visit
) -> None:
    reader.post(f"{SITE}/@alice/{author.post(WORDS) + STATUS_ID_OFFSET}")

    assert WORDS in visit(bob).get("/@bob").text


def test_a_link_to_a_repost_shows_its_tweet(
    author: Person, reader: Person, bob: User, visit: Visit
) -> None:
    repost_id = author.client.post(f"/tweet/{author.post(WORDS)}/repost").json()["repost_id"]
    reader.post(f"{SITE}/t/{repost_id}")

    assert WORDS in visit(bob).get("/@bob").text


def test_a_notification_shows_a_linked_tweet(
    linked_site: LinkedSite, author: Person, bob: User, visit: Visit
) -> None:
    author.post(f"@bob {SITE}/t/{author.post(WORDS)}")
    linked_site.drain()

    assert WORDS in visit(bob).get("/notifications").text


@pytest.mark.parametrize(
    "reason", ["followers", "message", "block", "mute", "muted word", "other host"]
)
def test_a_link_stays_a_link_if_the_reader_must_not_get_its_tweet(
    author: Person, reader: Person, alice: User, bob: User, carol: User, visit: Visit, reason: str
) -> None:
    visibility = {"followers": "followers", "message": "mentioned"}.get(reason, "public")
    linked_id = author.post(f"@carol {WORDS}", visibility=visibility)
    site = "https://example.org" if reason == "other host" else SITE
    path = f"/@carol/{Person(carol).post(f'{site}/t/{linked_id}')}"
    if reason == "block":
        author.block(reader)
    elif reason == "mute":
        reader.mute(author)
    elif reason == "muted word":
        assert reader.client.post("/users/me/filters", {"phrase": "herons"}).status_code < 300

    assert (WORDS in visit(alice).get(path).text) is (reason not in ("message", "other host"))
    page = visit(bob).get(path)
    assert (page.status_code, WORDS in page.text) == (200, False)


def test_a_block_between_the_authors_leaves_only_the_link(
    author: Person, reader: Person, carol: User, visit: Visit
) -> None:
    path = f"/@bob/{reader.post(f'{SITE}/t/{author.post(WORDS)}')}"
    assert WORDS in visit(carol).get(path).text

    author.block(reader)

    assert WORDS not in visit(carol).get(path).text


def test_more_linked_tweets_cost_no_more_queries(
    author: Person, reader: Person, bob: User, visit: Visit
) -> None:
    client, counts = visit(bob), []
    for number in (1, 5):
        for _ in range(number):
            reader.post(f"{SITE}/t/{author.post(WORDS)}")
        with CaptureQueriesContext(connection) as queries:
            html = client.get("/@bob").text
        counts.append(len(queries))

    assert html.count(WORDS) == 6
    assert counts[1] <= counts[0]
