"""Documents in pages, apps, searches, reports and exports. A name is text in all of them."""

from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.test import Client
from django.utils.html import escape

from accounts.models import User
from mastodon_api.ids import status_id
from media import files
from media.models import Media
from tests.support.features import jobs
from tests.support.features.messages import send
from tests.support.features.moderation import CaseAdminClient, make_moderator, report
from tests.support.features.timelines import Person
from tests.support.features.uploads import encode_waiting, make_document, make_image, send_file
from tests.support.fixture_types import Drain
from tests.support.samples.archives import import_with_videos
from tests.support.samples.documents import BY_EXTENSION, PDF
from tests.support.samples.media import sound
from tests.support.visitors.third_party import app_of
from tests.unit.web.conftest import Visit, visit  # noqa: F401 fixture

NAME = '<i>"Minutes" & more.pdf'


@pytest.fixture(autouse=True)
def _club(settings: Any) -> None:
    settings.REGISTRATION = "closed"


def list_names(person: Person, id: int | str) -> list[str]:
    return [item["name"] for item in person.client.get(f"/tweet/{id}").json()["tweet"]["media"]]


def test_pages_show_the_name_and_other_sites_get_no_file(alice: User, visit: Visit) -> None:  # noqa: F811
    id = Person(alice).post("", media_ids=[str(make_document(alice.id, NAME).id)])
    browser, page = visit(alice), f"/@alice/{id}"

    for path in (page, "/@alice", "/@alice/media", f"{page}/edit", f"{page}/history"):
        text = browser.get(path).text
        assert "<i>" not in text
        assert "&lt;i&gt;" in text, path
    assert "PDF · 1." in browser.get(page).text
    assert "/media/files/" not in Client().get(page).text
    feed = Client().get("/@alice/rss").text
    assert ("Minutes" in feed, "/documents/" in feed, "&lt;i&gt;" in feed) == (True, False, True)
    assert "&lt;p&gt;&lt;a href" in feed
    assert "&amp;lt;i&amp;gt;" in feed


def test_a_form_without_scripts_keeps_its_document_and_posts_it_with_a_poll(
    alice: User,
    visit: Visit,  # noqa: F811
) -> None:
    browser, form = visit(alice), {"content": "Agreed?", "poll_1": "Yes", "poll_2": "No"}
    chosen = {
        "file_1": SimpleUploadedFile("Fees.pdf", PDF),
        "file_2": SimpleUploadedFile("a", b"x"),
    }

    page = browser.post("/compose", form | chosen)
    assert page.status_code == 422
    assert all(text in page.text for text in ("Agreed?", ">Fees.pdf<", "or a document (PDF,"))
    kept = {"media_id": str(Media.objects.get().id), "media_alt": ""}
    assert browser.post("/compose", form | kept).status_code == 302

    [tweet] = Person(alice).client.get("/users/alice/tweets").json()["tweets"]
    assert (tweet["media"][0]["name"], len(tweet["poll"]["options"])) == ("Fees.pdf", 2)


@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_an_app_gets_the_names_and_its_edits_keep_the_documents(alice: User) -> None:
    author, app, image = Person(alice), app_of(alice), str(make_image(alice.id).id)
    document = str(make_document(alice.id, NAME).id)
    id = author.post(media_ids=[document, image])
    path = f"statuses/{status_id(id)}"

    status = app.get(path)
    assert [item["id"] for item in status["media_attachments"]] == [image]
    link = f'<a href="{status["url"]}">{status["url"]}</a>'
    assert status["content"].endswith(f"<p>{escape(NAME)}<br />{link}</p>")
    app.put(path, status="same files", media_ids=[image])
    assert list_names(author, id) == [NAME, ""]
    app.put(path, status="without the picture")
    assert list_names(author, id) == [NAME]
    assert all(escape(NAME) in version["content"] for version in app.get(f"{path}/history"))
    author.edit(id, "careful", sensitive=True)
    assert "Minutes" not in app.get(path)["content"]
    assert app.refusal("GET", f"media/{document}")[0] == 404


def test_an_app_cannot_upload_a_document(alice: User) -> None:
    file = SimpleUploadedFile("a.pdf", PDF)

    response = app_of(alice).client.post("/api/v2/media", {"file": file})

    assert (response.status_code, Media.objects.count()) == (422, 0)
    assert "PDF" not in response.text


def test_a_muted_word_in_a_name_hides_the_post(alice: User, bob: User, drain: Drain) -> None:
    author, reader = Person(alice), Person(bob)
    reader.follow(author)
    reader.mute_word("results")
    author.post(media_ids=[str(make_document(alice.id, "Exam_results.pdf").id)])
    other = author.post(media_ids=[str(make_document(alice.id).id)])
    drain()

    assert reader.feed_ids() == [other]


def test_a_moderator_reads_a_reported_document_and_its_removal_bans_it(
    alice: User, bob: User, drain: Drain
) -> None:
    author, reader = Person(alice), Person(bob)
    media_id = send_file(author.client, PDF, file_name=NAME).json()["media"]["id"]
    id = send(author, "", reader, media_ids=[media_id])
    assert report(reader, author, id).status_code == 200
    case, url = CaseAdminClient(make_moderator("mona"), alice.id), f"/admin/media/media/{media_id}"

    assert f'<a href="{url}/reported/"><bdi>{escape(NAME)}</bdi></a>' in case.read()
    response = case.client.get(f"{url}/reported/")
    assert (response.getvalue(), response["Content-Disposition"][:10]) == (PDF, "attachment")
    case.act("remove", id)
    drain()

    assert reader.client.get(f"/media/{media_id}/file").status_code == 404
    assert "removed by a moderator" in send_file(author.client, PDF, file_name="b.pdf").text


def test_an_export_and_an_import_keep_the_names(alice: User, bob: User, drain: Drain) -> None:
    author, contents = (
        Person(alice),
        {NAME: PDF, "Alto.mp3": sound(), "a.csv": BY_EXTENSION[".csv"]},
    )
    uploads = [send_file(author.client, contents[name], file_name=name) for name in contents]
    encode_waiting()
    ids = [upload.json()["media"]["id"] for upload in uploads]
    author.post(media_ids=ids)
    drain()

    archive = jobs.export(author.client)
    assert archive.read(f"media/{ids[0]}.pdf") == PDF
    pages = "".join(archive.read(name).decode() for name in archive.namelist() if ".html" in name)
    assert ("<i>" in pages, "&lt;i&gt;" in pages, "<audio" in pages) == (False, True, True)
    assert import_with_videos(bob, archive.fp.getvalue()) == (1, [])
    drain()

    [tweet] = Person(bob).client.get("/users/bob/tweets").json()["tweets"]
    assert [item["name"] for item in tweet["media"]] == [NAME, "Alto.m4a", "a.csv"]
    call_command("audit", wait=0, only=["media", "tweets"])


def test_an_import_says_why_a_document_is_left_out(alice: User, bob: User, settings: Any) -> None:
    author = Person(alice)
    author.post(media_ids=[str(make_document(alice.id).id)])
    archive = jobs.export(author.client)
    settings.REGISTRATION = "open"

    count, [cause] = import_with_videos(bob, archive.fp.getvalue())

    assert (count, "only moderators" in cause) == (1, True)


def test_the_audit_finds_a_lost_document(alice: User, capsys: pytest.CaptureFixture[str]) -> None:
    document = make_document(alice.id)
    files.delete(document.storage_keys)

    with pytest.raises(Exception, match="1 difference"):
        call_command("audit", "--only", "media", wait=0)

    assert f"{document.id} has no file" in capsys.readouterr().out
