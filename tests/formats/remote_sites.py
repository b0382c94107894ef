"""The other servers whose URLs the formats store: ActivityPub peers, and a provider of log-ins.

They listen on fixed ports, so that the stored URLs lead to the test's own servers.
"""

import errno
import socket
from base64 import b64decode, b64encode
from collections.abc import Iterator
from contextlib import contextmanager
from email.utils import formatdate
from json import dumps

from cryptography.hazmat.primitives import serialization

from deploy.local.conditions import wait_until
from tests.formats.credentials import Credentials
from tests.formats.people import SITE_URL, Json, Site
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Site as LoopbackSite
from tests.support.servers.peers import ACTIVITY_JSON, Peer, Person, rsa_key, serve_json
from tests.support.servers.small_provider import SmallProvider

# This port lies between those of `deploy.local.ports` and the kernel's ephemeral ports.
_PORT = 25_443
_MAX_WAIT_SECONDS = 600
FRIENDLY_IP, SUSPENDED_IP = "127.0.5.21", "127.0.5.22"
LARGE_IP, SMALL_IP = "127.0.5.23", "127.0.5.24"  # from format 6 on
BUSY_IP, CALM_IP = "127.0.5.26", "127.0.5.27"  # from format 7 on
NETWORK_OF_FORMAT_7 = f"{BUSY_IP}/31"
LARGE_HOST = f"{LARGE_IP}:{_PORT}"
# The site accepts an IP address as a host only if `OUTGOING_ALLOW` has it.
PEER_NETWORKS = ",".join(
    f"{ip}/32" for ip in (FRIENDLY_IP, SUSPENDED_IP, LARGE_IP, SMALL_IP, BUSY_IP, CALM_IP)
)


class _OnFixedPort(LoopbackSite):
    """Waits for the port, which a test in another process may be using."""

    def server_bind(self) -> None:
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        wait_until(self._try_bind, _MAX_WAIT_SECONDS)
        self.server_address = self.socket.getsockname()
        self.server_port = _PORT

    def _try_bind(self) -> bool:
        try:
            self.socket.bind((self.server_address[0], _PORT))
        except OSError as error:
            if error.errno != errno.EADDRINUSE:
                raise
            return False
        return True


class StoredPeer(Peer, _OnFixedPort):
    pass


class StoredProvider(SmallProvider, _OnFixedPort):
    pass


@contextmanager
def run_peers(authority: Authority) -> Iterator[tuple[Peer, Peer]]:
    """Yields the friendly peer, and the one that the moderators suspend."""
    with StoredPeer(authority, FRIENDLY_IP) as friendly, StoredPeer(authority, SUSPENDED_IP) as bad:
        yield friendly, bad


@contextmanager
def run_peers_of_format_6(authority: Authority) -> Iterator[tuple[Peer, Peer]]:
    """Yields the peer with many people, and the peer with one."""
    with StoredPeer(authority, LARGE_IP) as large, StoredPeer(authority, SMALL_IP) as small:
        yield large, small


@contextmanager
def run_peers_of_format_7(authority: Authority) -> Iterator[tuple[Peer, Peer]]:
    """Yields the peer that has asked the site to slow down, and the other one."""
    with StoredPeer(authority, BUSY_IP) as busy, StoredPeer(authority, CALM_IP) as calm:
        yield busy, calm


def save_people(credentials: Credentials, *people: Person) -> None:
    """Saves the actors' documents, and the private key that they share."""
    credentials.actors |= {
        person.document["preferredUsername"]: person.document for person in people
    }
    key = rsa_key().private_bytes(
        serialization.Encoding.DER, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    credentials.actors_key = b64encode(key).decode()


def load_person(credentials: Credentials, peer: Peer, name: str) -> Person:
    """Lets the peer serve the saved actor again."""
    person, document = Person(peer, name), credentials.actors[name]
    person.document, person.uri = document, document["id"]
    person.key_uri, person.followers = document["publicKey"]["id"], document["followers"]
    person.key = serialization.load_der_private_key(b64decode(credentials.actors_key), None)
    peer.routes[person.uri.removeprefix(peer.url)] = serve_json(document)
    peer.routes[document["inbox"].removeprefix(peer.url)] = peer.accept
    peer.add_webfinger(name, person.uri)
    return person


def load_people(credentials: Credentials, *peers: Peer) -> dict[str, Person]:
    """Lets the peers serve their people again. Returns them by name."""
    return {
        name: load_person(credentials, peer, name)
        for peer in peers
        for name, document in credentials.actors.items()
        if document["id"].startswith(peer.url)
    }


def deliver(
    site: Site, person: Person, activity: Json, *, at: float | None = None, **signed_headers: str
) -> int:
    """Posts the signed activity to the site, whose clock shows `at`. Returns the status."""
    body, date = dumps(activity).encode(), formatdate(at, usegmt=True)
    headers = person.sign(f"{SITE_URL}/ap/inbox", body, {"date": date, **signed_headers})
    del headers["host"]  # the site checks the signature with the host of its URL
    headers["content-type"] = ACTIVITY_JSON
    return site.send("", "POST", "/ap/inbox", content=body, headers=headers).status_code


def wait_for_activity(peer: Peer, type: str, text: str = "") -> Json:
    """Returns the first activity of this type that the peer got, and whose JSON has the text."""

    def find() -> list[Json]:
        return [sent for sent in peer.activities if sent["type"] == type and text in dumps(sent)]

    wait_until(find, 60)
    return find()[0]
