"""See `benchmarks.growth`."""

from benchmarks.growth import comparing
from benchmarks.harness import Comparison, Row, Sense
from benchmarks.samples import Sample
from benchmarks.testbed import Testbed

PEOPLE = 5000  # on the smaller site
GOAL = 1.5


def prepare(testbed: Testbed) -> Comparison:
    growths = comparing.compare(PEOPLE)
    misses = [f"\n  {growth}" for growth in growths if growth.ratio > GOAL]
    return Comparison(
        ours=lambda: Sample(growths[0].ratio),
        describe=lambda: f"{len(misses)} of {len(growths)} costs miss the goal{''.join(misses)}",
    )


ROW = Row(
    name="growth",
    quantity="cost of the worst route or handler on a site of ten times the size",
    unit="times",
    sense=Sense.WITHIN,
    gate=comparing.GATE,
    goal=GOAL,
    prepare=prepare,
    rounds=1,
    warm_up=False,
)
