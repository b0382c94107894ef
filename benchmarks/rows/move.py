"""Measures how long a remote person's local followers take to move, while processes are killed.

The relay moves the followers, and federation's worker tells the old server. Both are killed when
some followers have moved, and the time includes their restart.
"""

import time

from django.db.models import F

from accounts.models import Follow, Move, User
from benchmarks import activities, federating, push_server
from benchmarks.datasets import write_follows, write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.testbed import Testbed
from common.fediverse.ids import user_uri
from common.ids import new_id
from deploy.local.processes import Process
from deploy.local.readiness import wait_for_relay
from federation.models import Actor, Delivery, Key, SentFollow
from federation.services import keys

FOLLOWER_COUNT = 1000
_POLL_SECONDS = 0.1


def prepare(testbed: Testbed) -> Comparison:
    federating.turn_on(testbed)
    federating.drop_events()
    server = testbed.enter(push_server.serving())
    environment = federating.ENVIRONMENT | server.environment
    [old] = federating.write_people("mover", server.urls)
    target = federating.write_author("newhome")
    User.objects.filter(id=target.id).update(aliases=[{"uri": old.uri}])
    follower_ids = _write_followers(old)
    new_follows = Follow.objects.filter(following=target)

    def start() -> list[Process]:
        relay = testbed.start_in_scope("run_outbox_relay", **environment)
        worker = testbed.worker("notifications", **environment)
        wait_for_relay(relay)
        return [relay, worker]

    base_url, _ = testbed.web(environment)
    processes, notes = start(), list[str]()

    def ours() -> Sample:
        move = activities.build_activity(old.uri, "Move", old.uri) | {"target": user_uri(target.id)}
        started_at = time.monotonic()
        testbed.connect(base_url).fetch(activities.sign_request(move))
        wait_until(
            lambda: new_follows.count() > FOLLOWER_COUNT // 10,
            problem="the move did not begin",
            poll_seconds=0.02,
        )
        for process in processes:
            process.kill_all()
        notes.append(f"killed after {new_follows.count()} followers")
        if not Move.objects.get(user_id=old.id).is_pending:
            raise CheckFailed("the move ended before the processes were killed")
        start()
        wait_until(
            lambda: new_follows.count() == FOLLOWER_COUNT,
            problem="some followers did not move",
            poll_seconds=_POLL_SECONDS,
        )
        return Sample(time.monotonic() - started_at)

    def check() -> None:
        wait_until(
            lambda: not (SentFollow.objects.exists() or Delivery.objects.exists()),
            problem="the old follows did not end",
            poll_seconds=_POLL_SECONDS,
        )
        counts = dict(
            User.objects.filter(id__in=(old.id, target.id)).values_list("id", "num_followers")
        )
        moved_ids = set(new_follows.values_list("follower_id", flat=True))
        if moved_ids != follower_ids or counts != {old.id: 0, target.id: FOLLOWER_COUNT}:
            raise CheckFailed("the follows or their counters are wrong")
        if server.count().pushes < FOLLOWER_COUNT:
            raise CheckFailed("the old server missed the end of a follow")

    return Comparison(ours=ours, check=check, describe=lambda: "; ".join(notes))


def _write_followers(old: Actor) -> set[int]:
    """Gives all followers one key. Real ones got theirs when they followed."""
    users = write_users("loyal", FOLLOWER_COUNT)
    ids = [user.id for user in users]
    federating.share(ids)
    write_follows([(user, User(id=old.id)) for user in users])
    User.objects.filter(id__in=ids).update(num_following=F("num_following") + 1)
    User.objects.filter(id=old.id).update(num_followers=FOLLOWER_COUNT)
    SentFollow.objects.bulk_create(
        SentFollow(id=new_id(), user_id=id, actor=old, is_accepted=True) for id in ids
    )
    keys.get_key(ids[0])
    pem = Key.objects.get(user_id=ids[0]).private_pem
    Key.objects.bulk_create(Key(user_id=id, private_pem=pem) for id in ids[1:])
    return set(ids)


ROW = Row(
    name="move",
    quantity="Move → 1,000 local followers have moved, with the relay and the worker killed",
    unit="s",
    criterion=Criterion.MAX_VALUE,
    goal=30,
    prepare=prepare,
    rounds=1,
    warm_up=False,
)
