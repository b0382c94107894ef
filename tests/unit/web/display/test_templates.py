"""The frame of pages: messages, live updates, and the description for other sites."""

from typing import Any

from django.test import Client

from accounts.models import User
from tests.unit.web.conftest import Visit


def read(answer: Any) -> str:
    text: str = answer.content.decode()
    return text


def test_a_message_is_shown_once(alice: User, visit: Visit) -> None:
    """Pages without messages send no cookie to remove them."""
    client = visit(alice)
    client.post("/settings/privacy")

    pages = [client.get("/settings") for _ in range(3)]

    assert ["Your choice is saved." in read(page) for page in pages] == [True, False, False]
    assert ["messages" in page.cookies for page in pages] == [True, False, False]


def test_a_page_continues_the_live_updates_of_the_one_before(
    alice: User, bob: User, visit: Visit
) -> None:
    """Its scripts tell the number of unread notifications and the last event."""
    client, position = visit(alice), "0123abcd-1700000000000-7"

    def open_page(address: str, told: str) -> str:
        client.cookies["live"] = told
        return read(client.get(address))

    own = f"{alice.id}.3.{position}"
    assert 'data-number="3"' in open_page("/home", own)
    assert f'data-position="{position}"' in open_page("/home", own)
    for address, told in {
        "/home": f"{bob.id}.3.{position}",
        "/explore": f'{alice.id}.3."><script>',
        "/notifications": own,
    }.items():
        page = open_page(address, told)
        assert 'data-number="0"' in page
        assert position not in page


def test_other_sites_describe_a_profile_by_its_bio(alice: User) -> None:
    for bio, description in {"Bakes bread.": "Bakes bread.", "": "On Microblog"}.items():
        User.objects.filter(id=alice.id).update(bio=bio)
        assert f'"og:description" content="{description}"' in read(Client().get("/@alice"))


def test_a_page_has_the_line_breaks_of_its_values_and_not_of_its_templates(alice: User) -> None:
    User.objects.filter(id=alice.id).update(bio="Bakes\n  bread.")

    page = read(Client().get("/@alice"))

    assert '<p class="content" dir="auto">Bakes\n  bread.</p>' in page
    assert "<head> <meta" in page


def test_the_settings_offer_a_stranger_only_the_theme(db: None) -> None:
    page = read(Client().get("/settings"))

    assert "Use these colours" in page
    assert 'href="/settings/' not in page
