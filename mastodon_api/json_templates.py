"""Memoizes the JSON of statuses and notifications, which apps ask for again and again.

The JSON is cached as a template with gaps for the accounts, so that it stays valid when an
account's counts change.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple, cast

import orjson

from common.memoizing import memoize_small
from mastodon_api.entities.accounts import Account
from mastodon_api.entities.notifications import serialize_notification
from mastodon_api.entities.statuses import (
    StatusContext,
    authors_of,
    list_limiting_authors,
    serialize_status,
)
from operations.json_types import Notification, Tweet, UserSummary

# The number of statuses that a process memoizes. Each takes about 3 kB with its tweet.
_CACHE_SIZE = 4096
# Marks the start and the end of a gap, which holds an author's JSON. JSON never has this byte,
# because it escapes control characters.
_GAP_MARKER = b"\0"
# A placeholder for any viewer who is not an author of the tweet, so that such viewers share a
# template. That is safe because a viewer's marks are in the tweet's JSON, which is the cache key.
_OTHER_USER_ID = "0"


class Template(NamedTuple):
    """The JSON of a status or a notification, with a gap for each account."""

    start: bytes
    # For each gap: the JSON of the author whose account fills it, and the JSON that follows it.
    gaps: Sequence[tuple[bytes, bytes]]
    author_ids: Sequence[str]

    def fill(self, accounts: Mapping[bytes, bytes]) -> bytes:
        json = self.start
        for author, rest in self.gaps:
            json += accounts[author] + rest
        return json


def find_template(tweet: bytes, site: str, viewer_id: str | None) -> Template | None:
    """Returns the template of a tweet's status.

    Returns None if an author is unknown, or if the status depends on the viewer's filters or
    follows.
    """
    template = _make_template(tweet, site, viewer_id and _OTHER_USER_ID)
    if template and viewer_id in template.author_ids:
        return _make_template(tweet, site, viewer_id)
    return template


@memoize_small(_CACHE_SIZE)
def _make_template(json: bytes, site: str, viewer_id: str | None) -> Template | None:
    tweet: Tweet = orjson.loads(json)
    authors = list(authors_of(tweet))
    if None in authors or _depends_on_viewer(tweet):
        return None
    gaps = _make_gaps(authors)
    return _split_at_gaps(serialize_status(tweet, StatusContext(site, viewer_id, gaps)), gaps)


@memoize_small(_CACHE_SIZE // 2)
def find_notification_template(json: bytes, site: str, viewer_id: str | None) -> Template | None:
    """Returns a notification's template, or None in the same cases as `find_template`."""
    item: Notification = orjson.loads(json)
    tweet, actor = item["tweet"], item["actors"][0]
    authors = list(authors_of(tweet)) if tweet else []
    if None in authors or (tweet and _depends_on_viewer(tweet)):
        return None
    gaps = _make_gaps([actor, *authors])
    statuses = (
        {tweet["id"]: serialize_status(tweet, StatusContext(site, viewer_id, gaps))}
        if tweet
        else {}
    )
    return _split_at_gaps(serialize_notification(item, statuses, gaps[actor["id"]]), gaps)


def _depends_on_viewer(tweet: Tweet) -> bool:
    return "filtered" in tweet or bool(list_limiting_authors(tweet))


def _make_gaps(authors: Sequence[UserSummary | None]) -> dict[str, Account]:
    return {
        author["id"]: cast(
            Account, orjson.Fragment(_GAP_MARKER + orjson.dumps(author) + _GAP_MARKER)
        )
        for author in filter(None, authors)
    }


def _split_at_gaps(entity: object, gaps: Mapping[str, Account]) -> Template:
    start, *rest = orjson.dumps(entity).split(_GAP_MARKER)
    return Template(start, tuple(zip(rest[::2], rest[1::2], strict=True)), tuple(gaps))
