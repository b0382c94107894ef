"""Documents: which files are accepted, what they are called, and who may download them."""

from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from rest_framework.test import APIClient

from accounts import services as accounts
from accounts.models import User
from common import file_urls
from common.documents import CONTENT_TYPES, make_name
from common.limits import media as limits
from media import names
from media.models import Media
from tests.support.features import groups
from tests.support.features.messages import refusal, send
from tests.support.features.moderation import make_moderator
from tests.support.features.timelines import Person
from tests.support.features.uploads import (
    loads,
    make_document,
    make_image,
    send_file,
    stored_keys,
)
from tests.support.fixture_types import Drain, SignIn
from tests.support.samples import documents as samples
from tests.support.samples.documents import PDF
from tests.support.samples.media import SVG, half, sound
from tests.unit.web.conftest import Visit, visit  # noqa: F401 fixture

IPHONE = "Mozilla/5.0 (iPhone; CPU iPhone OS 15_8 like Mac OS X) Version/15.6 Safari/604.1"
ANDROID = "Mozilla/5.0 (Linux; Android 10; K) Chrome/150.0.0.0 Mobile Safari/537.36"
DESKTOP = "Mozilla/5.0 (X11; Linux x86_64) Chrome/150.0.0.0 Safari/537.36"


@pytest.fixture(autouse=True)
def _club(settings: Any) -> None:
    settings.REGISTRATION = "closed"


def download(person: Person, document: Media) -> int:
    """Returns the status, which must be the same for `HEAD` and for a range."""
    path = f"/media/{document.id}/file"
    status: int = person.client.get(path).status_code
    assert person.client.head(path).status_code == status
    part = person.client.get(path, headers={"Range": "bytes=0-3"})
    assert part.status_code == (206 if status == 200 else status)
    return status


@pytest.mark.parametrize("extension", samples.BY_EXTENSION)
def test_each_type_returns_byte_for_byte(author: APIClient, extension: str) -> None:
    content = samples.BY_EXTENSION[extension]

    upload = send_file(author, content, file_name=f"Fees{extension}").json()["media"]

    assert (upload["kind"], upload["state"]) == ("file", "ready")
    assert (upload["name"], upload["size"]) == (f"Fees{extension}", len(content))
    assert upload["url"] == f"/documents/{upload['id']}{extension}"
    response = author.get(f"/media/{upload['id']}/file")
    assert (response.getvalue(), response["Content-Type"]) == (content, CONTENT_TYPES[extension])
    assert stored_keys() == {Media.objects.get().file_key}


@pytest.mark.parametrize(
    "content",
    [
        b"ja\n",
        b"BMW,Audi\n1,2\n",
        b"From: Anna\nTo: The board\nDate: today\n\nMinutes",
        "Nom;Fête\rZoé;Orléans, très tôt\r".encode("mac_roman"),
        "Name;Ort\r\nJürgen;München\r\n".encode("cp850"),
        "名前,住所\r\n山田,東京\r\n".encode("shift_jis"),
        "Name\tOrt\r\nJürgen\tMünchen\r\n".encode("utf-16"),
    ],
)
def test_a_text_is_accepted_however_it_begins_and_is_encoded(
    author: APIClient, content: bytes
) -> None:
    assert send_file(author, content, file_name="list.CSV").json()["media"]["name"] == "list.csv"


