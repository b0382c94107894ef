"""Conversations on the home page, without scripts."""

import re

import pytest

from accounts.models import User
from common.http.pagination import DEFAULT_LIMIT
from tests.support.features.timelines import Person
from tests.unit.web.conftest import Visit

pytestmark = pytest.mark.django_db(transaction=True)


def tweets_of(html: str) -> list[int]:
    return [int(id) for id in re.findall(r'data-id="(\d+)"', html)]


def test_a_reply_names_whom_it_answers_if_an_earlier_page_had_the_parent(
    alice: User, bob: User, visit: Visit
) -> None:
    writer, reader = Person(alice), Person(bob)
    reader.follow(writer)
    question = reader.post()
    early = writer.reply(question)
    for _ in range(DEFAULT_LIMIT):
        writer.post()
    late = writer.reply(question)
    client = visit(bob)

    first = client.get("/home").content.decode()
    [older] = re.findall(r'class="next" href="([^"]+)"', first)
    second = client.get(older).content.decode()

    assert tweets_of(first)[:2] == [question, late]
    assert tweets_of(second)[1:] == [early]
    assert [f"Reply to @{bob.username}" in html for html in (first, second)] == [False, True]
