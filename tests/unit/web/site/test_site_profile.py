"""The administrator sets the site's name, logo and colour."""

import multiprocessing
from email import message_from_bytes, policy
from io import BytesIO
from typing import Any
from zipfile import ZipFile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from PIL import Image
from pytest_django import Settings

from accounts import members_only_mark
from accounts.mail import texts
from accounts.models import SiteImage, SiteProfile, User
from archives.writing.archive import Archive
from common.site import profile
from tests.support.channels import outage_of
from tests.support.factories import UserFactory
from tests.support.visitors.third_party import AppClient

FORM = "/admin/accounts/siteprofile/"
MARKUP, ESCAPED = "<q>Oars</q> & {url}", "&lt;q&gt;Oars&lt;/q&gt; &amp; {url}"


def draw(colour: Any = "red", size: tuple[int, int] = (80, 40), format: str = "PNG") -> bytes:
    Image.new("RGB" if isinstance(colour, str) else "RGBA", size, colour).save(
        file := BytesIO(), format
    )
    return file.getvalue()


def save(client: Client, logo: bytes | None = None, **fields: str) -> Any:
    files = {} if logo is None else {"logo": SimpleUploadedFile("logo.png", logo)}
    return client.post(FORM, fields | files)


def get_images() -> dict[str, str]:
    return Client().get("/site").json()["images"]


@pytest.mark.parametrize(
    "path", ["/", "/login", "/about", "/about/offline", "/tags/snow/rss", "/admin/login/"]
)
def test_pages_show_the_name_as_text(path: str, superuser: Client) -> None:
    save(superuser, name=MARKUP, headline=MARKUP, description=MARKUP)

    page = Client().get(path).text

    assert ESCAPED in page
    assert "<q>" not in page
    assert "Microblog" not in page


def test_programs_get_the_profile(superuser: Client) -> None:
    save(superuser, draw(), name=MARKUP, description=MARKUP, accent="#800000")

    app, images = AppClient(), get_images()
    instance, manifest = app.get("/api/v2/instance"), Client().get("/about/manifest.json").json()

    assert instance["title"] == instance["description"] == manifest["name"] == MARKUP
    assert app.get("/nodeinfo/2.0")["metadata"]["nodeName"] == MARKUP
    assert app.get("instance")["description"] == ESCAPED
    assert instance["thumbnail"]["url"].endswith(images["card"])
    assert instance["icon"][0]["src"].endswith(images["192"])
    assert (manifest["theme_color"], manifest["icons"][0]["src"]) == ("#800000", images["192"])
    assert images["card"] in Client().get("/login").text


@pytest.mark.parametrize(
    "name", [MARKUP, "=?utf-8?q?Bank?= and the longest name of any club", "Ruderclub Köln"]
)
def test_a_mails_subject_has_the_name_as_typed(
    name: str, superuser: Client, mailoutbox: list[Any]
) -> None:
    save(superuser, name=name)

    texts.send("refused", email="a@example.com", username="a")

    message = message_from_bytes(mailoutbox[0].message().as_bytes(), policy=policy.default)
    assert message["Subject"].strip() == f"Your application to {name}"


def test_an_export_has_the_name(superuser: Client, alice: User) -> None:
    save(superuser, name=MARKUP)

    list(Archive(alice.id, file := BytesIO()).write())

    assert ESCAPED in ZipFile(file).read("index.html").decode()


@pytest.mark.parametrize(
    "logo",
    [draw(), draw(format="JPEG"), draw(format="WEBP"), draw(size=(3000, 1)), draw((0, 0, 0, 99))],
    ids=["PNG", "JPEG", "WebP", "a line", "translucent"],
)
def test_a_logo_is_served_on_white_in_each_size(logo: bytes, superuser: Client) -> None:
    assert save(superuser, logo).status_code == 302

    responses = [Client().get(url) for url in get_images().values()]

    images = [Image.open(BytesIO(response.content)) for response in responses]
    assert [image.width for image in images] == [64, 180, 192, 512, 512, 1200]
    assert {image.getpixel((0, 0)) for image in images} == {(255, 255, 255)}
    assert "immutable" in responses[0]["Cache-Control"]
    assert responses[0]["Cross-Origin-Resource-Policy"] == "cross-origin"


