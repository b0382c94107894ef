"""Redirects by a status and by a tag, and the URL that their card opens."""

from collections.abc import Callable
from urllib.parse import quote

import pytest
from django.test import Client as Browser
from selectolax.lexbor import LexborHTMLParser

from accounts.models import User
from grpc_services.domain import link_previews
from tests.support.features.link_previews import TITLE, LinkedSite, card_of, html, page, redirect
from tests.support.features.timelines import Person
from tests.support.servers.loopback_sites import Route, Site
from tests.support.visitors.third_party import app_of
from tweets.models import Tweet
from upkeep.auditing.link_previews import find


def refresh(url: str) -> Route:
    return html(f'<title>One moment</title><meta http-equiv=refresh content="0; url={url}">')


@pytest.mark.parametrize("lead", [redirect, refresh])
def test_a_card_opens_the_host_that_it_names(
    linked_site: LinkedSite, author: Person, bob: User, lead: Callable[[str], Route]
) -> None:
    """The first host could send readers elsewhere than the fetcher."""
    linked_site.serve(lead(linked_site.url), "/short")
    posted_url = f"http://localhost:{linked_site.site.server_port}/short#a"
    tweet_id = linked_site.post(author, posted_url)

    card = card_of(tweet_id, author)
    of_app = app_of(bob).get(f"statuses/{tweet_id}")["card"]
    of_page = LexborHTMLParser(Browser().get("/@alice").text).css_first("a.link-preview")

    expected = (f"{linked_site.url}#a", "127.0.0.1")
    assert (card["url"], card["host"]) == expected
    before_posting = author.client.post("/media/link-previews", {"content": posted_url}).json()
    assert before_posting["link_preview"] == card
    assert (of_app["url"], of_app["provider_name"]) == expected
    assert (of_page.attributes["href"], of_page.css_first(".host").text()) == expected
    assert not any(checked.findings for checked in find())


@pytest.mark.parametrize(
    ("url", "host"),
    [("https://Short.example:443/a", "short.example"), ("http://faß.de", "xn--fa-hia.de")],
)
def test_a_copy_without_the_last_url_names_the_posted_host(
    author: Person, url: str, host: str
) -> None:
    copy = link_previews.LinkPreview(url=url, host="bank.example", title="Your bank")
    tweet_id = author.post(url)
    Tweet.objects.filter(id=tweet_id).update(link_preview=link_previews.dump(copy))

    card = card_of(tweet_id, author)

    assert (card["url"], card["host"]) == (url, host)


def test_a_card_has_no_session_of_the_fetcher(linked_site: LinkedSite, author: Person) -> None:
    url = linked_site.serve(redirect(linked_site.serve(page(), "/shop?session=bot")), "/shop")
    linked_site.serve(redirect(url), "/short")
    short = f"http://localhost:{linked_site.site.server_port}/short"

    assert [linked_site.preview(author, link)["url"] for link in (url, short)] == [url, url]


@pytest.mark.parametrize(
    "route",
    [
        html("<title>Sign in</title><input type=password>"),
        html("<title>Just a moment...</title>"),
        redirect("/"),
    ],
)
def test_a_page_that_stands_in_for_an_article_makes_no_card(
    linked_site: LinkedSite, author: Person, route: Route
) -> None:
    linked_site.serve(page(), "/")

    assert linked_site.preview(author, linked_site.serve(route, "/news/trains")) is None


def test_a_redirect_to_a_huge_url_makes_no_card(linked_site: LinkedSite, author: Person) -> None:
    assert linked_site.preview(author, linked_site.serve(redirect("/" + "a" * 3000))) is None


@pytest.mark.parametrize(
    "stub",
    [
        '<title>Stub</title><meta http-equiv="refresh" content="0; url=next">',
        "<title>Stub</title><META HTTP-EQUIV=Refresh CONTENT=\"3;URL='next'\">",
        '<base href="/news/a"><meta content="0.5, ./next" http-equiv=refresh>',
        '<title>Redirecting…</title><meta http-equiv=refresh content="30; url=next">',
        '<noscript><meta http-equiv=refresh content="0;url=next"></noscript>'
        "<title>https://a.example/next</title>",
    ],
)
def test_a_refresh_is_followed(linked_site: LinkedSite, author: Person, stub: str) -> None:
    card = linked_site.preview(author, linked_site.serve(html(stub), "/news/stub"))

    assert (card["title"], linked_site.requested) == (TITLE, ["/news/stub", "/news/next"])


@pytest.mark.parametrize(
    "tag",
    [
        '<meta http-equiv=refresh content="5">',
        '<meta http-equiv=refresh content="5; url=/page#top">',
        '<meta http-equiv=refresh content="900; url=/expired">',
        '<noscript><meta http-equiv=refresh content="0; url=/no-scripts"></noscript>',
        '<meta http-equiv=refresh content="0; url=news://a"><meta name=description content=Trains>',
    ],
)
def test_a_page_that_is_no_stub_keeps_its_card(
    linked_site: LinkedSite, author: Person, tag: str
) -> None:
    card = linked_site.preview(author, linked_site.serve(html(f"{tag}<title>News</title>")))

    assert (card["title"], linked_site.requested) == ("News", ["/page"])


