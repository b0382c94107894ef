"""The last release and this code share federation's keys, remote data and waiting work."""

import json
from pathlib import Path

import pytest

from accounts.models import User
from accounts.services.relations.moves import apply_moves
from common.fediverse.ids import user_uri
from federation.models import FailingInbox
from tests.formats.released_code import authorize, run_released, serve_released
from tests.support.factories import PASSWORD
from tests.support.features import timelines
from tests.support.features.federating import HOST, SITE_URL, Network, account_of, share, tweet_of
from tests.support.features.polls import vote
from tests.support.features.questions import question
from tests.support.fixture_types import Drain
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import ACTIVITY_JSON, Person, verify
from tests.support.servers.quoting_peers import add_stamp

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
# Applies the activities that wait in the inbox. It needs no request.
_RECEIVING = """
from common.outgoing.client import Client
from federation.services.inbox import receiving
from federation.services.runner import Runner

runner = Runner(receiving.WORK, Client(may_connect=lambda *address: False))
while runner.step():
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


def test_this_code_retries_an_inbox_that_has_failed_for_the_last_release(
    alice: User,
    dora: Person,
    fediverse: Network,
    drain: Drain,
    variables: dict[str, str],
    tmp_path: Path,
) -> None:
    peer, inbox = dora.peer, "/failing/inbox"
    dora.document |= {"inbox": peer.url + inbox, "endpoints": {}}
    peer.routes[inbox] = peer.accept
    fediverse.follow(dora, share(alice))
    peer.routes[inbox] = respond(503)
    timelines.Person(alice).post("This waits")
    drain()

    run_released(tmp_path, _SENDING.format(address=peer.server_address), **variables)

    assert FailingInbox.objects.count() == 1
    peer.routes[inbox] = peer.accept
    fediverse.end_pauses()
    fediverse.run()
    assert (peer.take_types(), FailingInbox.objects.count()) == (["Create"], 0)


def test_the_last_release_sends_a_vote_of_this_code_in_a_remote_poll(
    alice: User,
    dora: Person,
    fediverse: Network,
    drain: Drain,
    variables: dict[str, str],
    tmp_path: Path,
) -> None:
    fediverse.follow_remote(share(alice), dora)
    poll = fediverse.send(dora, "Create", question(dora))["object"]
    vote(timelines.Person(alice), tweet_of(poll).id, 1)
    drain()

    run_released(tmp_path, _SENDING.format(address=dora.peer.server_address), **variables)

    [create] = dora.peer.take()
    assert (create["object"]["inReplyTo"], create["object"]["name"]) == (poll["id"], "Coffee")


def test_the_last_release_revokes_a_stamp_that_this_code_has_stored(
    alice: User, dora: Person, fediverse: Network, variables: dict[str, str], tmp_path: Path
) -> None:
    fediverse.follow_remote(share(alice), dora)
    author, quoted = timelines.Person(alice), fediverse.publish(dora, "theirs")
    quote = author.post("Look", quote_of=str(tweet_of(quoted).id))
    fediverse.run()
    request = dora.peer.take()[-1]
    stamp = add_stamp(dora, quoted["id"], request["instrument"]["id"])
    fediverse.send(dora, "Accept", request, result=stamp)
    assert author.client.get(f"/tweet/{quote}").json()["tweet"]["quoted"]
    assert fediverse.post(dora, dora.activity("Delete", stamp)).status_code == 202

    run_released(tmp_path, _RECEIVING, **variables)

    assert "quoted" not in author.client.get(f"/tweet/{quote}").json()["tweet"]


def test_the_last_release_serves_an_alias_of_this_code(
    alice: User, dora: Person, fediverse: Network, variables: dict[str, str], tmp_path: Path
) -> None:
    alias = {"user_id": str(fediverse.look_up(dora.uri).result_id)}
    timelines.Person(share(alice)).client.post("/users/me/aliases", alias)
    uri = user_uri(alice.id)

    with serve_released(tmp_path, **variables) as released:
        actor = released.get(uri.removeprefix(SITE_URL), headers=dora.sign(uri)).json()

    assert actor["alsoKnownAs"] == [dora.uri]


def test_this_code_moves_the_followers_of_a_member_who_has_moved_at_the_last_release(
    alice: User,
    bob: User,
    dora: Person,
    fediverse: Network,
    variables: dict[str, str],
    tmp_path: Path,
) -> None:
    timelines.Person(share(bob)).follow(timelines.Person(share(alice)))
    dora.document["alsoKnownAs"] = [user_uri(alice.id)]
    fediverse.look_up(dora.uri)
    move = {"user_id": str(account_of(dora).id), "password": PASSWORD}
    with serve_released(tmp_path, **variables) as released:
        authorize(released, alice)
        released.post("/users/me/move", json=move).raise_for_status()

    apply_moves()
    fediverse.run()

    [follow] = [activity for activity in dora.peer.take() if activity["type"] == "Follow"]
    assert (follow["actor"], follow["object"]) == (user_uri(bob.id), dora.uri)
    assert fediverse.get(user_uri(alice.id), dora).json()["movedTo"] == dora.uri
