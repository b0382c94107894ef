"""Requests of pages that were opened before an upgrade."""

import re
from pathlib import Path
from urllib.parse import unquote

import pytest
from django.core import signing
from django.test import Client
from pytest_django import Settings

import web
from accounts.models import User
from common.tokens import unsubscribe_links
from tests.support.factories import PASSWORD
from tests.support.visitors.html_forms import submit
from tests.unit.web.conftest import Visit
from tests.unit.web.forms.test_unsent import LONG, photo
from tweets.models import Tweet
from web.outdated_pages import TEXT_FIELD_PATTERN
from web.pages.version import page_version

TEMPLATES = sorted((Path(web.__file__).parent / "jinja2/web").glob("*.html"))
NOTICE = "The site was updated"
PLAIN_FORM = {"X-Page-Version": ""}
FETCH = {"X-Page-Version": "0123456789ab", "HX-Request": "true"}
HTMX = FETCH | {"HX-Current-URL": "http://testserver/home"}


def without_scripts(client: Client) -> Client:
    """Only the forms' own fields then name a version."""
    client.defaults["HTTP_X_PAGE_VERSION"] = ""
    return client


def upgrade(settings: Settings) -> None:
    settings.SITE_VERSION = "99.0.0 (data format 99)"


def test_a_current_form_works_without_scripts(alice: User, visit: Visit) -> None:
    submit(without_scripts(visit(alice)).get("/compose"), content="Snow")

    assert Tweet.objects.get().content == "Snow"


def test_an_old_form_returns_with_its_text_and_audience(
    alice: User, visit: Visit, settings: Settings
) -> None:
    old_page = without_scripts(visit(alice)).get("/compose")
    upgrade(settings)

    new_page = submit(old_page, content="Snow", visibility="followers", content_warning="Cold")

    assert NOTICE in new_page.text
    assert not Tweet.objects.exists()
    submit(new_page)
    tweet = Tweet.objects.get()
    assert (tweet.content, tweet.visibility, tweet.content_warning) == ("Snow", "followers", "Cold")


def test_an_old_direct_message_keeps_its_recipients(alice: User, bob: User, visit: Visit) -> None:
    form = {"content": "Psst", "visibility": "mentioned", "to": bob.id}

    page = visit(alice).post("/compose", form, headers=PLAIN_FORM, follow=True)

    assert not Tweet.objects.exists()
    assert "Psst" in submit(page).text
    assert "Psst" in visit(bob).get("/messages/@alice", follow=True).text
    assert Tweet.objects.get().visibility == "mentioned"


def test_a_form_that_was_posted_before_the_upgrade_is_not_posted_twice(
    alice: User, visit: Visit, settings: Settings
) -> None:
    old_page = without_scripts(visit(alice)).get("/compose")
    submit(old_page, content="Snow")
    upgrade(settings)

    new_page = submit(old_page, content="Snow")
    assert NOTICE in new_page.text
    submit(new_page)

    assert Tweet.objects.count() == 1


@pytest.mark.parametrize(
    ("path", "field"),
    [
        ("/compose", "content"),
        ("/messages/@bob", "content"),
        ("/settings/profile", "bio"),
        ("/@bob/report", "text"),
    ],
)
def test_a_form_without_a_version_gets_its_text_back(
    alice: User, bob: User, visit: Visit, path: str, field: str
) -> None:
    page = visit(alice).post(path, {field: "Half a thought"}, headers=PLAIN_FORM, follow=True)

    assert page.redirect_chain == [(path, 303)]
    assert ">Half a thought</textarea>" in page.text
    assert "data-irreplaceable" in page.text


def test_htmx_is_sent_to_the_page_with_the_text(alice: User, visit: Visit) -> None:
    client = visit(alice)

    response = client.post("/compose", {"content": "Snow"}, headers=HTMX)

    assert (response.status_code, response["HX-Redirect"]) == (412, "/compose")
    assert ">Snow</textarea>" in client.get("/compose").text
    assert not Tweet.objects.exists()


def test_the_member_learns_that_files_were_lost(alice: User, visit: Visit) -> None:
    form = {"content": "Snow", "file_1": photo()}

    page = visit(alice).post("/compose", form, headers=PLAIN_FORM, follow=True)

    assert ">Snow</textarea>" in page.text
    assert "Add your files and their descriptions again" in page.text


def test_a_text_that_fits_no_cookie_is_shown_at_once(alice: User, visit: Visit) -> None:
    page = visit(alice).post("/compose", {"content": LONG}, headers=PLAIN_FORM)

    assert page.status_code == 412
    assert f">{LONG}</textarea>" in page.text
    assert "data-irreplaceable" in page.text


