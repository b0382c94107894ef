"""Search for accounts, hashtags and statuses, by words or by a URL."""

import re
from contextlib import suppress
from typing import TypedDict

from django.conf import settings

from accounts import operations as accounts
from common.errors import NotFound, Unavailable
from common.fediverse.handles import is_handle, is_own_host
from common.http.pagination import MAX_LIMIT
from common.ids import possible_tweet_ids
from common.text.tweet_urls import parse_profile_url, parse_tweet_url
from common.tokens import scopes
from federation import operations as federation
from grpc_services.domain.constants import PUBLIC, UNLISTED
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import Account
from mastodon_api.entities.statuses import Status
from mastodon_api.names import find_username, is_own_url, require_account_id
from mastodon_api.paging import OTHER_PAGE_SIZES, STATUS_PAGE_SIZES, PageSizes, read_limit
from mastodon_api.presentation import get_tweet, serialize_accounts, serialize_tweets
from mastodon_api.views.tags import Tag, serialize_tags
from operations.json_types import Tweet, User
from search import operations as search
from tweets import operations as tweets

_TYPES = {name: name for name in ("accounts", "hashtags", "statuses")}
_URL_PATTERN = re.compile(r"https?://\S+", re.IGNORECASE)
_HANDLE_PATTERN = re.compile(r"@?[^@\s]+@\S+")
_MAX_NAME_LENGTH, _MAX_TAG_LENGTH = 50, 100


class Results(TypedDict):
    accounts: list[Account]
    hashtags: list[Tag]
    statuses: list[Status]


@endpoint("GET /api/v2/search", scope="read:search")
def find(call: Call) -> Results:
    """Searches for accounts, hashtags and statuses.

    Searching by words needs a log-in. Anybody can look up a username or a status's URL.
    """
    text = call.params.required("q").strip()
    type = call.params.option("type", _TYPES) or (
        "hashtags" if re.fullmatch(r"#\S+", text) else None
    )
    results: Results = {"accounts": [], "hashtags": [], "statuses": []}
    if query := federation.find_remote_query(text):
        people, posts = _find_remote(call, query)
        window = _read_window(call, STATUS_PAGE_SIZES)
        if type in (None, "accounts"):
            results["accounts"] = serialize_accounts(people[window], call.site)
        if type in (None, "statuses"):
            results["statuses"] = serialize_tweets(call, posts[window])
        return results
    if type in (None, "accounts"):
        # Apps complete a mention with `type=accounts`, so that search reads only names.
        profiles = not (type or text.startswith("@") or ":" in text)
        results["accounts"] = _find_accounts(call, text, STATUS_PAGE_SIZES, profiles=profiles)
    if type in (None, "hashtags") and call.viewer_id and 0 < len(text) <= _MAX_TAG_LENGTH:
        names = tweets.search_tags(text, limit=MAX_LIMIT)["names"]
        results["hashtags"] = serialize_tags(
            call, sorted(names, key=str.lower)[_read_window(call, STATUS_PAGE_SIZES)]
        )
    if type in (None, "statuses") and text:
        results["statuses"] = serialize_tweets(call, _find_tweets(call, text))
    return results


@endpoint("GET /api/v1/accounts/search", scope="read:accounts")
def find_accounts(call: Call) -> list[Account]:
    call.require_user()
    return _find_accounts(call, call.params.required("q").strip(), OTHER_PAGE_SIZES)


def _read_window(call: Call, limits: PageSizes) -> slice:
    offset = call.params.number("offset") or 0
    return slice(offset, offset + read_limit(call, limits))


