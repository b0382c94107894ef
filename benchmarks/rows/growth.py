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


def prepare(testbed: Testbed) -> Comparison:
    return _report(comparing.compare(USER_COUNT))


def prepare_remote(testbed: Testbed) -> Comparison:
    growths = comparing.compare(
        _FEDERATING_USER_COUNT, min_buffers=_FEDERATING_MIN_BUFFERS, federates=True
    )
    return _report([growth for growth in growths if not growth.is_cpu])  # the index is all local


def _report(growths: list[comparing.Growth]) -> Comparison:
    misses = [f"\n  {growth}" for growth in growths if growth.ratio > GOAL]
    return Comparison(
        ours=lambda: Sample(growths[0].ratio),
        describe=lambda: f"{len(misses)} of {len(growths)} costs miss the goal{''.join(misses)}",
    )


ROW = Row(
    name="growth",
    quantity="cost of the worst route or handler on a site of ten times the size",
    unit="times",
    criterion=Criterion.MAX_VALUE,
    gate=comparing.GATE,
    goal=GOAL,
    prepare=prepare,
    rounds=1,
    warm_up=False,
)
REMOTE_ROW = replace(
    ROW,
    name="growth_remote",
    quantity="the same where nine tenths of the people and entries are remote",
    prepare=prepare_remote,
)
