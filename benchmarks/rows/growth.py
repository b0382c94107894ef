"""See `benchmarks.growth`."""

from dataclasses import replace

from benchmarks.growth import comparing
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import Sample
from benchmarks.testbed import Testbed

USER_COUNT = 5000  # on the smaller site
GOAL = 1.5
# The site that federates has fewer users, beside nine times as many remote people. Their pages are
# not all full, so the small costs of the cases that `growth` covers may grow further.
_FEDERATING_USER_COUNT, _FEDERATING_MIN_BUFFERS = 1000, 1500

# Each of these reads misses the gate with a cold and with a warm cache. benchmarks/README.md gives
# the causes.
_KNOWN_MISSES_BY_READ = {
    # These routes count the members of a full list.
    "star GET /lists": 15.3,
    "star GET /lists/1": 15.2,
    "star GET /users/me/lists": 15.2,
    "star GET /api/v1/lists": 15.2,
    "star GET /l/1/members": 4.7,
    "star GET /l/1/members?following=1": 3.1,
    # This route skips each blocked user.
    "star GET /api/v1/directory?order=new": 4.3,
}


def prepare(testbed: Testbed) -> Comparison:
    return _report(comparing.compare(USER_COUNT))


def prepare_remote(testbed: Testbed) -> Comparison:
    growths = comparing.compare(
        _FEDERATING_USER_COUNT, min_buffers=_FEDERATING_MIN_BUFFERS, federates=True
    )
    return _report([growth for growth in growths if not growth.is_cpu])  # the index is all local


def _report(growths: list[comparing.Growth]) -> Comparison:
    misses = [f"\n  {growth}" for growth in growths if growth.ratio > GOAL]
    # A request may occur twice under one name. Sorting makes the worse ratio replace the other.
    ratios = {growth.name: growth.ratio for growth in sorted(growths)}
    return Comparison(
        ours=lambda: Sample(growths[0].ratio, cases=ratios),
        describe=lambda: f"{len(misses)} of {len(growths)} costs miss the goal{''.join(misses)}",
    )


ROW = Row(
    name="growth",
    quantity="cost of the worst route or handler on a site of ten times the size",
    unit="times",
    criterion=Criterion.MAX_VALUE,
    gate=comparing.GATE,
    goal=GOAL,
    known_misses_by_case={
        name: ratio
        for read, ratio in _KNOWN_MISSES_BY_READ.items()
        for name in (read, f"{read} (cold)")
    },
    prepare=prepare,
    rounds=1,
    warm_up=False,
)
REMOTE_ROW = replace(
    ROW,
    name="growth_remote",
    quantity="the same where nine tenths of the people and entries are remote",
    gate=None,
    known_misses_by_case={},
    prepare=prepare_remote,
)
