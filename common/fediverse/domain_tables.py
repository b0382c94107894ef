"""The words in lists of domains, which moderators and members both import."""

from collections.abc import Sequence

from common.fediverse.domains import extract_domain
from common.text.tables import to_title

_DOMAIN_TITLES = ("domain", "domains", "server", "host", "instance", "domaine", "dominio")
# The severities that do not cut a server off, by the words for them.
MILD_SEVERITIES = {
    **dict.fromkeys(("silence", "silenced", "limit", "limited", "mute", "muted"), "silence"),
    **dict.fromkeys(("stumm", "stummschalten", "silenciar", "limitar", "limiter"), "silence"),
    **dict.fromkeys(("noop", "none", "allow", "allowed", "keine", "ninguna", "aucune"), "noop"),
}


def find_domain_column(cells: Sequence[str]) -> int | None:
    """Returns the column of the domains if the cells are a header."""
    titles = [to_title(cell).lstrip("#") for cell in cells]
    columns = [index for index, title in enumerate(titles) if title in _DOMAIN_TITLES]
    return columns[0] if columns and not any(map(extract_domain, cells)) else None
