"""Announcements in the admin, on pages, in the API and in apps."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone
from selectolax.lexbor import LexborHTMLParser

from accounts import services
from accounts.models import Announcement, AnnouncementRead, User
from tests.support.factories import UserFactory
from tests.support.fixture_types import Drain, SignIn
from tests.support.visitors.third_party import app_of
from tests.unit.web.conftest import Visit

ADMIN, API = "/admin/accounts/announcement/", "/users/me/announcements"
HTML = "Row on <strong>Friday</strong> &lt;q&gt;"
DAY = timedelta(days=1)


@pytest.fixture
def announcement(db: None) -> Announcement:
    return Announcement.objects.create(text="Row on **Friday** <q>")


def test_home_shows_it_until_the_user_dismisses_it(
    announcement: Announcement, alice: User, bob: User, visit: Visit
) -> None:
    client = visit(alice)
    assert HTML in client.get("/home").text

    client.post(f"/announcements/{announcement.id}/dismiss")

    assert HTML not in client.get("/home").text
    assert HTML in client.get("/about").text
    assert HTML in visit(bob).get("/home").text


@pytest.mark.parametrize("path", ["/", "/about", "/site", API, "/api/v1/announcements"])
def test_anonymous_visitors_do_not_see_it(path: str, announcement: Announcement) -> None:
    assert "Friday" not in Client().get(path).text


def test_only_the_newest_twenty_current_ones_are_listed(alice: User, sign_in: SignIn) -> None:
    current = [Announcement.objects.create(text="Now") for _ in range(21)]
    future = Announcement.objects.create(text="Later", starts_at=timezone.now() + DAY)
    Announcement.objects.create(text="Over", ends_at=timezone.now())

    listed = sign_in(alice).get(API).json()["announcements"]

    assert [int(item["id"]) for item in listed] == [row.id for row in reversed(current[1:])]
    assert sign_in(alice).post(f"{API}/{future.id}/read").status_code == 404


def test_an_app_reads_and_dismisses_it(announcement: Announcement, alice: User) -> None:
    app, path = app_of(alice), f"announcements/{announcement.id}"
    [unread] = app.get("announcements")

    app.post(f"{path}/dismiss")
    app.post(f"{path}/dismiss")

    assert (unread["content"], unread["read"]) == (f"<p>{HTML}</p>", False)
    assert app.get("announcements") == [unread | {"read": True}]
    assert app.refusal("PUT", f"{path}/reactions/x")[0] == 422


def test_an_edit_keeps_the_marks_and_a_deletion_removes_them(
    announcement: Announcement, alice: User, sign_in: SignIn, superuser: Client
) -> None:
    sign_in(alice).post(f"{API}/{announcement.id}/read")
    form = {"text": "Saturday", "starts_at": "2020-01-01T10:00"}

    superuser.post(f"{ADMIN}{announcement.id}/change/", form)
    [edited] = sign_in(alice).get(API).json()["announcements"]
    superuser.post(f"{ADMIN}{announcement.id}/delete/", {"post": "yes"})

    assert (edited["text"], edited["read"]) == ("Saturday", True)
    assert not AnnouncementRead.objects.exists()


def test_the_marks_go_with_their_account(
    announcement: Announcement, alice: User, drain: Drain
) -> None:
    services.mark_announcement_read(user_id=alice.id, announcement_id=announcement.id)

    services.delete_user(user_id=alice.id)
    drain()

    assert not AnnouncementRead.objects.exists()


@pytest.mark.parametrize(
    ("field", "value"),
    [("text", "a" * 2001), ("text", " "), ("ends_at", "2019-01-01T10:00")],
    ids=["too long", "empty", "ends before its start"],
)
def test_bad_input_names_its_field(field: str, value: str, superuser: Client) -> None:
    form = {"text": "Hello", "starts_at": "2020-01-01T10:00", field: value}

    response = superuser.post(f"{ADMIN}add/", form)

    assert list(response.context["adminform"].errors) == [field]
    assert not Announcement.objects.exists()


def test_a_corrected_one_can_be_shown_again(
    announcement: Announcement, alice: User, visit: Visit, superuser: Client
) -> None:
    client, other = visit(alice), Announcement.objects.create(text="Regatta")
    client.post(f"/announcements/{announcement.id}/dismiss")
    client.post(f"/announcements/{other.id}/dismiss")
    form = {"text": "Row on Saturday", "starts_at": "2020-01-01T10:00", "mark_unread": "on"}

    superuser.post(f"{ADMIN}{announcement.id}/change/", form)

    assert "Row on Saturday" in client.get("/home").text
    assert "Regatta" not in client.get("/home").text
    assert "mark_unread" not in superuser.get(f"{ADMIN}add/").text


@pytest.mark.parametrize(
    ("text", "targets"),
    [
        ("Ask @Alice.", ["/@Alice"]),
        ("#regatta with **@alice** <b>", ["/tags/regatta", "/@alice"]),
        ("#Größe", ["/tags/Gr%C3%B6%C3%9Fe"]),
        ("@nobody is #1", []),
        ("`@alice #code`", []),
        ("[@alice #tag](/about)", ["/about"]),
        ("https://example.com/@alice/#top", ["https://example.com/@alice/#top"]),
        ("bob@alice.org", ["mailto:bob@alice.org"]),
    ],
)
def test_names_and_hashtags_become_links(
    alice: User, visit: Visit, text: str, targets: list[str]
) -> None:
    Announcement.objects.create(text=text)

    page = LexborHTMLParser(visit(alice).get("/home").text)

    assert [link.attributes["href"] for link in page.css(".announcement .prose a")] == targets
    assert not page.css(".announcement .prose b")


def test_an_app_gets_absolute_links(alice: User) -> None:
    Announcement.objects.create(text="@alice #regatta")

    [announcement] = app_of(alice).get("announcements")

    assert announcement["content"].count('href="http') == 2


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("# Party\n\n- on **Friday**\n- [here](/about) <q>", "Party on Friday here &lt;q&gt;"),
        ("**" + "long " * 20 + "end**", "long " * 11 + "long…"),
        ("---", "---"),
    ],
)
def test_the_admin_names_it_without_markup(text: str, name: str, db: None) -> None:
    Announcement.objects.create(text=text)
    client = Client()
    client.force_login(UserFactory.create(is_staff=True, is_superuser=True))

    assert f">{name}</a>" in client.get(ADMIN).text
