"""Rewrites Mastodon's search operators, such as `during:`, in terms of our own operators."""

import re
from datetime import timedelta

from common.fediverse.handles import is_own_host
from common.text.mentions import USERNAME
from search.parsing.operators import DAY_PATTERN, read_day
from search.parsing.query import QUOTE_TRANSLATION, QUOTED_PATTERN

# Matches a whole term, also inside brackets. Quoted text is matched first, so it is not rewritten.
_ALIAS_PATTERN = re.compile(
    rf"{QUOTED_PATTERN.pattern}|(?<![^\s(])(?P<minus>-?)(?:"
    rf'during:"?(?P<day>{DAY_PATTERN})'
    r'|in:"?(?P<place>all|public|library)'
    rf'|(?P<operator>from|to):"?@?(?P<name>{USERNAME})@(?P<host>[^\s()"]+)'
    r')"?(?![^\s)])',
    re.IGNORECASE,
)
_LIBRARY_QUERY = "(from:me OR @me OR in:bookmarks)"
# Replaces an operator that has no effect. The parser drops empty brackets together with an adjacent
# `OR`, which would otherwise be searched for as a word.
_NO_CONDITION = "()"


def expand_aliases(text: str) -> str:
    for match in reversed(list(_ALIAS_PATTERN.finditer(text.translate(QUOTE_TRANSLATION)))):
        if (expansion := _find_expansion(match)) is not None:
            text = text[: match.start()] + match["minus"] + expansion + text[match.end() :]
    return text


def _find_expansion(match: re.Match[str]) -> str | None:
    """Returns the alias's replacement, or None to leave the term as it is."""
    if match["place"]:
        return _LIBRARY_QUERY if match["place"].lower() == "library" else _NO_CONDITION
    if match["host"] and is_own_host(match["host"]):
        return f"{match['operator']}:{match['name']}"
    if match["day"]:
        try:
            day = read_day(match["day"])
            return f"(since:{day} until:{day + timedelta(days=1)})"
        except ValueError, OverflowError:  # not a valid date
            return None
    return None
