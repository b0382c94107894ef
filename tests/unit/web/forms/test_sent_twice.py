"""A form that creates something is sent twice, by a browser without scripts."""

import pytest
from django.contrib.admin.models import LogEntry
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db.models import Model
from django.test import Client
from selectolax.lexbor import LexborHTMLParser

from accounts.models import Announcement, Filter, Invitation, ListMember, PeopleList, User
from archives.models import Job
from moderation.models import Note
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.moderation import QUEUE
from tests.unit.web.conftest import Visit

INVITATION = {"note": "Choir", "max_uses": "1", "expires_at": "2100-01-01T09:00"}


def fill(client: Client, path: str, values: dict[str, str]) -> dict[str, str | None]:
    key, *_ = LexborHTMLParser(client.get(path).text).css("input[type=hidden][name=key]")
    return {"key": key.attributes["value"], **values}


@pytest.fixture
def admin_client(db: None) -> Client:
    client = Client()
    client.force_login(UserFactory.create(is_staff=True, is_superuser=True))
    return client


@pytest.mark.parametrize(
    ("path", "values", "model"),
    [
        ("/lists", {"name": "Choir"}, PeopleList),
        ("/@bob/lists", {"name": "Choir"}, ListMember),
        ("/settings/filters", {"phrase": "cake", "contexts": "home", "effect": "hide"}, Filter),
        ("/settings/data", {"password": PASSWORD}, Job),
    ],
)
def test_a_members_form_creates_one_row(
    visit: Visit, alice: User, bob: User, path: str, values: dict[str, str], model: type[Model]
) -> None:
    client = visit(alice)
    form = fill(client, path, values)

    first, second = client.post(path, form), client.post(path, form)

    assert (first.status_code, second.status_code) == (302, 302)
    assert first["Location"] == second["Location"]
    assert model._default_manager.count() == 1


@pytest.mark.parametrize(
    ("model", "values"),
    [(Announcement, {"text": "Hello", "starts_at": "2027-01-01T09:00"}), (Invitation, INVITATION)],
)
def test_the_admin_adds_one_row(
    admin_client: Client, model: type[Model], values: dict[str, str]
) -> None:
    path = f"/admin/accounts/{model._meta.model_name}/add/"
    form = fill(admin_client, path, values)

    pages = [admin_client.post(path, form, follow=True).text for _ in range(2)]

    first, second = (LexborHTMLParser(page).css_first(".messagelist").text() for page in pages)
    assert first == second
    assert (model._default_manager.count(), LogEntry.objects.count()) == (1, 1)


def test_a_changed_or_reopened_form_adds_another_row(admin_client: Client) -> None:
    path = "/admin/accounts/invitation/add/"
    form = fill(admin_client, path, INVITATION)

    admin_client.post(path, form)
    admin_client.post(path, form | {"note": "Band"})
    admin_client.post(path, fill(admin_client, path, INVITATION))

    assert Invitation.objects.count() == 3


def test_each_file_starts_one_import(visit: Visit, alice: User) -> None:
    client = visit(alice)
    key = LexborHTMLParser(client.get("/settings/data").text).css("#import [name=key]")
    form = {"key": key[0].attributes["value"] if key else "", "kind": "follows"}

    for content in (b"@bob", b"@bob", b"@dan"):
        file = SimpleUploadedFile("names.txt", content)
        assert client.post("/settings/data/import", form | {"file": file}).status_code == 302

    assert Job.objects.count() == 2


def test_a_moderators_note_is_saved_once(admin_client: Client, alice: User) -> None:
    for text in ("Called her", "Called her", "She apologized"):
        admin_client.post(f"{QUEUE}{alice.id}/change/", {"note": "1", "text": text})

    assert Note.objects.count() == 2
