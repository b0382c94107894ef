"""What the fetcher requests, and what it makes of the responses."""

import gzip
import time
import tracemalloc
import zlib
from collections.abc import Callable
from contextlib import closing
from datetime import timedelta
from io import BytesIO
from pathlib import Path

import brotli
import pytest
from django.test import Client as Browser
from django.utils import timezone
from PIL import Image
from pytest_django import Settings

from common.limits.media import MEGABYTE
from common.outgoing.client import Client
from deploy.local.conditions import wait_until
from media.models import NO_OWNER, LinkPreview, Media
from media.services import links, previewing
from media.services.link_fetcher import CONCURRENCY_LIMIT_BY_FIELD, MAX_ATTEMPTS, Fetcher
from media.services.link_reading import MAX_IMAGE_BYTES, MAX_PAGE_BYTES
from tests.support.features.link_previews import (
    TITLE,
    LinkedSite,
    card_of,
    html,
    image_route,
    page,
    redirect,
)
from tests.support.features.timelines import Person
from tests.support.samples import media
from tests.support.servers.loopback_sites import Route, Site, hang, repeat, respond

TITLED = f"<title>{TITLE}</title>".encode()
HEAD = b"HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n"
JPEG = {"Content-Type": "image/jpeg"}


@pytest.mark.core
def test_one_request_makes_the_card(
    linked_site: LinkedSite, author: Person, settings: Settings
) -> None:
    settings.SITE_URL = "https://blog.example"
    body = "<title>Привет</title><meta name=description content=Hello>".encode("koi8-r")
    url = linked_site.serve(html(body, "Text/HTML; Charset=KOI8-R"), "/page?a=1")

    assert linked_site.preview(author, url) == {
        "url": url,
        "host": "127.0.0.1",
        "title": "Привет",
        "description": "Hello",
        "image_url": None,
        "width": 0,
        "height": 0,
        "blurhash": "",
    }
    [request] = linked_site.site.received
    assert request.headers["User-Agent"].endswith(" bot; +https://blog.example)")


FAILURES = {
    "status": respond(404, TITLED, {"Content-Type": "text/html"}),
    "media type": html(TITLED, "application/pdf"),
    "no media type": respond(200, TITLED),
    "broken media type": html(TITLED, "text/html; a*"),
    "nested media type": html(TITLED, "text/html; " + "(" * 3000),
    "no title": html("<meta name=description content=Hello>"),
    "title after the cut": html(b" " * MAX_PAGE_BYTES + TITLED),
    "no HTTP": lambda exchange: exchange.wfile.write(b"hello\r\n\r\n"),
    "broken gzip": respond(200, TITLED, {"Content-Type": "text/html", "Content-Encoding": "gzip"}),
    "invalid redirect": redirect("http://["),
    "redirect to another scheme": redirect("data:text/html,<title>a</title>"),
}


@pytest.mark.parametrize("route", FAILURES.values(), ids=FAILURES)
def test_other_responses_make_no_card(
    linked_site: LinkedSite, author: Person, route: Route
) -> None:
    assert linked_site.preview(author, linked_site.serve(route)) is None
    assert LinkPreview.objects.get().due_at is None


def test_the_card_ignores_the_url_that_the_page_claims(
    linked_site: LinkedSite, author: Person
) -> None:
    linked_site.serve(redirect(linked_site.serve(page(url="https://bank.example/"))), "/short")
    posted = f"http://localhost:{linked_site.site.server_port}/short"

    card = linked_site.preview(author, posted)

    assert (card["url"], card["host"]) == (linked_site.url, "127.0.0.1")


@pytest.mark.parametrize(("num_redirects", "has_card"), [(5, True), (6, False)])
def test_five_redirects_are_followed(
    linked_site: LinkedSite, author: Person, num_redirects: int, has_card: bool
) -> None:
    urls = [linked_site.serve(redirect(f"{n + 1}"), f"/{n}") for n in range(num_redirects)]

    assert bool(linked_site.preview(author, urls[0])) is has_card


@pytest.mark.parametrize("way", ["link", "redirect", "picture", "redirect of the picture"])
def test_a_refused_server_sees_no_connection(
    linked_site: LinkedSite, author: Person, way: str
) -> None:
    with Site() as refused:
        leading = linked_site.serve(redirect(refused.url), "/away")
        url = leading if "redirect" in way else refused.url
        if "picture" in way:
            url = linked_site.serve(page(image=url))

        assert bool(linked_site.preview(author, url)) is ("picture" in way)
        assert (refused.num_connections, LinkPreview.objects.get().due_at) == (0, None)


@pytest.mark.core
def test_the_job_of_the_worker_refuses_this_machine(
    linked_site: LinkedSite, author: Person
) -> None:
    author.post(linked_site.url)
    linked_site.drain()

    with closing(previewing._fetcher()._client):
        try:
            wait_until(lambda: not previewing.fetch_previews())
            assert LinkPreview.objects.get().due_at is None
        finally:
            previewing._fetcher.cache_clear()

    assert linked_site.site.num_connections == 0


