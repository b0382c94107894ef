"""Turns tweets into statuses, which need the authors' whole profiles and the viewer's filters.

A page needs at most one service call each for the profiles, the filters and the follows.
"""

from collections.abc import Iterable, Sequence
from itertools import batched
from typing import Any, Protocol, cast

import orjson

from accounts import operations as accounts
from common.errors import Unavailable, no_such
from common.memoizing import dump_key
from mastodon_api.entities.accounts import Account, serialize_account
from mastodon_api.entities.filters import Filter, serialize_filter
from mastodon_api.entities.statuses import (
    Status,
    StatusContext,
    authors_of,
    list_limiting_authors,
    serialize_status,
)
from mastodon_api.expiring_cache import ExpiringCache
from mastodon_api.json_templates import Template, find_template
from operations.json_types import Tweet, User, UserSummary
from tweets import operations as tweets

# Counts and bios in statuses and notifications may be this old. A change of name, avatar or locked
# state appears at once, because these fields come with each tweet and are part of the cache key.
_CACHE_SECONDS = 60
_CACHE_SIZE = 10_000
_BATCH_SIZE = 1000


class Viewer(Protocol):
    @property
    def site(self) -> str: ...

    @property
    def viewer_id(self) -> str | None: ...


# The JSON of accounts, by the JSON of the author and the site's URL.
_accounts = ExpiringCache[tuple[bytes, str], bytes](_CACHE_SIZE)


def serialize_tweets(viewer: Viewer, page: Sequence[Tweet]) -> list[Status]:
    return serialize_raw_tweets(viewer, list(map(dump_key, page)))


def serialize_raw_tweets(viewer: Viewer, page: Sequence[bytes]) -> list[Status]:
    """Turns the JSON of tweets into statuses.

    Despite their type, they may be opaque `orjson.Fragment`s, so callers must not read them.
    """
    site, viewer_id = viewer.site, viewer.viewer_id
    templates = [find_template(tweet, site, viewer_id) for tweet in page]
    return fill_templates(templates, site) or _translate(viewer, list(map(orjson.loads, page)))


def fill_templates(templates: list[Template | None], site: str) -> list[Any] | None:
    """Fills the accounts into the templates. Returns None if any template is None."""
    if None in templates:
        return None
    complete_templates = cast(list[Template], templates)
    account_json = _read_accounts(
        {author for template in complete_templates for author, _ in template.gaps}, site
    )
    return [orjson.Fragment(template.fill(account_json)) for template in complete_templates]


def serialize_tweet(viewer: Viewer, tweet: Tweet | None) -> Status:
    """Turns a tweet into a status.

    Raises `NotFound` for None, which operations return for a tweet that is hidden.
    """
    if tweet is None:
        raise no_such("status")
    return _translate(viewer, [tweet])[0]


def _translate(viewer: Viewer, page: Sequence[Tweet]) -> list[Status]:
    authors = get_accounts((author for tweet in page for author in authors_of(tweet)), viewer.site)
    filters = list_filters() if any("filtered" in tweet for tweet in page) else ()
    context = StatusContext(
        viewer.site, viewer.viewer_id, authors, filters, _find_followed(viewer, page)
    )
    return [serialize_status(tweet, context) for tweet in page]


def _find_followed(viewer: Viewer, page: Sequence[Tweet]) -> set[str] | None:
    ids = {id for tweet in page for id in list_limiting_authors(tweet) if id != viewer.viewer_id}
    if not (ids and viewer.viewer_id):
        return None
    try:
        users = accounts.look_up_profiles(list(ids))["users"]
    except Unavailable:
        return None
    return {user["id"] for user in users if user["following"]}


def get_tweet(id: str) -> Tweet:
    """Returns the tweet or repost with this id. Raises `NotFound` unless the viewer may see it."""
    matches = tweets.look_up_tweets(id)["tweets"] if int(id) else []
    if not matches:
        raise no_such("status")
    if matches[0]["author"] is None:
        raise _unknown_author()
    return matches[0]


def list_filters() -> list[Filter]:
    return list(map(serialize_filter, accounts.list_filter_groups()["groups"]))


def serialize_accounts(users: Sequence[User], site: str) -> list[Account]:
    serialized = [serialize_account(user, site) for user in users]
    add_moved(users, serialized, site)
    return serialized


def add_moved(users: Sequence[User], serialized: Sequence[Account], site: str) -> None:
    """Adds `moved` to the accounts that have moved. Only those cause a call."""
    ids = [user["moved_to_id"] for user in users if "moved_to_id" in user]
    targets = {
        target["id"]: serialize_account(target, site)
        for batch in batched(ids, _BATCH_SIZE)
        for target in accounts.get_public_profiles([*batch])["users"]
    }
    for user, account in zip(users, serialized, strict=True):
        if target := targets.get(user.get("moved_to_id", "")):
            account["moved"] = target


def get_accounts(authors: Iterable[UserSummary | None], site: str) -> dict[str, Account]:
    """Returns the authors' accounts by id.

    Despite their type, they are opaque `orjson.Fragment`s, so callers must not read them.
    """
    by_json = {}
    for author in authors:
        if author is None:
            raise _unknown_author()
        by_json[orjson.dumps(author)] = author["id"]
    account_json = _read_accounts(by_json, site)
    return {id: cast(Account, orjson.Fragment(account_json[json])) for json, id in by_json.items()}


def _read_accounts(authors: Iterable[bytes], site: str) -> dict[bytes, bytes]:
    """Maps each author's JSON to the JSON of the full account, using the cache.

    Raises `Unavailable` for an unknown author instead of omitting the status, because an app would
    cache the incomplete page.
    """
    account_json: dict[bytes, bytes] = {}
    missing: dict[bytes, str] = {}
    for author in authors:
        if cached := _accounts.get((author, site)):
            account_json[author] = cached
        else:
            missing[author] = orjson.loads(author)["id"]
    if not missing:
        return account_json

    users = {
        account["id"]: account
        for ids in batched(missing.values(), _BATCH_SIZE)
        for account in serialize_accounts(accounts.get_public_profiles([*ids])["users"], site)
    }
    for author, id in missing.items():
        if id not in users:  # suspended or deleted just now
            raise _unknown_author()
        account_json[author] = orjson.dumps(users[id])
        _accounts.set((author, site), account_json[author], _CACHE_SECONDS)
    return account_json


def forget_accounts() -> None:
    """Clears the cache of accounts. Tests use it."""
    _accounts.clear()


def _unknown_author() -> Unavailable:
    return Unavailable("an author cannot be read now: try again in a moment")
