"""Writes the moves, remote polls, quotes, communities and waiting deliveries of format 6.

They have two peers of their own, because the friendly peer of format 5 is paused.
"""

from deploy.local.conditions import wait_until
from tests.formats.credentials import Credentials
from tests.formats.federating_5 import actor_of, send
from tests.formats.people import MODERATOR, Json, Site, password_of
from tests.formats.remote_sites import save_people, wait_for_activity
from tests.formats.writing_6 import FAILING_INBOX, REFUSING_INBOX
from tests.support.features.questions import in_hours, question
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Peer, Person
from tests.support.servers.quoting_peers import add_stamp, can_quote

# Xavier follows rosa and the community, and rosa quotes tomas. Felix and greta have followed lucas.
FRIEND, QUOTED, COMMUNITY, FAILING, REFUSING = "rosa", "tomas", "gardening", "felix", "greta"
OLD_ACCOUNT, NEW_ACCOUNT, MOVED = "xavier_before", "nadia_after", "otto"
LONG_BIO = "Longer than a local bio. " * 18 + "The end."
# The texts in xavier's feed.
REMOTE_POLL, REMOTE_QUOTE, LOCAL_QUOTE = "Tea or coffee?", "A remote quote", "A local quote"
TOPIC, REPOSTED = "When do you prune roses?", "Reposted for followers"
# The texts of lucas's tweets.
DELETED_TWEET, WAITING_TWEET = "Its deletion is refused", "This waits for one inbox"
RETRY_SECONDS = 1800


def write(site: Site, peer: Peer, small_peer: Peer, credentials: Credentials) -> list[str]:
    """Writes the data, and returns the ids of the new tweets. The moderator must be logged in."""
    rosa = Person(peer, FRIEND, summary=LONG_BIO, manuallyApprovesFollowers=True)
    tomas = Person(peer, QUOTED)
    community = Person(peer, COMMUNITY, type="Group", endpoints={})
    save_people(credentials, rosa, tomas, community)
    for person in (rosa, community):
        site.do("xavier", "POST", "/follow", following_id=look_up(site, person))
        send(site, person, "Accept", wait_for_activity(peer, "Follow", person.uri))

    tweets = [_vote(site, rosa), *_quote(site, rosa, tomas, credentials)]
    send(site, community, "Announce", tomas.activity("Create", tomas.note(TOPIC)))
    send(site, rosa, "Announce", tomas.note(REPOSTED)["id"], to=rosa.followers)
    tweets += [_wait_in_feed(site, text) for text in (TOPIC, REPOSTED)]

    _move(site, peer, credentials)
    _leave_deletion_kept(site, peer, small_peer, credentials)
    _leave_inbox_failing(site, peer, credentials)
    return tweets


def look_up(site: Site, person: Person) -> str:
    """Returns the person's id on the site."""
    path = f"/lookups/{site.do('xavier', 'POST', '/lookups', query=person.uri)['lookup_id']}"
    wait_until(lambda: site.do("xavier", "GET", path)["user_id"], 60)
    return str(site.do("xavier", "GET", path)["user_id"])


def find_in_feed(site: Site, text: str) -> Json | None:
    tweets = site.do("xavier", "GET", "/feed?limit=100")["tweets"]
    return next((tweet for tweet in tweets if tweet["content"].startswith(text)), None)


def host_page_of(host: str) -> str:
    return f"/admin/federation/host/named/{host}/"


def _wait_in_feed(site: Site, text: str) -> str:
    wait_until(lambda: find_in_feed(site, text), 60)
    return str(find_in_feed(site, text)["id"])


def _vote(site: Site, rosa: Person) -> str:
    poll = question(rosa, REMOTE_POLL, endTime=in_hours(7 * 24), **can_quote(rosa.uri))
    send(site, rosa, "Create", poll)
    tweet = _wait_in_feed(site, REMOTE_POLL)
    site.do("xavier", "POST", f"/tweet/{tweet}/vote", choices=[1])
    wait_for_activity(rosa.peer, "Create", "Coffee")
    return tweet


