"""No page of a site in use has an untranslated word, whether a form is accepted or refused."""

import re
from collections.abc import Iterator
from urllib.parse import unquote, urljoin

import pytest
from django.test import Client
from pytest_django import Settings
from selectolax.lexbor import LexborHTMLParser

from accounts.models import User
from tests.support.features.drafts import make_due, save, schedule
from tests.support.features.messages import send
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.languages import find_latin_words, read_page
from tests.support.rollback import rolled_back
from tests.support.visitors.crawling import crawl
from tests.unit.web.conftest import Visit
from tests.unit.web.test_access import ROUTES, fill
from tweets.services.scheduling import post_due_drafts
from web import urls

pytestmark = [
    pytest.mark.slow,
    pytest.mark.django_db,
    pytest.mark.usefixtures("generated_language"),
]

SITES: dict[str, dict[str, object]] = {
    "public": {"LINK_PREVIEWS": True, "DEFAULT_FROM_EMAIL": "site@example.com"},
    "club": {"MEMBERS_ONLY": True, "REGISTRATION": "approval", "DEFAULT_FROM_EMAIL": ""},
    "federating": {},
}
NAMES = {"alice", "bob", "carol", "bread", "hello", "testserver"}
ENGLISH_PAGES = ("/docs", "/about/design", "/admin")
# They end the session or leave the language, which a rollback does not undo.
LAST_FORMS = ("/logout", "/settings/language", "/settings/sessions")
REPEATED_LABEL = re.compile(r"\b(\w+): \1:")
HTML = {"Accept": "text/html"}


def use_site(alice: User, bob: User, carol: User, drain: Drain) -> None:
    author, reader = Person(alice), Person(bob)
    reader.follow(author)
    Person(carol).follow(author)
    author.follow(reader)
    own_id, doomed_id = author.post("猫 #bread"), reader.post("犬", content_warning="注意")
    author.post("猫", poll={"options": ["赤", "青"], "expires_in": 3600})
    author.post("猫", visibility="followers", reply_policy="mentioned")
    reader.post("@alice 鳥", quote_of=str(own_id))
    reply_id = reader.reply(own_id, "魚")
    reader.repost(own_id)
    for person in (reader, Person(carol)):
        person.client.post(f"/tweet/{own_id}/like")
    author.client.post(f"/tweet/{reply_id}/bookmark")
    author.client.post("/lists", {"name": "友達"})
    author.client.post("/filters", {"phrase": "雨"})
    author.client.post("/reports", {"user_id": str(bob.id), "reason": "spam"})
    send(reader, "やあ", author)
    save(author.client, "一", "二")
    schedule(author.client, "三", reply_to=str(doomed_id))
    reader.delete(doomed_id)
    make_due()
    post_due_drafts()
    schedule(author.client, "四")
    drain()


def submit_forms(browser: Client, pages: dict[str, str], text: str) -> Iterator[tuple[str, str]]:
    """Sends one form of each kind with this text in every field. Yields what the reader gets."""
    forms = {}
    for path, html in pages.items():
        for form in LexborHTMLParser(html).css("form[method=post]"):
            action = urljoin(path, form.attributes.get("action") or "")
            forms.setdefault(re.sub(r"\d+", "", action), (action, form))
    for action, form in forms.values():
        if action.startswith(LAST_FORMS):
            continue
        values = {
            field.attributes["name"]: (
                field.attributes.get("value") or ""
                if field.attributes.get("type") in ("hidden", "radio", "checkbox")
                else text
            )
            for field in form.css("input[name], textarea[name]")
        }
        with rolled_back():
            yield f"POST {action}", browser.post(action, values, follow=True, headers=HTML).text
        with rolled_back():
            response = browser.post(action, values, headers={"HX-Request": "true"})
            yield f"script {action}", unquote(response.get("X-Reason", "")) + response.text


@pytest.mark.parametrize("site", SITES)
def test_no_page_or_refusal_has_a_latin_word(
    request: pytest.FixtureRequest,
    settings: Settings,
    site: str,
    alice: User,
    bob: User,
    carol: User,
    visit: Visit,
    drain: Drain,
) -> None:
    if site == "federating":
        request.getfixturevalue("fediverse")
    for name, value in (SITES[site] | {"SITE_NAME": "猫"}).items():
        setattr(settings, name, value)
    use_site(alice, bob, carol, drain)
    paths = [fill(route, bob) for route in ROUTES if not route.startswith("oauth/")]
    paths += [f"/{route.pattern}" for route in urls.FEDERATING_FORMS]

    words, opened_paths = {}, set()
    for browser in (Client(), visit(alice)):
        pages = dict(crawl(browser, ["/home", "/nothing", "/explore?q=猫"], skipped=ENGLISH_PAGES))
        pages |= crawl(browser, paths, skipped=ENGLISH_PAGES)
        results = [*pages.items(), *submit_forms(browser, pages, "")]
        results += submit_forms(browser, pages, "猫" * 3000)
        for path, html in results:
            text = read_page(html).replace("has:file", "")  # the search that *Files* links to
            words |= dict.fromkeys(find_latin_words(text, allowed=NAMES), path)
            assert not REPEATED_LABEL.search(text), path
            opened_paths.add(path)

    assert {"/drafts", "/help/writing", "POST /signup", "POST /settings/password"} <= opened_paths
    assert words == {}
