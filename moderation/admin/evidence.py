"""The reported tweets and the account's recent tweets, for the page of a case."""

from collections.abc import Collection
from dataclasses import asdict
from typing import Any

from common.errors import Unavailable
from common.ids import created_at
from common.times import parse_time
from grpc_services.clients import tweets
from grpc_services.clients.tweets import Tweet
from moderation import selectors
from moderation.selectors import SNAPSHOT_FIELDS, Evidence
from moderation.services.copying import copy_tweets, is_open_to_moderators

# Each tweet has a checkbox, and Django reads 1,000 fields of a form at most.
_MAX_REPORTED = 500
_MAX_RECENT = 20
_MAX_ENTRIES = 100  # more than the recent tweets, since some entries are reposts


def read_evidence(
    user_id: int, *, named_ids: Collection[int], with_messages: bool, with_recent: bool
) -> dict[str, Any]:
    """Returns the template context for a case's evidence.

    `named_ids` are tweets that the moderator has selected. They come first among the unreported
    tweets.
    """
    evidence = selectors.list_evidence(user_id, limit=_MAX_REPORTED + 1)
    reported = [item for item in evidence[:_MAX_REPORTED] if with_messages or not item.is_message]
    reported_ids = {item.tweet_id for item in reported if item.tweet_id}
    try:
        current_tweets = {tweet.id: tweet for tweet in tweets.get_tweets(reported_ids)}
        unreported = _copy_unreported(user_id, named_ids, reported_ids) if with_recent else []
    except Unavailable:  # the reports' copies are enough to decide
        current_tweets, unreported = None, []
    return {
        "evidence": [
            _to_context(item) | {"state": _find_state(item, current_tweets)} for item in reported
        ],
        "has_more_evidence": len(evidence) > _MAX_REPORTED,
        "named": [_to_context(item) for item in unreported if item.tweet_id in named_ids],
        "recent": [_to_context(item) for item in unreported if item.tweet_id not in named_ids],
    }


def _copy_unreported(
    user_id: int, named_ids: Collection[int], reported_ids: Collection[int]
) -> list[Evidence]:
    entries = tweets.get_author_tweets([user_id], limit=_MAX_ENTRIES)
    tweet_ids = [entry.id for entry in entries if entry.id == entry.tweet_id]
    ids = [id for id in dict.fromkeys([*named_ids, *tweet_ids]) if id not in reported_ids]
    readable_tweets = [
        tweet
        for tweet in tweets.get_tweets(ids[: len(named_ids) + _MAX_RECENT])
        if is_open_to_moderators(tweet, user_id)
    ]
    return [
        Evidence(**{name: getattr(item, name) for name in SNAPSHOT_FIELDS})
        for item in copy_tweets(readable_tweets)
    ]


def _find_state(evidence: Evidence, current_tweets: dict[int, Tweet] | None) -> str:
    """Returns the reported tweet's current state: `exists`, `edited` or `deleted`.

    The result is empty for a profile, and while the tweets service is down.
    """
    if evidence.tweet_id is None or current_tweets is None:
        return ""
    tweet = current_tweets.get(evidence.tweet_id)
    if tweet is None:
        return "deleted"
    edited_at, reported_at = tweet.edited_at, evidence.reported_at
    return "edited" if edited_at and reported_at and edited_at > reported_at else "exists"


def _to_context(evidence: Evidence) -> dict[str, Any]:
    id = evidence.tweet_id
    return asdict(evidence) | {
        "posted_at": evidence.posted_at or (id and created_at(id)),
        "reported_at": evidence.reported_at,
        "context": [
            other | {"posted_at": "posted_at" in other and parse_time(other["posted_at"])}
            for other in evidence.context or ()
        ],
    }
