"""Writes the quotes for followers, and the waiting deliveries, fetches and activities of format 7.

They have two peers of their own, because the deliveries to one of them are paused.
"""

import json
from collections.abc import Mapping
from urllib.parse import urlsplit

from deploy.local.conditions import wait_until
from tests.formats.credentials import Credentials
from tests.formats.federating_5 import actor_of, send
from tests.formats.federating_6 import RETRY_SECONDS
from tests.formats.moderating_4 import decide
from tests.formats.people import Json, Site
from tests.formats.remote_sites import deliver, save_people, wait_for_activity
from tests.support.servers.loopback_sites import Exchange, respond
from tests.support.servers.peers import EVERYONE, Peer, Person, edit_of
from tests.support.servers.synchronizing_peers import header_of

# Hugo and ines are on the busy peer, and follow boris. On the other peer, jonas follows boris and
# amelie, and amelie and chloe follow him. Kira follows chloe until she is suspended.
READERS = ("hugo", "ines")
FRIEND, SUSPENDED = "jonas", "kira"
FOR_FOLLOWERS = "This waits for the inbox of each reader"  # boris's tweet
WAITING_EDIT = "This edit has waited for its tweet"  # amelie's tweet
# The texts of jonas's posts.
QUOTE = "A quote for my followers"
CACHED, EDITED = "The cached version", "The edited version"
WITHOUT_AMELIE = "Amelie is no longer my follower"

_RETRY_LATER = {"Retry-After": str(RETRY_SECONDS)}


def write(site: Site, busy_peer: Peer, peer: Peer, credentials: Credentials) -> list[str]:
    """Writes the data, and returns the ids of the new tweets."""
    readers = [Person(busy_peer, name) for name in READERS]
    jonas, kira = Person(peer, FRIEND), Person(peer, SUSPENDED)
    save_people(credentials, *readers, jonas, kira)
    for person in (*readers, jonas):
        _follow(site, person, "boris")
    _follow(site, jonas, "amelie")
    _follow(site, kira, "chloe")
    for name in ("amelie", "chloe"):
        site.do(name, "POST", "/follow", following_id=find_id(site, jonas))
        follow = wait_for_activity(peer, "Follow", actor_of(site, name))
        send(site, jonas, "Accept", follow)
        credentials.activities[f"follow of {name}"] = follow

    quote = _quote_for_followers(site, jonas)
    _leave_copies_waiting(site, readers)
    _leave_fetch_waiting(site, jonas, kira, credentials)
    return [quote, _leave_edit_waiting(site, peer)]


def leave_work_waiting(site: Site, people: Mapping[str, Person]) -> None:
    """Suspends kira, and sends a post whose header lacks amelie. No worker may be running."""
    site.ids[SUSPENDED] = find_id(site, people[SUSPENDED])
    decide(site, SUSPENDED, "suspend")

    jonas = people[FRIEND]
    create = jonas.activity("Create", jonas.note(WITHOUT_AMELIE, to=jonas.followers))
    assert deliver(site, jonas, create, **header_of(jonas, [actor_of(site, "chloe")])) == 202


def find_id(site: Site, person: Person) -> str:
    [user] = site.do("chloe", "GET", f"/users?handles={person.handle}")["users"]
    return str(user["id"])


def inbox_of(person: Person) -> str:
    return urlsplit(person.document["inbox"]).path


def list_inboxes(peer: Peer, text: str) -> list[str]:
    """Returns the path of each request that had the text, sorted."""
    return sorted(request.path for request in peer.received if text.encode() in request.body)


def _follow(site: Site, person: Person, name: str) -> None:
    follow = send(site, person, "Follow", actor_of(site, name))
    wait_for_activity(person.peer, "Accept", follow["id"])


def _quote_for_followers(site: Site, jonas: Person) -> str:
    """Jonas quotes boris, who does not follow him, and reads the quote only by its request."""

    def find_quotes() -> list[Json]:
        rows = site.do("boris", "GET", "/users/me/notifications")["notifications"]
        return [row["tweet"] for row in rows if row["kind"] == "quote"]

    site.post("boris", "Quote me")
    quoted = wait_for_activity(jonas.peer, "Create", "Quote me")["object"]["id"]
    note = jonas.note(QUOTE, to=jonas.followers, quote=quoted)
    request = send(site, jonas, "QuoteRequest", quoted, instrument=note)
    wait_for_activity(jonas.peer, "Accept", request["id"])
    wait_until(find_quotes, 60)
    return str(find_quotes()[0]["id"])


def _leave_copies_waiting(site: Site, readers: list[Person]) -> None:
    """The response to the first copy pauses the whole host, so all of the tweet's rows stay."""
    peer = readers[0].peer
    wait_for_activity(peer, "Create", "Quote me")
    for reader in readers:
        peer.routes[inbox_of(reader)] = respond(429, headers=_RETRY_LATER)
    site.post("boris", FOR_FOLLOWERS, visibility="followers")
    wait_until(lambda: list_inboxes(peer, FOR_FOLLOWERS), 60)


def _leave_fetch_waiting(site: Site, jonas: Person, kira: Person, credentials: Credentials) -> None:
    """Kira forwards an edit, but its server still serves the first version."""
    note = jonas.note(CACHED, to=jonas.followers, cc=EVERYONE)
    send(site, jonas, "Create", note)
    wait_until(lambda: CACHED in site.ask("chloe", "GET", "/feed").text, 60)

    credentials.activities["edit"] = update = jonas.activity(
        "Update", edit_of(note, content=EDITED)
    )
    assert deliver(site, kira, update) == 202
    path = urlsplit(note["id"]).path
    wait_until(lambda: any(request.path == path for request in jonas.peer.received), 60)


def _leave_edit_waiting(site: Site, peer: Peer) -> str:
    """The edit first keeps its distance from the tweet, and then meets an outage."""

    def refuse_updates(exchange: Exchange) -> None:
        is_update = json.loads(exchange.body)["type"] == "Update"
        (respond(503, headers=_RETRY_LATER) if is_update else peer.accept)(exchange)

    peer.routes["/inbox"] = refuse_updates
    tweet = site.post("amelie", "To be edited")
    wait_for_activity(peer, "Create", "To be edited")
    site.do("amelie", "PATCH", f"/tweet/{tweet}", content=WAITING_EDIT)
    wait_until(lambda: list_inboxes(peer, WAITING_EDIT), 60)
    return tweet
