"""The admin's form of an account keeps the texts that staff do not change."""

import pytest
from django.test import Client
from selectolax.lexbor import LexborHTMLParser

from accounts import services
from accounts.models import User
from accounts.profiles import load_fields
from grpc_services.clients.accounts import ProfileField
from tests.support.factories import UserFactory
from tests.support.features.moderation import make_moderator

PRONOUNS, SHOP = ProfileField("Pronouns", "she/her"), ProfileField("Shop", "cheap pills")


@pytest.fixture
def root(db: None) -> Client:
    client = Client()
    client.force_login(UserFactory.create(username="root", is_staff=True, is_superuser=True))
    return client


def page_of(user: User) -> str:
    return f"/admin/accounts/user/{user.id}/change/"


def open_form(client: Client, user: User) -> dict[str, str]:
    """Reads the texts as a browser sends them: with CRLF, or joined in a field of one line."""
    page = LexborHTMLParser(client.get(page_of(user)).text)
    form = {}
    for field in page.css("#user_form :is(textarea, [type=text], [type=hidden])"):
        text = field.text() if field.tag == "textarea" else field.attributes.get("value") or ""
        line_break = "" if field.attributes.get("type") == "text" else "\r\n"
        form[str(field.attributes["name"])] = text.replace("\n", line_break)
    return form


def save(client: Client, user: User, form: dict[str, str]) -> None:
    assert client.post(page_of(user), form).status_code == 302
    user.refresh_from_db()


@pytest.mark.parametrize("name", ["bio", "display_name", "location"])
def test_making_somebody_staff_keeps_their_line_breaks(
    root: Client, alice: User, name: str
) -> None:
    User.objects.filter(id=alice.id).update(**{name: "Baker\nHamburg"})
    save(root, alice, open_form(root, alice) | {"role": "administrator"})
    assert (alice.is_staff, getattr(alice, name)) == (True, "Baker\nHamburg")


def test_a_line_break_in_a_bio_counts_as_one_character(root: Client, alice: User) -> None:
    save(root, alice, open_form(root, alice) | {"bio": "a" * 158 + "\r\nb"})
    assert alice.bio == "a" * 158 + "\nb"


def test_staff_correct_and_remove_custom_fields(root: Client, alice: User) -> None:
    services.update_profile(user_id=alice.id, fields=[SHOP, PRONOUNS, SHOP])
    changes = {"name_1": "", "value_1": "", "value_3": "bread"}
    save(root, alice, open_form(root, alice) | changes)
    assert load_fields(alice.fields) == (PRONOUNS, ProfileField("Shop", "bread"))


def test_custom_fields_changed_while_the_form_is_open_remain(root: Client, alice: User) -> None:
    form = open_form(root, alice)
    services.update_profile(user_id=alice.id, fields=[PRONOUNS])
    save(root, alice, form | {"bio": "Bakes."})
    assert load_fields(alice.fields) == (PRONOUNS,)


@pytest.mark.parametrize("value", ["\u202eshe", "a" * 201])
def test_an_invalid_custom_field_is_a_form_error(root: Client, alice: User, value: str) -> None:
    response = root.post(page_of(alice), {"name_2": "Pronouns", "value_2": value})
    assert list(response.context["adminform"].form.errors) == ["value_2"]


def test_a_custom_field_needs_a_name_but_no_value(root: Client, alice: User) -> None:
    response = root.post(page_of(alice), {"name_1": "Pronouns", "value_2": "bread"})
    assert list(response.context["adminform"].form.errors) == ["name_2"]


def test_staff_who_cannot_edit_the_account_read_its_custom_fields(alice: User) -> None:
    User.objects.filter(id=alice.id).update(is_staff=True)
    services.update_profile(user_id=alice.id, fields=[SHOP])
    client = Client()
    client.force_login(make_moderator("mona"))
    assert "Shop: cheap pills" in client.get(page_of(alice)).text
