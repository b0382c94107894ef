"""See `benchmarks.growth`."""

from benchmarks.growth import comparing
from benchmarks.harness import Comparison, Row, Sense
from benchmarks.samples import Sample
from benchmarks.testbed import Testbed

PEOPLE = 5000  # of the smaller site
GOAL = 1.5


def prepare(testbed: Testbed) -> Comparison:
    found = comparing.compare(PEOPLE)
    above = [f"\n  {one}" for one in found if one.ratio > GOAL]
    return Comparison(
        ours=lambda: Sample(found[0].ratio),
        describe=lambda: f"{len(above)} of {len(found)} costs miss the goal{''.join(above)}",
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