def test_a_text_that_fits_no_cookie_stays_in_the_open_page(alice: User, visit: Visit) -> None:
    response = visit(alice).post("/compose", {"content": LONG}, headers=HTMX)

    assert "HX-Redirect" not in response
    assert "Copy your text" in unquote(response["X-Reason"])


def test_a_log_in_returns_without_its_secrets(alice: User, client: Client) -> None:
    form = {"email": "<alice>", "password": PASSWORD, "code": "314159", "link": "a-token"}
    headers = PLAIN_FORM | {"Referer": "http://testserver/login?next=/likes"}

    response = client.post("/login", form, headers=headers)

    assert response["Location"] == "http://testserver/login?next=/likes"
    assert response["Cross-Origin-Opener-Policy"] == "unsafe-none"
    assert list(response.cookies) == ["messages"]
    _, *texts = signing.get_cookie_signer("django.contrib.messages").unsign_object(
        response.cookies["messages"].value
    )
    assert [text[-2] for text in texts] == ["<alice>"]
    assert ">&lt;alice&gt;</textarea>" in client.get("/login").text


@pytest.mark.parametrize("referrer", ["", "https://other.example/"])
def test_an_old_button_changes_nothing_and_stays_on_the_site(
    alice: User, bob: User, visit: Visit, referrer: str
) -> None:
    response = visit(alice).post("/@bob/follow", headers=PLAIN_FORM | {"Referer": referrer})

    bob.refresh_from_db()
    assert (response.status_code, response["Location"], bob.num_followers) == (303, "/", 0)


def test_a_form_of_another_site_plants_no_text(alice: User, visit: Visit) -> None:
    client, headers = visit(alice), PLAIN_FORM | {"Sec-Fetch-Site": "cross-site"}
    client.handler.enforce_csrf_checks = True

    response = client.post("/compose", {"content": "Spam"}, headers=headers)

    assert (response.status_code, list(response.cookies)) == (403, [])


@pytest.mark.parametrize("path", ["/ticket", "/messages/send", "/compose/media", "/compose"])
def test_a_script_is_refused_without_a_cookie(alice: User, visit: Visit, path: str) -> None:
    response = visit(alice).post(path, {"content": "Snow"}, headers=FETCH)

    assert (response.status_code, list(response.cookies)) == (412, [])
    assert NOTICE in unquote(response["X-Reason"])


@pytest.mark.parametrize("headers", [FETCH, HTMX, HTMX | PLAIN_FORM, FETCH | PLAIN_FORM])
def test_an_old_page_gets_no_partial(alice: User, visit: Visit, headers: dict[str, str]) -> None:
    response = visit(alice).get("/compose", headers=headers)

    assert (response.status_code, response.content) == (412, b"")
    assert "HX-Redirect" not in response


def test_an_old_page_can_log_out(alice: User, visit: Visit) -> None:
    client = visit(alice)

    client.post("/logout", headers=PLAIN_FORM)

    assert client.get("/home")["Location"].startswith("/login")


def test_a_mail_provider_unsubscribes_without_a_version(alice: User, client: Client) -> None:
    url = unsubscribe_links.make_unsubscribe_url(alice.id)

    response = client.post(url, {"List-Unsubscribe": "One-Click"}, headers=PLAIN_FORM)

    assert response.status_code == 200


def test_the_version_cannot_be_computed_without_the_secret_key(settings: Settings) -> None:
    version = page_version()

    settings.SECRET_KEY = "the key of another site"

    assert page_version() != version


def test_every_form_names_its_version() -> None:
    form_pattern = re.compile(r'<form[^>]*(?:method="post"|sending\.html).*?</form>', re.DOTALL)

    lacking = [
        template.name
        for template in TEMPLATES
        for form in form_pattern.findall(template.read_text())
        if "page_fields" not in form and "'logout'|url" not in form
    ]

    # The first form goes to an app. The others repeat the fields of a submitted form.
    assert lacking == ["authorize.html", "back_soon.html", "error.html", "unsent.html"]


def test_every_typed_text_is_given_back_except_these() -> None:
    field_pattern = re.compile(
        r'<(?:textarea|input)(?![^>]*type=)[^>]*name="(\w+)"|\bfield\("(\w+)"'
    )
    names = {
        "".join(match)
        for template in TEMPLATES
        for match in field_pattern.findall(template.read_text())
    }

    secrets = {"password", "new_password", "code", "link"}
    assert {name for name in names if not TEXT_FIELD_PATTERN.fullmatch(name)} == secrets
