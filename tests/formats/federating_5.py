"""Writes the keys, remote people, follows, posts, rules and deliveries that format 5 added."""

import re
from urllib.parse import urlsplit

from deploy.local.conditions import wait_until
from tests.formats.credentials import Credentials
from tests.formats.people import MODERATOR, SITE_URL, Json, Site
from tests.formats.remote_sites import deliver, save_people, wait_for_activity
from tests.formats.writing_3 import photo
from tests.formats.writing_5 import IMPORTED_DOMAIN, REMOTE_REPORT, URSULA_APP
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Peer, Person

# Dora and trent follow each other. Trent blocks mallory, and sam's server is suspended.
FRIEND, BLOCKED, ON_SUSPENDED_SERVER = "dora", "mallory", "sam"
SHARED_TWEET = "Hello, other servers"
WAITING_TWEET = "This delivery has to wait"
REMOTE_POST = "A post with an image #owls"
RETRY_SECONDS = 1800


def write(site: Site, peer: Peer, bad_peer: Peer, credentials: Credentials) -> list[str]:
    """Writes the data, and returns the ids of the new tweets. The moderator must be logged in."""
    dora = Person(peer, FRIEND, name="Dora 🦉", icon=serve_image(peer))
    mallory, sam = Person(peer, BLOCKED), Person(bad_peer, ON_SUSPENDED_SERVER)
    save_people(credentials, dora, mallory, sam)
    site.do("trent", "PATCH", "/users/me", federates=True)

    _follow(site, dora, [mallory, sam], credentials)
    tweets = _exchange_posts(site, dora, credentials)
    _restrict(site, mallory, sam)

    peer.routes["/inbox"] = respond(503, headers={"Retry-After": str(RETRY_SECONDS)})
    tweets.append(site.post("trent", WAITING_TWEET))
    wait_until(lambda: any(WAITING_TWEET.encode() in sent.body for sent in peer.received), 60)
    return tweets


def serve_image(peer: Peer) -> Json:
    """Lets the peer serve an image, and returns the object that refers to it."""
    peer.routes["/photo"] = respond(200, photo(96), {"Content-Type": "image/jpeg"})
    return {"type": "Image", "url": f"{peer.url}/photo"}


def actor_of(site: Site, name: str) -> str:
    return f"{SITE_URL}/ap/users/{site.ids[name]}"


def find_remote_user(site: Site, person: Person) -> Json | None:
    users = site.do("trent", "GET", f"/users?handles={person.handle}")["users"]
    return next(iter(users), None)


def find_in_feed(site: Site, text: str) -> Json | None:
    tweets = site.do("trent", "GET", "/feed?limit=100")["tweets"]
    return next((tweet for tweet in tweets if tweet["content"].startswith(text)), None)


def send(
    site: Site,
    person: Person,
    type: str,
    object: object,
    *,
    at: float | None = None,
    **more: object,
) -> Json:
    """Sends a new activity to the site, whose clock shows `at`, and returns that activity."""
    activity = person.activity(type, object, **more)
    assert deliver(site, person, activity, at=at) == 202
    return activity


def _follow(site: Site, dora: Person, others: list[Person], credentials: Credentials) -> None:
    trent = actor_of(site, "trent")
    for person in (dora, *others):
        follow = send(site, person, "Follow", trent)
        wait_for_activity(person.peer, "Accept", follow["id"])
    headers = dora.sign(trent)
    del headers["host"]
    actor = site.send("", "GET", urlsplit(trent).path, headers=headers).json()
    credentials.public_key = actor["publicKey"]["publicKeyPem"]

    wait_until(lambda: find_remote_user(site, dora)["avatar_url"], 60)
    site.do("trent", "POST", "/follow", following_id=find_remote_user(site, dora)["id"])
    credentials.activities["follow"] = follow = wait_for_activity(dora.peer, "Follow")
    send(site, dora, "Accept", follow)


def _exchange_posts(site: Site, dora: Person, credentials: Credentials) -> list[str]:
    trent, peer = actor_of(site, "trent"), dora.peer
    shared = site.post("trent", SHARED_TWEET)
    shared_uri = wait_for_activity(peer, "Create", SHARED_TWEET)["object"]["id"]
    credentials.activities["like"] = send(site, dora, "Like", shared_uri)
    send(site, dora, "Create", dora.note("A remote reply", mentions=[trent], inReplyTo=shared_uri))
    send(site, dora, "Flag", [trent, shared_uri], content=REMOTE_REPORT)

    deleted = dora.note("Deleted on its own server")
    credentials.activities["deleted"] = send(site, dora, "Create", deleted)
    send(site, dora, "Delete", deleted["id"])

    tag = [{"type": "Hashtag", "name": "#owls"}]
    send(site, dora, "Create", dora.note(REMOTE_POST, attachment=serve_image(peer), tag=tag))
    wait_until(lambda: (find_in_feed(site, REMOTE_POST) or {}).get("media"), 60)
    remote = find_in_feed(site, REMOTE_POST)["id"]
    site.do("trent", "POST", f"/tweet/{remote}/like")
    reply = site.reply("trent", remote, "A local reply")
    site.do("trent", "POST", "/users/me/drafts", parts=[{"content": "Later"}], reply_to=remote)
    wait_for_activity(peer, "Like")
    wait_for_activity(peer, "Create", "A local reply")
    return [shared, remote, reply]


def _restrict(site: Site, mallory: Person, sam: Person) -> None:
    site.do("trent", "POST", f"/users/{find_remote_user(site, mallory)['id']}/block")
    wait_for_activity(mallory.peer, "Block")

    domain = sam.peer.domain
    site.do(URSULA_APP, "POST", "/api/v1/domain_blocks", domain=sam.peer.host)
    rules = "/admin/federation/domainrule/"
    site.submit(f"{rules}add/", domain=domain, severity="suspend", confirmed_domain=domain)
    wait_until(lambda: not find_remote_user(site, sam), 60)

    files = {"file": ("domains.csv", IMPORTED_DOMAIN.encode())}
    preview = site.send_form(f"{rules}import/", files, purpose="block").text
    [packed] = re.findall(r'name="packed" value="([^"]+)"', preview)
    site.submit(f"{rules}import/", packed=packed)
    assert IMPORTED_DOMAIN in site.ask(MODERATOR, "GET", rules).text
