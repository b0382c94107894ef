"""Completes tweets to statuses: each needs its author's whole profile, and the viewer's filters.

A quoted tweet also needs the viewer's marks. A page takes one call for each at most.
"""

import time
from collections.abc import Iterable, Sequence
from typing import NamedTuple, Protocol, cast

import orjson

from accounts import operations as accounts
from common.batches import batched
from common.errors import Unavailable, no_such
from common.http.pagination import MAX_LIMIT
from hydration.shapes import MARKS, Json
from mastodon_api.entities.accounts import Account, show_account
from mastodon_api.entities.filters import Filter, show_filter
from mastodon_api.entities.statuses import Setting, Status, authors_of, show_status
from tweets import operations as tweets

# Counts and bios in statuses may be this old. A changed name, avatar or lock counts at once,
# because each tweet comes with these.
_FRESH_SECONDS = 60
_MOST_KNOWN = 10_000
_BATCH = 1000


class Viewer(Protocol):
    @property
    def site(self) -> str: ...

    @property
    def viewer_id(self) -> str | None: ...


class _Known(NamedTuple):
    account: Account
    author: Json
    site: str
    until: float


_known: dict[str, _Known] = {}  # by id


def show_statuses(viewer: Viewer, shown: Sequence[Json]) -> list[Status]:
    if viewer.viewer_id is not None:
        shown = _with_marks_of_quoted(shown)
    authors = get_accounts((author for tweet in shown for author in authors_of(tweet)), viewer.site)
    filters = list_filters() if any("filtered" in tweet for tweet in shown) else ()
    setting = Setting(viewer.site, viewer.viewer_id, authors, filters)
    return [show_status(tweet, setting) for tweet in shown]


def show_one(viewer: Viewer, tweet: Json | None) -> Status:
    """An operation gives None for a tweet that the viewer may not see."""
    if tweet is None:
        raise no_such("status")
    return show_statuses(viewer, [tweet])[0]


def get_tweet(id: str) -> Json:
    """Raises `NotFound` unless the viewer may see it. The id of a repost gives that entry."""
    found: list[Json] = tweets.look_up_tweets(id)["tweets"] if int(id) else []
    if not found:
        raise no_such("status")
    if found[0]["author"] is None:
        raise _unknown_author()
    return found[0]


def list_filters() -> list[Filter]:
    return list(map(show_filter, accounts.list_filter_groups()["groups"]))


def get_accounts(authors: Iterable[Json | None], site: str) -> dict[str, Account]:
    """By id. Raises `Unavailable` for an unknown author, because an app would remember a gap."""
    found: dict[str, Account] = {}
    missing: dict[str, Json] = {}
    now = time.monotonic()
    for author in authors:
        if author is None:
            raise _unknown_author()
        known = _known.get(author["id"])
        if known and known.until > now and known.author == author and known.site == site:
            found[author["id"]] = known.account
        else:
            missing[author["id"]] = author

    if len(_known) > _MOST_KNOWN:
        _known.clear()
    for ids in batched(missing, _BATCH):
        for user in accounts.get_public_profiles(ids)["users"]:
            # As JSON, so that no response serializes it again. Callers only pass it on.
            account = cast(Account, orjson.Fragment(orjson.dumps(show_account(user, site))))
            found[user["id"]] = account
            _known[user["id"]] = _Known(account, missing[user["id"]], site, now + _FRESH_SECONDS)
    if missing.keys() - found.keys():  # suspended or deleted just now
        raise _unknown_author()
    return found


def forget_accounts() -> None:
    """Restores the state of a new process. Tests use it."""
    _known.clear()


def _with_marks_of_quoted(shown: Sequence[Json]) -> Sequence[Json]:
    """Apps keep one copy of each status, so a copy without marks would erase the viewer's like."""
    ids = {quoted["id"] for tweet in shown if (quoted := tweet.get("quoted"))}
    if not ids:
        return shown
    marks = {
        tweet["id"]: {mark.name: tweet[mark.name] for mark in MARKS}
        for batch in batched(ids, MAX_LIMIT)
        for tweet in tweets.look_up_tweets(",".join(batch))["tweets"]
    }
    return [
        tweet | {"quoted": tweet["quoted"] | marks[tweet["quote_of"]]}
        if tweet.get("quoted") and tweet["quote_of"] in marks
        else tweet
        for tweet in shown
    ]


def _unknown_author() -> Unavailable:
    return Unavailable("an author cannot be read now: try again in a moment")
