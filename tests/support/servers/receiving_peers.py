"""The order in which an acting peer applies activities, and whom it shows the site's posts."""

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from tests.support.servers.peers import EVERYONE, Person

if TYPE_CHECKING:
    from tests.support.servers.acting_peers import Server

Json = dict[str, Any]


class Receiving:
    def __init__(self, server: Server) -> None:
        self._server, self._profile = server, server.profile
        # the ids of the people who have got each restricted post of the site
        self.readers: dict[str, set[str]] = defaultdict(set)
        # the replies that it has stored before their restricted parents, which it cannot fetch
        self.orphans: set[str] = set()
        self._restricted_uris: set[str] = set()
        self._unapplied: list[tuple[Person | None, Json]] = []
        server.network.when_idle.append(self._apply_in_reverse)

    def take(self, owner: Person | None, activity: Json) -> None:
        """Takes an activity that the owner's inbox, or else the shared one, has accepted."""
        if _is_restricted_post(activity):
            self._restricted_uris.add(activity["object"]["id"])
        if self._profile.works_side_by_side:
            self._unapplied.append((owner, activity))
        else:
            self._apply(owner, activity)

    def _apply_in_reverse(self) -> None:
        """Applies the activities that have arrived without a pause between them, the last first."""
        while self._unapplied:
            self._apply(*self._unapplied.pop())

    def _apply(self, owner: Person | None, activity: Json) -> None:
        if self._profile.ignores_endings and activity["type"] in ("Reject", "Block"):
            return
        if activity["type"] == "QuoteRequest" and self._is_storing(activity["instrument"]["id"]):
            return
        if _is_restricted_post(activity):
            self._show(owner, activity["object"])
        self._server.apply(activity)

    def _is_storing(self, uri: str) -> bool:
        return any(
            other["type"] == "Create" and other["object"]["id"] == uri
            for _, other in self._unapplied
        )

    def _show(self, owner: Person | None, post: Json) -> None:
        server, author = self._server, post["attributedTo"]
        parent_uri = post.get("inReplyTo")
        if parent_uri in self._restricted_uris and parent_uri not in server.copies:
            self.orphans.add(post["id"])
        follows = server.follows if self._profile.ignores_endings else server.accepted
        addressed = {*post["to"], *post["cc"]}
        if f"{author}/followers" in addressed:
            addressed |= {follower for follower, followed in follows if followed == author}
        is_personal = owner is not None and self._profile.ignores_endings
        self.readers[post["id"]] |= addressed & ({owner.uri} if is_personal else {*server.people})


def _is_restricted_post(activity: Json) -> bool:
    post = activity["object"]
    is_post = activity["type"] == "Create" and "name" not in post
    return is_post and EVERYONE not in (*post["to"], *post["cc"])
