"""A peer on loopback, whose people post, follow local users and like the tweets that it gets."""

import json
import random
import threading
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import httpx

from deploy.local.conditions import wait_until
from tests.chaos.deployment import HTTP, Deployment
from tests.chaos.remote_posts import RemotePosts
from tests.chaos.site import START_SECONDS
from tests.support.servers.peers import ACTIVITY_JSON, Peer, Person

_PEOPLE = 10
_PAUSE_SECONDS = 0.3
_FOLLOW_SHARE = 0.2
_WAITING_SQL = "SELECT id FROM federation_incoming UNION ALL SELECT id FROM federation_delivery"
_EFFECTS_SQL = """
SELECT type, handle, target_id FROM (
    SELECT 'Like', user_id, tweet_id FROM tweets_like
    UNION ALL SELECT 'Follow', follower_id, following_id FROM accounts_follow
) AS effect (type, user_id, target_id) JOIN accounts_user ON id = user_id WHERE handle IS NOT NULL
"""

# An activity's type, its actor's handle, and the id of its user or tweet.
Effect = tuple[str, str, int]


class RemotePeople(threading.Thread):
    """Sends random follows and likes until `stop` is set."""

    def __init__(
        self,
        site: Deployment,
        peer: Peer,
        user_ids: Sequence[int],
        stop: threading.Event,
        *,
        seed: int,
    ) -> None:
        super().__init__(name="remote people", daemon=True)
        self.checked: Counter[str] = Counter()  # by the activities' type
        self._site, self._peer, self._user_ids, self._stop_event = site, peer, user_ids, stop
        self._people = [Person(peer, f"remote{number}") for number in range(_PEOPLE)]
        self._rng = random.Random(seed)
        self._tried: set[Effect] = set()
        self._acknowledged: set[Effect] = set()
        self._unexpected: list[str] = []
        self._posts = RemotePosts(self._deliver, self._rng)

    def follow_all(self) -> None:
        """Gives each user a follower, and lets the site fetch each person's key.

        This precedes the faults, because a key whose fetch has timed out waits for an hour.
        """
        for number, person in enumerate(self._people):
            self._send(person, "Follow", self._user_ids[number % len(self._user_ids)])
        assert len(self._acknowledged) == _PEOPLE >= len(self._user_ids), self._unexpected
        wait_until(lambda: len(self._list_objects("Accept")) == _PEOPLE, START_SECONDS)

    def accept_follower(self, follow: Callable[[str], None]) -> None:
        """Lets a member follow each person by their handle, so that the site wants their posts."""
        for person in self._people:
            follow(person.handle)
        wait_until(lambda: len(self._list_objects("Follow")) == _PEOPLE, START_SECONDS)
        by_uri = {person.uri: person for person in self._people}
        for activity in list(self._peer.activities):
            if activity["type"] == "Follow":
                assert self._deliver(by_uri[activity["object"]], "Accept", activity)

    def run(self) -> None:
        while not self._stop_event.wait(_PAUSE_SECONDS):
            person, tweet_ids = self._rng.choice(self._people), self._list_tweet_ids("Create")
            if self._rng.random() < _FOLLOW_SHARE:
                self._send(person, "Follow", self._rng.choice(self._user_ids))
            elif tweet_ids:
                self._send(person, "Like", self._rng.choice(tweet_ids))
            self._posts.write(person)

    def wait_until_idle(self) -> None:
        wait_until(lambda: not self._site.query(_WAITING_SQL), START_SECONDS, poll_seconds=0.2)

    def find_problems(self, word: str) -> Iterator[str]:
        """Compares both directions for the tweets that begin with the word.

        `audit` finds an activity that was counted twice.
        """
        rows = self._site.query(f"SELECT id FROM tweets_tweet WHERE content LIKE '{word} %'")
        tweet_ids = {id for (id,) in rows}
        target_ids = tweet_ids.union(self._user_ids)
        expected = {effect for effect in self._acknowledged if effect[2] in target_ids}
        stored = Counter(self._site.query(_EFFECTS_SQL))
        peer_ids = set(self._list_tweet_ids("Create")) - set(self._list_tweet_ids("Delete"))
        self.checked = Counter((type for type, _, _ in expected), Create=len(tweet_ids))
        self.checked += self._posts.acknowledged

        yield from self._unexpected
        yield from self._posts.find_problems(self._site)
        yield from (f"{effect} is lost" for effect in expected - stored.keys())
        yield from (f"{effect} is there too often" for effect in stored - Counter(self._tried))
        yield from (f"the peer lacks the tweet {id}" for id in tweet_ids - peer_ids)
        yield from (f"the peer keeps the deleted tweet {id}" for id in peer_ids - tweet_ids)

    def _list_objects(self, type: str) -> list[dict[str, str]]:
        return [
            activity["object"] for activity in self._peer.activities if activity["type"] == type
        ]

    def _list_tweet_ids(self, type: str) -> list[int]:
        return [int(note["id"].rpartition("/")[2]) for note in self._list_objects(type)]

    def _send(self, person: Person, type: str, target_id: int) -> None:
        effect, site_url = (type, person.handle, target_id), self._site.environment["SITE_URL"]
        if effect in self._acknowledged:  # a second activity would hide the loss of the first
            return
        self._tried.add(effect)
        target = f"{site_url}/ap/{'users' if type == 'Follow' else 'tweets'}/{target_id}"
        if self._deliver(person, type, target):
            self._acknowledged.add(effect)

    def _deliver(self, person: Person, type: str, object: Any) -> bool:
        site_url = self._site.environment["SITE_URL"]
        body = json.dumps(person.activity(type, object)).encode()
        headers = person.sign(f"{site_url}/ap/inbox", body) | {"content-type": ACTIVITY_JSON}
        inbox = f"{self._rng.choice(self._site.webs)}/ap/inbox"
        try:
            response = HTTP.post(inbox, content=body, headers=headers, timeout=25)
        except httpx.TransportError:
            return False
        if response.status_code not in (202, *self._site.unavailable):
            self._unexpected.append(f"{type} {object}: {response.status_code} {response.text}")
        return response.status_code == 202