def _find_accounts(
    call: Call, text: str, limits: PageSizes, *, profiles: bool = False
) -> list[Account]:
    if query := federation.find_remote_query(text):
        people, _ = _find_remote(call, query)
        return serialize_accounts(people[_read_window(call, limits)], call.site)
    if (profile := parse_profile_url(text)) and is_own_host(profile.host, call.site):
        text = f"@{profile.username}"
    elif _URL_PATTERN.fullmatch(text):
        text = text.split("/", 3)[-1].rstrip("/") if is_own_url(text, call.site) else ""
        text = (
            f"@{name}" if text.startswith("@") and (name := find_username(text, call.site)) else ""
        )
    name, window = find_username(text, call.site), _read_window(call, limits)
    words = name or ("" if _HANDLE_PATTERN.fullmatch(text) and not settings.FEDERATES else text)
    if not 0 < len(words) <= _MAX_NAME_LENGTH:
        return []

    following = bool(call.params.flag("following"))
    users = []
    if call.viewer_id:
        users = accounts.search_people(words, min(window.stop, MAX_LIMIT), following, profiles)[
            "users"
        ]
    if name and not following and name.lower() not in (user["username"].lower() for user in users):
        with suppress(NotFound):  # apps find a blocked user this way, to unblock them
            named_user = accounts.get_user(name)["user"]
            users = [named_user, *(user for user in users if user["id"] != named_user["id"])]
    users.sort(key=lambda user: user["username"].lower() != words.lower())
    return serialize_accounts(users[window], call.site)


def _find_remote(call: Call, query: str) -> tuple[list[User], list[Tweet]]:
    """Looks something unknown up only with `resolve`, and only for a user who is logged in.

    Without `resolve`, the query may be the start of a handle. With it, an app may open the first
    result, which must not be a person on a longer host.
    """
    only_followed = bool(call.params.flag("following"))
    with suppress(NotFound):
        user = accounts.get_user(query)["user"]
        if call.viewer_id:
            federation.check_found_person(user["id"])
        return [user] if user.get("following") or not only_followed else [], []
    if not call.viewer_id:
        return [], []
    if only_followed or not call.params.flag("resolve"):
        if not is_handle(query) or len(query) > _MAX_NAME_LENGTH:
            return [], []
        return accounts.search_people(query, MAX_LIMIT, following=only_followed)["users"], []
    user_id, tweet_id, is_pending = federation.find_remote(query)
    if is_pending:
        raise Unavailable("this site is still asking that server: search again in a moment")
    if tweet_id:
        return [], _keep_in_scope(call, [get_tweet(tweet_id)], {PUBLIC, UNLISTED})
    return accounts.look_up_profiles([user_id])["users"] if user_id else [], []


def _find_tweets(call: Call, text: str) -> list[Tweet]:
    """Finds tweets by a URL or by words."""
    if _URL_PATTERN.fullmatch(text):
        return _keep_in_scope(call, _find_by_url(call, text), {PUBLIC, UNLISTED})
    return _keep_in_scope(call, _find_by_words(call, text), {PUBLIC}) if call.viewer_id else []


def _keep_in_scope(call: Call, matches: list[Tweet], open_visibilities: set[str]) -> list[Tweet]:
    """Gives an app without the scope `read:statuses` only the tweets that anybody can find."""
    if call.session and scopes.covers(call.session.scopes, "read:statuses"):
        return matches
    return [tweet for tweet in matches if tweet["visibility"] in open_visibilities]


def _find_by_url(call: Call, text: str) -> list[Tweet]:
    window = _read_window(call, STATUS_PAGE_SIZES)
    url = parse_tweet_url(text) if is_own_url(text, call.site) else None
    for id in possible_tweet_ids(url.tweet_id) if url else ():
        with suppress(NotFound):
            return [get_tweet(str(id))][window]
    return []


def _find_by_words(call: Call, text: str) -> list[Tweet]:
    window = _read_window(call, STATUS_PAGE_SIZES)
    if author_id := call.params.id("account_id"):
        text = (
            f"from:{accounts.get_user(require_account_id(author_id))['user']['username']} ({text})"
        )
    # An offset counts hidden hits too, so a later page would repeat results or look like the last.
    skipped = 0 if window.stop <= MAX_LIMIT else window.start
    results = search.search(text, window.stop - skipped, skipped)["results"]
    results = results[window.start - skipped :]
    if any(tweet["num_likes"] is None for tweet in results):
        raise Unavailable("statuses cannot be read now: try again in a moment")
    return list(results)
