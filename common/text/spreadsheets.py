"""Writes CSV in which users' text stays text."""

import csv
import io
import re
from collections.abc import Iterable, Sequence

# A spreadsheet evaluates a cell as a formula if it begins with one of these signs. Depending on its
# locale, it also begins a cell after a semicolon or a tab.
_FORMULA_PATTERN = re.compile(r"""(?<![\s"])[\s"]*+[-+=@\uff0d\uff0b\uff1d\uff20]""")
_SEPARATOR_PATTERN = re.compile(r"[\t\r\n]")


def format_lines(lines: Iterable[Sequence[str]]) -> bytes:
    """Formats the lines as CSV, and escapes formulas with an apostrophe."""
    text = io.StringIO()
    cells = ([_FORMULA_PATTERN.sub(_escape_formula, cell) for cell in line] for line in lines)
    csv.writer(text, lineterminator="\n").writerows(cells)
    return text.getvalue().encode()


def _escape_formula(formula: re.Match[str]) -> str:
    """Puts an apostrophe at each place before the sign where a cell may begin."""
    start = formula.start()
    begins_cell = start == 0 or formula.string[start - 1] == ";"
    return ("'" if begins_cell else "") + _SEPARATOR_PATTERN.sub(r"\g<0>'", formula[0])
