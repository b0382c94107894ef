"""Measures a tweet's delivery time while a domain is suspended, and while that is lifted.

Each of the domain's people has a post, follows one local user, and is followed by that user.
"""

import time
from collections.abc import Callable

from accounts.models import Follow, User
from benchmarks import federating, push_server
from benchmarks.datasets import write_follows, write_tweets, write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.rows.delivery import start_delivering
from benchmarks.rows.feed import read_feeds
from benchmarks.rows.post import delete_posts_afterwards
from benchmarks.samples import CheckFailed, Sample
from benchmarks.testbed import Testbed
from federation.models import ActorRestriction, Delivery, DomainRule, Follower, SentFollow
from federation.services import rules
from feed.handlers import BULK, SLICES
from messaging.broker import broker
from messaging.models import OutboxEvent
from tweets.models import Tweet

PERSON_COUNT = 10_000
MEMBER_COUNT = 100
_MAX_PHASE_SECONDS = 1200
_POLL_SECONDS = 0.02  # faster polling would take a core from the workers


def prepare(testbed: Testbed) -> Comparison:
    federating.turn_on(testbed)
    federating.drop_events()
    delete_posts_afterwards(testbed)
    server = testbed.enter(push_server.serving())
    members = _write_community(server.urls[0])
    environment = federating.ENVIRONMENT | server.environment
    for service in ("tweets", "search", "notifications"):
        testbed.worker(service, **environment)
    base_url, _ = testbed.web(environment)
    feeds, _ = read_feeds(testbed, base_url, members)
    follows, phases = _list_follows(members), list[str]()
    deliver = start_delivering(testbed, poll_seconds=_POLL_SECONDS, **environment)

    def measure(phase: str, has_ended: Callable[[], bool]) -> float:
        started_at, delays = time.monotonic(), [deliver()]
        while not (has_ended() and _is_quiet()):
            if time.monotonic() > started_at + _MAX_PHASE_SECONDS:
                raise CheckFailed(f"{phase} did not end")
            delays.append(deliver())
        seconds = time.monotonic() - started_at
        phases.append(
            f"{phase} took {seconds:.0f} s, slowest of {len(delays)} {max(delays):.0f} ms"
        )
        return max(delays)

    def ours() -> Sample:
        deliver()  # warms the processes up
        rules.save_rule(DomainRule(domain=push_server.HOST), moderator="bench")
        imposed = ActorRestriction.objects.filter(is_imposed=True)
        slowest = measure("suspending", lambda: imposed.count() == PERSON_COUNT)
        connection = testbed.connect(base_url)
        if any(connection.fetch_json(feed)["tweets"] for feed in feeds):
            raise CheckFailed("a feed shows a post of the suspended domain")
        rules.lift_rules(DomainRule.objects.all(), moderator="bench")
        return Sample(max(slowest, measure("lifting", lambda: not imposed.exists())))

    def check() -> None:
        suspended_people = User.objects.filter(
            handle__startswith="resident", suspended_at__isnull=False
        )
        if _list_follows(members) != follows or suspended_people.exists():
            raise CheckFailed("lifting the rule did not restore every follow")
        if server.count().pushes or Delivery.objects.exists():
            raise CheckFailed("the other server was told of a change")
        read_feeds(testbed, base_url, members)

    return Comparison(ours=ours, check=check, describe=lambda: "; ".join(phases))


def _write_community(url: str) -> list[User]:
    members = write_users("member", MEMBER_COUNT)
    federating.share([member.id for member in members])
    actors = federating.write_people("resident", [url] * PERSON_COUNT)
    friends = {member: actors[number::MEMBER_COUNT] for number, member in enumerate(members)}
    federating.write_following(friends)
    write_follows([(User(id=actor.id), member) for member in members for actor in friends[member]])
    for member in members:
        federating.add_followers(member, friends[member])
    posts = write_tweets(actor.id for actor in actors)
    Tweet.objects.filter(id__gte=posts[0].id).update(url=url, uri=url)
    return members


def _list_follows(members: list[User]) -> list[set[int]]:
    """Returns the follows in both directions, as accounts and as federation know them."""
    return [
        set(rows.values_list("id", flat=True))
        for rows in (
            Follow.objects.filter(follower__in=members),
            Follow.objects.filter(following__in=members),
            SentFollow.objects.filter(is_accepted=True),
            Follower.objects.filter(is_accepted=True),
        )
    ]


def _is_quiet() -> bool:
    is_pending = OutboxEvent.objects.pending().exists()
    return not (is_pending or any(map(broker().depth, (SLICES.queue, BULK.queue, "federation"))))


ROW = Row(
    name="domain",
    quantity="tweet → in a feed, slowest, while 10,000 people are suspended or restored",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    goal=500,
    prepare=prepare,
    rounds=1,
    warm_up=False,
)
