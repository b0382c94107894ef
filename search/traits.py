"""Traits: the facts of a tweet that operators look for, as keywords such as `has:link`.

Every tweet has a trait for its language. A document without traits is therefore of an earlier
version, and `search.outdated` writes it again.
"""

from collections.abc import Collection

from grpc_services.clients.tweets import Tweet
from messaging.events import TweetCreated

# ISO 639's code for an undetermined language.
_NO_LANGUAGE = "und"


def of_event(event: TweetCreated) -> tuple[str, ...]:
    return _traits(event.language, event.has, event.parent_user_id, event.mentioned_ids)


def of_tweet(tweet: Tweet) -> tuple[str, ...]:
    parts = {"link": tweet.entities.urls, "media": tweet.media, "poll": tweet.poll}
    return _traits(
        tweet.language,
        [name for name, part in parts.items() if part],
        tweet.parent_user_id,
        tweet.addressed_ids or {mention.user_id for mention in tweet.entities.mentions},
    )


def trait(operator: str, value: str | int) -> str:
    return f"{operator}:{value}"


def _traits(
    language: str, has: Collection[str], parent_user_id: int | None, mentioned_ids: Collection[int]
) -> tuple[str, ...]:
    found = [trait("lang", language or _NO_LANGUAGE)]
    if has:
        found += (trait("has", part) for part in has)
    if parent_user_id:
        found.append(trait("to", parent_user_id))
    if mentioned_ids:
        found += (trait("mentions", id) for id in mentioned_ids)
    return tuple(sorted(found))
