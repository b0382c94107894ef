"""A site on the loopback interface that tweets link to, and a fetcher of its previews."""

from collections.abc import Iterator
from contextlib import closing
from html import escape
from typing import Any

import pytest
from django.test import TestCase
from pytest_django import Settings

from common.outgoing.client import Client
from deploy.local.conditions import wait_until
from media.services.link_fetcher import Fetcher
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.samples import media
from tests.support.servers.loopback_sites import Route, Site, respond

TITLE = "Night trains"


def html(body: str | bytes, content_type: str = "text/html") -> Route:
    content = body.encode() if isinstance(body, str) else body
    return respond(200, content, {"Content-Type": content_type})


def page(title: str = TITLE, **tags: str) -> Route:
    """Returns a route for a page with these Open Graph tags."""
    tags = {"title": title, **tags}
    return html(
        "".join(f'<meta property="og:{name}" content="{escape(tags[name])}">' for name in tags)
    )


def image_route(size: tuple[int, int] = (240, 160)) -> Route:
    return respond(200, media.photo(size), {"Content-Type": "image/jpeg"})


def redirect(url: str) -> Route:
    return respond(302, headers={"Location": url})


def card_of(tweet_id: int, reader: Person) -> dict[str, Any] | None:
    response = reader.client.get(f"/tweet/{tweet_id}")
    assert response.status_code == 200, response.content
    return response.json()["tweet"]["link_preview"]


class LinkedSite:
    """A site that tweets link to. By default, each path serves a page with the title `TITLE`."""

    def __init__(self, site: Site, client: Client, drain: Drain) -> None:
        self.site, self.client, self._drain = site, client, drain
        self.fetcher = Fetcher(client)
        self.url = f"{site.url}/page"
        site.otherwise = page()

    def serve(self, route: Route, path: str = "/page") -> str:
        self.site.routes[path] = route
        return self.site.url + path

    def serve_with_image(self, title: str = TITLE, **tags: str) -> str:
        return self.serve(page(title, image=self.serve(image_route(), "/picture"), **tags))

    @property
    def requested(self) -> list[str]:
        return [request.path for request in self.site.received]

    def drain(self) -> None:
        """Handles all events, without fetching any page."""
        with TestCase.captureOnCommitCallbacks(execute=True):
            self._drain()

    def fetch(self) -> None:
        """Handles all events, fetches the pages that are due, and gives tweets their previews."""
        self.drain()
        wait_until(lambda: self.fetcher.run() or self.fetcher.is_idle)
        self.drain()

    def post(self, author: Person, url: str | None = None, **options: Any) -> int:
        """Posts the link, and waits for its preview."""
        tweet_id = author.post(f"look {url or self.url}", **options)
        self.fetch()
        return tweet_id

    def preview(self, author: Person, url: str | None = None) -> dict[str, Any] | None:
        return card_of(self.post(author, url), author)


@pytest.fixture
def linked_site(settings: Settings, drain: Drain) -> Iterator[LinkedSite]:
    """Turns link previews on, and yields a site with a fetcher that can reach only that site.

    Link only to this site. The worker's real fetcher refuses loopback addresses, but would fetch a
    link to any public host.
    """
    settings.LINK_PREVIEWS = True
    settings.OUTGOING_ALLOW = []
    with Site() as site, closing(Client(may_connect=site.is_at)) as client:
        yield LinkedSite(site, client, drain)
