"""A peer that remembers what it gets, and responds as the server of its profile would."""

import json
import time
from collections import deque
from datetime import UTC, datetime
from email.utils import formatdate
from functools import partial
from hashlib import sha256
from threading import Lock
from typing import Any
from urllib.parse import urlsplit
from uuid import uuid4

from tests.support.features.federating import Network
from tests.support.servers.acting_polls import Polls
from tests.support.servers.caching_peers import Cache
from tests.support.servers.listing_peers import Listing
from tests.support.servers.loopback_sites import Exchange, respond
from tests.support.servers.peers import Person, edit_of
from tests.support.servers.profiles import Profile
from tests.support.servers.quoting_peers import Quoting
from tests.support.servers.receiving_peers import Receiving
from tests.support.servers.synchronizing_peers import add_header

type Json = dict[str, Any]
type Pair = tuple[str, str]  # the ids of two actors; the first follows or blocks the second


class Server:
    """Its people's activities wait in `outbox` until a test delivers them."""

    def __init__(self, network: Network, profile: Profile) -> None:
        self.network, self.profile = network, profile
        self.peer = network.add_peer()
        self.inbox_peer = network.add_peer() if profile.has_inboxes_elsewhere else self.peer
        self.people: dict[str, Person] = {}
        self.follows: dict[Pair, Json] = {}  # also requests
        self.accepted: set[Pair] = set()
        # Follows that have ended here in a way that the site may miss; `test_settling` lists them.
        self.crossed: set[Pair] = set()
        self.blocks: dict[Pair, Json] = {}
        self.likes: dict[Pair, Json] = {}  # by the actor and the post
        self.posts: dict[str, Json] = {}  # of its own people
        self.copies: dict[str, Json] = {}  # of the site's posts
        self.deleted_uris: set[str] = set()
        self.polls = Polls(self)
        self.outbox: deque[tuple[Person, Json]] = deque()
        # The inboxes with these URLs respond with this status. After a 504, the activity counts.
        self.failures: dict[str, int] = {}
        self.quoting = Quoting(self)
        self.listing = Listing(self)
        self.receiving = Receiving(self)
        self.cache = Cache(self)
        self._lock = Lock()
        self._signed_at = time.time() - 3000  # each request is signed one second later
        self.inbox_peer.routes["/inbox"] = partial(self._receive, None)
        self.community = self.add_person("cats", type="Group") if profile.has_communities else None

    def add_person(self, name: str, **properties: Any) -> Person:
        person = Person(self.peer, name, **properties)
        person.document["inbox"] = f"{self.inbox_peer.url}{person.path}/inbox"
        self.inbox_peer.routes[f"{person.path}/inbox"] = partial(self._receive, person)
        if not self.profile.has_shared_inbox:
            del person.document["endpoints"]
        if self.profile.signs_as_actor:
            person.key_uri = person.uri
        self.listing.add_outbox(person)
        self.cache.serve(person.document)
        self.people[person.uri] = person
        return person

    def list_inboxes(self) -> list[str]:
        shared_inboxes = [f"{self.peer.url}/inbox"] if self.profile.has_shared_inbox else []
        return [*shared_inboxes, *(person.document["inbox"] for person in self.people.values())]

    def take_types(self) -> list[str]:
        return self.inbox_peer.take_types()

    def deliver(self, count: int) -> None:
        """Posts the oldest waiting activities, without running the site's workers."""
        for _ in range(min(count, len(self.outbox))):
            person, activity = self.outbox.popleft()
            self._signed_at += 1
            date = formatdate(self._signed_at, usegmt=True)
            headers = {"date": date} | add_header(self, person, activity)
            response = self.network.post(person, activity, headers)
            assert response.status_code == 202, response.content

    def settle(self) -> None:
        """Lets both sides work until neither has anything to do now."""
        self.network.run()
        while self.outbox:
            self.deliver(len(self.outbox))
            self.network.run()

    # These methods act for the server's people.

    def follow(self, person: Person, uri: str) -> None:
        if (person.uri, uri) not in self.follows and not self._has_block(person.uri, uri):
            self.follows[person.uri, uri] = self._send(person, "Follow", uri)
            self.crossed.discard((person.uri, uri))

    def unfollow(self, person: Person, uri: str) -> None:
        if follow := self._end_follow((person.uri, uri)):
            self._send(person, "Undo", follow)

    def remove_follower(self, person: Person, uri: str) -> None:
        if follow := self._end_follow((uri, person.uri)):
            made_up = {"id": f"{self.peer.url}/follows/{uuid4().hex}"}
            self._send(
                person, "Reject", follow | made_up if self.profile.makes_up_follow_ids else follow
            )

    def block(self, person: Person, uri: str) -> None:
        if (person.uri, uri) not in self.blocks:
            self._end_follows(person, uri)
            self.blocks[person.uri, uri] = self._send(person, "Block", uri)

    def unblock(self, person: Person, uri: str) -> None:
        if block := self.blocks.pop((person.uri, uri), None):
            self._send(person, "Undo", block)

    def move(self, person: Person, target: Person) -> None:
        target.document["alsoKnownAs"], person.document["movedTo"] = [person.uri], target.uri
        self._send(person, "Update", dict(person.document))
        self._send(person, "Move", person.uri)["target"] = target.uri

    def cancel_move(self, person: Person) -> None:
        del person.document["movedTo"]
        self._send(person, "Update", dict(person.document))

    def like(self, person: Person, uri: str) -> None:
        self.likes[person.uri, uri] = self._send(person, "Like", uri)

    def unlike(self, person: Person, uri: str) -> None:
        self._send(person, "Undo", self.likes.pop((person.uri, uri)))

    def post(self, person: Person, text: str, **properties: Any) -> Json:
        type = self.profile.post_type
        title = {} if type == "Note" else {"name": text}
        return self._create(person, text, type=type, **title, **properties)

    def reply(self, person: Person, parent: Json, text: str) -> Json:
        if self.profile.replies_to_pages:
            return self._create(person, text, inReplyTo=parent["url"])
        return self._create(person, text, inReplyTo=parent["id"], mentions=[parent["attributedTo"]])

    def edit(self, post: Json, text: str) -> None:
        is_quick = self.profile.has_whole_seconds and "updated" not in post
        post |= {"updated": post["published"]} if is_quick else edit_of(post)
        post |= dict.fromkeys({"content", "name"} & post.keys(), text)
        self._publish(self.people[post["attributedTo"]], "Update", dict(post))

    def delete(self, post: Json) -> None:
        del self.posts[post["id"]]
        self.peer.routes[urlsplit(post["id"]).path] = respond(410)
        self._publish(self.people[post["attributedTo"]], "Delete", post["id"])

    def forward(self, person: Person, activity: Json) -> None:
        """Passes on somebody else's activity under the person's signature."""
        self.outbox.append((person, activity))

    def _create(self, person: Person, text: str, **properties: Any) -> Json:
        timespec = "seconds" if self.profile.has_whole_seconds else "milliseconds"
        published = datetime.now(UTC).isoformat(timespec=timespec)
        post = person.note(text, published=published, **properties)
        self.listing.add_replies(post)
        self.posts[post["id"]] = post
        self.cache.serve(post)
        self._publish(person, "Create", dict(post))
        return post

    def _publish(self, person: Person, type: str, object: Any) -> None:
        if self.community:
            self._send(self.community, "Announce", person.activity(type, object))
        else:
            self._send(person, type, object)

    def _send(self, person: Person, type: str, object: Any) -> Json:
        activity = person.activity(type, object)
        if self.profile.reuses_ids and type in ("Follow", "Like"):
            activity["id"] = f"{person.uri}#{type}/{sha256(object.encode()).hexdigest()}"
        self.outbox.append((person, activity))
        return activity

    # These methods apply the site's activities.

    def _receive(self, owner: Person | None, exchange: Exchange) -> None:
        activity, status = json.loads(exchange.body), 202
        with self._lock:
            status = self.failures.get(self.inbox_peer.url + exchange.path, status)
            is_blocked = owner is not None and (owner.uri, activity["actor"]) in self.blocks
            if is_blocked and self.profile.refuses_the_blocked:
                status = 403
            if status in (202, 504):
                self.inbox_peer.activities.append(activity)
                self.receiving.take(owner, activity)
        respond(status)(exchange)

    def apply(self, activity: Json) -> None:
        if self.quoting.apply(activity):
            return
        actor, object = activity["actor"], activity["object"]
        match activity["type"], object["type"] if isinstance(object, dict) else "":
            case "Follow", _:
                self._apply_follow(activity, self.people[object])
            case "Accept" | "Reject" as type, _:
                self._apply_response(type, object)
            case "Block", _ if self.profile.can_block:
                self.blocks[actor, object] = activity
                if not self.profile.reports_ended_follows:
                    self.crossed |= {(object, actor)} & (self.follows.keys() - self.accepted)
                self._end_follows(self.people[object], actor)
            case "Like", _:
                self.likes[actor, object] = activity
            case "Undo", "Follow" if self.profile.makes_up_follow_ids:
                self.remove_follower(self.people[object["object"]], actor)
            case "Undo", "Follow":
                self._end_follow((actor, object["object"]))
            case "Undo", "Block":
                self.blocks.pop((actor, object["object"]), None)
            case "Undo", "Like":
                self.likes.pop((actor, object["object"]), None)
            case "Create", "Note" if "name" in object:
                self.polls.count(object)
            case "Create", _ if object["id"] not in self.deleted_uris:
                self.copies.setdefault(object["id"], object)
            case "Update", "Note" | "Question" if object["id"] in self.copies:
                self.copies[object["id"]] = object
            case "Delete", "Tombstone":
                self.deleted_uris.add(object["id"])
                self.copies.pop(object["id"], None)
            case "Delete", _:
                self._forget(actor)

    def _apply_follow(self, follow: Json, person: Person) -> None:
        pair = (follow["actor"], person.uri)
        if self._has_block(*pair):
            self._send(person, "Reject", follow)
            return
        self.follows[pair] = follow
        self.accepted.add(pair)
        self.crossed.discard(pair)
        self._send(person, "Accept", follow)

    def _apply_response(self, type: str, follow: Json) -> None:
        pair = (follow["actor"], follow["object"])
        if self.follows.get(pair, {}).get("id") != follow["id"]:
            return
        if type == "Accept":
            self.accepted.add(pair)
        elif pair in self.accepted and self.profile.reports_ended_follows:
            self.unfollow(self.people[pair[0]], pair[1])
        elif pair not in self.accepted or not self.profile.ignores_late_reject:
            self._end_follow(pair)

    def _end_follows(self, person: Person, uri: str) -> None:
        if self.profile.reports_ended_follows:
            self.unfollow(person, uri)
        if self.profile.reports_ended_follows or self.profile.makes_up_follow_ids:
            self.remove_follower(person, uri)
        for pair in ((person.uri, uri), (uri, person.uri)):
            self._end_follow(pair)

    def _end_follow(self, pair: Pair) -> Json | None:
        self.accepted.discard(pair)
        return self.follows.pop(pair, None)

    def _has_block(self, first: str, second: str) -> bool:
        return (first, second) in self.blocks or (second, first) in self.blocks

    def _forget(self, actor: str) -> None:
        for table in (self.follows, self.blocks, self.likes):
            for pair in [pair for pair in table if actor in pair]:
                del table[pair]
        self.accepted &= self.follows.keys()
        self.copies = {
            uri: copy for uri, copy in self.copies.items() if copy["attributedTo"] != actor
        }
