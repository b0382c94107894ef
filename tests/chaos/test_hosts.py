"""A site on three hosts survives the loss of any one: `make chaos HOSTS=3`."""

import random
import re
import threading
import time
from collections import Counter
from contextlib import ExitStack, closing
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import pytest

from deploy.hosts import health, machines
from deploy.hosts.network import HOSTS, Host
from tests.chaos.conftest import Chaos, print_line
from tests.chaos.leak_check import LeakCheck
from tests.chaos.ledgers import (
    compare_media,
    compare_notifications,
    compare_toggles,
    compare_tweets,
)
from tests.chaos.load import Ledger, Person
from tests.chaos.newcomers import Newcomers
from tests.chaos.people import seed_people
from tests.chaos.recovery import FOLLOWER_COUNT, Probes, Times, count_lost_seconds
from tests.chaos.setting_up import SetUp
from tests.chaos.three_hosts import FAULTS, ThreeHosts, describe_roles, web_of
from tests.chaos.verdict import counting_losses_after_failure, find_wrong_writes, wait_until_idle
from tests.support.features.people import unique_word

pytestmark = pytest.mark.hosts

PEOPLE = 4  # concurrent writers and readers
GRAPH_NODES = 20
FEEDS_SECONDS = 60
GATES = Times(feeds=FEEDS_SECONDS, search=90)
RETURN_SECONDS = 300


@dataclass(frozen=True)
class Outage:
    name: str
    times: Times
    whole_after: float  # seconds since the host returned
    gap: float  # seconds without new tweets in feeds, while it returned
    failing: list[str]  # uploads, likes and follows, after the recovery
    restarted: list[str]  # our processes that should have kept running
    secrets: LeakCheck

    def __str__(self) -> str:
        feeds, search = ("never" if at is None else f"{at:.0f} s" for at in self.times)
        return (
            f"{self.name}: writes and feeds {feeds}, search {search}; its return took "
            f"{self.whole_after:.0f} s, and interrupted writes or feeds for {self.gap:.0f} s"
        )

    def list_misses(self) -> list[str]:
        is_slow = any(at is None or at > gate for at, gate in zip(self.times, GATES, strict=True))
        return [
            *([str(self)] if is_slow or self.gap > FEEDS_SECONDS else []),
            *(f"{self.name}: POST {url} fails" for url in self.failing),
            *(f"{self.name}: {name} restarted" for name in self.restarted),
            *(f"{self.name}: a private tweet at {leak}" for leak in self.secrets.leaks),
            *([] if self.secrets.reads else [f"{self.name}: no private tweet was tried"]),
        ]


