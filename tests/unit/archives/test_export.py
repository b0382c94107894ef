"""The content of an archive, and its download."""

import csv
import json
import os
import re
import tracemalloc
from datetime import timedelta
from posixpath import dirname, join, normpath
from typing import Any
from zipfile import ZipFile

import pytest
from django.core.files.storage import default_storage
from django.utils import timezone
from rest_framework.test import APIClient
from selectolax.lexbor import LexborHTMLParser

from accounts.models import User
from accounts.selectors import own_data as of_accounts
from archives import files
from archives.models import Job
from archives.services import pruning
from archives.writing.sections import SECTIONS, list_sections
from common.chat_ids import chat_id_of
from common.limits.media import MEGABYTE
from common.text.spreadsheets import format_lines
from media import selectors as of_media
from moderation import selectors as of_moderation
from moderation.models import Action, Case
from notifications import own_data as of_notifications
from notifications.models import AcceptedSender
from operations.declaring import operations_of
from tests.support.factories import PASSWORD, FollowFactory, TweetFactory
from tests.support.features.groups import make_group
from tests.support.features.jobs import export, make_export, run_jobs, start_export
from tests.support.features.push import ENDPOINT, Device
from tests.support.features.uploads import make_image, post_image, tiny_image
from tests.support.fixture_types import Rates, SignIn
from tests.support.visitors.third_party import app_of
from tweets.models import Tweet
from tweets.selectors import own_data as of_tweets

MARKUP = '"><u>x'


@pytest.fixture
def owner(alice: User, sign_in: SignIn) -> APIClient:
    return sign_in(alice)


def lines(archive: ZipFile, part: str) -> list[Any]:
    return [json.loads(line) for line in archive.read(f"{part}.jsonl").splitlines()]


def use_everything(owner: APIClient, alice: User, bob: User, bobs: APIClient) -> None:
    def post(path: str, **body: Any) -> Any:
        answer = owner.post(path, body)
        assert answer.status_code == 200, (path, answer.content)
        return answer.json()

    poll = {"options": [MARKUP, "no"], "hide_totals": True}
    owner.patch("/users/me", {"display_name": MARKUP, "bio": MARKUP})
    own = post_image(owner, make_image(alice.id, alt=MARKUP), content_warning=MARKUP)["id"]
    owner.patch(f"/tweet/{own}", {"content": MARKUP})
    post(f"/tweet/{own}/pin")
    post("/tweet", content="well?", poll=poll)
    post("/tweet", content="@bob psst", visibility="mentioned")
    post_image(bobs, make_image(bob.id, alt=MARKUP), content=MARKUP, recipient_ids=[str(alice.id)])
    owner.patch(f"/users/me/conversations/{chat_id_of([alice.id, bob.id])}", {"muted": True})
    post("/users/me/drafts", parts=[{"content": MARKUP, "poll": poll}])
    tomorrow = (timezone.now() + timedelta(days=1)).isoformat()
    post("/users/me/scheduled", parts=[{"content": "later"}], scheduled_at=tomorrow)
    other = bobs.post("/tweet", {"content": "words of bob", "poll": poll}).json()["tweet"]["id"]
    for action in ("like", "repost", "bookmark", "mute"):
        post(f"/tweet/{other}/{action}")
    post(f"/tweet/{other}/vote", choices=[1])
    FollowFactory.create(following=alice, follower__username="dave", follower__locked=True)
    for path in ("bob/follow", "bob/mute", "carol/block", "dave/follow"):
        post(f"/users/{path}")
    post("/users/bob/note", note=MARKUP)
    post("/tags/snow/follow")
    post("/reports", username="bob", reason="spam", text=MARKUP, tweet_ids=[other])
    case = Case.objects.create(id=alice.id, username="alice")
    Action.objects.create(id=1, case=case, moderator="the boss", kind="warn", answer=MARKUP)
    post("/users/me/filters", phrase=MARKUP)
    make_group(alice)
    list_id = post("/users/me/lists", name="=1<u>")["list"]["id"]
    post(f"/lists/{list_id}/members/bob")
    app = app_of(alice)
    app.post("featured_tags", name="snow")
    app.post("/api/v2/filters", title=MARKUP, context=["home"])
    app.patch("accounts/update_credentials", source={"language": "de"})
    app_of(alice, "push").post("push/subscription", subscription=Device(ENDPOINT).subscription)
    app.patch("/api/v2/notifications/policy", for_limited_accounts="filter")
    AcceptedSender.objects.create(user_id=alice.id, actor_id=bob.id)
    owner.put("/users/me/auto-deletion", {"after_days": 7, "password": PASSWORD})
    owner.put("/users/me/notifications/mail", {"mentions": True, "messages": False})


