"""Reads and writes lists of domains: Mastodon's CSV, and plain lists with a domain on each line."""

import csv
import io
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from django.utils.translation import gettext as _

from common.errors import Invalid
from common.fediverse.domains import find_domain
from common.languages import format_number
from common.limits.media import MEGABYTE
from common.text.invisible import to_line
from common.text.storable import storable
from federation.models import DomainRule, Severity
from federation.protocol import uris

MAX_BYTES = 5 * MEGABYTE
MAX_RULES = 50_000
_MAX_COMMENT_LENGTH = 1000
_COLUMNS = ("domain", "severity", "reject_media", "reject_reports", "public_comment", "obfuscate")
_FLAGS = ("reject_media", "reject_reports", "obfuscate")
_SEVERITIES = {
    "": "suspend",
    "limit": "silence",
    "none": "noop",
    **{value: value for value in Severity.values},
}
_FLAG_VALUES = {
    **dict.fromkeys(("true", "t", "yes", "1"), True),
    **dict.fromkeys(("false", "f", "no", "0", ""), False),
}
_HEADER = re.compile(r'(?:^|[,;\t|]) *+"?#?domain"? *+(?:[,;\t|]|$)', re.IGNORECASE)
# A spreadsheet evaluates a cell that begins with such a sign, unless an apostrophe precedes it.
_FORMULA = re.compile(r'(^|;)(?=[\s"]*+[-+=@])')
_ESCAPED_FORMULA = re.compile(r"""(^|;)'(?=[\s"]*+[-+=@])""")


class DomainList(NamedTuple):
    rules: list[DomainRule]
    problems: list[str]  # one for each skipped line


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
    problems = []
    for count, (number, cells) in enumerate(_read_lines(_decode(content))):
        if count == MAX_RULES:
            raise Invalid(
                _("must have at most %(limit)s lines") % {"limit": format_number(MAX_RULES)}
            )
        try:
            rule = _read_rule(cells)
            rules.setdefault(rule.domain, rule)
        except Invalid as error:
            problems.append(
                _("Line %(line)s (%(domain)s): %(problem)s")
                % {
                    "line": number,
                    "domain": to_line(cells.get("domain", "")[:80]),
                    "problem": error,
                }
            )
    return DomainList(list(rules.values()), problems)


def _decode(content: bytes) -> str:
    try:
        return storable(content.decode(json.detect_encoding(content)))
    except UnicodeError:
        return storable(content.decode("cp1252", "replace"))


def _read_lines(text: str) -> Iterator[tuple[int, dict[str, str]]]:
    lines = io.StringIO(text, newline=None).readlines()
    start = next((index for index, line in enumerate(lines[:20]) if _HEADER.search(line)), None)
    delimiter = max(",;\t|", key=lines[start or 0].count) if lines else ","
    reader = csv.reader(lines[start:], delimiter=delimiter, skipinitialspace=True, strict=True)
    try:
        names = [
            re.sub("[ -]", "_", name.strip("# ").lower())
            for name in (_COLUMNS if start is None else next(reader))
        ]
        for row in reader:
            cells = dict(zip(names, map(str.strip, row), strict=False))
            if any(cells.values()) and not row[0].startswith("#"):
                yield reader.line_num + (start or 0), cells
    except csv.Error:
        raise Invalid(
            _("is not valid CSV at line %(line)s") % {"line": reader.line_num + (start or 0)}
        ) from None


def _read_rule(cells: Mapping[str, str]) -> DomainRule:
    domain = parse_domain(cells.get("domain", "").partition("#")[0])
    severity = _SEVERITIES.get(cells.get("severity", "").lower())
    if severity is None:
        raise Invalid(_("the severity must be suspend, silence or noop"))
    flags = {name: _FLAG_VALUES.get(cells.get(name, "").lower()) for name in _FLAGS}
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