def test_the_site_survives_the_loss_of_any_host(
    chaos: Chaos, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    kinds = chaos.faults or list(FAULTS)
    if not set(kinds) <= FAULTS.keys():
        pytest.fail(f"FAULTS must be some of: {' '.join(FAULTS)}", pytrace=False)
    print_line(capsys, f"chaos: three hosts, seed {chaos.seed}")
    draw, site, stop = random.Random(chaos.seed), ThreeHosts(tmp_path), threading.Event()
    health.wait_for(health.ALL_CHECKS, RETURN_SECONDS)
    word = f"Chaos {unique_word()}"  # the hosts may have the tweets of an earlier run
    people = [
        Person(number, name, site, stop, word=word, seed=chaos.seed)
        for number, name in enumerate(draw.sample(seed_people(site, draw, GRAPH_NODES), PEOPLE))
    ]
    for number, person in enumerate(people):
        person.meet(people[number - 1].name)
        person.sign_in()
    newcomers = Newcomers(site, stop, seed=chaos.seed)
    threads = [*people, newcomers]
    outages = []
    set_up = SetUp(site, partial(print_line, capsys))
    probed: list[Ledger] = []
    ledgers = [person.ledger for person in people]
    with counting_losses_after_failure(
        site, threads, stop, lambda: ledgers + probed, partial(print_line, capsys), word=word
    ):
        for thread in threads:
            thread.start()
        # Kind by kind, so that each kind meets the primary and each other leader.
        for kind in draw.sample(kinds, len(kinds)):
            for host in draw.sample(HOSTS, len(HOSTS)):
                with closing(_prepare_probes(site.webs[0], word, set_up)) as probes:
                    probed.append(probes.ledger)
                    outages.append(_lose(host, kind, site, probes, set_up))
                print_line(capsys, f"  {time.strftime('%X')} {outages[-1]}")
        assert all(person.is_alive() for person in people)
        assert newcomers.is_alive() or newcomers.unexpected
        stop.set()
        for thread in threads:
            thread.join(60)
        wait_until_idle(site)

    lost, twice, tweets = compare_tweets(site, ledgers + probed, word=word)
    wrong_switches, switches = compare_toggles(site, people)
    wrongly_notified, mentions = compare_notifications(site, ledgers)
    wrong_pictures, pictures = compare_media(site, ledgers)
    answers = sum((one.responses for one in (*ledgers, newcomers)), Counter())
    print_line(
        capsys,
        f"chaos: {answers.total()} requests {dict(answers.most_common())}\n"
        f"chaos: {tweets} tweets checked, {len(lost)} lost, {len(twice)} twice\n"
        f"chaos: also checked {switches} likes, reposts and follows, {pictures} pictures, "
        f"{len(newcomers.acknowledged)} other writes and "
        f"{sum(outage.secrets.reads for outage in outages)} reads of private tweets",
    )
    problems = [
        *(f"lost: {line}" for line in lost),
        *(f"twice: {line}" for line in twice),
        *wrong_switches,
        *wrongly_notified,
        *wrong_pictures,
        *find_wrong_writes(site, newcomers, newcomers.acknowledged),
        *(answer for ledger in ledgers for answer in ledger.unexpected),
        *(miss for outage in outages for miss in outage.list_misses()),
    ]
    site.manage("createsuperuser", "--noinput", "--username=olga", "--email=olga@example.com")
    site.manage("enrol_staff", "olga")
    for command in (("audit", "--wait", "5"), ("doctor",)):
        done = site.manage(*command)
        # The hosts have no mail server, and their people are demo accounts.
        if done.returncode != 0 or re.search(r"(?m)^warning +(?!mail:|demo:)\S", done.stdout):
            problems.append(f"{command[0]}:\n{done.stdout}{done.stderr}")
    assert not problems, "\n".join(problems)
    # the load was large enough
    assert tweets > 20
    assert min(switches, mentions, pictures, newcomers.rounds) > 0


def _prepare_probes(web: str, word: str, set_up: SetUp) -> Probes:
    """With new accounts, because a token would not last for the whole run."""
    author, followers = set_up.register(web), [set_up.register(web) for _ in range(FOLLOWER_COUNT)]
    for follower in followers:
        set_up.follow(web, follower, author)
        set_up.send("GET", f"{web}/feed", headers=follower.headers)  # builds the timeline
    return Probes(author, followers, word=word)


def _lose(host: Host, kind: str, site: ThreeHosts, probes: Probes, set_up: SetUp) -> Outage:
    fault, others = FAULTS[kind], [other for other in HOSTS if other != host]
    name = f"{kind} {host.name} ({describe_roles(host)})"
    secrets = LeakCheck(site.webs, set_up)
    before = _list_processes(others)
    webs = list(map(web_of, others))
    secrets.begin(webs)
    try:
        with ExitStack() as outage:
            outage.callback(fault.end, host)
            fault.begin(host)
            if fault.is_reachable:  # whatever it still acknowledges must last
                outage.enter_context(probes.run([web_of(host)]))
            else:
                site.route_to(others)
            times = probes.measure(webs)
            failing = probes.find_failing_writes(webs)
        returned_at = time.monotonic()
        site.route_to(list(HOSTS))
        with probes.run(webs) as meanwhile:
            # Twice, because a cluster that has just healed may still restart a node.
            health.wait_for([*health.ALL_CHECKS, *health.ALL_CHECKS], RETURN_SECONDS)
            whole_after = time.monotonic() - returned_at
    finally:
        secrets.end()
    restarted = sorted(name for name, _ in before - _list_processes(others))
    return Outage(
        name, times, whole_after, count_lost_seconds(meanwhile), failing, restarted, secrets
    )


def _list_processes(hosts: list[Host]) -> set[tuple[str, int]]:
    return {
        (f"{name} on {host.name}", pid)
        for host in hosts
        for name, pid in machines.list_site_pids(host).items()
    }
