"""After any interruption a client shows what the API shows: in order, once."""

import time
from typing import Any

from django.test import TestCase
from hypothesis import Phase, given
from hypothesis import strategies as st

from accounts.models import User
from common.redis.client import redis_client
from deploy.local import claims
from live.handlers import WORKER
from messaging.worker import Delivery
from tests.support.examples import scaled_examples
from tests.support.features.live import TIMEOUT_SECONDS, Client, LiveProcess
from tests.support.features.scenarios import Scenario, some_actions

READER = 1  # bob


class Reader:
    """Shows a home page, as an application would."""

    def __init__(self, scenario: LiveScenario) -> None:
        self._scenario = scenario
        self._person = scenario.people[READER]
        self._user = User.objects.get(id=self._person.id)
        self._last_id: str | None = None
        self._arrived: set[int] = set()  # since the page was loaded
        self.entries: dict[int, dict[str, Any]] = {}
        self._client: Client | None = None

    def connect(self) -> None:
        self.drop()
        self._client = Client(
            self._scenario.process, self._user, subscribe=["home"], resume=self._last_id
        )

    def drop(self) -> None:
        if self._client is not None:
            self._client.drop()
            self._client = None

    def follow_events(self) -> None:
        """Shows the events that have arrived."""
        while self._client and (event := self._client.next_if_any()):
            was_new = self._last_id is None
            self._last_id = event["id"]
            getattr(self, f"_{event['event']}", lambda _: None)(event["data"])
            if event["event"] == "subscribed" and was_new:
                self._load()

    def shown(self) -> list[int]:
        return sorted(self.entries, reverse=True)

    def _load(self) -> None:
        """By pages of one entry: a longer one shows a tweet once, under its newest entry."""
        self._arrived.clear()
        self.entries = {_entry_of(tweet): tweet for tweet in self._person.feed_tweets(limit=1)}

    def _reset(self, data: dict[str, Any]) -> None:
        self._load()

    def _tweet(self, tweet: dict[str, Any]) -> None:
        entry_id = _entry_of(tweet)
        assert entry_id not in self._arrived, "an event came twice"
        self._arrived.add(entry_id)
        self.entries[entry_id] = tweet

    def _tweet_deleted(self, data: dict[str, Any]) -> None:
        gone = int(data["id"])
        self.entries = {
            entry_id: tweet
            for entry_id, tweet in self.entries.items()
            if gone not in (entry_id, int(tweet["id"]))
        }

    def _hidden(self, data: dict[str, Any]) -> None:
        self.entries = {
            entry_id: tweet
            for entry_id, tweet in self.entries.items()
            if data["user_id"] not in _people_of(tweet)
        }

    _muted = _hidden


def _entry_of(tweet: dict[str, Any]) -> int:
    return int(tweet.get("entry_id", tweet["id"]))


def _people_of(tweet: dict[str, Any]) -> set[str]:
    people = [tweet["author"], tweet.get("reposted_by"), (tweet.get("quoted") or {}).get("author")]
    return {person["id"] for person in people if person}


class LiveScenario(Scenario):
    """Three users act, and bob's client is interrupted."""

    def __init__(self) -> None:
        self.process = LiveProcess()
        super().__init__()
        self.reader = Reader(self)
        self.reader.connect()

    def connect(self) -> None:
        self.reader.connect()

    def drop(self) -> None:
        self.reader.drop()

    def follow_events(self) -> None:
        self.reader.follow_events()

    def restart(self) -> None:
        """The live process dies, and another one begins."""
        self.reader.drop()
        self.process.kill()
        self.process = LiveProcess()
        self.reader.connect()

    def empty_redis(self) -> None:
        claims.empty_redis(redis_client())

    def deliver(self, deliveries: list[Delivery]) -> None:
        super().deliver(deliveries)
        ours = [one for one in deliveries if one.routing_key in WORKER.handlers]
        assert WORKER.process(ours) == set()


interruptions = [
    st.tuples(st.just(name))
    for name in ("connect", "drop", "follow_events", "restart", "empty_redis")
]


@given(actions=some_actions(*interruptions))
@scaled_examples(0.2, phases=[Phase.explicit, Phase.reuse, Phase.generate])
def test_a_client_ends_with_what_the_api_says(
    transactional_db: None, actions: list[tuple[Any, ...]]
) -> None:
    scenario = LiveScenario()
    try:
        for action in actions:
            scenario.do(action)
        scenario.connect()
        with TestCase.captureOnCommitCallbacks(execute=True):
            scenario.deliver_the_rest()
        expected = scenario.people[READER].feed_entries(limit=1)
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while scenario.reader.shown() != expected and time.monotonic() < deadline:
            scenario.follow_events()
        assert scenario.reader.shown() == expected
    finally:
        scenario.process.kill()
