"""The help follows the site's settings, and names only pages and labels that exist."""

import re
from collections.abc import Iterator
from functools import cache
from urllib.parse import urljoin, urlsplit

import pytest
from django.core.cache import caches
from django.test import Client
from pytest_django import Settings
from selectolax.lexbor import LexborHTMLParser, LexborNode

from accounts.models import User
from tests.support.factories import TweetFactory, UserFactory
from tests.support.visitors.visible_text import read_page, read_python, read_template
from tests.unit.web.conftest import Visit
from web.help_pages import FOLDER, TOPICS

pytestmark = pytest.mark.django_db

SSO = {"OIDC_ISSUER": "https://id.example", "OIDC_NAME": "School"}
SITES: dict[str, dict[str, object]] = {
    "public": {"LINK_PREVIEWS": True},
    "private": {"MEMBERS_ONLY": True, "REGISTRATION": "closed"},
    "federating": {},
    "passwordless": SSO | {"PASSWORD_LOGIN": False},
    "plain": {"PUSH": False, "DEFAULT_FROM_EMAIL": "", "REGISTRATION": "approval"},
}
MARKUP = "*A* <b>[x](y) {{7}} | Tea & Co &amp; `z` _u_ \\"


def configure(settings: Settings, values: dict[str, object]) -> None:
    for name, value in values.items():
        setattr(settings, name, value)
    caches["process"].clear()  # it holds the site's name


@pytest.fixture(params=SITES)
def site(request: pytest.FixtureRequest, settings: Settings) -> None:
    if request.param == "federating":
        request.getfixturevalue("fediverse")
    configure(settings, SITES[request.param])


@pytest.fixture
def member(alice: User, visit: Visit) -> Client:
    """Request it before `site`, which may turn passwords off."""
    return visit(alice)


def open_page(client: Client, path: str) -> LexborNode:
    response = client.get(path, follow=True)
    assert response.status_code == 200, path
    return LexborHTMLParser(response.text).css_first("main")


def read(path: str) -> str:
    return " ".join(open_page(Client(), path).text().split())


def list_links(page: LexborNode) -> list[str]:
    return [link.attributes["href"] for link in page.css("a[href]")]


def read_as_stranger() -> Iterator[tuple[str, LexborNode]]:
    stranger = Client()
    paths = list_links(open_page(stranger, "/help").css_first("nav.list"))
    assert len(paths) >= len(TOPICS) - 1
    for path in ("/help", *paths):
        assert stranger.get(path).status_code == 200, path
        yield path, open_page(stranger, path)


def check_link(client: Client, url: str) -> None:
    parts = urlsplit(url)
    page = open_page(client, parts.path)
    assert not parts.fragment or page.css_first(f"#{parts.fragment}"), url


def test_every_link_leads_to_a_page_and_its_section(member: Client, site: None) -> None:
    urls = {urljoin(path, url) for path, page in read_as_stranger() for url in list_links(page)}

    assert "/help/messages#who-can-read-a-message" in urls
    for url in urls:
        check_link(member, url)


def test_every_path_through_the_settings_exists(member: Client, site: None) -> None:
    labels = [label for _, page in read_as_stranger() for label in page.css("em")]
    paths = {(em.text(), em.parent.attributes.get("href")) for em in labels if "→" in em.text()}

    assert ("Settings → Apps", "/settings/apps") in paths
    for text, target in paths:
        url = "/settings"
        for step in text.removeprefix("Settings → ").split(" → "):
            page = open_page(member, url)
            links = {b.text(): b.parent.parent.attributes["href"] for b in page.css("a > span > b")}
            assert step in {label.text() for label in page.css("b, legend")}, text
            url = links.get(step, url)
        assert url == urlsplit(target).path, text


@cache
def find_labels() -> set[str]:
    """Returns the texts of the web interface, except the help's own."""
    web = FOLDER.parent
    templates = (file for file in web.glob("jinja2/web/*.html") if "help" not in file.name)
    texts = [text for file in templates for text in read_template(file.read_text())]
    texts += [text for file in web.glob("*/**/*.py") for text in read_python(file.read_text())]
    return {" ".join(text.split()).strip("· ") for text in texts}


def test_every_label_is_one_of_the_web_interface(member: Client, site: None, bob: User) -> None:
    # The templates put some labels together from several parts, so those need a rendered page.
    tweet = TweetFactory.create(user_id=bob.id)
    paths = ("/home", "/compose", "/settings/data", f"/@bob/{tweet.id}")
    pages = [member.get(path) for path in paths] + [Client().get("/login"), Client().get("/signup")]
    known = find_labels() | {" ".join(t.split()) for page in pages for t in read_page(page.text)}
    known |= {f"{label.removesuffix(' %(provider)s')} School" for label in known}

    labels = {label.text() for _, page in read_as_stranger() for label in page.css("em")}

    assert "Allow" in labels
    assert {label for label in labels if "→" not in label} - known == set()


def test_no_page_shows_markup_or_an_operator_s_words(site: None) -> None:
    for path, page in read_as_stranger():
        text = page.text()
        assert not re.findall(r"[*|{}]|\]\(|&#|[A-Z]+_[A-Z]+|manage\.py|\b[45]\d\d\b", text), path


