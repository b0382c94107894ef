"""The code of earlier releases runs on the same database and cache, as during an upgrade."""

import json
import re
import shutil
import subprocess
import sys
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from django.conf import settings
from django.core.management import call_command
from django.db import connections
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts.models import User
from common.database.transactions import alias
from media.models import Media
from media.services import claims
from notifications.expected import Key
from notifications.services import refresh
from tests.formats.stored import COMMITS, LAST_RELEASE
from tests.support.commands import ROOT
from tests.support.factories import PASSWORD
from tests.support.features.drafts import DRAFTS, make_due, save, schedule
from tests.support.features.factors import client_of
from tests.support.features.link_previews import LinkedSite, linked_site  # noqa: F401 fixture
from tests.support.features.messages import ids_of, readers, send
from tests.support.features.moderation import CaseAdminClient, actions_against, make_moderator
from tests.support.features.sessions import log_in
from tests.support.features.timelines import Person
from tests.support.features.uploads import loads, make_image
from tests.support.fixture_types import Drain
from tests.support.plugins.programs import environment_with, need_commit
from tests.support.visitors.third_party import AppClient, app_of
from tweets.models import ChatTweet, Draft, Tweet
from tweets.services import backfill

pytestmark = [pytest.mark.real, pytest.mark.long, pytest.mark.django_db(transaction=True)]

# Prints how each step ended.
_STEPS = """
import json
from hydration.read import load
from tweets import services
from tweets.services import drafts, scheduling

def attempt(step, **arguments):
    try:
        step(**arguments)
    except Exception as error:
        return type(error).__name__
    return "done"

print(json.dumps([
    attempt(services.edit_tweet, tweet_id={message}, user_id={author}, content="@carol two"),
    attempt(services.edit_tweet, tweet_id={message}, user_id={author}, content="three"),
    attempt(drafts.post_draft, draft_id={draft}, user_id={author}),
    attempt(scheduling.post_due_drafts),
    attempt(services.file_in_chats, tweet_ids=[{message}]),
    [one.is_visible for one in load([{message}], viewer_id={stranger})],
]))
"""
# Uses a token of the new code on Mastodon's API, and issues one for it.
_STEPS_OF_AN_APP = """
import json
from django.test import Client
from accounts import services
from accounts.models import App, User

app = Client(headers={{"host": "localhost", "authorization": "Bearer {token}"}})
read = app.get("/api/v1/statuses/{tweet}").json()
reply = app.post("/api/v1/statuses", {{"status": "from old code", "in_reply_to_id": read["id"]}})
user = User.objects.get(id={user})
token = services.create_grant(app=App.objects.get(), user=user, scope="read")
print(json.dumps([read["content"], reply.json()["id"], token]))
"""
# Writes a notification, and refreshes, lists and audits those of the new code.
_STEPS_OF_NOTIFICATIONS = """
import json
from notifications import audit, selectors, services
from notifications.expected import Key

services.refresh([Key({user}, "mention", {tweet}, {author})])
services.refresh_caused({stranger})
wrong = [problem for keys in audit.iter_stored() for problem in audit.find_wrong(keys).values()]
listed = [item.actor_ids[0] for item in selectors.list_items({user}, limit=10)]
print(json.dumps([listed, wrong, audit.find_miscounted([{user}])]))
"""
_PAGE_OF_DECISIONS = """
from django.test import Client

browser = Client(headers={{"host": "localhost"}})
browser.post("/login", {{"email": "{email}", "password": "{password}"}})
print(browser.get("/settings/moderation").status_code)
"""
# Lets two days pass for the worker, repairs, and lets them pass again. Prints the audit's findings.
_PRUNING = """
import json
from datetime import timedelta
from django.utils import timezone
from media.models import Media
from media.services import claims, pruning
from upkeep.auditing import media as audit

findings, then = [], timezone.now() - timedelta(days=2)
for _ in range(3):
    Media.objects.exclude(unused_since=None).update(unused_since=then)
    Media.objects.exclude(claimed_at=None).update(claimed_at=then)
    claims.confirm_claims()
    pruning.prune_media()
    found = [finding for checked in audit.find() for finding in checked.findings]
    audit.repair(found)
    findings += [finding.problem for finding in found]
print(json.dumps(findings))
"""
_DELETING = """
from tweets import services

services.delete_tweet(tweet_id={tweet}, user_id={author})
print("null")
"""
# Sends one request to the API, and prints the response's body.
_POSTING = """
from django.test import Client

response = Client(headers={{"host": "localhost"}}).post("{path}", {body}, "application/json")
assert response.status_code < 300, response.content
print(response.content.decode() or "null")
"""


