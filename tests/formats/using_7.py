"""Checks the data that format 7 added to a public site, by using that data."""

from collections.abc import Mapping
from urllib.parse import urlsplit

from deploy.local.conditions import wait_until
from tests.formats import federating_7, remote_sites, writing_7
from tests.formats.credentials import Credentials
from tests.formats.federating_7 import inbox_of, list_inboxes
from tests.formats.people import MODERATOR, Site, password_of
from tests.formats.remote_sites import wait_for_activity
from tests.support.servers.peers import Peer, Person, serve_json


def use_format_7(site: Site) -> None:
    """Uses the local data, and checks that each waiting event takes effect once."""
    for name in writing_7.PEOPLE:
        site.log_in(name)
    use_search(site)
    _receive_waiting_tweets(site)

    login = site.do("", "POST", "/users/login", email="boris", password=password_of("boris"))
    records = [(record["kind"], record["maker"]) for record in login["interventions"]]
    assert records == [("changed_email", MODERATOR)]


def use_search(site: Site) -> None:
    """Checks that amelie is found without her accents, and that only she finds her tweet."""

    def find_tweets(name: str) -> set[str]:
        return {tweet["content"] for tweet in site.do(name, "GET", "/search?q=capybara")["results"]}

    for query in writing_7.FOLDED_QUERIES:
        users = site.do("chloe", "GET", f"/search/users?q={query}")["users"]
        assert [user["display_name"] for user in users] == [writing_7.DISPLAY_NAME]
    assert find_tweets("amelie") == {writing_7.SEARCHABLE, writing_7.UNSEARCHABLE}
    assert find_tweets("chloe") == {writing_7.SEARCHABLE}


def list_feed(site: Site, name: str, beginning: str) -> list[str]:
    """Returns the texts in the person's feed that begin like this, oldest first."""
    texts = [tweet["content"] for tweet in site.do(name, "GET", "/feed?limit=100")["tweets"]]
    return [text for text in reversed(texts) if text.startswith(beginning)]


def _receive_waiting_tweets(site: Site) -> None:
    def list_mentions() -> list[str]:
        rows = site.do("boris", "GET", "/users/me/notifications")["notifications"]
        return [row["tweet"]["content"] for row in reversed(rows) if row["kind"] == "mention"]

    # The workers handle this tweet's event after the waiting ones.
    texts = [*writing_7.WAITING_TWEETS, "@boris after the upgrade"]
    site.post("chloe", texts[-1], visibility="followers")
    wait_until(lambda: texts[-1] in list_mentions() and list_feed(site, "boris", texts[-1]), 60)
    assert list_mentions() == texts
    assert list_feed(site, "boris", "@boris") == texts


def load_people(credentials: Credentials, busy_peer: Peer, peer: Peer) -> dict[str, Person]:
    """Lets the peers serve their people, jonas's edit and his followers. Returns people by name."""
    people = remote_sites.load_people(credentials, busy_peer, peer)
    edited = credentials.activities["edit"]["object"]
    peer.routes[urlsplit(edited["id"]).path] = serve_json(edited)
    followers = {"orderedItems": [credentials.activities["follow of chloe"]["actor"]]}
    peer.otherwise = serve_json(followers)  # only the stored header has the list's URL
    return people


def federate(site: Site, people: Mapping[str, Person]) -> None:
    """Checks the work that waited for other servers. All of it must be due."""
    for name in writing_7.PEOPLE:
        site.log_in(name)
    _receive_copies(site, [people[name] for name in federating_7.READERS])

    peer = people[federating_7.FRIEND].peer
    wait_for_activity(peer, "Update", federating_7.WAITING_EDIT)
    wait_for_activity(peer, "Reject", people[federating_7.SUSPENDED].uri)
    wait_until(lambda: list_feed(site, "chloe", federating_7.EDITED), 60)

    wait_until(lambda: list_feed(site, "chloe", federating_7.WITHOUT_AMELIE), 60)
    assert site.do("amelie", "GET", "/users/me")["user"]["num_following"] == 0


def _receive_copies(site: Site, readers: list[Person]) -> None:
    """Checks that each reader's own inbox gets the tweet once, and the shared inbox does not."""
    peer = readers[0].peer
    # A sender's deliveries keep their order. All waiting ones come before the first tweet, and any
    # that those have caused come before the second.
    for text in ("The first public tweet", "The second public tweet"):
        site.post("boris", text)
        wait_for_activity(peer, "Create", text)

    assert list_inboxes(peer, federating_7.FOR_FOLLOWERS) == sorted(map(inbox_of, readers))
