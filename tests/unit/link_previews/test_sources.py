"""The further sources of a title and an image: JSON-LD, oEmbed, the next image, and a picture."""

import json

import pytest
from PIL import Image

from media.models import Media
from media.services import link_reading
from tests.support.features.link_previews import TITLE, LinkedSite, html, image_route, page
from tests.support.features.timelines import Person
from tests.support.samples import media
from tests.support.servers.loopback_sites import Route, Site, respond

SITE_NAME = "<meta property=og:site_name content=VideoSite>"
OEMBED = '<link rel=alternate type="application/json+oembed" href="/oembed?a=1&amp;b=2">'
OEMBED_PATH = "/oembed?a=1&b=2"
SVG = respond(200, b"<svg/>", {"Content-Type": "image/svg+xml"})


def json_ld(data: object) -> str:
    return f'<script type="application/ld+json">{json.dumps(data)}</script>'


def oembed(content_type: str = "application/json", **fields: object) -> Route:
    return respond(200, json.dumps(fields).encode(), {"Content-Type": content_type})


def images(*paths: str) -> str:
    return "".join(f"<meta property=og:image content={path}>" for path in paths)


MISSING_TITLES = {
    "none": "",
    "only the suffix": "<title> - VideoSite</title>",
    "only the prefix": f"{SITE_NAME}<title>VideoSite | </title>",
    "the site's name": f"{SITE_NAME}<meta property=og:title content=videosite>",
    "the name in JSON-LD": json_ld({"@type": "WebSite", "name": "Clips"}) + "<title>Clips</title>",
    "the host": "<title>127.0.0.1</title>",
}


@pytest.mark.parametrize("head", MISSING_TITLES.values(), ids=MISSING_TITLES)
@pytest.mark.parametrize("source", ["JSON-LD", "oEmbed", None])
def test_a_missing_title_comes_from_another_source(
    linked_site: LinkedSite, author: Person, head: str, source: str | None
) -> None:
    linked_site.serve(oembed(title=TITLE), OEMBED_PATH)
    tags = {"JSON-LD": json_ld({"@type": "VideoObject", "name": TITLE}), "oEmbed": OEMBED, None: ""}

    card = linked_site.preview(author, linked_site.serve(html(head + tags[source])))

    assert (card and card["title"]) == (source and TITLE)


def test_a_front_page_may_have_the_name_of_its_site(
    linked_site: LinkedSite, author: Person
) -> None:
    url = linked_site.serve(html(f"{SITE_NAME}<title>VideoSite</title>"), "/")

    assert linked_site.preview(author, url)["title"] == "VideoSite"


def test_a_complete_page_needs_no_oembed(linked_site: LinkedSite, author: Person) -> None:
    linked_site.serve(image_route(), "/picture")

    linked_site.post(
        author, linked_site.serve(html(f"<title>a</title>{images('/picture')}{OEMBED}"))
    )

    assert linked_site.requested == ["/page", "/picture"]


BAD_OEMBEDS = {
    "missing": respond(404),
    "XML": oembed("text/xml", title=TITLE),
    "no JSON": html("<title>a</title>", "application/json"),
    "a list": html("[1]", "application/json"),
    "nested": html("[" * 50_000, "application/json"),
    "too long": oembed(title=TITLE, html="a" * link_reading.MAX_OEMBED_BYTES),
    "other types": oembed(title=1.5, thumbnail_url=1, provider_name={}),
    "only HTML": oembed(html="<title>a</title><img src=/picture>"),
    "the provider's name": oembed(title="Clips", provider_name="Clips"),
    "half a character": oembed(title="a\ud800", thumbnail_url="http://[\ud800"),
}


@pytest.mark.parametrize("route", BAD_OEMBEDS.values(), ids=BAD_OEMBEDS)
@pytest.mark.parametrize("title", ["", "Own"])
def test_a_useless_oembed_changes_nothing(
    linked_site: LinkedSite, author: Person, route: Route, title: str
) -> None:
    linked_site.serve(route, OEMBED_PATH)

    card = linked_site.preview(author, linked_site.serve(html(f"<title>{title}</title>{OEMBED}")))

    assert (card["title"] if card else "") == title
    assert linked_site.requested == ["/page", OEMBED_PATH]


