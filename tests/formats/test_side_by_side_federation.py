"""The last release and this code share federation's keys, remote people and waiting work."""

import json
from pathlib import Path

import pytest

from accounts.models import User
from common.fediverse.ids import user_uri
from tests.formats.released_code import run_released, serve_released
from tests.support.features import timelines
from tests.support.features.federating import HOST, SITE_URL, Network, share, tweet_of
from tests.support.fixture_types import Drain
from tests.support.servers.certificates import Authority
from tests.support.servers.peers import ACTIVITY_JSON, Person, verify

pytestmark = [
    pytest.mark.real,
    pytest.mark.long,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("empty_redis"),
]

# Sends the waiting deliveries. The client can connect only to the peer.
_SENDING = """
from common.outgoing.client import Client
from federation.services.delivery.sender import Sender

sender = Sender(Client(may_connect=lambda *address: address == {address}))
while sender.step():
    pass
print("null")
"""


@pytest.fixture
def variables(dora: Person, peer_authority: Authority) -> dict[str, str]:
    return {
        "FEDERATION": "open",
        "SITE_URL": SITE_URL,
        "ALLOWED_HOSTS": f"{HOST},localhost,127.0.0.1",
        "OUTGOING_ALLOW": f"{dora.peer.domain}/32",
        "SSL_CERT_FILE": peer_authority.file,
    }


def test_the_last_release_signs_and_sends_a_delivery_of_this_code(
    alice: User,
    dora: Person,
    fediverse: Network,
    drain: Drain,
    variables: dict[str, str],
    tmp_path: Path,
) -> None:
    fediverse.follow(dora, share(alice))
    public_key = fediverse.get(user_uri(alice.id), dora).json()["publicKey"]["publicKeyPem"]
    timelines.Person(alice).post("from new code")
    drain()
    assert dora.peer.activities == []

    run_released(tmp_path, _SENDING.format(address=dora.peer.server_address), **variables)

    [create] = dora.peer.take()
    assert create["object"]["content"] == "<p>from new code</p>"
    verify(dora.peer.received[-1], public_key)
    fediverse.end_pauses()
    fediverse.run()
    assert dora.peer.activities == []


def test_this_code_applies_an_activity_that_the_last_release_has_admitted(
    alice: User, dora: Person, fediverse: Network, variables: dict[str, str], tmp_path: Path
) -> None:
    fediverse.follow_remote(share(alice), dora)
    note = dora.note("to old code")
    body = json.dumps(dora.activity("Create", note)).encode()
    headers = dora.sign(f"{SITE_URL}/ap/inbox", body) | {"content-type": ACTIVITY_JSON}

    with serve_released(tmp_path, **variables) as released:
        assert released.post("/ap/inbox", content=body, headers=headers).status_code == 202
        fediverse.run()

        tweet = released.get(f"/tweet/{tweet_of(note).id}").json()["tweet"]
        assert (tweet["content"], tweet["author"]["username"]) == ("to old code", dora.handle)

    assert timelines.Person(alice).feed_ids() == [tweet_of(note).id]
