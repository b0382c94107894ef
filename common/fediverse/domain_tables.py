"""The words in lists of domains, which moderators and members both import."""

from collections.abc import Iterable, Sequence

from common.fediverse.domains import extract_domain
from common.text.tables import to_title, to_word

_DOMAIN_TITLES = ("domain", "domains", "server", "host", "instance", "domaine", "dominio")
_SEVERITY_TITLES = (
    *("severity", "action", "level", "stufe", "aktion", "massnahme", "maßnahme", "schweregrad"),
    *("sévérité", "gravité", "niveau", "severidad", "gravedad", "nivel", "acción"),
)
# Mastodon's words, the admin's words in each language, and other usual ones.
_MILD_SEVERITIES = {
    **dict.fromkeys(("silence", "silenced", "limit", "limited", "mute", "muted"), "silence"),
    **dict.fromkeys(("ausblenden", "stumm", "stummschalten", "stummgeschaltet"), "silence"),
    **dict.fromkeys(("silenciar", "silenciado", "limitar", "limitado"), "silence"),
    **dict.fromkeys(("limiter", "limité", "masqué"), "silence"),
    **dict.fromkeys(("noop", "none", "allow", "allowed", "no restriction"), "noop"),
    **dict.fromkeys(("keine", "erlauben", "ninguna", "permitir", "aucune", "autoriser"), "noop"),
}
_SEVERITIES = {
    **dict.fromkeys(("suspend", "suspended", "block", "blocked"), "suspend"),
    **dict.fromkeys(("sperren", "gesperrt", "suspender", "suspendre"), "suspend"),
    **_MILD_SEVERITIES,
}


def find_domain_column(cells: Sequence[str]) -> int | None:
    """Returns the column of the domains if the cells are a header."""
    titles = [to_title(cell).lstrip("#") for cell in cells]
    columns = [index for index, title in enumerate(titles) if title in _DOMAIN_TITLES]
    return columns[0] if columns and not any(map(extract_domain, cells)) else None


def find_severity_column(header: Sequence[str]) -> int | None:
    titles = [to_title(cell).lstrip("#") for cell in header]
    return next((titles.index(title) for title in _SEVERITY_TITLES if title in titles), None)


def read_severity(cell: str, row: Iterable[str]) -> str | None:
    """Returns Mastodon's name for the severity in `cell`, or None for an unknown word.

    If the cell is empty, a mild severity in any cell of the row counts, also after a #.
    """
    if word := to_word(cell):
        return _SEVERITIES.get(word)
    words = (to_word(other.rpartition("#")[2]) for other in row)
    return next(filter(None, map(_MILD_SEVERITIES.get, words)), "suspend")
