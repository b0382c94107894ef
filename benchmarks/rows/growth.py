"""See `benchmarks.growth`."""

from benchmarks.growth import comparing
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import Sample
from benchmarks.testbed import Testbed

USER_COUNT = 5000  # on the smaller site
GOAL = 1.5


def prepare(testbed: Testbed) -> Comparison:
    growths = comparing.compare(USER_COUNT)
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