@pytest.mark.usefixtures("fediverse")
def test_the_site_links_to_the_help(member: Client) -> None:
    settings_pages = "apps data security privacy notifications move servers moderation"
    paths = ["/login", "/about", "/messages", "/settings"]
    for path in (*paths, *(f"/settings/{name}" for name in settings_pages.split())):
        client = Client() if path == "/login" else member
        urls = [url for url in list_links(open_page(client, path)) if url.startswith("/help")]
        assert urls, path
        for url in urls:
            check_link(client, url)

    home = LexborHTMLParser(member.get("/home").text)
    assert home.css_first('aside footer a[href="/help"]')
    assert home.css_first('.side .menu a[href="/help"]')
    assert "/help/other-servers" in list_links(open_page(member, "/about"))


def test_a_site_without_federation_never_mentions_other_servers() -> None:
    assert Client().get("/help/other-servers").status_code == 404
    assert "other servers" not in read("/about").lower()
    for path, page in read_as_stranger():
        assert not re.search("other server|→ Move", page.text(), re.IGNORECASE), path


def test_an_unwritten_contact_page_says_whom_else_to_ask() -> None:
    assert "ask a member whom you know" in read("/about/contact")
    assert "ask a member" not in read("/about/rules")


@pytest.mark.parametrize("name", ["nothing", "Writing", "writing.md", "..%2FREADME", "a/b"])
def test_an_unknown_page_is_not_found(name: str) -> None:
    response = Client().get(f"/help/{name}", headers={"accept": "text/html"})

    assert response.status_code == 404
    assert "There is nothing here" in response.text


def test_the_username_help_stays_free() -> None:
    UserFactory.create(username="help", bio="At your service")

    assert "At your service" in read("/@help")


@pytest.mark.parametrize(
    ("values", "topic", "phrase"),
    [
        ({"SITE_NAME": "Chess club"}, "messages", "The people who run Chess club."),
        ({"SITE_URL": "https://club.example"}, "apps", "enter club.example."),
        ({"TWEET_LENGTH": 2000}, "writing", "up to 2,000 characters"),
        ({"LINK_PREVIEWS": True}, "writing", "No link preview"),
        ({"MEMBERS_ONLY": True}, "who-sees-what", "Members, but not in searches"),
        ({"REGISTRATION": "closed"}, "getting-started", "New members join by invitation"),
        ({"REGISTRATION": "approval"}, "getting-started", "Apply for an account"),
        ({"PUSH": False}, "notifications", "sends no push notifications"),
        ({"DEFAULT_FROM_EMAIL": ""}, "logging-in", "sends no e-mail, so ask an administrator"),
        ({"DEFAULT_FROM_EMAIL": ""}, "logging-in", "You cannot change your address yourself"),
        ({"SESSION_DAYS": 90}, "notifications", "after 89 days"),
        (SSO | {"OIDC_SESSION_DAYS": 7}, "logging-in", "through School at least once in 7 days"),
        (SSO | {"PASSWORD_LOGIN": False}, "logging-in", "Only administrators have a password"),
        (SSO | {"OIDC_MEMBERS": [("groups", "a")]}, "getting-started", "first log-in sets up"),
    ],
)
def test_the_text_follows_a_setting(
    settings: Settings, values: dict[str, object], topic: str, phrase: str
) -> None:
    assert phrase not in read(f"/help/{topic}")

    configure(settings, values)

    assert phrase in read(f"/help/{topic}")


@pytest.mark.usefixtures("fediverse")
@pytest.mark.parametrize("name", [MARKUP, "    1. One\n\n# Two ", "<script>alert(1)</script>"])
def test_names_stay_text(settings: Settings, name: str) -> None:
    def read_all(name: str) -> list[tuple[list[str], str]]:
        configure(settings, SSO | {"SITE_NAME": name, "OIDC_NAME": name})
        pages = [page.css(".help")[-1] for _, page in read_as_stranger()]
        return [([node.tag for node in page.css("*")], page.text()) for page in pages]

    expected = [(tags, text.replace("Zanzibar", name)) for tags, text in read_all("Zanzibar")]

    assert read_all(name) == expected


def test_durations_are_written_in_words() -> None:
    text = read("/help/logging-in")

    assert "works for an hour" in text
    assert "works once, for 24 hours" in text
    assert "over 10 minutes ago" in text
    assert "once in 30 days" in read("/help/getting-started")


def test_a_site_without_passwords_explains_a_stolen_account(settings: Settings) -> None:
    configure(settings, SSO | {"PASSWORD_LOGIN": False})

    assert "If that log-in no longer opens your account" in read("/help/logging-in")


def test_every_file_is_a_topic_with_its_title() -> None:
    titles = {file.stem: file.read_text().partition("\n")[0] for file in FOLDER.iterdir()}

    assert titles == {
        name: f"# {{% trans %}}{topic.title}{{% endtrans %}}" for name, topic in TOPICS.items()
    }