@pytest.mark.parametrize(
    ("leads", "has_card"),
    [
        ([redirect, refresh, redirect, redirect, refresh], True),
        ([redirect, refresh, redirect, redirect, refresh, redirect], False),
        ([redirect, refresh, redirect, redirect, redirect, refresh], False),
    ],
)
def test_refreshes_count_among_the_five_redirects(
    linked_site: LinkedSite, author: Person, leads: list[Callable[[str], Route]], has_card: bool
) -> None:
    urls = [linked_site.serve(lead(f"{n + 1}"), f"/{n}") for n, lead in enumerate(leads)]

    assert bool(linked_site.preview(author, urls[0])) is has_card
    assert len(linked_site.requested) == 6


def test_a_refresh_passes_the_guard(linked_site: LinkedSite, author: Person) -> None:
    with Site() as refused:
        assert linked_site.preview(author, linked_site.serve(refresh(refused.url))) is None
        assert refused.num_connections == 0


@pytest.mark.parametrize("url", ["javascript:alert(1)", "http://["])
def test_an_invalid_refresh_makes_no_card(
    linked_site: LinkedSite, author: Person, url: str
) -> None:
    assert linked_site.preview(author, linked_site.serve(refresh(url))) is None


GATES = {
    "the way back": ("/m?continue={link}&gl=DE", page("Bevor Sie fortfahren")),
    "the path back": ("/tor?weiter=%2Fnews%2Ftrains", page("Anmelden")),
    "a log-in path": ("/de/accounts/login/", page("Anmelden")),
    "a consent path": ("/consent.php", page("Ihre Wahl")),
    "a password field": ("/tor", html("<title>Anmelden</title><input type='password'>")),
    "a log-in title": ("/gate", page("Sign in - Trains")),
    "a consent title": ("/gate", page("Before you continue to Trains")),
}


@pytest.mark.parametrize(("location", "gate"), GATES.values(), ids=GATES)
def test_a_redirect_to_a_gate_makes_no_card(
    linked_site: LinkedSite, author: Person, location: str, gate: Route
) -> None:
    location = location.format(link=quote(f"{linked_site.site.url}/news/trains", safe=""))
    linked_site.serve(gate, location)
    short = linked_site.serve(redirect(linked_site.serve(redirect(location), "/news/trains")))

    assert linked_site.preview(author, short) is None
    assert linked_site.requested[-1] == location


ANUBIS = '<script id="anubis_challenge" type="application/json">{}</script>'


@pytest.mark.parametrize(
    ("markup", "has_card"),
    [
        (ANUBIS, False),
        ('<script src="/.within.website/x/cmd/anubis/static/js/main.mjs"></script>', False),
        ("<script>(function(){window._cf_chl_opt = {cvId: '3'};})();</script>", False),
        ('<script src="https://ct.captcha-delivery.com/c.js"></script>', False),
        ("", True),
        ('<script src="/cdn-cgi/challenge-platform/scripts/jsd/main.js"></script>', True),
        ('<script>var article = "anubis_challenge and window._cf_chl_opt"</script>', True),
        (f'<meta property="og:title" content="Trains">{ANUBIS}', True),
    ],
)
def test_a_check_for_robots_makes_no_card(
    linked_site: LinkedSite, author: Person, markup: str, has_card: bool
) -> None:
    head = '<title>Sind Sie ein Mensch?</title><meta name="robots" content="noindex,nofollow">'

    card = linked_site.preview(author, linked_site.serve(html(head + markup)))

    assert (card is not None) == has_card


ORDINARY = {
    "a shortener": ("/abc", "/news/trains", page()),
    "a video's id": ("/abc", "/watch?v=abc", page()),
    "a counted source": ("/abc", "/news?utm_source=/abc&redirected_from=/abc", page()),
    "a front page": ("/", "/en?path=/", page()),
    "a longer path": ("/news", "/view?path=/newsletter", page()),
    "an article on consent": ("/abc", "/wiki/Consent", page("Consent")),
    "an article on logging in": ("/abc", "/login-tips", page("Sign in with a passkey")),
    "a posted log-in page": ("/login", "/login/", page("Sign in")),
    "a log-in box beside an article": (
        "/abc",
        "/news",
        html("<title>News</title><meta name=description content=Trains><input type=password>"),
    ),
}


@pytest.mark.parametrize(("path", "location", "target"), ORDINARY.values(), ids=ORDINARY)
def test_an_ordinary_redirect_keeps_its_card(
    linked_site: LinkedSite, author: Person, path: str, location: str, target: Route
) -> None:
    linked_site.serve(target, location)
    url = linked_site.serve(redirect(location), path)

    assert linked_site.preview(author, url)["url"] == url