def _quote(site: Site, rosa: Person, tomas: Person, credentials: Credentials) -> list[str]:
    """Rosa quotes tomas, and xavier quotes her. Each quoted author gives a stamp."""
    quoted = tomas.note("Quoted with a stamp")
    note = rosa.note(REMOTE_QUOTE, quote=quoted["id"])
    note["quoteAuthorization"] = add_stamp(tomas, quoted["id"], note["id"])
    send(site, rosa, "Create", note)
    remote = _wait_in_feed(site, REMOTE_QUOTE)

    local = site.post("xavier", LOCAL_QUOTE, quote_of=remote)
    request = wait_for_activity(rosa.peer, "QuoteRequest")
    stamp = add_stamp(rosa, note["id"], request["instrument"]["id"])
    send(site, rosa, "Accept", request, result=stamp)
    wait_for_activity(rosa.peer, "Update", stamp)
    credentials.stamps = {REMOTE_QUOTE: note["quoteAuthorization"], LOCAL_QUOTE: stamp}
    return [remote, local]


def _move(site: Site, peer: Peer, credentials: Credentials) -> None:
    """Xavier names an alias, whose move is still to come. Nadia and otto have moved."""
    old = Person(peer, OLD_ACCOUNT)
    site.do("xavier", "POST", "/users/me/aliases", user_id=look_up(site, old))

    new = Person(peer, NEW_ACCOUNT, alsoKnownAs=[actor_of(site, "nadia")])
    site.do("lucas", "POST", "/users/nadia/follow")
    move = {"user_id": look_up(site, new), "password": password_of("nadia")}
    site.do("nadia", "POST", "/users/me/move", **move)
    send(site, new, "Accept", wait_for_activity(peer, "Follow", new.uri))

    otto = Person(peer, MOVED, movedTo=old.uri)
    old.document["alsoKnownAs"] = [otto.uri]
    look_up(site, otto)
    save_people(credentials, old, new, otto)


def _follow_lucas(site: Site, person: Person, inbox_peer: Peer, inbox: str) -> None:
    """Gives the person an inbox of their own, and no shared one."""
    person.document |= {"inbox": inbox_peer.url + inbox, "endpoints": {}}
    inbox_peer.routes[inbox] = inbox_peer.accept
    follow = send(site, person, "Follow", actor_of(site, "lucas"))
    wait_for_activity(inbox_peer, "Accept", follow["id"])


def _leave_deletion_kept(
    site: Site, peer: Peer, small_peer: Peer, credentials: Credentials
) -> None:
    """Greta blocks lucas, so her inbox refuses his deletion.

    Nobody else on her host can take it. Her inbox is on the other peer.
    """
    greta = Person(small_peer, REFUSING)
    _follow_lucas(site, greta, peer, REFUSING_INBOX)
    save_people(credentials, greta)
    tweet = site.post("lucas", DELETED_TWEET)
    credentials.activities["refused"] = wait_for_activity(peer, "Create", DELETED_TWEET)

    credentials.activities["block"] = send(site, greta, "Block", actor_of(site, "lucas"))
    wait_until(lambda: not site.do("lucas", "GET", "/users/me")["user"]["num_followers"], 60)
    peer.routes[REFUSING_INBOX] = respond(403)
    site.do("lucas", "DELETE", f"/tweet/{tweet}")
    _wait_for_failure(site, peer, REFUSING_INBOX)


def _leave_inbox_failing(site: Site, peer: Peer, credentials: Credentials) -> None:
    felix = Person(peer, FAILING)
    _follow_lucas(site, felix, peer, FAILING_INBOX)
    save_people(credentials, felix)
    peer.routes[FAILING_INBOX] = respond(503, headers={"Retry-After": str(RETRY_SECONDS)})
    site.post("lucas", WAITING_TWEET)
    _wait_for_failure(site, peer, FAILING_INBOX)


def _wait_for_failure(site: Site, peer: Peer, inbox: str) -> None:
    wait_until(lambda: inbox in site.ask(MODERATOR, "GET", host_page_of(peer.host)).text, 60)