@pytest.mark.core
def test_it_has_everything_as_text_and_nothing_of_others(
    owner: APIClient, alice: User, bob: User, carol: User, sign_in: SignIn, settings: Any
) -> None:
    settings.SITE_URL = "https://blog.example"
    use_everything(owner, alice, bob, sign_in(bob))

    archive = export(owner)

    assert [part.name for part in list_sections() if not lines(archive, part.name)] == []
    edited, asking = lines(archive, "tweets")
    assert (edited["content"], edited["versions"][0]["content"]) == (MARKUP, "look")
    assert archive.read(edited["media"][0]["path"]) == tiny_image()
    assert asking["poll"] == owner.get(f"/tweet/{asking['id']}").json()["tweet"]["poll"]
    assert archive.read("blocked_accounts.csv") == b"carol@blog.example\n"
    assert archive.read("following_accounts.csv").endswith(b"\nbob@blog.example,true,false,\n")
    assert archive.read("lists.csv") == b"'=1<u>,bob@blog.example\n"
    everything = b"".join(map(archive.read, archive.namelist())).decode(errors="replace")
    for secret in (alice.password, bob.email, "words of bob", "files/", "the boss"):
        assert secret not in everything
    for name in (name for name in archive.namelist() if name.endswith(".html")):
        page = archive.read(name).decode()
        assert "<u>" not in page
        for link in re.findall(r'(?:href|src)="(?!https:)(.*?)"', page):
            assert normpath(join(dirname(name), link)) in archive.namelist()
    of_carol = export(sign_in(carol))
    assert [part.name for part in list_sections() if lines(of_carol, part.name)] == []


def test_each_text_of_a_user_sets_its_own_direction(
    owner: APIClient, alice: User, bob: User, carol: User, sign_in: SignIn
) -> None:
    """The first letter of an element decides its direction, so no label may precede the text."""
    use_everything(owner, alice, bob, sign_in(bob))

    archive = export(owner)

    pages = [archive.read(name) for name in archive.namelist() if name.endswith(".html")]
    elements = [element for page in pages for element in LexborHTMLParser(page).css("body *")]
    texts = {
        (element.text(), element.tag == "bdi" or element.attributes.get("dir") == "auto")
        for element in elements
        if MARKUP in element.text(deep=False)
    }
    assert texts == {(MARKUP, True)}


def test_it_asks_for_every_part_that_a_service_has() -> None:
    offered = {
        *of_accounts.OWN_DATA,
        *of_tweets.OWN_DATA,
        *of_media.OWN_DATA,
        *of_moderation.OWN_DATA,
        *of_notifications.OWN_DATA,
    }
    assert offered == {"profile", *(part.name for part in SECTIONS)}


def test_many_tweets_are_in_order_on_several_pages(
    owner: APIClient, alice: User, django_assert_max_num_queries: Any
) -> None:
    tweets = Tweet.objects.bulk_create(TweetFactory.build_batch(201, user_id=alice.id))
    with django_assert_max_num_queries(120):
        archive = export(owner)
    assert [int(one["id"]) for one in lines(archive, "tweets")] == [one.id for one in tweets]
    assert b'href="tweets-2.html"' in archive.read("pages/tweets-1.html")


def test_a_lost_picture_does_not_fail_it(owner: APIClient, alice: User) -> None:
    default_storage.delete(make_image(alice.id).file_key)
    assert lines(export(owner), "media")[0]["missing"]


@pytest.mark.parametrize("text", ["=1+1", "+1", "-1", "@SUM(1)", " =1", "a;=1", 'a;"=1'])
def test_a_spreadsheet_finds_no_formula(text: str) -> None:
    written = format_lines([[text, "bob"]]).decode()
    for delimiter in ",;":
        [cells] = csv.reader([written], delimiter=delimiter)
        assert not any(cell.strip(' "').startswith(tuple("=+-@")) for cell in cells)


def test_apps_of_others_get_no_scope_for_it() -> None:
    assert {one.options.get("scope") for one in operations_of("archives")} == {None}


@pytest.mark.core
def test_wrong_passwords_are_refused_and_limited(owner: APIClient, rates: Rates) -> None:
    rates(guess="2/hour")
    assert [start_export(owner, "wrong").status_code for _ in range(3)] == [403, 403, 429]
    assert not Job.objects.exists()


def test_the_link_expires_before_the_worker_prunes_it(owner: APIClient, alice: User) -> None:
    make_export(alice.id)
    Job.objects.update(expires_at=timezone.now())
    assert owner.get("/users/me/export").status_code == 404
    pruning.prune_jobs()
    assert (Job.objects.count(), files.list_job_ids()) == (0, [])


@pytest.mark.parametrize("storage", ["db", pytest.param("s3", marks=pytest.mark.long)])
def test_a_download_resumes_across_chunks(
    owner: APIClient, alice: User, storage: str, request: Any
) -> None:
    request.getfixturevalue(storage)
    content, start = os.urandom(2 * files.CHUNK_BYTES), files.CHUNK_BYTES - 5
    make_export(alice.id, content)
    answer = owner.get("/users/me/export", headers={"Range": f"bytes={start}-"})
    assert (answer.status_code, answer["Cache-Control"]) == (206, "no-store")
    assert answer.getvalue() == content[start:]


@pytest.mark.long
def test_memory_stays_flat_with_200_megabytes(owner: APIClient, alice: User) -> None:
    export(owner)  # loads the modules
    with default_storage.open(make_image(alice.id).file_key, "wb") as file:
        file.writelines(os.urandom(MEGABYTE) for _ in range(200))
    start_export(owner)

    tracemalloc.start()
    try:
        run_jobs()
        size = sum(map(len, owner.get("/users/me/export").streaming_content))
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert size > 200 * MEGABYTE
    assert peak < 12 * MEGABYTE
