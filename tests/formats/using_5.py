"""Checks the data that format 5 added to a public site, by using that data."""

import json
from datetime import UTC, datetime

from deploy.local.conditions import wait_until
from tests.formats import federating_5, writing_5
from tests.formats.credentials import Credentials
from tests.formats.federating_5 import find_in_feed, find_remote_user
from tests.formats.loopback import Servers
from tests.formats.people import Json, Site, password_of
from tests.formats.remote_sites import deliver, load_person, wait_for_activity
from tests.formats.writing_5 import NEW_NAME, find_tweet, list_sessions
from tests.support.servers.peers import Peer, Person, verify


def use_format_5(site: Site, credentials: Credentials) -> None:
    """Uses the local data. Link previews must be on, and the people must be logged in."""
    _use_limits(site)
    _use_former_name(site)
    _use_bell_and_policy(site)
    _use_session(site, credentials)
    _use_media(site, credentials)
    rule = site.do("victor", "GET", "/users/me/auto-deletion")["auto_deletion"]
    assert (rule["after_days"], rule["keep_pinned"]) == (7, True)


def _use_limits(site: Site) -> None:
    def try_reply(name: str, tweet: Json) -> int:
        return site.ask(name, "POST", f"/tweet/{tweet['id']}/reply", content="Hi").status_code

    limited = find_tweet(site, "trent", writing_5.LIMITED)
    assert (try_reply("ursula", limited), try_reply("wendy", limited)) == (200, 403)
    assert site.ask("ursula", "POST", "/tweet", quote_of=limited["id"]).status_code == 403
    assert try_reply("ursula", find_tweet(site, "trent", writing_5.REPLY_IN_CLOSED_THREAD)) == 403

    tweet = site.do("victor", "POST", "/tweet", content="With my defaults")["tweet"]
    assert (tweet["reply_policy"], tweet["quote_policy"]) == ("following", "followers")


def _use_former_name(site: Site) -> None:
    def try_rename(name: str, username: str) -> int:
        body = {"username": username, "password": password_of(name)}
        return site.ask(name, "POST", "/users/me/username", **body).status_code

    assert site.do("", "GET", "/users/victor")["user"]["username"] == NEW_NAME
    tweet = site.post("ursula", "@victor by the former name", visibility="mentioned")
    assert site.ask("victor", "GET", f"/tweet/{tweet}").status_code == 200
    assert try_rename("wendy", "victor") == 409


def _use_bell_and_policy(site: Site) -> None:
    def list_notified(name: str, query: str = "") -> list[tuple[str, str]]:
        rows = site.do(name, "GET", f"/users/me/notifications{query}")["notifications"]
        return [(row["kind"], row["tweet"]["id"]) for row in rows if row["tweet"]]

    accepted, held = site.post("trent", "@wendy again"), site.post("victor", "@wendy again")
    wait_until(lambda: ("post", accepted) in list_notified("ursula"), 60)
    wait_until(lambda: ("mention", accepted) in list_notified("wendy"), 60)
    wait_until(lambda: ("mention", held) in list_notified("wendy", "?held=true"), 60)

    [request] = site.do("wendy", "GET", "/users/me/notifications/requests")["requests"]
    site.do("wendy", "POST", "/users/me/notifications/requests/accept", ids=[request["id"]])
    assert ("mention", find_tweet(site, "victor", writing_5.HELD_MENTION)["id"]) in list_notified(
        "wendy"
    )


def _use_session(site: Site, credentials: Credentials) -> None:
    refresh = site.do("", "POST", "/users/refresh", refresh=credentials.listed_session)["refresh"]
    assert credentials.listed_session_id in [row["id"] for row in list_sessions(site, "wendy")]
    site.do("wendy", "DELETE", f"/users/me/sessions/{credentials.listed_session_id}")
    assert site.ask("", "POST", "/users/refresh", refresh=refresh).status_code == 401


def _use_media(site: Site, credentials: Credentials) -> None:
    site.post("trent", "Written again", media_ids=[credentials.freed_upload])
    # Without the ban, the site would respond with the preview that it has stored.
    preview = site.do("ursula", "POST", "/media/link-previews", content=credentials.banned_link)
    assert preview == {"state": "none", "link_preview": None}


def receive_unread_mail(servers: Servers) -> None:
    """Checks that the mail about ursula's unread mention is sent once it is due."""
    wait_until(lambda: any("mention" in mail for mail in servers.read_mails("ursula")), 60)


def load_people(credentials: Credentials, peer: Peer, bad_peer: Peer) -> tuple[Person, Person]:
    """Lets the peers serve their people again. Returns dora and sam."""
    federating_5.serve_image(peer)
    load_person(credentials, peer, federating_5.BLOCKED)
    return (
        load_person(credentials, peer, federating_5.FRIEND),
        load_person(credentials, bad_peer, federating_5.ON_SUSPENDED_SERVER),
    )


def federate(site: Site, credentials: Credentials, dora: Person, sam: Person, now: float) -> None:
    """Checks the exchange with other servers. The waiting delivery must be due at `now`."""
    site.log_in("trent")
    _receive_deliveries(site, credentials, dora)
    _send_activities(site, credentials, dora, now)

    follow = sam.activity("Follow", federating_5.actor_of(site, "trent"))
    assert deliver(site, sam, follow, at=now) == 403
    assert sam.peer.received == []

    site.do("trent", "DELETE", f"/follow/{find_remote_user(site, dora)['id']}")
    undo = wait_for_activity(dora.peer, "Undo")
    assert undo["object"]["id"] == credentials.activities["follow"]["id"]


def _receive_deliveries(site: Site, credentials: Credentials, dora: Person) -> None:
    waiting = wait_for_activity(dora.peer, "Create", federating_5.WAITING_TWEET)
    posts = [request for request in dora.peer.received if request.body]
    [request] = [post for post in posts if json.loads(post.body) == waiting]
    verify(request, credentials.public_key)

    # Only the stored follower and the stored record of the shared tweet cause these activities.
    site.post("trent", "After the upgrade")
    wait_for_activity(dora.peer, "Create", "After the upgrade")
    shared = find_tweet(site, "trent", federating_5.SHARED_TWEET)
    site.do("trent", "PATCH", f"/tweet/{shared['id']}", content="Edited after the upgrade")
    wait_for_activity(dora.peer, "Update", "Edited after the upgrade")


def _send_activities(site: Site, credentials: Credentials, dora: Person, now: float) -> None:
    like, late_copy = credentials.activities["like"], credentials.activities["deleted"]
    liked = f"/tweet/{like['object'].rpartition('/')[2]}"
    assert site.do("", "GET", liked)["tweet"]["num_likes"] == 1
    note = dora.note("A new remote post", published=datetime.fromtimestamp(now, UTC).isoformat())

    for activity in (dora.activity("Undo", like["id"]), late_copy, dora.activity("Create", note)):
        assert deliver(site, dora, activity, at=now) == 202

    # The site applies one person's activities in order.
    wait_until(lambda: find_in_feed(site, note["content"]), 60)
    assert find_in_feed(site, late_copy["object"]["content"]) is None
    wait_until(lambda: site.do("", "GET", liked)["tweet"]["num_likes"] == 0, 60)
