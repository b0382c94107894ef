"""See `benchmarks.storage`."""

from benchmarks.growth.comparing import run_site
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import Sample
from benchmarks.storage.year import DAYS_PER_STEP
from benchmarks.testbed import Testbed

# The simulation follows one account. The accounts share no rows, so their sizes add up.
ACCOUNT_COUNT = 1000
_SCALE = ACCOUNT_COUNT * DAYS_PER_STEP
_REPORTED_MONTHS = (1, 3, 6, 9, 12)
_LISTED_TABLE_COUNT = 6


def prepare(testbed: Testbed) -> Comparison:
    months: list[dict[str, list[int]]] = run_site("benchmarks.storage", federates=True)
    middle, last = months[len(months) // 2], months[-1]
    ratio, worst_table = max((last[table][0] / max(middle[table][0], 1), table) for table in last)

    def to_gigabytes(month: int, *tables: str) -> float:
        return sum(months[month][table][1] - months[0][table][1] for table in tables) * _SCALE / 1e9

    def describe() -> str:
        largest = sorted(last, key=lambda table: -last[table][1])[:_LISTED_TABLE_COUNT]
        lines = [
            f"the worst table is {worst_table}; for {ACCOUNT_COUNT:,} accounts:",
            *(f"month {month}: {to_gigabytes(month, *last):.1f} GB" for month in _REPORTED_MONTHS),
            *(
                f"{table}: {last[table][0] * _SCALE:,} rows, {to_gigabytes(-1, table):.1f} GB"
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
    goal=1.0,
    prepare=prepare,
    rounds=1,
    warm_up=False,
)
