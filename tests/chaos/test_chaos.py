"""Under load and faults, no acknowledged write is lost and none is done twice."""

import random
import re
import sys
import threading
import time
from collections import Counter

import httpx
import pytest
import redis

from deploy.local.conditions import wait_until
from tests.chaos.conftest import Chaos
from tests.chaos.deployment import START_SECONDS, Deployment, is_ready
from tests.chaos.faults import plan
from tests.chaos.load import Ledger, Person
from tests.chaos.newcomers import Newcomers
from tests.chaos.people import SHORT_NODES, in_flight, seed_people
from tests.chaos.verdict import STORED, find_wrong_writes, wait_for_rest
from tests.support.parts import Supervisor

pytestmark = pytest.mark.chaos

PEOPLE = 6  # concurrent writers and readers
NEWCOMERS = 3  # concurrent rounds
# The keys in Redis that feed/README.md lists as kept; all others expire.
KEPT_KEYS = {"revoked"}
# A longer run has the whole graph and longer pauses.
SHORT_SECONDS = 120
QUIET_SECONDS = 30.0


def test_no_acknowledged_write_is_lost_or_doubled(
    deployment: Deployment, chaos: Chaos, capsys: pytest.CaptureFixture[str]
) -> None:
    draw = random.Random(chaos.seed)
    _say(capsys, f"chaos: seed {chaos.seed}, {chaos.seconds:.0f} s")
    is_short = chaos.seconds <= SHORT_SECONDS
    names = seed_people(deployment, draw, SHORT_NODES if is_short else None)

    stop = threading.Event()
    people = [
        Person(number, name, deployment.webs, stop, word="Chaos", seed=chaos.seed)
        for number, name in enumerate(draw.sample(names, PEOPLE))
    ]
    ended: list[str] = []
    for number, person in enumerate(people):
        person.meet(people[number - 1].name)  # in the whole graph, none of them may be friends
        ended += person.end_sessions()
        person.sign_in()
        person.start()
    newcomers = [Newcomers(deployment, stop, seed=chaos.seed + n) for n in range(NEWCOMERS)]
    for load in newcomers:
        load.start()
    supervisor = Supervisor(deployment.parts, draw)
    happened: Counter[str] = Counter()
    ends_at = time.monotonic() + chaos.seconds
    for fault in plan(deployment.targets, draw, longest_pause=6.0 if is_short else 20.0):
        time.sleep(draw.uniform(0.5, 3.0))
        if time.monotonic() > ends_at:
            break
        _say(capsys, f"  {chaos.seconds - ends_at + time.monotonic():5.1f} s: {fault}")
        fault.happen()
        happened[fault.kind] += 1
    assert all(person.is_alive() for person in people)
    assert all(load.is_alive() or load.unexpected for load in newcomers)
    stop.set()
    for thread in (*people, *newcomers):
        thread.join(60)
    wait_until(lambda: all(map(is_ready, deployment.webs)), START_SECONDS)

    quiet_since = time.monotonic()
    wait_until(lambda: not in_flight(deployment), START_SECONDS)
    drained_after = time.monotonic() - quiet_since
    wait_for_rest(deployment)
    supervisor.stop()
    ledgers = [person.ledger for person in people]
    lost, twice, checked = _compare(deployment, ledgers)
    wrongly_notified, mentions = _compare_notifications(deployment, ledgers)
    wrong_pictures, pictures = _compare_pictures(deployment, ledgers)
    wrong_writes = [
        line
        for load in newcomers
        for line in find_wrong_writes(deployment, load, load.acknowledged)
    ]
    written = Counter(kind for load in newcomers for kind, _ in load.acknowledged)
    audit = deployment.manage("audit", "--wait", "5")
    answers = sum((one.answers for one in (*ledgers, *newcomers)), Counter())
    restarts = sum(part.starts - 1 for part in deployment.parts)
    _say(
        capsys,
        f"chaos: seed {chaos.seed}: {happened.total()} faults, {restarts} restarts, "
        f"{answers.total()} requests {dict(answers.most_common())}, {checked} tweets checked, "
        f"{len(lost)} lost, {len(twice)} twice, drained after {drained_after:.1f} s",
    )
    _say(capsys, f"chaos: also checked {dict(written)}")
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
    assert wrong_writes == []
    assert unexpected == []
    assert accepted == []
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
    assert pictures > 0
    assert written.keys() == STORED.keys()
    assert answers["200"] > 100
    assert happened.total() >= 5
    compared = dict(re.findall(r"^(\w+): (\d+) ", audit.stdout, re.MULTILINE))
    assert compared, audit.stdout
    assert "0" not in compared.values(), audit.stdout


