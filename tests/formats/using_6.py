"""Checks the data that format 6 added to a public site, by using that data."""

import json
from collections.abc import Mapping
from email.utils import formatdate
from urllib.parse import urlsplit

from deploy.local.conditions import wait_until
from tests.formats import federating_6, remote_sites, writing_6
from tests.formats.credentials import Credentials
from tests.formats.federating_5 import actor_of, send
from tests.formats.federating_6 import find_in_feed
from tests.formats.people import MODERATOR, Json, Site, email_of, password_of
from tests.formats.remote_sites import wait_for_activity
from tests.formats.writing_5 import find_tweet
from tests.formats.writing_6 import HAS_LEFT
from tests.support.servers.peers import Peer, Person


def use_format_6(site: Site, credentials: Credentials) -> None:
    """Uses the local data. The people and the moderator must be logged in."""
    _use_named_poll(site)
    _use_password_link(site, credentials)
    _readmit(site)
    assert site.ask("xavier", "POST", "/users/nadia/follow").status_code == 422


def try_log_in(site: Site, name: str, password: str = "") -> int:
    login = {"email": email_of(name), "password": password or password_of(name)}
    return site.ask("", "POST", "/users/login", **login).status_code


def try_password_link(site: Site, credentials: Credentials) -> int:
    body = {"link": credentials.password_link, "new_password": "chosen by the link"}
    return site.ask("", "POST", "/users/reset", **body).status_code


def read_choices(site: Site) -> dict[str, list[int]]:
    """Returns the choices in zelda's poll, by voter."""
    poll = find_tweet(site, "zelda", writing_6.NAMED_POLL)
    voters = site.do("zelda", "GET", f"/tweet/{poll['id']}/voters")["users"]
    return {voter["username"]: voter["choices"] for voter in voters}


def _use_named_poll(site: Site) -> None:
    poll = find_tweet(site, "zelda", writing_6.NAMED_POLL)
    site.do("xavier", "POST", f"/tweet/{poll['id']}/vote", choices=[8])
    assert read_choices(site) == {"xavier": [8], HAS_LEFT: [4, 9]}


def _use_password_link(site: Site, credentials: Credentials) -> None:
    login = site.do("", "POST", "/users/login", email="zelda", password=password_of("zelda"))
    assert [link["maker"] for link in login["password_links"]] == [MODERATOR]
    assert try_password_link(site, credentials) == 200
    assert try_log_in(site, "zelda", "chosen by the link") == 200


def _readmit(site: Site) -> None:
    assert try_log_in(site, HAS_LEFT) == 401
    id = site.do("", "GET", f"/users/{HAS_LEFT}")["user"]["id"]
    site.submit(f"/admin/accounts/user/{id}/readmit/")
    site.log_in(HAS_LEFT)


def load_people(credentials: Credentials, peer: Peer, small_peer: Peer) -> dict[str, Person]:
    """Lets the peers serve their people again. Returns them by name."""
    peer.routes[writing_6.REFUSING_INBOX] = peer.accept
    return remote_sites.load_people(credentials, peer, small_peer)


def federate(
    site: Site, credentials: Credentials, people: Mapping[str, Person], now: float
) -> None:
    """Checks the exchange with other servers. The failing inbox must be due at `now`."""
    for name in ("xavier", "nadia", "lucas"):
        site.log_in(name)
    _receive_deliveries(site, credentials, people, now)
    _use_moves(site, people, now)
    _revoke_stamps(site, credentials, people, now)
    _reply_in_community(site, people[federating_6.COMMUNITY])

    poll = find_in_feed(site, federating_6.REMOTE_POLL)
    assert site.ask("xavier", "POST", f"/tweet/{poll['id']}/vote", choices=[0]).status_code == 409


def _receive_deliveries(
    site: Site, credentials: Credentials, people: Mapping[str, Person], now: float
) -> None:
    peer = people[federating_6.FAILING].peer
    wait_for_activity(peer, "Create", federating_6.WAITING_TWEET)

    # The kept deletion would wait for a day, but the end of greta's block sends it at once.
    send(site, people[federating_6.REFUSING], "Undo", credentials.activities["block"], at=now)
    wait_for_activity(peer, "Delete", credentials.activities["refused"]["object"]["id"])


def _use_moves(site: Site, people: Mapping[str, Person], now: float) -> None:
    def read_old_account() -> Json:
        return dict(site.do("xavier", "GET", f"/users/{old.handle}")["user"])

    old, new = people[federating_6.OLD_ACCOUNT], people[federating_6.NEW_ACCOUNT]
    send(site, old, "Move", old.uri, target=actor_of(site, "xavier"), at=now)
    wait_until(lambda: read_old_account().get("moved_to_id") == site.ids["xavier"], 60)

    nadia = actor_of(site, "nadia")
    headers = new.sign(nadia, changes={"date": formatdate(now, usegmt=True)})
    del headers["host"]
    assert site.send("", "GET", urlsplit(nadia).path, headers=headers).json()["movedTo"] == new.uri


def _revoke_stamps(
    site: Site, credentials: Credentials, people: Mapping[str, Person], now: float
) -> None:
    """The `Delete` of a stamp names only its id, so the stored stamp must lead to the quote."""
    for text, author in (
        (federating_6.LOCAL_QUOTE, federating_6.FRIEND),
        (federating_6.REMOTE_QUOTE, federating_6.QUOTED),
    ):
        assert find_in_feed(site, text)["quoted"]
        send(site, people[author], "Delete", credentials.stamps[text], at=now)
        wait_until(lambda text=text: "quoted" not in find_in_feed(site, text), 60)


def _reply_in_community(site: Site, community: Person) -> None:
    def list_types() -> list[str]:
        inbox = f"{urlsplit(community.uri).path}/inbox"
        posts = [request for request in community.peer.received if request.path == inbox]
        return [json.loads(post.body)["type"] for post in posts]

    site.reply("xavier", find_in_feed(site, federating_6.TOPIC)["id"], "In March")
    wait_until(lambda: "Create" in list_types(), 60)
