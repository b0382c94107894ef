"""The CPU time of everyday calls on a site with one server: see `benchmarks.everyday`.

One request runs at a time. A small site is mostly idle, so events are not batched, and each request
pays the full cost of waking the workers.
"""

from collections.abc import Callable
from contextlib import closing
from functools import partial
from itertools import product
from typing import NamedTuple

import httpx
from django.conf import settings

from benchmarks import baseline_urls
from benchmarks.everyday import calls
from benchmarks.everyday.community import Community
from benchmarks.everyday.installation import Installation, choose_database_url, install
from benchmarks.everyday.teams import Teams
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Connection, request
from benchmarks.samples import CheckFailed, Sample
from benchmarks.server_pids import POSTGRES, REDIS
from benchmarks.testbed import BASELINE_SETTINGS, Testbed

_READS_PER_ROUND, _WRITES_PER_ROUND = 96, 12
_LANGUAGES = ("en", "de", "fr", "es")

_OpenPage = Callable[[Teams, int], calls.Exchange]


class _Site(NamedTuple):
    installation: Installation
    community: Community
    bare_url: str
    bare_exchange: calls.Exchange


def prepare(call: calls.Call, testbed: Testbed) -> Comparison:
    site = testbed.share(_start)
    site.community.renew_tokens()
    installation, members = site.installation, site.community.members

    def measure() -> Sample:
        is_write = call in calls.WRITES
        turns = range(_WRITES_PER_ROUND if is_write else _READS_PER_ROUND)
        exchanges = [call(site.community, members[turn % len(members)]) for turn in turns]
        finish = installation.wait_for_workers if is_write else None
        return _measure(testbed, installation.url, exchanges, finish)

    return Comparison(
        ours=measure,
        baseline=lambda: _measure(testbed, site.bare_url, [site.bare_exchange] * _READS_PER_ROUND),
        pid=installation.process.pid,
    )


def prepare_memory(testbed: Testbed) -> Comparison:
    """Opens some pages in each language first, so that the site has loaded all catalogues."""
    site = testbed.share(_start)
    with httpx.Client(base_url=site.installation.url, timeout=60, trust_env=False) as client:
        for language, path in product(_LANGUAGES, ("/home", "/settings", "/help/writing")):
            headers = site.community.members[0].browser | {"Accept-Language": language}
            if client.get(path, headers=headers).headers.get("Content-Language") != language:
                raise CheckFailed(f"{path} is not in the language {language}")
    return Comparison(ours=lambda: Sample(site.installation.process.read_memory() / 1e6))


def prepare_groups(ours: _OpenPage, baseline: _OpenPage, testbed: Testbed) -> Comparison:
    installation, teams = testbed.share(_start).installation, testbed.share(_add_groups)

    def measure(open_page: _OpenPage) -> Sample:
        exchanges = [open_page(teams, turn) for turn in range(_READS_PER_ROUND)]
        return _measure(testbed, installation.url, exchanges)

    return Comparison(
        ours=partial(measure, ours),
        baseline=partial(measure, baseline),
        pid=installation.process.pid,
    )


def _add_groups(testbed: Testbed) -> Teams:
    site = testbed.share(_start)
    with httpx.Client(base_url=site.installation.url, timeout=60, trust_env=False) as client:
        return Teams(site.installation, site.community, client)


def _start(testbed: Testbed) -> _Site:
    """Starts and fills the site. It has its own database, but uses the benchmarks' Redis."""
    installation = testbed.enter(
        install(
            choose_database_url(), settings.REDIS_NODES[0], {"SITE_LANGUAGES": ",".join(_LANGUAGES)}
        )
    )
    client = httpx.Client(base_url=installation.url, timeout=60, trust_env=False)
    community = Community(testbed.enter(client))
    installation.wait_for_workers()
    installation.database.execute("VACUUM ANALYZE")  # keeps autovacuum out of the measurement
    for member in community.members:  # build the timelines, because fan-out skips missing ones
        page = client.get(f"/feed?limit={calls.PAGE_SIZE}", headers=member.api).raise_for_status()

    baseline_urls.store_page(int(member.id), page.content)
    bare_url, _ = testbed.web(module=BASELINE_SETTINGS, threads=8)
    exchange = calls.Exchange(request("GET", "/feed", headers=member.api), bytes, page.content)
    return _Site(installation, community, bare_url, exchange)


def _measure(
    testbed: Testbed,
    base_url: str,
    exchanges: list[calls.Exchange],
    finish: Callable[[], None] | None = None,
) -> Sample:
    with closing(Connection(base_url)) as connection:
        watch = testbed.start_stopwatch(POSTGRES, REDIS)
        calls.send(connection, exchanges)
        if finish:
            finish()
        return watch.stop_for_cpu(len(exchanges))


# The writes come last, because they change what the reads must show.
_CALLS: tuple[calls.Call, ...] = (
    calls.home,
    calls.public,
    calls.hashtag,
    calls.profile,
    calls.thread,
    calls.notifications,
    calls.account,
    calls.page_profile,
    calls.page_thread,
    calls.page_notifications,
    *calls.WRITES,
)
# Each gate is a multiple of the bare view's CPU time, with a margin for noise.
_GATES: dict[calls.Call, float] = {calls.home: 7, calls.like: 60, calls.post: 65}

ROWS = [
    *(
        Row(
            name=f"everyday.{call.__name__}",
            quantity="CPU on one server",
            baseline="a bare view that joins a page of the feed from fragments in Redis",
            unit="ms",
            criterion=Criterion.MAX_RATIO,
            gate=_GATES.get(call),
            goal=None,
            prepare=partial(prepare, call),
        )
        for call in _CALLS
    ),
    Row(
        name="everyday.memory",
        quantity="memory of the site's processes after these calls",
        unit="MB",
        criterion=Criterion.MAX_VALUE,
        gate=191,
        goal=150,
        prepare=prepare_memory,
        rounds=1,
        warm_up=False,
    ),
    # These rows come last, because they add groups to the site.
    *(
        Row(
            name=f"everyday.{name}",
            quantity="CPU on one server with 50 groups",
            baseline=description,
            unit="ms",
            criterion=Criterion.MAX_RATIO,
            gate=None,
            goal=goal,
            prepare=partial(prepare_groups, ours, baseline),
        )
        for name, ours, goal, baseline, description in (
            (
                "groups_home",
                Teams.open_home,
                1.2,
                Teams.open_home_without_groups,
                "Home in no group",
            ),
            ("group_page", Teams.open_group, 1.0, Teams.open_list, "the page of a list"),
        )
    ),
]
