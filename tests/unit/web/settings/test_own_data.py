"""The page "Your data", without scripts."""

import re
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from accounts.models import User
from archives.models import Job
from tests.support.factories import PASSWORD
from tests.support.features.jobs import run_jobs
from tests.support.features.uploads import tiny_image
from tests.support.samples.archives import import_file, own_tweet, own_zip
from tests.unit.web.conftest import Visit
from tweets.models import Tweet


@pytest.mark.core
def test_an_export_needs_the_password_and_is_its_owners(
    alice: User, bob: User, visit: Visit
) -> None:
    browser = visit(alice)
    assert 'href="/settings/data"' in browser.get("/settings/delete").text
    assert 'id="password-error"' in browser.post("/settings/data", {"password": "wrong"}).text
    assert "Starting…" in browser.post("/settings/data", {"password": PASSWORD}, follow=True).text
    run_jobs()

    assert 'href="/settings/data/export"' in browser.get("/settings/data").text
    answer = browser.get("/settings/data/export")
    assert answer["Content-Disposition"].startswith('attachment; filename="alice-20')
    assert "index.html" in ZipFile(BytesIO(answer.getvalue())).namelist()
    assert visit(bob).get("/settings/data/export").status_code == 404


def test_an_import_shows_its_file_name_and_lines_as_text(
    alice: User, bob: User, visit: Visit
) -> None:
    browser = visit(alice)
    file = SimpleUploadedFile("<u>.csv", b"Account address\nbob\n<u>zoe\n")
    browser.post("/settings/data/import", {"file": file, "kind": "follows", "visibility": ""})
    run_jobs()

    address = f"/settings/data/{Job.objects.get().id}"
    page = browser.get(address).text
    for text in ("Imported 1 of 2.", "Line 3", "&lt;u&gt;zoe", "&lt;u&gt;.csv"):
        assert text in page
    assert "Imported 1" not in browser.post(address, follow=True).text
    assert browser.get(address, headers={"HX-Request": "true"}).status_code == 200


def test_the_report_names_places_without_ids_and_file_names(alice: User, visit: Visit) -> None:
    message = own_tweet(7654321, "psst", visibility="mentioned", recipients=[{"id": "2"}])
    files = {"messages.jsonl": message, "received_messages.jsonl": "{}", "muted_words.jsonl": "{}"}
    browser, file = visit(alice), SimpleUploadedFile("a.zip", own_zip(files))
    browser.post("/settings/data/import", {"file": file, "visibility": "public"})
    run_jobs()

    page = browser.get(f"/settings/data/{Job.objects.get().id}").text

    places = re.findall("<p><b>([^<]*)</b>:", page)
    assert places == ["Muted words, line 1", "Post of May 6, 2024", "The file"]


def test_imported_messages_have_their_own_page(alice: User, bob: User, visit: Visit) -> None:
    import_file(alice, own_tweet(1, "psst", visibility="mentioned"))
    browser = visit(alice)

    assert 'href="/@alice/private"' in browser.get("/settings/data").text
    assert "psst" in browser.get("/@alice/private").text
    assert "psst" not in browser.get("/@alice").text
    assert "psst" not in visit(bob).get("/@alice/private").text


def test_a_refused_file_keeps_the_choices(alice: User, visit: Visit) -> None:
    form = {"file": SimpleUploadedFile("a.jpg", tiny_image()), "kind": "mutes"}
    page = visit(alice).post("/settings/data/import", form).text
    assert 'role="alert">The file ' in page
    assert 'value="mutes" selected' in page


def test_the_page_brings_deleted_tweets_back_only_if_asked(alice: User, visit: Visit) -> None:
    browser = visit(alice)
    for choice, expected in [({}, 0), ({"deleted_tweets": "restore"}, 1)]:
        file = SimpleUploadedFile("tweets.jsonl", own_tweet(1, user_id=str(alice.id)).encode())
        browser.post("/settings/data/import", {"file": file, "visibility": "public", **choice})
        run_jobs()
        assert Tweet.objects.count() == expected