def endless_gzip() -> Route:
    packer = zlib.compressobj(wbits=31)
    first, block = (
        packer.compress(part) + packer.flush(zlib.Z_FULL_FLUSH)
        for part in (TITLED, b" " * MEGABYTE)
    )
    return repeat(HEAD + b"Content-Encoding: gzip\r\n\r\n" + first, block * 200)


def unasked_brotli() -> Route:
    packer = brotli.Compressor(quality=2)
    parts = [packer.process(part) for part in [TITLED, *[b" " * MEGABYTE] * 100]]
    headers = {"Content-Type": "text/html", "Content-Encoding": "br"}
    return respond(200, b"".join(parts) + packer.finish(), headers)


def endless_text() -> Route:
    return repeat(HEAD + b"\r\n" + TITLED, b" " * 65536)


@pytest.mark.parametrize("make_route", [endless_text, endless_gzip, unasked_brotli])
def test_a_huge_page_is_cut(
    linked_site: LinkedSite, author: Person, make_route: Callable[[], Route]
) -> None:
    tweet_id = author.post(linked_site.serve(make_route()))
    linked_site.drain()

    tracemalloc.start()
    try:
        linked_site.fetch()
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert card_of(tweet_id, author)["title"] == TITLE
    assert peak < 50 * MEGABYTE


@pytest.mark.parametrize(
    "route",
    [
        pytest.param(repeat(HEAD + b"\r\n" + TITLED, b" ", pause=0.02), id="dripping"),
        pytest.param(
            repeat(HEAD + b"Content-Encoding: gzip\r\n\r\n", gzip.compress(b"") * 100, pause=0.001),
            id="compressed nothing",
        ),
    ],
)
def test_a_page_that_does_not_end_fails_at_the_deadline(
    linked_site: LinkedSite, author: Person, route: Route
) -> None:
    with closing(Client(may_connect=linked_site.site.is_at, seconds=0.2)) as client:
        linked_site.fetcher = Fetcher(client)
        began = time.monotonic()

        assert linked_site.preview(author, linked_site.serve(route)) is None
        assert time.monotonic() - began < 5


@pytest.mark.parametrize(
    ("make_route", "size"),
    [
        pytest.param(lambda: blank("JPEG"), (640, 427), id="large photo"),
        pytest.param(
            lambda: respond(200, media.photo(orientation=6), JPEG), (240, 160), id="turned"
        ),
        pytest.param(lambda: respond(200, media.animated_gif(), JPEG), (240, 160), id="animation"),
    ],
)
def test_a_small_copy_of_the_picture_is_served_by_this_site(
    linked_site: LinkedSite, author: Person, make_route: Callable[[], Route], size: tuple[int, int]
) -> None:
    url = linked_site.serve(page(image=linked_site.serve(make_route(), "/picture")))

    card = linked_site.preview(author, url)

    assert card["image_url"].startswith("/media/")
    served = Image.open(BytesIO(Browser().get(card["image_url"]).getvalue()))
    assert served.size == (card["width"], card["height"]) == size
    assert card["blurhash"]
    assert linked_site.requested == ["/page", "/picture"]
    assert Media.objects.get().user_id == NO_OWNER  # quotas count by owner


@pytest.mark.parametrize(
    ("base", "image", "path"),
    [
        ("", "a.jpg", "/news/a.jpg"),
        ("", " ../a b.jpg?w=1&amp;h=2 ", "/a%20b.jpg?w=1&h=2"),
        ("", "//{host}/a.jpg", "/a.jpg"),
        ('<BASE HREF="/static/">', "a.jpg", "/static/a.jpg"),
        ('<base target=_top><base href=" old/ ">', "a.jpg", "/news/old/a.jpg"),
        ('<base href="http://[">', "a.jpg", "/news/a.jpg"),
    ],
)
def test_a_relative_picture_is_found_from_the_last_url(
    linked_site: LinkedSite, author: Person, base: str, image: str, path: str
) -> None:
    image = image.format(host=linked_site.site.url.removeprefix("http://"))
    linked_site.serve(image_route(), path)
    body = f'<title>a</title>{base}<meta property="og:image" content="{image}">'
    url = linked_site.serve(redirect(linked_site.serve(html(body), "/news/today")))

    assert linked_site.preview(author, url)["image_url"], linked_site.requested


def blank(format: str, megapixels: int = 6, **options: bool) -> Route:
    """A small file with many pixels."""
    content = media.encoded(Image.new("L", (megapixels * 500, 2000)), format, **options)
    return respond(200, content, JPEG)


