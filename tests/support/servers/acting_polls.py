"""The polls and votes of an acting peer."""

from collections import defaultdict
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from tests.support.features.questions import counts_of, in_hours, options_of, vote_for
from tests.support.servers.peers import Person

if TYPE_CHECKING:
    from tests.support.servers.acting_peers import Server


class Polls:
    def __init__(self, server: Server) -> None:
        self._server = server
        # the names that each of the site's members has chosen, by poll
        self.ballots: dict[str, dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))

    def ask(self, person: Person, names: Sequence[str], **properties: Any) -> dict[str, Any]:
        """Posts a poll that takes several choices."""
        properties |= {"anyOf": options_of(dict.fromkeys(names, 0)), "endTime": in_hours(1)}
        return self._server._create(person, "Which?", type="Question", **properties)

    def vote(self, person: Person, uri: str, *names: str) -> None:
        notes = [vote_for(person, self._server.copies[uri], name) for name in names]
        for object in [notes] if self._server.profile.lists_choices else notes:
            self._server._send(person, "Create", object)

    def close(self, poll: dict[str, Any]) -> None:
        poll["closed"] = in_hours(0)
        if not self._server.profile.counts_voters:
            del poll["endTime"]
        self._publish(poll)

    def count(self, vote: dict[str, Any]) -> None:
        poll = self._server.posts.get(vote["inReplyTo"])
        if poll is None or "closed" in poll:
            return
        ballots = self.ballots[poll["id"]]
        ballots[vote["attributedTo"]].add(vote["name"])
        counts = {
            name: sum(name in names for names in ballots.values()) for name in counts_of(poll)
        }
        poll["anyOf"] = options_of(counts)
        if self._server.profile.counts_voters:
            poll["votersCount"] = len(ballots)
        self._publish(poll)

    def _publish(self, poll: dict[str, Any]) -> None:
        self._server._publish(self._server.people[poll["attributedTo"]], "Update", dict(poll))
