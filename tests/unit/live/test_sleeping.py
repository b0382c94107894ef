"""A hub without work sleeps, and each kind of work wakes it."""

import threading
from collections.abc import Iterator
from contextlib import closing

import pytest

from accounts import services
from accounts.models import User
from common import lifecycle
from common.http import revocation
from common.live import counting, keys, wakeups
from common.live.log import EDITED, HOME, TWEET, Record, append
from common.redis.client import redis_client
from deploy.local.conditions import wait_until
from live import pacing, reader
from live.hub import _hubs
from tests.support.features.live import Client, Closed, LiveProcess
from tests.support.features.timelines import Person


@pytest.fixture
def only_wakeups(monkeypatch: pytest.MonkeyPatch) -> None:
    """Turns off the poll that makes up for a lost wake-up."""
    monkeypatch.setattr(pacing, "QUIET_SECONDS", 3600)


@pytest.fixture
def stopping() -> Iterator[None]:
    yield
    lifecycle.mark_stopping(False)


def wait_until_asleep(process: LiveProcess) -> None:
    wait_until(lambda: not _hubs[process.loop]._pacer._is_woken.is_set())


def read_close_code(client: Client) -> int | None:
    with pytest.raises(Closed) as closed:
        client.next(10)  # a ping would begin the wait again
    return closed.value.code


@pytest.mark.usefixtures("only_wakeups")
def test_an_ended_session_wakes_the_hub(process: LiveProcess, alice: User) -> None:
    client = Client(process, alice)
    client.next()
    wait_until_asleep(process)

    services.set_password(user_id=alice.id, new_password="pass1234")

    assert read_close_code(client) == 4401


def test_a_session_ends_although_its_wakeup_was_lost(process: LiveProcess, alice: User) -> None:
    client = Client(process, alice)
    client.next()
    wait_until_asleep(process)

    member = revocation.user_member(alice.id)
    redis_client().zadd(revocation.KEY, {member: revocation.expiry().timestamp()})

    assert read_close_code(client) == 4401


@pytest.mark.usefixtures("only_wakeups", "stopping")
def test_a_stopping_server_wakes_the_hub(process: LiveProcess, alice: User) -> None:
    client = Client(process, alice)
    client.next()
    wait_until_asleep(process)

    lifecycle.mark_stopping()

    assert read_close_code(client) == 1012


@pytest.mark.usefixtures("only_wakeups")
def test_a_changed_count_wakes_the_hub(process: LiveProcess, bob: User, writer: Person) -> None:
    tweet_id = writer.post()
    client = Client(process, bob, watch=[tweet_id])
    assert [client.next()["event"] for _ in range(2)] == ["subscribed", "counts"]
    wait_until_asleep(process)

    counting.note_changed([tweet_id])

    assert client.next(10)["event"] == "counts"


@pytest.mark.usefixtures("only_wakeups")
def test_a_held_edit_wakes_the_hub(process: LiveProcess, bob: User, writer: Person) -> None:
    edit = Record(event=EDITED, subject_id=writer.post(), topics=(HOME,))
    client = Client(process, bob)
    client.next()
    wait_until_asleep(process)

    for _ in range(2):
        append([edit])

        assert client.next(10)["event"] == EDITED


@pytest.mark.usefixtures("only_wakeups")
def test_a_sleeping_hub_pings(
    process: LiveProcess, alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("live.hub.PING_SECONDS", 4)
    client = Client(process, alice)
    client.next()
    wait_until_asleep(process)

    assert '"event":"ping"' in client._connection.receive()["text"]


def test_a_repeated_revocation_is_no_wakeup() -> None:
    expiries = {revocation.user_member(7): revocation.expiry()}
    revocation.write(expiries)
    [wakeup] = redis_client().xrange(keys.WAKEUPS)

    revocation.write(expiries)

    assert redis_client().xrange(keys.WAKEUPS) == [wakeup]


def test_the_reader_yields_nothing_between_a_wakeup_and_a_record(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(reader, "_BLOCK_MS", 1)
    record = Record(event=TWEET, subject_id=7, topics=(HOME,))
    with closing(reader.tail(threading.Event())) as batches:
        next(batches)
        wakeups.send()
        assert next(batches).wakeup

        threading.Timer(0.3, append, [[record]]).start()  # many reads end without a record

        assert [record for _, record in next(batches).records] == [record]
