"""See `benchmarks.storage`."""

from benchmarks.growth.comparing import run_site
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import Sample
from benchmarks.testbed import Testbed

# The simulation follows one account. The accounts share no rows, so their sizes add up.
ACCOUNT_COUNT = 1000
_REPORTED_WEEKS = (4, 13, 26, 39, 52)
_LISTED_TABLE_COUNT = 6


def prepare(testbed: Testbed) -> Comparison:
    weeks: list[dict[str, list[int]]] = run_site("benchmarks.storage", federates=True)
    middle, last = weeks[len(weeks) // 2], weeks[-1]
    ratio, worst_table = max((last[table][0] / max(middle[table][0], 1), table) for table in last)

    def to_gigabytes(week: int, *tables: str) -> float:
        return (
            sum(weeks[week][table][1] - weeks[0][table][1] for table in tables)
            * ACCOUNT_COUNT
            / 1e9
        )

    def describe() -> str:
        largest = sorted(last, key=lambda table: -last[table][1])[:_LISTED_TABLE_COUNT]
        lines = [
            f"the worst table is {worst_table}; for {ACCOUNT_COUNT:,} accounts:",
            *(f"week {week}: {to_gigabytes(week, *last):.1f} GB" for week in _REPORTED_WEEKS),
            *(
                f"{table}: {last[table][0] * ACCOUNT_COUNT:,} rows, {to_gigabytes(-1, table):.1f} GB"
                for table in largest
            ),
        ]
        return "\n  ".join(lines)

    return Comparison(ours=lambda: Sample(ratio), describe=describe)


ROW = Row(
    name="storage",
    quantity="rows of the worst table after a year of remote posts, over those after half a year",
    unit="times",
    criterion=Criterion.MAX_VALUE,
    gate=1.05,
    goal=1.0,
    prepare=prepare,
    rounds=1,
    warm_up=False,
)
