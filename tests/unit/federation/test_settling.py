"""Random actions on both sides, with failing inboxes and delays, end in agreement.

The protocol forces these exceptions:

- A server that refuses everything from a blocked sender cannot learn of that sender's own block of
  the blocker, or of its end. It also keeps a deleted post while each of its known people has a
  block with the author. Both last only as long as the blocks.
- A person's `Follow` may cross a member's `Block` and its `Undo` on the way. If their server ends
  the request without a word, the site counts a follower until that person follows again.
- A server that makes up the ids of follows may remove a member who has just followed again. The
  site takes that `Reject` for the response to its own `Undo`, and goes on counting the follow.
"""

import random
from contextlib import suppress

import pytest

from accounts import services as accounts
from common.errors import ServiceError
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Delivery, Incoming, Wait
from federation.services.delivery import spacing
from federation.services.delivery.following import ECHO_MEMORY, ECHOED_KINDS
from federation.services.remote import fill_queue
from tests.support.features.beliefs import read_ours, read_theirs
from tests.support.features.federating import share
from tests.support.features.voting import Voting
from tests.support.servers.profiles import GOTOSOCIAL, MASTODON, MISSKEY, PIXELFED, WORDPRESS
from tweets.models import Tweet

STEPS_PER_ROUND = 20
QUICK_CASES = [(MASTODON, 1, 2), (GOTOSOCIAL, 2, 4), (PIXELFED, 4, 2), (MISSKEY, 5, 2)]
LONG_CASES = [
    pytest.param(profile, seed, 4, marks=pytest.mark.long)
    for profile in (MASTODON, GOTOSOCIAL, MISSKEY, PIXELFED, WORDPRESS)
    for seed in range(10, 14)
]


