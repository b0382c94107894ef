"""A client that returns gets what it missed, once and in order, or is asked to load its pages."""

import asyncio
import threading
from collections.abc import Callable, Iterator

import pytest

from accounts.models import User
from common.live import keys, log, presence
from common.live.log import DELETED, EDITED, HOME, TICK, Record, append
from common.redis.client import redis_client
from deploy.local import claims
from deploy.local.conditions import wait_until
from live import reader
from live.hub import hub
from live.positions import START, parse_event_id
from live.reader import Batch
from live.subscriber import MAX_MISSED, Subscriber
from tests.support.features.live import TIMEOUT_SECONDS, Client, Closed, LiveProcess, live_process
from tests.support.features.timelines import Person, deliver, deliver_again, deliver_all, pending

pytestmark = pytest.mark.usefixtures("follower")


@pytest.fixture
def post(writer: Person) -> Callable[..., list[int]]:
    """Alice's tweets, delivered."""

    def post(*contents: str) -> list[int]:
        ids = [writer.post(content) for content in contents]
        deliver_all()
        return ids

    return post


def tweets(client: Client, count: int) -> list[int]:
    """The next events, which must be tweets."""
    events = [client.next() for _ in range(count)]
    assert {event["event"] for event in events} <= {"tweet"}
    return [int(event["data"]["id"]) for event in events]


@pytest.mark.core
def test_a_dropped_client_gets_what_it_missed(
    process: LiveProcess, transport: str, bob: User, post: Callable[..., list[int]]
) -> None:
    first = Client(process, bob, transport=transport)
    first.next()
    seen = post("one", "two")
    assert tweets(first, 2) == seen
    first.drop()
    missed = post("three", "four")

    second = Client(process, bob, transport=transport, resume=first.last_id)

    assert tweets(second, 2) == missed
    assert second.next()["event"] == "subscribed"
    last = post("five")
    assert tweets(second, 1) == last


def test_an_edit_that_was_held_back_reaches_a_client_that_returns(
    process: LiveProcess, transport: str, bob: User, post: Callable[..., list[int]]
) -> None:
    first = Client(process, bob, transport=transport)
    first.next()
    seen = post("one")
    edit = Record(event=EDITED, subject_id=seen[0], topics=(HOME,))
    assert tweets(first, 1) == seen
    append([edit])
    assert first.next()["event"] == EDITED
    append([edit])
    seen = post("two")
    while first.next()["data"]["id"] != str(seen[0]):
        pass
    first.drop()

    second = Client(process, bob, transport=transport, resume=first.last_id)

    assert second.next()["event"] == EDITED


def test_a_page_misses_nothing_until_its_client_connects(
    process: LiveProcess, bob: User, post: Callable[..., list[int]]
) -> None:
    """Also if it is the first one."""
    position = presence.expect(bob.id)
    missed = post("one")

    client = Client(process, bob, resume=position)

    assert tweets(client, 1) == missed


def test_a_client_resumes_at_a_restarted_process(
    process: LiveProcess, transport: str, bob: User, post: Callable[..., list[int]]
) -> None:
    client = Client(process, bob, transport=transport)
    client.next()
    with live_process() as other:
        missed = post("one", "two")

        returned = Client(other, bob, transport=transport, resume=client.last_id)

        assert tweets(returned, 2) == missed


