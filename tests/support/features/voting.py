"""Random polls and votes on both sides, for the test of settling."""

import random
from typing import Any

from accounts.models import User
from common.fediverse.ids import tweet_uri, user_uri
from grpc_services.clients import polls
from tests.support.features.polls import OPTIONS
from tests.support.features.questions import counts_of
from tests.support.servers.acting_peers import Server
from tests.support.servers.peers import Person
from tweets.models import Tweet, Vote
from tweets.selectors.polls import recount


class Voting:
    """It has a generator of its own, so the other actions of a seed do not depend on it."""

    def __init__(self, server: Server, clients: dict[User, Any], seed: int) -> None:
        self._server, self._clients, self._random = server, clients, random.Random(seed)
        self._their_poll: dict[str, Any] = {}
        self._our_uri = ""

    def step(self, member: User, person: Person) -> list[str]:
        """Sometimes acts. Returns lines for the log."""
        if not self._server.profile.has_polls or self._random.random() < 0.7:
            return []
        return [self._random.choice([self._use_theirs, self._use_ours])(member, person)]

    def _use_theirs(self, member: User, person: Person) -> str:
        poll = self._their_poll
        if poll.get("id") not in self._server.posts or "closed" in poll:
            self._their_poll = self._server.polls.ask(
                person, OPTIONS, mentions=[user_uri(member.id)]
            )
            return "they ask"
        if self._random.random() < 0.3:
            self._server.polls.close(poll)
            return "they close their poll"
        for id in Tweet.objects.filter(uri=poll["id"]).values_list("id", flat=True):
            choices = self._random.sample(range(len(OPTIONS)), 2)
            self._clients[member].post(f"/tweet/{id}/vote", {"choices": choices})
        return "we vote"

    def _use_ours(self, member: User, person: Person) -> str:
        if self._our_uri in self._server.copies:
            self._server.polls.vote(person, self._our_uri, *self._random.sample(OPTIONS, 2))
            return "they vote"
        body = {"content": f"@{person.handle}?", "poll": {"options": OPTIONS, "multiple": True}}
        self._our_uri = tweet_uri(self._clients[member].post("/tweet", body).json()["tweet"]["id"])
        return "we ask"

    def check(self, log: str) -> None:
        """Checks the results of their closed polls, and the numbers of ours."""
        assert not Tweet.objects.filter(content__in=OPTIONS).exists(), log
        for tweet in Tweet.objects.exclude(poll=""):
            poll, theirs = polls.load(tweet.poll), self._server.posts.get(tweet.uri, {})
            assert poll
            assert recount({tweet.id: poll}) == {tweet.id: poll}, log
            if "closed" in theirs:
                assert (poll.ended, poll.votes) == (True, (*counts_of(theirs).values(),)), log
            elif theirs:
                num_voters = Vote.objects.filter(tweet_id=tweet.id).count()
                assert len(self._server.polls.ballots[tweet.uri]) <= num_voters, log
