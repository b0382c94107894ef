"""Messages that a client should not send."""

import json

import pytest

from accounts.models import User
from common.http import throttling
from tests.support.features.live import Client, Closed, LiveProcess
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("{", "bad_request"),
        ("[]", "bad_request"),
        ('{"subscribe": "home"}', "bad_request"),
        ('{"unknown": 1}', "bad_request"),
        ('{"subscribe": ["everything"]}', "invalid"),
        ('{"subscribe": ["tweet:7"]}', "not_found"),
        ('{"resume": {"a": 1}}', "bad_request"),
        (json.dumps({"subscribe": [f"tag:t{n}" for n in range(101)]}), "invalid"),
        (json.dumps({"watch": [str(n) for n in range(101)]}), "invalid"),
        ("[" * 10_000, "bad_request"),
    ],
)
def test_a_bad_message_is_answered_and_changes_nothing(
    process: LiveProcess, alice: User, text: str, code: str
) -> None:
    client = Client(process, alice)
    client.next()

    client.say_text(text)

    event = client.next()
    assert (event["event"], event["data"]["code"]) == ("error", code)
    client.say(subscribe=["public"])
    assert client.next()["to"] == ["home", "notifications", "public"]


@pytest.mark.parametrize(
    "text", ["x" * 1024 * 1024, json.dumps({"subscribe": [f"tag:t{n}" for n in range(10_000)]})]
)
def test_a_huge_message_ends_the_connection(process: LiveProcess, alice: User, text: str) -> None:
    client = Client(process, alice)
    client.next()

    client.say_text(text)

    with pytest.raises(Closed) as closed:
        client.next()
    assert closed.value.code == 1009


def test_messages_count_as_reads(process: LiveProcess, alice: User, rates: object) -> None:
    assert callable(rates)
    rates(read="2/hour")
    client = Client(process, alice)  # says one thing
    assert client.next()["event"] == "subscribed"
    client.say(subscribe=["public"])

    event = client.next()

    assert (event["event"], event["data"]["code"]) == ("error", "too_many_requests")
    throttling.local_tokens.reset()


def test_a_late_wish_to_resume_leads_to_a_reset(process: LiveProcess, alice: User) -> None:
    """Later events were sent already."""
    client = Client(process, alice)
    last_id = client.next()["id"]

    client.say(resume=last_id)

    assert client.next()["event"] == "reset"


def test_a_late_first_message_subscribes(
    process: LiveProcess, writer: Person, drain: Drain
) -> None:
    tweet_id = writer.post()
    client = Client(process, User.objects.get(id=writer.id), says_nothing=True)
    last_id = client.next()["id"]

    client.say(subscribe=["tag:snow"], unsubscribe=["home"], watch=[str(tweet_id)], resume=last_id)

    events = [client.next() for _ in range(3)]
    assert {event["event"] for event in events} == {"subscribed", "reset", "counts"}
    tagged = writer.post("#snow")
    drain()
    assert client.next()["data"]["id"] == str(tagged)


def test_an_error_comes_first_if_the_first_message_is_bad(
    process: LiveProcess, alice: User
) -> None:
    """So a client that connects again still resumes from where it was."""
    client = Client(process, alice, says_nothing=True)

    client.say(subscribe=["everything"])

    assert [client.next()["event"] for _ in range(2)] == ["error", "subscribed"]


def test_a_client_that_says_nothing_gets_events_soon(process: LiveProcess, alice: User) -> None:
    client = Client(process, alice, says_nothing=True)
    assert client.next()["to"] == ["home", "notifications"]
