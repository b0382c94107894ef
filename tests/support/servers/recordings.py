"""Replays what real servers have sent. A peer on loopback takes the place of each server."""

import json
import re
from datetime import UTC, datetime, timedelta
from typing import Any

from accounts.models import User
from common.fediverse.ids import tweet_uri, user_uri
from deploy.local.public_data import find_public_data
from tests.support.features.federating import HOST, Network
from tests.support.features.link_previews import image_route
from tests.support.samples.public_data import read_public_data
from tests.support.servers.loopback_sites import Exchange, respond
from tests.support.servers.peers import Peer, Person, serve_json

_OUR_HOSTS = re.compile(r"ours\.example|club\.example\.org")
_THEIR_HOSTS = re.compile(
    r'(?<!")'  # a blog's username is its host, and must not get a port
    r"(?:(?:misskey|snac|blog|books|takahe)\.example|masto\.example\.net|third\.example\.com"
    r"|secure\.gravatar\.com)"
)
_SITE = re.escape(f"https://{HOST}")
# Mastodon splits the label of a link to our tweet, even within the id.
_SPLIT_PAGE_URL = re.compile(
    rf"https://</span><span [^>]*>({re.escape(HOST)}/@\w+/\d+)</span><span [^>]*>\d+"
)
_TIME = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+(?:Z|\+00:00)")
_IMAGE_PATH = re.compile(r"/files/|\.(?:png|jpg)$")


def list_recordings() -> set[str]:
    """Returns the files' paths without `.json`. It skips the test if they are not there."""
    read_public_data("activities/README.md")
    readme = find_public_data("activities/README.md")
    assert readme
    return {
        path.relative_to(readme.parent).as_posix().removesuffix(".json")
        for path in readme.parent.glob("*/*")
    }


class Replay:
    """Rewrites the recordings for the test's site, on which `member` stands for every user."""

    def __init__(self, network: Network, member: User) -> None:
        self.network, self.member = network, member
        self.tweet_id = "1"  # stands for every tweet of ours
        self.peers: dict[str, Peer] = {}
        self._people: dict[str, Person] = {}
        self._age: timedelta | None = None

    def get_peer(self, host: str) -> Peer:
        if host not in self.peers:
            self.peers[host] = peer = self.network.add_peer()
            peer.otherwise = lambda exchange: _respond(peer, exchange)
        return self.peers[host]

    def read_text(self, name: str) -> str:
        """Returns the file with the hosts of this test."""
        text = _OUR_HOSTS.sub(HOST, read_public_data(f"activities/{name}"))
        return _THEIR_HOSTS.sub(lambda host: self.get_peer(host[0]).host, text)

    def with_recorded_hosts(self, text: str) -> str:
        for host, peer in self.peers.items():
            text = text.replace(peer.host, host)
        return text

    def read(self, name: str) -> Any:
        """Returns the document with our ids. The first post that is read is a minute old."""
        text = self.read_text(f"{name}.json").replace("@ana", f"@{self.member.username}")
        text = _SPLIT_PAGE_URL.sub(r"https://\1", text)
        text = re.sub(rf"{_SITE}/ap/users/\d+", user_uri(self.member.id), text)
        text = re.sub(rf"{_SITE}/ap/tweets/\d+", tweet_uri(self.tweet_id), text)
        text = re.sub(rf"({_SITE}/@\w+/)\d+", rf"\g<1>{self.tweet_id}", text)
        if follows := self.list_received("Follow"):
            text = re.sub(rf"{_SITE}/ap/users/\d+#follows/\d+", follows[-1]["id"], text)
        if "actor" not in name and (published := re.search(r'"published": "(.*?)"', text)):
            start = datetime.now(UTC).replace(microsecond=0) - timedelta(minutes=1)
            age = self._age = self._age or start - datetime.fromisoformat(published[1])
            text = _TIME.sub(lambda time: (datetime.fromisoformat(time[0]) + age).isoformat(), text)
        return json.loads(text)

    def list_received(self, type: str) -> list[dict[str, Any]]:
        activities = (activity for peer in self.peers.values() for activity in peer.activities)
        return [activity for activity in activities if activity["type"] == type]

    def get_person(self, uri: str, server: str) -> Person:
        """Returns the actor with this id. Its document is the server's recorded one."""
        if uri not in self._people:
            document = self.read(f"{server}/{'actor_of_blog' if 'author=0' in uri else 'actor'}")
            if document["id"] != uri:
                document = json.loads(json.dumps(document).replace(document["id"], uri))
                name = f"person{len(self._people)}"
                document |= {"preferredUsername": name, "url": uri, "inbox": f"{uri}/inbox"}
                document.pop("endpoints", None)
            peer = self._find_peer(uri)
            self._people[uri] = person = Person(peer, "unused")
            person.uri, person.key_uri = uri, document["publicKey"]["id"]
            self.serve_actor(document)
        return self._people[uri]

    def serve_actor(self, document: dict[str, Any]) -> None:
        """Serves the actor with the test's key, and its handle."""
        person, name = self._people[document["id"]], document["preferredUsername"]
        document["publicKey"]["publicKeyPem"] = person.document["publicKey"]["publicKeyPem"]
        person.document, person.handle = document, f"{name}@{person.peer.host}"
        person.peer.add_webfinger(name, person.uri)
        self.serve(document)
        self.serve(document, person.key_uri.partition("#")[0])

    def serve(self, document: dict[str, Any], url: str = "") -> None:
        peer = self._find_peer(url := url or document["id"])
        peer.routes[url.removeprefix(peer.url)] = serve_json(document)

    def remove(self, url: str) -> None:
        peer = self._find_peer(url)
        peer.routes.pop(url.removeprefix(peer.url), None)

    def _find_peer(self, url: str) -> Peer:
        return next(peer for peer in self.peers.values() if url.startswith(f"{peer.url}/"))

    def deliver(self, signer: Person, activity: Any, headers: Any = None) -> None:
        response = self.network.post(signer, activity, headers)
        assert response.status_code == 202, response.content
        self.network.run()

    def wait(self, *pauses: float) -> None:
        """Lets each of these numbers of seconds pass, and runs the workers after each."""
        self.network.run()
        for seconds in pauses:
            self.network.pass_time(seconds=seconds)
            self.network.run()


def _respond(peer: Peer, exchange: Exchange) -> None:
    """Accepts an activity at any path, and serves an image for any file."""
    if exchange.body:
        peer.accept(exchange)
    elif _IMAGE_PATH.search(exchange.path):
        image_route()(exchange)
    else:
        respond(404)(exchange)
