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
from tests.support.features.polls import ask, read_poll, read_voters, vote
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
# Reads a poll that the new code has cached, caches one, votes in one, and checks a new poll.
_STEPS_OF_POLLS = """
import json
from hydration.read import load
from tweets import services
from tweets.serializers.tweets import PostBody

polls = [json.loads(load([id], viewer_id={author})[0].json)["poll"] for id in ({read}, {cached})]
services.vote(tweet_id={voted}, user_id={voter}, choices=[1])
body = PostBody(data={{"content": "?", "poll": {{"options": ["a", "b"], "shows_voters": True}}}})
print(json.dumps([polls[0]["choices"], len(polls[0]["options"]), body.is_valid()]))
"""


def test_the_code_of_format_5_hides_no_warning_and_names_no_voter(
    alice: User, bob: User, empty_redis: None, tmp_path: Path
) -> None:
    """That code does not know `shows_voters`, and its cached polls outlast the next upgrade."""
    author, voter = Person(alice), Person(bob)
    read, cached, voted = (
        ask(author, options=list("abcdefghij"), shows_voters=True) for _ in range(3)
    )
    vote(author, read, 9)
    read_poll(author, read)
    code = _STEPS_OF_POLLS.format(
        author=alice.id, voter=bob.id, read=read, cached=cached, voted=voted
    )

    choices, num_options, accepts_flag = run_released(tmp_path, code, commit=COMMITS[5])

    assert (choices, num_options, accepts_flag) == ([9], 10, False)
    assert read_poll(voter, cached)["shows_voters"]
    assert read_voters(voter, read) == {"alice": [9]}
    # The old code took this vote without a warning, so the poll has become secret.
    assert author.client.get(f"/tweet/{voted}/voters").status_code == 404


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
    message, draft, code = write_messages(*people, drafts_module="tweets.services.drafts")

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
