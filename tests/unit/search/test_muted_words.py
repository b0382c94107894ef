"""Muted words in results that only the index can show."""

from collections.abc import Callable

import pytest

from accounts.models import User
from accounts.services import create_filter
from tests.support.features.search import Write, document
from tests.support.features.timelines import Person

pytestmark = pytest.mark.embedded


def test_muted_words_apply_while_tweets_is_down(
    alice: User, bob: User, write: Write, take_down: Callable[[str], None]
) -> None:
    create_filter(user_id=bob.id, phrase="melts")
    create_filter(user_id=bob.id, phrase="falls", action="warn")
    write(document(1, "snow melts", user_id=alice.id), document(2, "snow falls", user_id=alice.id))
    take_down("tweets")

    [result] = Person(bob).client.get("/search?q=snow").json()["results"]

    assert (result["content"], result["filtered"]) == ("snow falls", ["falls"])
