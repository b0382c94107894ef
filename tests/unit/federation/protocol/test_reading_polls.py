"""A `Question` becomes a poll if it fits, and stays text otherwise."""

import pytest

from federation.errors import Dropped
from federation.protocol.posts import read_post
from grpc_services.clients import polls
from tests.support.features.questions import options_of
from tests.unit.federation.protocol.test_reading_posts import NOTE, URL

PAST, FUTURE = "2020-01-01T00:00:00Z", "2999-01-01T00:00:00Z"
QUESTION = NOTE | {"type": "Question", "endTime": FUTURE, "oneOf": options_of({"a": 1, "b": 2})}


def read(**properties):
    return polls.load(read_post(QUESTION | properties).poll)


def named(*names):
    return {"oneOf": [{"name": name} for name in names]}


@pytest.mark.parametrize(
    "properties",
    [
        {"endTime": None, "closed": "soon"},
        {"endTime": "soon"},
        {"endTime": "9999-12-31T23:59:59-23:00"},
        {"type": "Note"},
        named("a"),
        named(*"abcdefghijk"),
        named("a", "a"),
        named("a", " a"),
        named("a", ""),
        named("a", None),
        named("a", "\u200b"),
        named("a", "b" * 201),
    ],
)
def test_a_question_that_does_not_fit_stays_text(properties):
    post = read_post(QUESTION | properties)

    assert (post.poll, post.text.startswith(f"hi\n\nPoll: {URL}\n- a")) == ("", True)


def test_the_largest_poll_has_no_lines_of_text():
    names = tuple(letter * 200 for letter in "abcdefghij")

    post = read_post(QUESTION | named(*names))

    assert (polls.load(post.poll).options, post.text) == (names, "hi")


@pytest.mark.parametrize("count", [None, -1, "3", 1.5, True, 10**10, {}])
def test_an_invalid_number_counts_as_zero(count):
    poll = read(oneOf=options_of({"a": count, "b": 2}), votersCount=count)

    assert (poll.votes, poll.num_voters) == ((0, 2), 2)


@pytest.mark.parametrize(("count", "num_voters"), [(None, 7), (5, 5), (1, 4)])
def test_the_voters_are_at_least_those_of_one_option(count, num_voters):
    poll = read(oneOf=None, anyOf=options_of({"a": 3, "b": 4}), votersCount=count)

    assert (poll.multiple, poll.num_voters) == (True, num_voters)


@pytest.mark.parametrize(
    ("properties", "ended"),
    [
        ({}, False),
        ({"closed": False}, False),
        ({"closed": True}, True),
        ({"closed": PAST}, True),
        ({"closed": PAST, "endTime": None}, True),
        ({"closed": FUTURE, "endTime": None}, False),
    ],
)
def test_closed_is_a_flag_or_a_time(properties, ended):
    assert read(**properties).ended is ended


def test_a_vote_is_no_post_but_a_reply_with_a_title_is():
    vote = NOTE | {"name": "a", "content": None, "inReplyTo": "https://b.example/2"}

    with pytest.raises(Dropped, match="stray_vote"):
        read_post(vote)
    assert read_post(vote | {"content": "b"}).text == "a\n\nb"
    assert read_post(vote | {"attachment": {"url": "https://b.example/a.png"}}).text == "a"