BAD_PICTURES = {
    "missing": lambda: respond(404),
    "a page": page,
    "damaged": lambda: respond(200, b"no picture", JPEG),
    "SVG": lambda: respond(200, b"<svg><script/></svg>", {"Content-Type": "image/svg+xml"}),
    "too long": lambda: respond(200, media.photo() + bytes(MAX_IMAGE_BYTES), JPEG),
    "too many pixels": lambda: blank("PNG", 17),
    "too many progressive pixels": lambda: blank("JPEG", 17, progressive=True),
    "a strip": lambda: image_route((60, 2000)),
    "an icon": lambda: image_route((32, 32)),
    "a video": lambda: respond(200, media.video(), JPEG),
}


@pytest.mark.parametrize("make_route", BAD_PICTURES.values(), ids=BAD_PICTURES)
def test_a_failed_picture_leaves_the_card(
    linked_site: LinkedSite, author: Person, make_route: Callable[[], Route]
) -> None:
    url = linked_site.serve(page(image=linked_site.serve(make_route(), "/picture")))

    card = linked_site.preview(author, url)

    assert (card["title"], card["image_url"], Media.objects.count()) == (TITLE, None, 0)
    assert linked_site.requested == ["/page", "/picture"]


@pytest.mark.parametrize("image", ["http://[", "javascript:alert(1)", "data:image/png,a"])
def test_an_invalid_picture_url_leaves_the_card(
    linked_site: LinkedSite, author: Person, image: str
) -> None:
    card = linked_site.preview(author, linked_site.serve(page(image=image)))

    assert (card["title"], card["image_url"]) == (TITLE, None)


def test_a_picture_that_cannot_be_stored_leaves_the_card_at_last(
    linked_site: LinkedSite, author: Person, settings: Settings, tmp_path: Path
) -> None:
    settings.MEDIA_ROOT = tmp_path / "no folder"
    settings.MEDIA_ROOT.touch()
    tweet_id = linked_site.post(author, linked_site.serve_with_image())
    assert card_of(tweet_id, author) is None

    LinkPreview.objects.update(due_at=timezone.now(), attempts=MAX_ATTEMPTS - 1)
    linked_site.fetch()

    card = card_of(tweet_id, author)
    assert (card["title"], card["image_url"]) == (TITLE, None)


def test_another_worker_fetches_when_the_lease_has_ended(
    linked_site: LinkedSite, author: Person
) -> None:
    tweet_id = author.post(linked_site.serve(hang))
    linked_site.drain()
    Fetcher(linked_site.client).run()  # and never again
    wait_until(lambda: linked_site.requested)
    linked_site.serve(page())
    linked_site.fetch()
    assert card_of(tweet_id, author) is None
    of_first_worker = LinkPreview.objects.get()

    LinkPreview.objects.update(due_at=timezone.now())
    linked_site.fetch()
    links.finish(of_first_worker)

    assert card_of(tweet_id, author)["title"] == LinkPreview.objects.get().title == TITLE


def test_a_page_that_kills_each_worker_is_given_up(linked_site: LinkedSite, author: Person) -> None:
    author.post(linked_site.url)
    linked_site.drain()
    LinkPreview.objects.update(attempts=MAX_ATTEMPTS)

    linked_site.fetch()

    assert (linked_site.requested, LinkPreview.objects.get().due_at) == ([], None)


@pytest.mark.parametrize(
    ("num_origins", "num_users", "num_running"),
    [
        (100, 100, 100),
        (1, 100, CONCURRENCY_LIMIT_BY_FIELD["origin"]),
        (100, 1, CONCURRENCY_LIMIT_BY_FIELD["user_id"]),
    ],
)
def test_hanging_pages_do_not_hold_up_another(
    linked_site: LinkedSite, author: Person, num_origins: int, num_users: int, num_running: int
) -> None:
    url, earlier = linked_site.serve(hang, "/hang"), timezone.now() - timedelta(seconds=1)
    LinkPreview.objects.bulk_create(
        LinkPreview(
            url=url,
            origin=f"site {n % num_origins}",
            user_id=1 + n % num_users,
            asked_at=earlier,
            due_at=earlier,
        )
        for n in range(100)
    )
    tweet_id = author.post(linked_site.url)
    linked_site.drain()

    wait_until(lambda: linked_site.fetcher.run() or LinkPreview.objects.filter(due_at=None))
    linked_site.drain()

    assert card_of(tweet_id, author)["title"] == TITLE
    assert LinkPreview.objects.filter(due_at=None).count() == 1
    assert LinkPreview.objects.filter(url=url, attempts=1).count() == num_running


def test_one_user_does_not_hold_up_another_at_the_same_host(
    linked_site: LinkedSite, author: Person, reader: Person
) -> None:
    for number in range(CONCURRENCY_LIMIT_BY_FIELD["origin"] + 1):
        author.post(linked_site.serve(hang, f"/hang/{number}"))
    linked_site.drain()
    tweet_id = reader.post(linked_site.url)
    linked_site.drain()

    wait_until(lambda: linked_site.fetcher.run() or LinkPreview.objects.filter(due_at=None))
    linked_site.drain()

    assert LinkPreview.objects.filter(due_at=None).count() == 1
    assert card_of(tweet_id, reader)["title"] == TITLE