@pytest.fixture(autouse=True)
def _own_storage(settings: Settings, tmp_path: Path) -> None:
    """The old audit would find the files of other tests."""
    settings.MEDIA_ROOT = tmp_path / "test_media"


def unpack_code(commit: str, folder: Path) -> None:
    need_commit(commit)
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True)
    subprocess.run(["tar", "-xf", "-"], input=archive.stdout, cwd=folder, check=True)


def run_old_code(commit: str, folder: Path, code: str) -> Any:
    unpack_code(commit, folder)
    (folder / "var").mkdir(exist_ok=True)
    # Both versions of a site sign their tokens with the same keys.
    shutil.copy(settings.DATA_DIR / "test_keys.json", folder / "var/keys.json")
    environment = {
        "PATH": environment_with()["PATH"],
        "DATA_DIR": str(folder / "var"),
        "DATABASE_URL": settings.DATABASE_URL,
        "REDIS_URL": settings.REDIS_URL,
        "MEDIA_DIR": str(settings.MEDIA_ROOT),
    }
    command = [sys.executable, "manage.py", "shell", "-c", code]
    ended = subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, check=False
    )
    assert ended.returncode == 0, ended.stderr
    return json.loads(ended.stdout.splitlines()[-1])


def list_sessions(client: APIClient) -> Any:
    return client.get("/users/me/sessions").json()["sessions"]


def write_messages(author: Person, reader: Person, stranger: Person) -> tuple[int, str, str]:
    """Returns the ids of a message and of a draft, and the code that changes them."""
    message = send(author, "@carol one", reader)
    draft = save(author.client, "@carol saved", recipient_ids=ids_of(reader))["id"]
    schedule(author.client, "@carol scheduled", recipient_ids=ids_of(reader))
    make_due()
    code = _STEPS.format(message=message, author=author.id, draft=draft, stranger=stranger.id)
    return message, draft, code


def test_the_last_release_changes_messages_and_adds_no_reader(
    alice: User, bob: User, carol: User, empty_redis: None, tmp_path: Path
) -> None:
    _, reader, _ = people = [Person(alice), Person(bob), Person(carol)]
    message, _, code = write_messages(*people)

    ends = run_old_code(LAST_RELEASE, tmp_path, code)

    assert ends == ["done", "done", "done", "done", "done", [False]]
    assert (Tweet.objects.count(), Draft.objects.count()) == (3, 0)
    for id in Tweet.objects.values_list("id", flat=True):
        assert readers(id, people) == ["alice", "bob"]
    [cached] = reader.client.get(f"/tweets?ids={message}").json()["tweets"]
    assert (cached["content"], cached["recipient_ids"]) == ("three", ids_of(reader))
    [chat] = reader.client.get("/users/me/conversations").json()["conversations"]
    assert chat["id"] == cached["conversation_id"]


def test_the_last_release_shares_tokens_and_tweets_with_this_code(
    alice: User, bob: User, empty_redis: None, tmp_path: Path
) -> None:
    tweet = Person(alice).post("from new code")
    code = _STEPS_OF_AN_APP.format(token=app_of(bob).token, tweet=tweet, user=alice.id)

    content, reply_id, alices_token = run_old_code(LAST_RELEASE, tmp_path, code)

    assert content == "<p>from new code</p>"
    reply = AppClient(alices_token).get(f"statuses/{reply_id}")
    assert (reply["content"], reply["account"]["username"]) == ("<p>from old code</p>", "bob")


def test_a_session_of_the_last_release_is_listed_after_a_refresh_and_can_be_ended(
    alice: User, empty_redis: None, tmp_path: Path
) -> None:
    laptop = client_of(log_in(APIClient(), alice.email).json())
    code = _POSTING.format(path="/users/login", body={"email": alice.email, "password": PASSWORD})
    phone = run_old_code(LAST_RELEASE, tmp_path, code)
    assert len(list_sessions(laptop)) == 1

    phone = APIClient().post("/users/refresh", {"refresh": phone["refresh"]}).json()

    listed, own = list_sessions(laptop)
    assert (listed["method"], listed["current"]) == ("unknown", False)
    laptop.delete(f"/users/me/sessions/{listed['id']}")
    assert list_sessions(laptop) == [own]
    assert APIClient().post("/users/refresh", {"refresh": phone["refresh"]}).status_code == 401


def test_a_log_out_at_the_last_release_removes_the_session_from_the_list(
    alice: User, empty_redis: None, tmp_path: Path
) -> None:
    laptop = client_of(log_in(APIClient(), alice.email).json())
    phone = log_in(APIClient(), alice.email).json()
    _, own = list_sessions(laptop)

    code = _POSTING.format(path="/users/logout", body={"refresh": phone["refresh"]})
    run_old_code(LAST_RELEASE, tmp_path, code)

    assert list_sessions(laptop) == [own]


