"""The code of format 3 runs on the same database and cache, and adds no reader to a message."""

import json
import subprocess
import sys
from datetime import timedelta
from pathlib import Path

import pytest
from django.conf import settings

from accounts.models import User
from tests.support.commands import ROOT
from tests.support.drafts import DRAFTS, make_due, save, schedule
from tests.support.messages import ids_of, readers, send
from tests.support.programs import environment_with, need_commit
from tests.support.timelines import Person
from tweets.models import ChatTweet, Draft, Tweet
from tweets.services import backfill

pytestmark = [pytest.mark.real, pytest.mark.long, pytest.mark.django_db(transaction=True)]

FORMAT_3 = "ccb0bc92"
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


def run_old_code(folder: Path, code: str) -> object:
    need_commit(FORMAT_3)
    archive = subprocess.run(
        ["git", "archive", FORMAT_3], cwd=ROOT, capture_output=True, check=True
    )
    subprocess.run(["tar", "-xf", "-"], input=archive.stdout, cwd=folder, check=True)
    environment = {
        "PATH": environment_with()["PATH"],
        "DATA_DIR": str(folder / "var"),
        "DATABASE_URL": settings.DATABASE_URL,
        "REDIS_URL": settings.REDIS_URL,
    }
    command = [sys.executable, "manage.py", "shell", "-c", code]
    ended = subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, check=False
    )
    assert ended.returncode == 0, ended.stderr
    return json.loads(ended.stdout.splitlines()[-1])


def test_old_code_may_fail_but_adds_no_reader(
    alice: User,
    bob: User,
    carol: User,
    empty_redis: None,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    author, reader, stranger = people = [Person(alice), Person(bob), Person(carol)]
    message = send(author, "@carol one", reader)
    draft = save(author.client, "@carol saved", recipient_ids=ids_of(reader))
    schedule(author.client, "@carol scheduled", recipient_ids=ids_of(reader))
    make_due()

    code = _STEPS.format(message=message, author=author.id, draft=draft["id"], stranger=stranger.id)
    ends = run_old_code(tmp_path, code)

    assert ends == ["IntegrityError", "done", "IntegrityError", "done", "done", [False]]
    assert (Tweet.objects.count(), Draft.objects.count(), ChatTweet.objects.count()) == (1, 2, 0)
    assert readers(message, people) == ["alice", "bob"]
    [cached] = reader.client.get(f"/tweets?ids={message}").json()["tweets"]
    assert (cached["content"], cached["recipient_ids"]) == ("three", ids_of(reader))

    monkeypatch.setattr(backfill, "VISIBLE", timedelta(0))
    backfill.complete_old_tweets()
    [chat] = reader.client.get("/users/me/conversations").json()["conversations"]
    assert chat["last_tweet"]["id"] == str(message)
    [posted] = author.client.post(f"{DRAFTS}/{draft['id']}/publish").json()["tweets"]
    assert readers(posted["id"], people) == ["alice", "bob"]