class World:
    def __init__(self, server, clients, seed):
        self.server, self.network, self.clients = server, server.network, clients
        self.random = random.Random(seed)
        self.people = [server.add_person(name) for name in ("xia", "yuki")]
        self.ids = {person: self.network.look_up(person.uri).result_id for person in self.people}
        self.tweets, self.deleted_uris, self.log = [], {}, []
        self.their_uris, self.revoked_uris = set(), set()
        self.reading = random.Random(seed)
        self.voting = Voting(server, clients, seed)

    def step(self):
        # Most steps concern the same two, so that their actions meet.
        [member] = self.random.choices([*self.clients], weights=[4, 1])
        [person] = self.random.choices(self.people, weights=[4, 1])
        act = self.random.choices(
            [self.act_here, self.act_there, self.write_here, self.write_there, self.pass_time],
            weights=[4, 4, 3, 2, 5],
        )[0]
        self.log.append(f"{member.username}, {person.handle[:3]}: {act(member, person)}")
        self.log += self.voting.step(member, person)
        if self.reading.random() < 0.15:
            self.log.append(self.fill(person))
        if self.random.random() < 0.25:
            self.log.append(self.quote(member, person))

    def fill(self, person):
        """Fetches a profile and the threads, ahead of the activities that are on their way."""
        fill_queue.queue(self.ids[person], host=person.peer.host, is_post=False)
        for id in Tweet.objects.exclude(url="").values_list("id", flat=True):
            fill_queue.queue(id, host=person.peer.host, is_post=True)
        self.network.fill()
        return "we fill"

    def act_here(self, member, person):
        follow = {"follower_id": member.id, "following_id": self.ids[person]}
        pair = {"user_id": member.id, "target_id": self.ids[person]}
        act, arguments = self.random.choice(
            [
                *[(accounts.follow, follow)] * 3,
                (accounts.unfollow, follow),
                *[(accounts.remove_follower, pair), (accounts.unblock, pair)] * 2,
                (accounts.block, pair),
            ]
        )
        with suppress(ServiceError):  # for example, a block forbids the follow
            act(**arguments)
        return f"we {act.__name__}"

    def act_there(self, member, person):
        server = self.server
        if server.profile.can_move and self.random.random() < 0.1:
            server.move(person, next(other for other in self.people if other is not person))
            server.cancel_move(person)  # otherwise nobody could follow them in later steps
            return "they move"
        blocking = (
            [server.block, server.unblock, server.unblock] if server.profile.can_block else []
        )
        act = self.random.choice(
            [*[server.follow] * 3, server.unfollow, server.remove_follower, *blocking]
        )
        if act == server.remove_follower and self.is_mistaken_for_echo(member, person):
            server.crossed.add((user_uri(member.id), person.uri))
        act(person, user_uri(member.id))
        return f"they {act.__name__}"

    def is_mistaken_for_echo(self, member, person):
        return self.server.profile.makes_up_follow_ids and spacing.is_recent(
            ECHOED_KINDS, user_id=member.id, actor_uri=person.uri, within=ECHO_MEMORY
        )

    def write_here(self, member, person):
        if not self.tweets or self.random.random() < 0.4:
            visibility = self.random.choice(["public", "followers"])
            body = {"content": f"hello @{person.handle}", "visibility": visibility}
            self.tweets.append((member, self.clients[member].post("/tweet", body).json()["tweet"]))
            return f"we post for {visibility}"
        author, tweet = chosen = self.random.choice(self.tweets)
        client, path = self.clients[author], f"/tweet/{tweet['id']}"
        if self.random.random() < 0.3:
            client.patch(path, {"content": f"{tweet['content']} {len(self.log)}"})
            return "we edit"
        client.delete(path)
        self.tweets.remove(chosen)
        self.deleted_uris[tweet_uri(tweet["id"])] = user_uri(author.id)
        return "we delete"

    def write_there(self, member, person):
        if not self.server.posts or self.random.random() < 0.4:
            post = self.server.post(person, "hello", mentions=[user_uri(member.id)])
            self.their_uris.add(post["id"])
            return "they post"
        post = self.random.choice([*self.server.posts.values()])
        if self.random.random() < 0.3:
            self.server.delete(post)
            return "they delete"
        method = self.random.choice(["POST", "POST", "DELETE"])
        for id in Tweet.objects.filter(uri=post["id"]).values_list("id", flat=True):
            self.clients[member].generic(method, f"/tweet/{id}/like")
        return f"we {method} a like"

    def quote(self, member, person):
        """One side quotes the other's post, or takes its own post out of a quote."""
        quoting, client = self.server.quoting, self.clients[member]
        theirs = Tweet.objects.exclude(uri="").order_by("id")
        action = self.random.choice(["they quote", "we quote"] * 2 + ["they revoke", "we detach"])
        if action == "they quote" and self.tweets and self.server.profile.can_quote:
            uri = tweet_uri(self.random.choice(self.tweets)[1]["id"])
            self.their_uris.add(quoting.quote(person, uri, "look")["id"])
        elif action == "we quote" and (quoted := theirs.last()):
            client.post("/tweet", {"content": "look", "quote_of": str(quoted.id)})
        elif action == "they revoke" and quoting.issued:
            self.revoked_uris.add(uri := min(quoting.issued))
            quoting.revoke(uri)
        elif action == "we detach" and (quote := theirs.filter(quote_user_id=member.id).last()):
            client.delete(f"/tweet/{quote.quote_of}/quotes/{quote.id}")
        return action

    def list_quotes_without_consent(self):
        """Returns the quotes that one side embeds, although the other has withdrawn its consent."""
        is_detached = {t.uri or tweet_uri(t.id): t.quote_detached for t in Tweet.objects.all()}
        return [
            *(uri for uri in self.server.quoting.approved if is_detached.get(uri)),
            *(uri for uri in self.revoked_uris if not is_detached[uri]),
        ]

    def list_deleted_copies(self):
        """Leaves out the posts of a member who has a block with everybody there."""
        return [
            uri
            for uri, author in self.deleted_uris.items()
            if uri in self.server.copies
            if not all(self.has_block(person.uri, author) for person in self.people)
        ]

    def has_block(self, *uris):
        return uris in self.server.blocks or uris[::-1] in read_ours(self.server).blocks

    def pass_time(self, member, person):
        inboxes = self.random.sample(self.server.list_inboxes(), self.random.choice([0, 0, 1]))
        self.server.failures = {inbox: self.random.choice([429, 503, 504]) for inbox in inboxes}
        self.server.deliver(count := self.random.randrange(5))
        if has_waited := self.random.random() < 0.6:
            self.network.end_pauses()
        self.network.run()
        return f"{count} arrive, {has_waited=}, failures {self.server.failures}"

    def settle(self):
        self.server.failures = {}
        for _ in range(5):
            self.network.end_pauses()
            self.server.settle()
            if not Delivery.objects.exclude(waits_for=Wait.REFUSAL).exists():
                break
        self.log.append("settled")
        assert not Delivery.objects.exclude(waits_for=Wait.REFUSAL).exists()
        assert not Incoming.objects.exists()

    def end_their_blocks(self):
        for blocker, blocked in list(self.server.blocks):
            if blocker in self.server.people:
                self.server.unblock(self.server.people[blocker], blocked)
        self.server.settle()


@pytest.mark.parametrize(("profile", "seed", "num_rounds"), [*QUICK_CASES, *LONG_CASES], ids=str)
def test_both_sides_agree_once_everything_has_settled(
    serve, alice, bob, sign_in, profile, seed, num_rounds
):
    server = serve(profile)
    world = World(server, {member: sign_in(member) for member in (alice, share(bob))}, seed)

    for _ in range(num_rounds):
        for _ in range(STEPS_PER_ROUND):
            world.step()
        world.settle()
        assert world.list_deleted_copies() == [], "\n".join(world.log)
        if profile.refuses_the_blocked:
            world.end_their_blocks()

        ours, theirs, log = read_ours(server), read_theirs(server), "\n".join(world.log)
        assert ours.follows - server.crossed == theirs.follows, log
        assert ours.requests == theirs.requests == set(), log
        assert ours.blocks == theirs.blocks, log
        assert world.deleted_uris.keys().isdisjoint(server.copies), log
        assert world.list_quotes_without_consent() == [], log
        assert theirs.likes <= ours.likes, log
        assert ours.posts.keys() & world.their_uris <= server.posts.keys(), log
        assert not Delivery.objects.exists(), log
        world.voting.check(log)
