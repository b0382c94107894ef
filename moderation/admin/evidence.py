"""The tweets on the page of a case: the reported ones, and the account's recent ones."""

from collections.abc import Collection
from dataclasses import asdict
from typing import Any

from common.errors import Unavailable
from common.ids import created_at
from common.times import parse_time
from grpc_services.clients import tweets
from grpc_services.clients.tweets import Tweet
from moderation import selectors
from moderation.selectors import COPIED, Evidence
from moderation.services.copying import copy_tweets, is_open_to_moderators

# Each has a checkbox, and Django reads 1,000 fields of a form at most.
_REPORTED = 500
_RECENT = 20
_ENTRIES = 100  # among which the recent ones are sought, since some are reposts


def read_evidence(
    user_id: int, *, named_ids: Collection[int], with_messages: bool, with_recent: bool
) -> dict[str, Any]:
    """The template's values. The tweets of `named_ids` come first among the unreported ones."""
    found = selectors.list_evidence(user_id, limit=_REPORTED + 1)
    reported = [one for one in found[:_REPORTED] if with_messages or not one.is_message]
    reported_ids = {one.tweet_id for one in reported if one.tweet_id}
    try:
        current = {tweet.id: tweet for tweet in tweets.get_tweets(reported_ids)}
        others = _copy_unreported(user_id, named_ids, reported_ids) if with_recent else []
    except Unavailable:  # the reports' copies are enough to decide
        current, others = None, []
    return {
        "evidence": [_present(one) | {"state": _find_state(one, current)} for one in reported],
        "has_more_evidence": len(found) > _REPORTED,
        "named": [_present(one) for one in others if one.tweet_id in named_ids],
        "recent": [_present(one) for one in others if one.tweet_id not in named_ids],
    }


def _copy_unreported(
    user_id: int, named_ids: Collection[int], reported_ids: Collection[int]
) -> list[Evidence]:
    entries = tweets.get_author_tweets([user_id], limit=_ENTRIES)
    written = [entry.id for entry in entries if entry.id == entry.tweet_id]
    ids = [id for id in dict.fromkeys([*named_ids, *written]) if id not in reported_ids]
    shown = [
        tweet
        for tweet in tweets.get_tweets(ids[: len(named_ids) + _RECENT])
        if is_open_to_moderators(tweet, user_id)
    ]
    return [Evidence(**{name: getattr(one, name) for name in COPIED}) for one in copy_tweets(shown)]


def _find_state(evidence: Evidence, current: dict[int, Tweet] | None) -> str:
    """Empty for a profile, and while tweets is down."""
    if evidence.tweet_id is None or current is None:
        return ""
    tweet = current.get(evidence.tweet_id)
    if tweet is None:
        return "deleted"
    edited_at, reported_at = tweet.edited_at, evidence.reported_at
    return "edited" if edited_at and reported_at and edited_at > reported_at else "exists"


def _present(evidence: Evidence) -> dict[str, Any]:
    id = evidence.tweet_id
    return asdict(evidence) | {
        "posted_at": evidence.posted_at or (id and created_at(id)),
        "reported_at": evidence.reported_at,
        "context": [
            other | {"posted_at": "posted_at" in other and parse_time(other["posted_at"])}
            for other in evidence.context or ()
        ],
    }