@pytest.mark.parametrize(
    ("content", "name"),
    [
        *((samples.HTML, name) for name in ("a.pdf", "a.docx", "a.html")),
        *((samples.WITH_MACROS, name) for name in ("a.pdf", "a.docx", "a.docm")),
        (SVG, "a.svg"),
        (half(samples.BY_EXTENSION[".docx"]), "a.docx"),
        (samples.BY_EXTENSION[".odt"].replace(b"opendocument", b"OPENDOCUMENT"), "a.odt"),
        (samples.zipped({"a.pdf": PDF}), "a.zip"),
        (samples.zipped({"a.mp3": sound(seconds=20)}), "a.zip"),
        (b"\x7fELF\2\1\1" + bytes(999), "a.txt"),
        (b"echo hello, world\n", "a.bat"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_other_files_are_refused_with_the_accepted_types(
    author: APIClient, content: bytes, name: str
) -> None:
    status, fields = refusal(send_file(author, content, file_name=name))

    assert status == 422
    assert "PDF, DOCX, XLSX, PPTX, ODT, ODS" in fields["file"][0]
    assert not stored_keys()


def test_a_large_document_and_a_profiles_document_are_refused(author: APIClient) -> None:
    large = PDF.ljust(limits.MAX_DOCUMENT_BYTES + 1)
    problem = "is too large: a document may have 50 MB at most"

    assert refusal(send_file(author, large)) == (422, {"file": [problem]})
    for content in (PDF, sound(), sound("ipod", "aac")):
        assert send_file(author, content, purpose="avatar").status_code == 422


@pytest.mark.parametrize(
    ("file_name", "name"),
    [
        ("C:\\Users\\anna/Minutes 2026.PDF", "Minutes 2026.pdf"),
        ("invoice\u202efdp.exe", "invoicefdp.pdf"),
        ("two\r\nlines.docx", "twolines.pdf"),
        ("Rules v1.2", "Rules v1.2.pdf"),
        ("Mu\u0308ller.pdf", "Müller.pdf"),
        ("..pdf", "file.pdf"),
        ("a" * 300 + ".pdf", "a" * 120 + ".pdf"),
    ],
)
def test_a_name_is_cleaned_and_gets_the_contents_extension(file_name: str, name: str) -> None:
    assert make_name(file_name, ".pdf") == name


def test_only_documents_and_sounds_keep_their_name(author: APIClient) -> None:
    assert send_file(author, file_name="IMG_1.jpg").json()["media"]["name"] == ""
    assert send_file(author, PDF).json()["media"]["name"] == "photo.pdf"  # the name in the form


def test_where_anybody_can_register_only_moderators_upload_documents(
    author: APIClient, sign_in: SignIn, settings: Any
) -> None:
    settings.REGISTRATION = "open"

    assert send_file(author, PDF).status_code == 403
    assert not stored_keys()
    assert send_file(author, sound()).status_code == 202
    assert send_file(sign_in(make_moderator("mona")), PDF).status_code == 200


def test_a_document_has_no_secret_url_and_its_preview_is_an_icon(alice: User) -> None:
    author, document = Person(alice), make_document(alice.id)
    id = author.post(media_ids=[str(document.id)])
    [shown] = APIClient().get(f"/tweet/{id}").json()["tweet"]["media"]

    for key in (document.file_key, ""):
        url = names.url_of(document, key)
        assert not loads(url)
        assert not loads(file_urls.for_reader(url, is_public=False))
    assert APIClient().get(shown["preview_url"])["Content-Type"] == "image/png"
    assert APIClient().get(f"/media/{document.id}/file").status_code == 401
    assert Client().get(shown["url"])["Location"] == f"/login?next={shown['url']}"


def test_only_a_phone_opens_a_pdf_at_once(alice: User, visit: Visit) -> None:  # noqa: F811
    browser, document = visit(alice), make_document(alice.id, 'Zoë "1"; a=b.pdf')
    file = SimpleUploadedFile("a.txt", b"Some words")
    text_url = browser.post("/compose/media", {"file": file}).json()["media"]["url"]

    def ask(url: str, device: str) -> Any:
        return browser.get(url, headers={"User-Agent": device, "Origin": "https://far.example"})

    url = f"/documents/{document.id}.pdf"
    response = ask(url, DESKTOP)
    name = "filename*=utf-8''Zo%C3%AB%20%221%22%3B%20a%3Db.pdf"
    assert (response.getvalue(), response["Content-Disposition"]) == (PDF, f"attachment; {name}")
    assert (response["Cache-Control"], response["X-Content-Type-Options"]) == (
        "no-store",
        "nosniff",
    )
    assert response["Content-Security-Policy"] == "default-src 'none'; frame-ancestors 'none'"
    assert "Access-Control-Allow-Origin" not in response
    for phone in (IPHONE, ANDROID):
        assert ask(url, phone)["Content-Disposition"] == f"inline; {name}"
        assert ask(text_url, phone)["Content-Disposition"].startswith("attachment")


@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
@pytest.mark.parametrize("loss", ["removal", "block", "unfollow", "deletion"])
def test_a_reader_loses_a_document_at_once(alice: User, bob: User, carol: User, loss: str) -> None:
    author, reader, document = Person(alice), Person(bob), make_document(alice.id)
    group = groups.make_group(author, reader)
    reader.follow(author)
    assert (download(author, document), download(reader, document)) == (200, 404)
    audience = {"removal": {"group_id": str(group.id)}, "unfollow": {"visibility": "followers"}}
    id = author.post(media_ids=[str(document.id)], **audience.get(loss, {}))
    assert download(reader, document) == 200
    assert download(Person(carol), document) == (404 if loss in audience else 200)

    {
        "removal": lambda: groups.remove(group, reader),
        "block": lambda: author.block(reader),
        "unfollow": lambda: reader.unfollow(author),
        "deletion": lambda: author.delete(id),
    }[loss]()

    assert (download(author, document), download(reader, document)) == (200, 404)


@pytest.mark.django_db(transaction=True)
def test_a_suspended_members_document_is_gone_at_once(alice: User, bob: User) -> None:
    document = make_document(alice.id)
    Person(alice).post(media_ids=[str(document.id)])

    accounts.suspend(user_id=alice.id)

    assert download(Person(bob), document) == 404


def test_a_new_recipient_gets_no_document_of_an_earlier_version(
    alice: User, bob: User, carol: User, drain: Drain
) -> None:
    author, first, second = Person(alice), make_document(alice.id), make_document(alice.id)
    id = author.post("@bob", visibility="mentioned", media_ids=[str(first.id)])

    author.edit(id, "@bob @carol", media_ids=[str(second.id)])

    for _ in ("before the workers", "after them"):
        assert [download(Person(bob), one) for one in (first, second)] == [200, 200]
        assert [download(Person(carol), one) for one in (first, second)] == [404, 200]
        drain()


def test_the_route_sends_nothing_but_documents(alice: User) -> None:
    assert download(Person(alice), make_image(alice.id)) == 404


def test_an_outage_is_no_refusal(alice: User, bob: User, accounts_down: Any) -> None:
    reader, document = Person(bob), make_document(alice.id)
    send(Person(alice), "", reader, media_ids=[str(document.id)])

    accounts_down()

    assert reader.client.get(f"/media/{document.id}/file").status_code == 503


@pytest.mark.parametrize(
    ("kinds", "status"),
    [
        (["file"] * 5 + ["image"] * 5, 200),
        (["file", "video", "file"], 200),
        (["audio", "file"], 200),
        (["audio", "image"], 422),
        (["audio", "audio"], 422),
    ],
)
def test_documents_combine_with_anything(
    author: APIClient, alice: User, kinds: list[str], status: int
) -> None:
    ids = [str(make_image(alice.id, kind=kind).id) for kind in kinds]
    body = {"content": "Which?", "media_ids": ids, "poll": {"options": ["a", "b"]}}

    assert author.post("/tweet", body).status_code == status
