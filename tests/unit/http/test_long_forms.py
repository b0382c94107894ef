"""A form can send as much text as its fields allow, and a browser gets a page beyond that."""

import pytest
from django.conf import settings
from django.contrib import admin
from django.test import Client

from accounts.models import SitePage
from common.admin import LongTextAdmin
from tests.support.factories import UserFactory

pytestmark = pytest.mark.django_db

LONGEST = "𝔸" * 30_000  # noqa: RUF001 four bytes each, and twelve in a plain form
BROWSER = {"accept": "text/html"}


@pytest.fixture
def superuser(client: Client) -> Client:
    client.force_login(UserFactory.create(is_staff=True, is_superuser=True))
    return client


def test_the_longest_site_page_can_be_added_and_changed(superuser: Client) -> None:
    assert 'enctype="multipart/form-data"' in superuser.get("/admin/accounts/sitepage/add/").text

    added = superuser.post("/admin/accounts/sitepage/add/", {"name": "privacy", "text": LONGEST})
    page = SitePage.objects.get()
    changed = superuser.post(
        f"/admin/accounts/sitepage/{page.id}/change/", {"name": "privacy", "text": "я" * 30_000}
    )

    assert (added.status_code, changed.status_code) == (302, 302)
    assert page.text == LONGEST
    assert SitePage.objects.get().text == "я" * 30_000


def test_a_longer_site_page_is_refused_in_its_form(superuser: Client) -> None:
    text = f"{LONGEST}!"

    response = superuser.post("/admin/accounts/sitepage/add/", {"name": "rules", "text": text})

    assert "at most 30000 characters" in response.text
    assert text in response.text


def test_a_long_form_is_not_read_without_a_log_in(client: Client) -> None:
    response = client.post("/admin/accounts/sitepage/add/", {"name": "rules", "text": LONGEST})

    assert response.status_code == 401
    assert not SitePage.objects.exists()


def test_every_other_form_of_the_admin_fits_into_a_body(superuser: Client) -> None:
    request = superuser.get("/admin/").wsgi_request
    sizes = {
        model.__name__: 12 * sum(getattr(field, "max_length", 0) or 0 for field in fields.values())
        for model, page in admin.site._registry.items()
        if not isinstance(page, LongTextAdmin)
        and (page.has_add_permission(request) or page.has_change_permission(request))
        for fields in [page.get_form(request).base_fields]
    }

    assert sizes
    assert {name: size for name, size in sizes.items() if size > settings.MAX_BODY_BYTES} == {}


def test_a_browser_gets_a_page_for_a_body_or_query_that_is_too_long(client: Client) -> None:
    form = "application/x-www-form-urlencoded"

    for_body = client.post("/login", f"email={'a' * 70_000}", form, headers=BROWSER)
    for_query = client.get("/explore", {"q": "a" * 11_000}, headers=BROWSER)

    assert (for_body.status_code, for_query.status_code) == (413, 414)
    assert "<p>That was too long to send: go back and shorten it</p>" in for_body.text
    assert "too long to send" in for_query.text