def test_the_last_release_keeps_the_pictures_of_earlier_versions(
    alice: User, empty_redis: None, drain: Drain, tmp_path: Path
) -> None:
    """No worker of this code runs before the old code does."""
    author = Person(alice)
    confirmed, claimed, added, _unused = (str(make_image(alice.id).id) for _ in range(4))
    tweet = author.post(media_ids=[confirmed])
    claims.confirm_claims()
    author.edit(tweet, "two", media_ids=[claimed])
    author.edit(tweet, "three", media_ids=[added])

    assert run_old_code(LAST_RELEASE, tmp_path, _PRUNING) == []

    assert {str(media.id) for media in Media.objects.all()} == {confirmed, claimed, added}
    call_command("audit", wait=0, only=["media"])
    versions = author.client.get(f"/tweet/{tweet}/history").json()["versions"]
    urls = [version["media"][0]["url"] for version in versions]
    assert list(map(loads, urls)) == [True, True, True]

    drain()
    run_old_code(LAST_RELEASE, tmp_path, _DELETING.format(tweet=tweet, author=alice.id))
    drain()

    assert list(map(loads, urls)) == [False, False, False]
    assert not Media.objects.filter(unused_since=None).exists()


def test_the_last_release_writes_notifications_and_leaves_held_ones_alone(
    alice: User, bob: User, carol: User, empty_redis: None, tmp_path: Path
) -> None:
    app = app_of(alice)
    app.patch("/api/v2/notifications/policy", for_not_following="filter")
    refresh([Key(alice.id, "mention", Person(carol).post("@alice boo"), carol.id)])
    tweet = Person(bob).post("@alice hi")
    code = _STEPS_OF_NOTIFICATIONS.format(
        user=alice.id, tweet=tweet, author=bob.id, stranger=carol.id
    )

    assert run_old_code(LAST_RELEASE, tmp_path, code) == [[bob.id], [], {}]

    [request] = app.get("notifications/requests")
    app.post(f"notifications/requests/{request['id']}/accept")
    old, held = app.get("notifications")
    assert (old["account"]["acct"], held["account"]["acct"]) == ("bob", "carol")
    assert int(held["id"]) < int(old["id"]) < 2**53


def test_the_guides_statement_lets_the_last_release_show_removed_previews(
    alice: User,
    empty_redis: None,
    linked_site: LinkedSite,  # noqa: F811 fixture
    tmp_path: Path,
) -> None:
    author, desk = Person(alice), CaseAdminClient(make_moderator("mod"), alice.id)
    desk.act("remove", author.post("rude"))
    desk.act("remove_preview", linked_site.post(author))
    decisions = actions_against(author)
    guide = (ROOT / "docs/operations/upgrading.md").read_text()
    [statement] = re.findall(r"`(UPDATE moderation_action [^`]+)`", guide)

    with connections[alias("moderation")].cursor() as cursor:
        cursor.execute(statement)
        code = _PAGE_OF_DECISIONS.format(email=alice.email, password=PASSWORD)
        assert run_old_code(LAST_RELEASE, tmp_path, code) == 200
        cursor.execute(statement.replace("'warn'", "'remove_preview'"))

    assert actions_against(author) == decisions


def test_the_code_of_format_3_may_fail_but_adds_no_reader(
    alice: User,
    bob: User,
    carol: User,
    empty_redis: None,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    author, reader, _ = people = [Person(alice), Person(bob), Person(carol)]
    message, draft, code = write_messages(*people)

    ends = run_old_code(COMMITS[3], tmp_path, code)

    assert ends == ["IntegrityError", "done", "IntegrityError", "done", "done", [False]]
    assert (Tweet.objects.count(), Draft.objects.count(), ChatTweet.objects.count()) == (1, 2, 0)
    assert readers(message, people) == ["alice", "bob"]
    [cached] = reader.client.get(f"/tweets?ids={message}").json()["tweets"]
    assert (cached["content"], cached["recipient_ids"]) == ("three", ids_of(reader))

    monkeypatch.setattr(backfill, "COMMIT_DELAY", timedelta(0))
    backfill.complete_old_tweets()
    [chat] = reader.client.get("/users/me/conversations").json()["conversations"]
    assert chat["last_tweet"]["id"] == str(message)
    [posted] = author.client.post(f"{DRAFTS}/{draft}/publish").json()["tweets"]
    assert readers(posted["id"], people) == ["alice", "bob"]
