"""After a rollback, the code of an earlier format runs on the data that this code wrote."""

import re
from datetime import timedelta
from pathlib import Path

import pytest
from django.db import connections

from accounts.models import User
from common.database.transactions import alias
from tests.formats.changing_messages import write_messages
from tests.formats.released_code import run_released
from tests.formats.stored import COMMITS
from tests.support.commands import ROOT
from tests.support.factories import PASSWORD
from tests.support.features.drafts import DRAFTS
from tests.support.features.link_previews import LinkedSite, linked_site  # noqa: F401 fixture
from tests.support.features.messages import ids_of, readers
from tests.support.features.moderation import CaseAdminClient, actions_against, make_moderator
from tests.support.features.timelines import Person
from tweets.models import ChatTweet, Draft, Tweet
from tweets.services import backfill

pytestmark = [pytest.mark.real, pytest.mark.long, pytest.mark.django_db(transaction=True)]

_PAGE_OF_DECISIONS = """
from django.test import Client

browser = Client(headers={{"host": "localhost"}})
browser.post("/login", {{"email": "{email}", "password": "{password}"}})
print(browser.get("/settings/moderation").status_code)
"""


def test_the_guides_statement_lets_format_4_show_removed_previews(
    alice: User,
    empty_redis: None,
    linked_site: LinkedSite,  # noqa: F811 fixture
    tmp_path: Path,
) -> None:
    author, desk = Person(alice), CaseAdminClient(make_moderator("mod"), alice.id)
    desk.act("remove", author.post("rude"))
    desk.act("remove_preview", linked_site.post(author))
    decisions = actions_against(author)
    guide = (ROOT / "docs/releases/0.5.md").read_text()
    [statement] = re.findall(r"`(UPDATE moderation_action [^`]+)`", guide)

    with connections[alias("moderation")].cursor() as cursor:
        cursor.execute(statement)
        code = _PAGE_OF_DECISIONS.format(email=alice.email, password=PASSWORD)
        assert run_released(tmp_path, code, commit=COMMITS[4]) == 200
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

    ends = run_released(tmp_path, code, commit=COMMITS[3])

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