def test_a_client_that_stops_reading_is_dropped_and_resumes(
    process: LiveProcess,
    bob: User,
    post: Callable[..., list[int]],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("live.consumers.STALLED_SECONDS", 0.05)
    client = Client(process, bob)
    client.next()
    client.stop_reading()
    missed = post("one", "two")

    wait_until(lambda: not redis_client().exists(keys.connections(bob.id)))
    client.read_again()
    with pytest.raises(Closed) as closed:
        client.next()

    assert closed.value.code == 4408
    assert tweets(Client(process, bob, resume=client.last_id), 2) == missed


def test_clients_load_their_pages_when_redis_was_emptied(
    process: LiveProcess, bob: User, post: Callable[..., list[int]]
) -> None:
    connected = Client(process, bob)
    before = connected.next()["id"]
    claims.empty_redis(redis_client())

    reset = connected.next()
    assert (reset["event"], reset["data"]) == ("reset", {})
    returned = Client(process, bob, resume=before)
    assert returned.next()["event"] == "reset"
    for client in (connected, returned):
        assert client.last_id != before


def test_the_first_record_of_an_epoch_follows_its_reset(process: LiveProcess, bob: User) -> None:
    """The server waits for records most of the time, so that is when an epoch begins."""
    client = Client(process, bob)
    client.next()

    for id in range(20):  # an append can also come between two waits
        deleted = Record(event=DELETED, subject_id=id, topics=(HOME,), user_ids=[bob.id])
        log._append([deleted], is_new_epoch=True)

        assert [client.next()["event"] for _ in range(2)] == ["reset", "tweet_deleted"]


def test_a_reset_does_not_overtake_the_events_that_a_client_missed(
    process: LiveProcess, bob: User, post: Callable[..., list[int]]
) -> None:
    """The hub forgets at a reset what it has sent, so the tweet could follow the reset twice."""
    client = Client(process, bob)
    before = parse_event_id(client.next()["id"])
    missed = post("one")
    assert tweets(client, 1) == missed
    emptied = Batch(epoch="another", records=[], floor=START, has_gap=False, is_last=True)

    async def return_while_an_epoch_begins() -> list[str]:
        [connected] = hub()._subscribers
        returned = Subscriber(connected.session, connected.subscriptions)
        await asyncio.gather(hub().join(returned, before), hub()._handle_batch(emptied))
        return [(await returned.next()).name for _ in range(3)]

    names = asyncio.run_coroutine_threadsafe(return_while_an_epoch_begins(), process.loop)

    assert names.result(TIMEOUT_SECONDS) == ["tweet", "subscribed", "reset"]


@pytest.mark.parametrize("id", ["nonsense", "00000000-1-0", ""])
def test_an_unknown_id_leads_to_a_reset(
    process: LiveProcess, transport: str, bob: User, id: str
) -> None:
    assert Client(process, bob, transport=transport, resume=id or "-").next()["event"] == "reset"


def test_a_client_that_was_away_for_too_long_loads_its_pages(
    process: LiveProcess, bob: User
) -> None:
    client = Client(process, bob)
    epoch, ms, _ = client.next()["id"].split("-")
    append([Record(event=TICK, subject_id=0, topics=())])

    returned = Client(process, bob, resume=f"{epoch}-{int(ms or 0) - 301_000}-0")

    assert returned.next()["event"] == "reset"


def test_a_client_that_missed_too_much_loads_its_pages(process: LiveProcess, bob: User) -> None:
    """Else new events would find no room in its queue."""
    connected = Client(process, bob)
    before = connected.next()["id"]
    deleted = [
        Record(event=DELETED, subject_id=id, topics=(HOME,), user_ids=[bob.id])
        for id in range(MAX_MISSED + 1)
    ]
    append(deleted)
    assert {connected.next()["event"] for _ in deleted} == {"tweet_deleted"}

    assert Client(process, bob, resume=before).next()["event"] == "reset"


def test_a_repeated_message_is_no_second_event(
    process: LiveProcess, bob: User, writer: Person, post: Callable[..., list[int]]
) -> None:
    client = Client(process, bob)
    client.next()
    tweet_id = writer.post("one")
    messages = pending()
    deliver(messages)
    deliver_again(messages)

    others = post("two")

    assert tweets(client, 2) == [tweet_id, *others]


def test_the_answer_to_an_early_message_names_where_to_resume(
    process: LiveProcess, bob: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The client's second message arrives while the server still reads the log."""
    tail = reader.tail

    def tail_later(stop: threading.Event) -> Iterator[Batch]:
        wait_until(lambda: bool(presence.find_subscribed(["tag:snow"])))
        return tail(stop)

    monkeypatch.setattr(reader, "tail", tail_later)
    client = Client(process, bob)
    client.say(subscribe=["tag:snow"])

    first = client.next()["id"]

    assert Client(process, bob, resume=first).next()["event"] == "subscribed"
