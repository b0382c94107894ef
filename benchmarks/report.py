"""Formats the results for the terminal."""

from rich.table import Table

from benchmarks.harness import Result, Row, Sense

_COLUMNS = (
    "row", "unit", "limit", "ours", "ratio", "interval", "CPU µs: limit", "ours", "ratio", "others",
    "gate", "goal", "held",
)  # fmt: skip


def table() -> Table:
    results_table = Table(
        caption="*: compared with gate and goal. others: cores that other processes used."
    )
    for name in _COLUMNS:
        results_table.add_column(
            name, justify="left" if name in ("row", "unit") else "right", no_wrap=True
        )
    return results_table


def add(to: Table, result: Result) -> None:
    row = result.row
    low, high = result.interval
    to.add_row(
        row.name,
        row.unit,
        show(result.limit),
        show(result.ours),
        _mark(row, result.figure) + "*" * (not result.is_by_cpu),
        f"{show(low)}…{show(high)}",
        show(result.limit_cpu),
        show(result.cpu),
        "" if result.cpu_ratio is None else f"{result.cpu_ratio:.2f}" + "*" * result.is_by_cpu,
        "" if result.other_cores is None else f"{result.other_cores:.1f}",
        _mark(row, row.gate),
        _mark(row, row.goal),
        {True: "[green]yes[/]", False: "[red]no[/]", None: ""}[result.held],
    )


def describe(result: Result) -> str:
    """Returns one line, so that a run that is stopped leaves its results so far."""
    row = result.row
    line = f"{row.name}: {show(result.ours)} {row.unit}"
    if result.is_by_cpu:
        line += f", {_mark(row, result.cpu_ratio)} of the baseline by CPU time"
    elif row.sense is not Sense.WITHIN:
        line += f", {_mark(row, result.figure)} against a baseline of {show(result.limit)}"
    if result.held is None:
        return line
    return f"{line}; {'holds' if result.held else 'MISSES'} its gate of {_mark(row, row.gate)}"


def _mark(row: Row, value: float | None) -> str:
    if value is None:
        return ""
    if row.sense in (Sense.SHARE, Sense.SIZE):
        return f"{value:.2f}"
    return f"{'+' if row.sense is Sense.ADDED and value >= 0 else ''}{show(value)}"


def show(value: float | None) -> str:
    if value is None:
        return ""
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"
