"""The last release, which knows no `shows_voters`, meets polls on the same database and cache."""

from pathlib import Path

import pytest

from accounts.models import User
from tests.formats.released_code import run_released
from tests.support.features.polls import ask, read_poll, read_voters, vote
from tests.support.features.timelines import Person

pytestmark = [pytest.mark.real, pytest.mark.long, pytest.mark.django_db(transaction=True)]

# Reads a poll that the new code has cached, caches one, votes in one, and checks a new poll.
_STEPS = """
import json
from hydration.read import load
from tweets import services
from tweets.serializers.tweets import PostBody

polls = [json.loads(load([id], viewer_id={author})[0].json)["poll"] for id in ({read}, {cached})]
services.vote(tweet_id={voted}, user_id={voter}, choices=[1])
body = PostBody(data={{"content": "?", "poll": {{"options": ["a", "b"], "shows_voters": True}}}})
print(json.dumps([polls[0]["choices"], len(polls[0]["options"]), body.is_valid()]))
"""


def test_the_last_release_hides_no_warning_and_names_no_voter(
    alice: User, bob: User, empty_redis: None, tmp_path: Path
) -> None:
    author, voter = Person(alice), Person(bob)
    read, cached, voted = (
        ask(author, options=list("abcdefghij"), shows_voters=True) for _ in range(3)
    )
    vote(author, read, 9)
    read_poll(author, read)
    code = _STEPS.format(author=alice.id, voter=bob.id, read=read, cached=cached, voted=voted)

    choices, num_options, accepts_flag = run_released(tmp_path, code)

    assert (choices, num_options, accepts_flag) == ([9], 10, False)
    assert read_poll(voter, cached)["shows_voters"]
    assert read_voters(voter, read) == {"alice": [9]}
    # The old code took this vote without a warning, so the poll has become secret.
    assert author.client.get(f"/tweet/{voted}/voters").status_code == 404
