"""Formats the results for the terminal."""

from rich.table import Table

from benchmarks.harness import KNOWN_MISS_TOLERANCE, Criterion, Miss, Result, Row, Verdict

_COLUMNS = (
    "row", "unit", "baseline", "ours", "ratio", "interval", "CPU µs: baseline", "ours", "ratio",
    "others", "gate", "goal", "held",
)  # fmt: skip
_CELLS_BY_VERDICT = {
    Verdict.HOLDS: "[green]yes[/]",
    Verdict.KNOWN_MISS: "[yellow]known miss[/]",
    Verdict.MISSES: "[red]no[/]",
    None: "",
}
_WORDS_BY_VERDICT = {
    Verdict.HOLDS: "holds",
    Verdict.KNOWN_MISS: "a known miss of",
    Verdict.MISSES: "MISSES",
}


def table() -> Table:
    results_table = Table(
        caption="*: compared with gate and goal. others: cores that other processes used."
    )
    for name in _COLUMNS:
        results_table.add_column(
            name, justify="left" if name in ("row", "unit") else "right", no_wrap=True
        )
    return results_table


def add(results_table: Table, result: Result) -> None:
    row = result.row
    low, high = result.interval
    results_table.add_row(
        row.name,
        row.unit,
        format_number(result.baseline),
        format_number(result.ours),
        _format_figure(row, result.figure) + "*" * (not result.is_by_cpu),
        f"{format_number(low)}…{format_number(high)}",
        format_number(result.baseline_cpu),
        format_number(result.cpu),
        "" if result.cpu_ratio is None else f"{result.cpu_ratio:.2f}" + "*" * result.is_by_cpu,
        "" if result.other_cores is None else f"{result.other_cores:.1f}",
        _format_figure(row, row.gate),
        _format_figure(row, row.goal),
        _CELLS_BY_VERDICT[result.verdict],
    )


def describe(result: Result) -> str:
    """Formats a result as one line, to print at once in case the run is interrupted later.

    Each case that misses the gate adds a line.
    """
    row = result.row
    line = f"{row.name}: {format_number(result.ours)} {row.unit}"
    if result.is_by_cpu:
        line += f", {_format_figure(row, result.cpu_ratio)} of the baseline by CPU time"
    elif row.criterion is not Criterion.MAX_VALUE:
        line += f", {_format_figure(row, result.figure)}"
        line += f" against a baseline of {format_number(result.baseline)}"
    if result.verdict is None:
        return line
    line += f"; {_WORDS_BY_VERDICT[result.verdict]} its gate of {_format_figure(row, row.gate)}"
    return line + "".join(_describe_miss(row, miss) for miss in result.misses)


def _describe_miss(row: Row, miss: Miss) -> str:
    text = ""
    if miss.case:
        label = "known miss" if miss.verdict is Verdict.KNOWN_MISS else "MISS"
        text = f"\n  {label}: {miss.case}: {_format_figure(row, miss.figure)} {row.unit}"
    if miss.known_miss is None:
        return text
    recorded = _format_figure(row, miss.known_miss)
    if miss.verdict is Verdict.KNOWN_MISS:
        return f"{text} (recorded: {recorded})"
    return f"{text} (over {KNOWN_MISS_TOLERANCE:.0%} worse than the recorded {recorded})"


def _format_figure(row: Row, value: float | None) -> str:
    if value is None:
        return ""
    if row.criterion in (Criterion.MIN_RATIO, Criterion.MAX_RATIO):
        return f"{value:.2f}"
    sign = "+" if row.criterion is Criterion.MAX_OVERHEAD and value >= 0 else ""
    return sign + format_number(value)


def format_number(value: float | None) -> str:
    if value is None:
        return ""
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"