def test_old_urls_lead_to_the_current_logo(superuser: Client) -> None:
    default = get_images()["icon"]
    save(superuser, draw("red"))
    red = get_images()["icon"]
    save(superuser, draw("blue"))
    save(superuser, name="A form without a file keeps the logo")
    blue = get_images()["icon"]

    assert len({default, red, blue}) == 3
    assert Client().get(red)["Location"] == Client().get("/favicon.ico")["Location"] == blue
    save(superuser, removes_logo="on")
    assert Client().get(blue)["Location"] == default


@pytest.mark.parametrize(
    ("field", "value", "error"),
    [
        ("logo", b"Hello", "must be a PNG"),
        ("logo", b'<svg xmlns="http://www.w3.org/2000/svg"/>', "SVG"),
        ("logo", draw(format="GIF"), "must be a PNG"),
        ("logo", b"", "empty"),
        ("logo", draw()[:60], "damaged"),
        ("logo", draw() + bytes(3_000_000), "1 MB at most"),
        ("logo", draw((255, 255, 255, 200)), "invisible"),
        ("logo", draw((0, 0, 0, 0)), "invisible"),
        ("accent", "yellow", "#ffcc00"),
        ("accent", "#12345}", "#ffcc00"),
        ("name", "Club\r\nBcc: a@example.com", "one line"),
        ("name", "a" * 51, "at most 50"),
        ("headline", "a" * 81, "at most 80"),
        ("description", "a" * 301, "at most 300"),
    ],
    ids=lambda value: repr(value[:12]),
)
def test_bad_input_changes_nothing(field: str, value: Any, error: str, superuser: Client) -> None:
    response = save(superuser, **{"name": "Club", "logo": draw(), field: value})

    assert error in response.context["form"].errors[field][0]
    assert not SiteProfile.objects.exists()
    assert not SiteImage.objects.exists()


def test_the_form_keeps_its_text_while_media_is_down(superuser: Client, settings: Settings) -> None:
    with outage_of("media", settings):
        page = save(superuser, draw(), name="Club").text

    assert "Try again" in page
    assert 'value="Club"' in page


@pytest.mark.parametrize("typed", ["#ffcc00", " FFCC00 ", "#fc0"])
def test_pages_load_the_colour(typed: str, superuser: Client) -> None:
    assert "/about/site.css" not in Client().get("/").text

    save(superuser, accent=typed)

    assert '"/about/site.css?accent=ffcc00"' in Client().get("/").text
    assert "--dark-accent: #ffcc00;" in Client().get("/about/site.css?accent=ffcc00").text
    assert '"/about/site.css?accent=ffcc00"' in superuser.get(FORM).text
    assert "Dark theme: #ffcc00" in superuser.get(FORM).text


def test_saving_keeps_the_members_only_mark(superuser: Client) -> None:
    SiteProfile.objects.create(id=SiteProfile.ID, was_members_only=True)

    save(superuser, name="Club", was_members_only="")

    assert members_only_mark.is_stored()


def test_other_staff_cannot_change_the_profile(db: None, client: Client) -> None:
    client.force_login(UserFactory.create(is_staff=True))

    assert save(client, name="Mine").status_code == 403


def test_an_outage_keeps_the_last_profile(
    superuser: Client, settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    save(superuser, name="Old name")
    assert "Old name" in Client().get("/login").text
    SiteProfile.objects.update(name="New name")  # as another process does
    assert "Old name" in Client().get("/login").text
    monkeypatch.setattr(profile, "CACHE_SECONDS", 0)

    with outage_of("accounts", settings):
        assert "Old name" in Client().get("/login").text

    assert "New name" in Client().get("/login").text


@pytest.mark.filterwarnings("ignore:.*use of fork:DeprecationWarning")
def test_a_change_in_another_worker_shows_at_once(superuser: Client) -> None:
    save(superuser, name="Old name")
    assert "Old name" in Client().get("/login").text

    SiteProfile.objects.update(name="New name")
    worker = multiprocessing.get_context("fork").Process(target=profile.invalidate)
    worker.start()
    worker.join()

    assert "New name" in Client().get("/login").text


def test_robots_txt_does_not_name_the_admin(db: None) -> None:
    lines = Client().get("/robots.txt").text.splitlines()

    assert lines == ["User-agent: *", "Disallow: /api/", "Disallow: /oauth/", "Disallow: /explore"]


def test_an_invisible_name_means_the_default(superuser: Client) -> None:
    save(superuser, name="\u200b")

    assert Client().get("/site").json()["name"] == "Microblog"
