"""Memoizes the JSON of statuses, which readers and lists share.

A status is kept without its accounts, so that it outlives a change of their counts.
"""

from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple, cast

import orjson

from mastodon_api.entities.accounts import Account
from mastodon_api.entities.statuses import Setting, authors_of, show_status

# Statuses that a process remembers, some 3 kB each with their tweets.
_MEMOIZED = 4096
# Surrounds an author. JSON never has this byte, because it escapes control characters.
_GAP = b"\0"
# A tweet's JSON has its viewer's marks, so only its authors need a status of their own.
_OTHER_USER = "0"


class Template(NamedTuple):
    """The JSON of a status, with a gap for each account."""

    start: bytes
    gaps: Sequence[tuple[bytes, bytes]]  # the JSON of an author, and the JSON after its account
    author_ids: Sequence[str]

    def fill(self, accounts: Mapping[bytes, bytes]) -> bytes:
        json = self.start
        for author, rest in self.gaps:
            json += accounts[author] + rest
        return json


def find_template(tweet: bytes, site: str, viewer_id: str | None) -> Template | None:
    """Returns None if an author is unknown, or if the status would name the viewer's filters."""
    template = _make_template(tweet, site, viewer_id and _OTHER_USER)
    if template and viewer_id in template.author_ids:
        return _make_template(tweet, site, viewer_id)
    return template


@lru_cache(_MEMOIZED)
def _make_template(json: bytes, site: str, viewer_id: str | None) -> Template | None:
    tweet = orjson.loads(json)
    authors = list(authors_of(tweet))
    if None in authors or "filtered" in tweet:
        return None
    gaps = {
        author["id"]: cast(Account, orjson.Fragment(_GAP + orjson.dumps(author) + _GAP))
        for author in filter(None, authors)
    }
    start, *rest = orjson.dumps(show_status(tweet, Setting(site, viewer_id, gaps))).split(_GAP)
    return Template(start, tuple(zip(rest[::2], rest[1::2], strict=True)), tuple(gaps))
