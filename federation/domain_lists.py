"""Reads and writes lists of domains: Mastodon's CSV, and plain lists with a domain on each line."""

import csv
import io
import re
from collections.abc import Iterable, Mapping, Sequence
from itertools import dropwhile
from operator import not_
from typing import NamedTuple

from django.utils.translation import gettext as _

from common.errors import Invalid
from common.fediverse.domain_tables import find_domain_column, find_severity_column, read_severity
from common.fediverse.domains import find_domain
from common.languages import format_number
from common.limits.media import MEGABYTE
from common.text import tables
from common.text.invisible import to_line
from common.text.storable import storable
from federation.models import DomainRule
from federation.protocol import uris

MAX_BYTES = 5 * MEGABYTE
MAX_RULES = 50_000
_MAX_COMMENT_LENGTH = 1000
_COLUMNS = ("domain", "severity", "reject_media", "reject_reports", "public_comment", "obfuscate")
_FLAGS = ("reject_media", "reject_reports", "obfuscate")
_COLUMN_BY_TITLE = {tables.to_title(name): name for name in _COLUMNS}
_DELIMITER = re.compile(f"[{tables.DELIMITERS}]")
# A spreadsheet evaluates a cell that begins with such a sign, unless an apostrophe precedes it.
_FORMULA = re.compile(r'(^|;)(?=[\s"]*+[-+=@])')
_ESCAPED_FORMULA = re.compile(r"""(^|;)'(?=[\s"]*+[-+=@])""")


class DomainList(NamedTuple):
    rules: list[DomainRule]
    problems: list[str]  # one for each skipped line
    guessed_comment: str  # an example, if comments were read in a code page that may be wrong


def parse_domain(text: str) -> str:
    """Returns the domain in a name, URL or handle. Raises `Invalid`."""
    name = text.strip().split("://", 1)[-1].partition("/")[0].rpartition("@")[2].partition(":")[0]
    if "*" in name:
        raise Invalid(_("must not contain *; a rule covers the subdomains anyway"))
    domain = find_domain(name.strip("."))
    if domain is None:
        raise Invalid(_("must be a domain, such as example.org"))
    if domain == uris.own_host():
        raise Invalid(_("is the site's own domain"))
    return domain


def read(content: bytes) -> DomainList:
    """Raises `Invalid` for an unreadable file. The first line for a domain counts."""
    rules: dict[str, DomainRule] = {}
    problems: list[str] = []
    names: list[str] = []
    guessed_comment = ""
    for count, row in enumerate(tables.read_rows(io.BytesIO(content), max_lines=2 * MAX_RULES)):
        if count - bool(names) == MAX_RULES:
            raise Invalid(
                _("must have at most %(limit)s lines") % {"limit": format_number(MAX_RULES)}
            )
        # The first delimiter counts, because a comment may contain the others without quotes.
        delimiter = _DELIMITER.search(row.typed)
        cells = tables.split(storable(row.typed), delimiter[0] if delimiter else "")
        if header := _read_header(cells):
            names = header
            if not rules:
                problems.clear()  # the rows above were titles
        elif not next(filter(None, cells), "#").startswith("#"):
            named_cells = dict(zip(names, cells, strict=False)) if names else _name_cells(cells)
            try:
                rule = _read_rule(named_cells, cells)
                rules.setdefault(rule.domain, rule)
                if row.is_guessed and not rule.public_comment.isascii():
                    guessed_comment = guessed_comment or rule.public_comment
            except Invalid as error:
                domain = to_line(named_cells.get("domain", "")[:80])
                problems.append(
                    _("Line %(line)s (%(domain)s): %(problem)s")
                    % {"line": row.number, "domain": domain, "problem": error}
                )
    return DomainList(list(rules.values()), problems, guessed_comment)


def _read_header(cells: Sequence[str]) -> list[str]:
    """Returns the name of each column, or nothing if the cells are no header."""
    column = find_domain_column(cells)
    if column is None:
        return []
    names = [_COLUMN_BY_TITLE.get(tables.to_title(cell).lstrip("#"), "") for cell in cells]
    names[column] = "domain"
    if (severity_column := find_severity_column(cells)) is not None:
        names[severity_column] = "severity"
    return names


def _name_cells(cells: Sequence[str]) -> dict[str, str]:
    """Assumes Mastodon's columns, unless a note follows the domain. One word may be a severity."""
    domain, *others = dropwhile(not_, cells)
    has_note = "#" in domain or bool(others and " " in others[0])
    return dict(zip(_COLUMNS, [domain] if has_note else [domain, *others], strict=False))


def _read_rule(cells: Mapping[str, str], row: Sequence[str]) -> DomainRule:
    domain = parse_domain(tables.to_word(cells.get("domain", "")).partition("#")[0])
    severity = read_severity(cells.get("severity", ""), row)
    if severity is None:
        raise Invalid(_("the severity must be suspend, silence or noop"))
    flags = {name: tables.read_truth(cells.get(name, "")) for name in _FLAGS}
    for name, value in flags.items():
        if value is None:
            raise Invalid(_("%(name)s must be true or false") % {"name": name})
    comment = _ESCAPED_FORMULA.sub(r"\1", cells.get("public_comment", ""))[:_MAX_COMMENT_LENGTH]
    return DomainRule(domain=domain, severity=severity, public_comment=comment, **flags)


def write_csv(rules: Iterable[DomainRule]) -> str:
    text = io.StringIO()
    writer = csv.DictWriter(text, _COLUMNS, lineterminator="\n")
    writer.writerow({name: f"#{name}" for name in _COLUMNS})
    writer.writerows(
        {
            "domain": rule.domain,
            "severity": rule.severity,
            "public_comment": _FORMULA.sub(r"\1'", to_line(rule.public_comment)),
            **{name: str(getattr(rule, name)).lower() for name in _FLAGS},
        }
        for rule in rules
    )
    return text.getvalue()