@pytest.mark.parametrize("way", ["oEmbed", "its thumbnail"])
def test_oembed_passes_the_guard(linked_site: LinkedSite, author: Person, way: str) -> None:
    with Site() as refused:
        linked_site.serve(oembed(thumbnail_url=refused.url), OEMBED_PATH)
        link = OEMBED.replace("/oembed", f"{refused.url}/") if way == "oEmbed" else OEMBED

        card = linked_site.preview(author, linked_site.serve(html(f"<title>a</title>{link}")))

        assert (card["image_url"], refused.num_connections) == (None, 0)


NEXT_IMAGES = {
    "Open Graph": images("/good"),
    "Twitter": "<meta name=twitter:image content=/good>",
    "JSON-LD": json_ld({"@type": "Article", "image": [{"url": "/good"}]}),
    "oEmbed": OEMBED,
}


@pytest.mark.parametrize("tags", NEXT_IMAGES.values(), ids=NEXT_IMAGES)
def test_the_next_image_is_tried(linked_site: LinkedSite, author: Person, tags: str) -> None:
    routes = {
        "/svg": SVG,
        "/gone": respond(404),
        "/pixel": image_route((1, 1)),
        "/good": image_route(),
    }
    linked_site.site.routes |= routes | {OEMBED_PATH: oembed(title="Other", thumbnail_url="/good")}
    body = f"<title>Own</title>{images('/svg', '/svg', '/gone', '/pixel')}{tags}"

    card = linked_site.preview(author, linked_site.serve(html(body)))

    assert (card["title"], card["width"], Media.objects.count()) == ("Own", 240, 1)


def test_only_four_images_of_a_page_are_tried(linked_site: LinkedSite, author: Person) -> None:
    body = "<title>a</title>" + images(*(f"/{n}" for n in range(9)))

    assert linked_site.preview(author, linked_site.serve(html(body)))
    assert linked_site.requested == ["/page", "/0", "/1", "/2", "/3"]


def test_no_further_request_begins_when_the_time_is_used_up(
    linked_site: LinkedSite, author: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(link_reading, "MAX_SECONDS", 0)

    assert linked_site.preview(author, linked_site.serve_with_image())["title"] == TITLE
    assert linked_site.requested == ["/page"]


@pytest.mark.parametrize(
    ("format", "options"),
    [("WEBP", {"method": 0}), ("JPEG", {"progressive": True}), ("PNG", {"compress_level": 1})],
)
def test_an_image_may_have_4096_pixels_on_each_side(
    linked_site: LinkedSite, author: Person, format: str, options: dict[str, int]
) -> None:
    content = media.encoded(Image.new("L", (4096, 4096)), format, **options)
    image = linked_site.serve(respond(200, content, {"Content-Type": "image/x"}), "/picture")

    assert linked_site.preview(author, linked_site.serve(page(image=image)))["width"] == 640


@pytest.mark.parametrize(
    ("path", "title"),
    [("/a/Night%20train%E2%80%AE.jpg?w=1", "Night train.jpg"), ("/", "127.0.0.1")],
)
def test_a_link_to_a_picture_gets_a_card(
    linked_site: LinkedSite, author: Person, path: str, title: str
) -> None:
    longer_than_a_page = media.photo() + bytes(link_reading.MAX_PAGE_BYTES)
    url = linked_site.serve(respond(200, longer_than_a_page, {"Content-Type": "image/jpeg"}), path)

    card = linked_site.preview(author, url)

    assert (card["title"], card["width"], linked_site.requested) == (title, 240, [path])


def test_a_link_to_a_useless_picture_gets_none(linked_site: LinkedSite, author: Person) -> None:
    assert linked_site.preview(author, linked_site.serve(SVG)) is None