def _keys_without_expiry(deployment: Deployment) -> set[str]:
    found: set[str] = set()
    for port in deployment.targets.redis_ports():
        with redis.Redis(port=port, decode_responses=True) as connection:
            found |= {name for name in connection.scan_iter() if connection.ttl(name) == -1}
    return found


def _compare(deployment: Deployment, ledgers: list[Ledger]) -> tuple[list[str], list[str], int]:
    """Lost writes, doubled tweets, and the number of tweets checked."""
    found: dict[str, list[int]] = {}
    for id, content in deployment.query(
        "SELECT id, content FROM tweets_tweet WHERE content LIKE 'Chaos %'"
    ):
        found.setdefault(content, []).append(id)
    lost, checked = [], 0
    for ledger in ledgers:
        for text, id in ledger.posted.items():
            checked += 1
            if id in ledger.deleted:
                if text in found:
                    lost.append(f"the deletion of {id}")
            elif id not in ledger.deletions_tried and found.get(text) != [id]:
                lost.append(f"{text} ({id}): there is {found.get(text)}")
    tried = {text for ledger in ledgers for text in ledger.tried}
    twice = [f"{text}: {ids}" for text, ids in found.items() if len(ids) > 1 or text not in tried]
    return lost, twice, checked


def _compare_notifications(deployment: Deployment, ledgers: list[Ledger]) -> tuple[list[str], int]:
    """Doubled notifications and mentions without one, and the number of mentions checked."""
    found = deployment.query(
        "SELECT own.kind, own.subject_id, username, actor_id, count(*) "
        "FROM notifications_notification one JOIN notifications_group own ON own.id = group_id "
        "JOIN accounts_user ON accounts_user.id = one.user_id GROUP BY 1, 2, 3, 4"
    )
    wrong = [f"{key}: {count} times" for *key, count in found if count > 1]
    # who is answered, too, gets a reply instead
    notified = {(id, name) for kind, id, name, *_ in found if kind in ("mention", "reply")}
    mentions = {
        (id, name)
        for ledger in ledgers
        for id, name in ledger.mentioned.items()
        if id not in ledger.deletions_tried
    }
    return wrong + [f"no mention of {name} in {id}" for id, name in mentions - notified], len(
        mentions
    )


def _compare_pictures(deployment: Deployment, ledgers: list[Ledger]) -> tuple[list[str], int]:
    """Pictures that are lost or have outlived their tweets, and the number of pictures checked."""
    rows = deployment.query("SELECT id FROM tweets_tweet WHERE content LIKE 'Chaos %'")
    kept = {id for (id,) in rows}
    pictures = {id: url for ledger in ledgers for id, url in ledger.pictures.items()}
    with httpx.Client(base_url=deployment.webs[0], timeout=25) as client:
        for id in kept & pictures.keys():  # media may rename a picture while tweets is down
            [picture] = client.get(f"/tweet/{id}").json()["tweet"]["media"]
            pictures[id] = picture["url"]
        statuses = {id: client.get(url).status_code for id, url in pictures.items()}
    wrong = [
        f"the picture of {id}: {status}"
        for id, status in statuses.items()
        if status != (200 if id in kept else 404)
    ]
    return wrong, len(pictures)


def _say(capsys: pytest.CaptureFixture[str], line: str) -> None:
    with capsys.disabled():
        sys.stdout.write(f"{line}\n")
        sys.stdout.flush()
