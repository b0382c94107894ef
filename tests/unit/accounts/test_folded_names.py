"""Members are found and sorted by their names, whatever their accents."""

import re

import pytest
from django.test import Client
from selectolax.lexbor import LexborHTMLParser

from accounts import services
from accounts.models import User
from tests.support.factories import UserFactory
from tests.unit.web.conftest import visit  # noqa: F401 fixture

pytestmark = pytest.mark.django_db

NAMES = ("Özgür Çelik", "José Núñez", "Jürgen Müller", "Zoë Weber", "Anna Groß", "Ida Koehler")


def add(*names):
    return [UserFactory.create(display_name=name) for name in names]


@pytest.fixture
def find(sign_in, alice):
    client = sign_in(alice)

    def find(text):
        users = client.get("/search/users", {"q": text}).json()["users"]
        return [user["display_name"] for user in users]

    return find


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("ozgur", "Özgür Çelik"),
        ("oezguer celik", "Özgür Çelik"),
        ("Ö", "Özgür Çelik"),
        ("nunez", "José Núñez"),
        ("Jurgen Muller", "Jürgen Müller"),
        ("mueller", "Jürgen Müller"),
        ("Mu\u0308ller Ju\u0308", "Jürgen Müller"),
        ("zoe", "Zoë Weber"),
        ("gross", "Anna Groß"),
        ("Ida Köh", "Ida Koehler"),
    ],
)
def test_members_and_administrators_find_a_name_without_its_accents(find, text, name):
    add(*NAMES)
    (admin := Client()).force_login(UserFactory.create(is_staff=True, is_superuser=True))

    page = admin.get("/admin/accounts/user/", {"q": text})

    assert find(text)[0] == name
    assert [user.display_name for user in page.context["cl"].result_list] == [name]


@pytest.mark.parametrize("names", [["Zoë Weber", "Zoe Adler"], ["Zoe Adler", "Zoë Weber"]])
def test_the_exact_spelling_comes_first(find, names):
    add("Zoë Weber", "Zoe Adler")

    assert find(names[0].split()[0].lower()) == names


def test_a_new_name_is_found_at_once(find, bob):
    services.update_profile(user_id=bob.id, display_name="Søren Łukasz")

    assert find("soren lukasz") == ["Søren Łukasz"]


def test_a_text_without_letters_finds_nobody(find):
    add(*NAMES)

    assert find("\u0301") == []


def test_the_page_of_members_sorts_by_the_names_that_it_shows(
    settings,
    alice,
    visit,  # noqa: F811 fixture
    monkeypatch,
):
    settings.MEMBERS_ONLY = True
    monkeypatch.setattr("web.views.members.MAX_LIMIT", 2)
    people = {"a_z": "Zoë Weber", "k2": "Bernd Abel", "k3": "Bernd Abel", "m4711": "Änne & Co/Ö"}
    for username, name in (people | {"carl": ""}).items():
        UserFactory.create(username=username, display_name=name)
    services.update_profile(user_id=alice.id, display_name="Alice")
    browser, path, usernames = visit(alice), "/members", []

    while path:
        page = LexborHTMLParser(browser.get(path).text).css_first("main")
        usernames += re.findall(r"@(\w+)", page.text(separator=" "))
        link = page.css_first("a[href*='cursor=']")
        path = link and "/members?" + link.attributes["href"].partition("?")[2]

    assert usernames == ["alice", "m4711", "k2", "k3", "carl", "a_z"]


def test_an_administrator_with_an_international_domain_is_created_and_found():
    user = User.objects.create_superuser("jurgen", "juergen@müller.de", "a long password")
    (admin := Client()).force_login(user)

    page = admin.get("/admin/accounts/user/", {"q": "juergen@müller.de"})

    assert [row.email for row in page.context["cl"].result_list] == ["juergen@xn--mller-kva.de"]
