"""Under load and faults, no acknowledged write is lost and none is done twice."""

import random
import re
import threading
import time
from collections import Counter
from contextlib import closing
from functools import partial

import httpx
import pytest
import redis

from deploy.local.conditions import wait_until
from tests.chaos.conftest import Chaos, print_line
from tests.chaos.deployment import Deployment, is_ready
from tests.chaos.faults import REVOKE, plan
from tests.chaos.ledgers import (
    compare_media,
    compare_notifications,
    compare_toggles,
    compare_tweets,
)
from tests.chaos.load import Person
from tests.chaos.newcomers import Newcomers
from tests.chaos.outside import Outside
from tests.chaos.people import SHORT_NODES, in_flight, seed_people
from tests.chaos.privileges import BACKGROUND_PRIVILEGES, count_refusals
from tests.chaos.remote import RemotePeople
from tests.chaos.setting_up import SetUp
from tests.chaos.shut_out import ShutOut
from tests.chaos.site import START_SECONDS
from tests.chaos.verdict import (
    STORED_WRITES_SQL,
    counting_losses_after_failure,
    find_wrong_writes,
    wait_until_idle,
)
from tests.support.servers.components import Supervisor
from tests.support.servers.peers import Peer

pytestmark = pytest.mark.chaos

PEOPLE = 6  # concurrent writers and readers
NEWCOMERS = 3  # concurrent rounds
# The keys in Redis that feed/README.md lists as kept; all others expire.
KEPT_KEYS = {"revoked"}
# A longer run has the whole graph and longer pauses.
SHORT_SECONDS = 120
QUIET_SECONDS = 30.0


def test_no_acknowledged_write_is_lost_or_doubled(
    deployment: Deployment,
    outside: Outside,
    remote_host: Peer,
    chaos: Chaos,
    capsys: pytest.CaptureFixture[str],
    request: pytest.FixtureRequest,
) -> None:
    draw = random.Random(chaos.seed)
    print_line(capsys, f"chaos: seed {chaos.seed}, {chaos.seconds:.0f} s")
    is_short = chaos.seconds <= SHORT_SECONDS
    names = seed_people(deployment, draw, SHORT_NODES if is_short else None)

    stop = threading.Event()
    people = [
        Person(
            number, name, deployment, stop, word="Chaos", seed=chaos.seed, linked_site=outside.url
        )
        for number, name in enumerate(draw.sample(names, PEOPLE))
    ]
    ended: list[str] = []
    for number, person in enumerate(people):
        person.meet(people[number - 1].name)  # in the whole graph, none of them may be friends
        ended += person.end_sessions()
        person.sign_in()
        outside.subscribe(deployment.webs[0], person.name)
    shared_ids = [person.share() for person in people]
    remote = RemotePeople(deployment, remote_host, shared_ids, stop, seed=chaos.seed)
    remote.follow_all()
    idle_name = min(set(names) - {person.name for person in people})
    with closing(Person(PEOPLE, idle_name, deployment, stop, word="Idle", seed=0)) as reader:
        reader.sign_in()
        reader.share()
        remote.accept_follower(reader.follow_now)
    set_up = SetUp(deployment, partial(print_line, capsys))
    shut_out = ShutOut(deployment, set_up, stop, seconds=chaos.seconds)
    shut_out.start()
    remote.start()
    for person in people:
        person.start()
    newcomers = [Newcomers(deployment, stop, seed=chaos.seed + n) for n in range(NEWCOMERS)]
    for load in newcomers:
        load.start()
    supervisor = Supervisor(deployment.components, draw)
    request.addfinalizer(supervisor.stop)  # or it would restart the parts that a failed run stops
    happened: Counter[str] = Counter()
    ends_at = time.monotonic() + chaos.seconds
    ledgers = [person.ledger for person in people]
    with counting_losses_after_failure(
        deployment,
        [*people, *newcomers, remote, shut_out],
        stop,
        lambda: ledgers,
        partial(print_line, capsys),
        word="Chaos",
    ):
        max_pause = 6.0 if is_short else 20.0
        for fault in plan(deployment.targets, draw, max_pause=max_pause, only=chaos.faults):
            time.sleep(draw.uniform(0.5, 3.0))
            if time.monotonic() > ends_at:
                break
            print_line(capsys, f"  {chaos.seconds - ends_at + time.monotonic():5.1f} s: {fault}")
            fault.inject()
            happened[fault.kind] += 1
        assert all(thread.is_alive() for thread in (*people, remote, shut_out))
        assert all(load.is_alive() or load.unexpected for load in newcomers)
        stop.set()
        for thread in (*people, *newcomers, remote, shut_out):
            thread.join(60)
        wait_until(lambda: all(map(is_ready, deployment.webs)), START_SECONDS)

        quiet_since = time.monotonic()
        wait_until(lambda: not in_flight(deployment), START_SECONDS, poll_seconds=1)
        drained_after = time.monotonic() - quiet_since
        remote.wait_until_idle()
        wait_until_idle(deployment)
    supervisor.stop()
    lost, twice, checked = compare_tweets(deployment, ledgers)
    wrongly_notified, mentions = compare_notifications(deployment, ledgers)
    wrong_pictures, pictures = compare_media(deployment, ledgers)
    wrong_pushes, pushes = outside.compare_pushes(ledgers)
    wrong_previews, previews = outside.compare_previews(deployment)
    wrong_switches, switches = compare_toggles(deployment, people)
    wrong_writes = [
        line
        for load in newcomers
        for line in find_wrong_writes(deployment, load, load.acknowledged)
    ]
    wrong_activities = list(remote.find_problems("Chaos"))
    written = Counter(kind for load in newcomers for kind, _ in load.acknowledged)
    audit = deployment.manage("audit", "--wait", "5")
    answers = sum((one.responses for one in (*ledgers, *newcomers)), Counter())
    restarts = sum(part.starts - 1 for part in deployment.components)
    print_line(
        capsys,
        f"chaos: seed {chaos.seed}: {happened.total()} faults, {restarts} restarts, "
        f"{answers.total()} requests {dict(answers.most_common())}, {checked} tweets checked, "
        f"{len(lost)} lost, {len(twice)} twice, drained after {drained_after:.1f} s",
    )
    print_line(
        capsys, f"chaos: also checked {pushes} pushes, {previews} link previews and {dict(written)}"
    )
    print_line(capsys, f"chaos: checked these activities of federation: {dict(remote.checked)}")
    print_line(
        capsys,
        f"chaos: a blocked reader tried {shut_out.num_blocked_tries} times, "
        f"and members who had left {shut_out.num_leaver_tries} times",
    )
    refusals = {
        table: count_refusals(deployment.targets.postgres_log, table)
        for _, table in BACKGROUND_PRIVILEGES
    }
    print_line(capsys, f"chaos: statements refused for lack of a privilege: {refusals}")
    accepted = [
        web
        for web in deployment.webs
        for token in ended
        if httpx.get(f"{web}/hello", headers={"Authorization": token}).status_code != 401
    ]
    unexpected = [answer for ledger in ledgers for answer in ledger.unexpected]
    assert lost == []
    assert twice == []
    assert wrongly_notified == []
    assert wrong_pictures == []
    assert wrong_pushes == []
    assert wrong_previews == []
    assert wrong_switches == []
    assert wrong_writes == []
    assert wrong_activities == []
    assert unexpected == []
    assert accepted == []
    assert shut_out.leaks == []
    # a process survives the failure of its dependencies
    unexpected_exits = [
        words for part in deployment.targets.processes for words in part.unexpected_exits
    ]
    assert not unexpected_exits, "\n\n".join(unexpected_exits)
    differences = f"{audit.stdout}\n{audit.stderr}"
    assert (audit.returncode, audit.stdout.splitlines()[-1]) == (0, "no differences"), differences
    wait_until(lambda: not in_flight(deployment), QUIET_SECONDS)  # redelivered messages, too
    assert drained_after < QUIET_SECONDS
    assert _keys_without_expiry(deployment) <= KEPT_KEYS
    # the load was large enough
    assert checked > 20
    assert mentions > 5
    assert min(pictures, pushes, previews) > 0
    assert switches > 5
    assert min(shut_out.num_blocked_tries, shut_out.num_leaver_tries) > 5
    assert min(remote.checked[type] for type in ("Follow", "Like", "remote Create")) > 5
    assert written.keys() == STORED_WRITES_SQL.keys()
    assert answers["200"] > 100
    assert happened.total() >= 5
    assert any(refusals.values()) == (REVOKE in happened)
    compared = dict(re.findall(r"^(\w+): (\d+) ", audit.stdout, re.MULTILINE))
    assert compared, audit.stdout
    assert "0" not in compared.values(), audit.stdout


def _keys_without_expiry(deployment: Deployment) -> set[str]:
    found: set[str] = set()
    for port in deployment.targets.redis_ports():
        with redis.Redis(port=port, decode_responses=True) as connection:
            found |= {name for name in connection.scan_iter() if connection.ttl(name) == -1}
    return found
