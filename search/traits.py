"""Traits: the facts of a tweet that operators look for, as keywords such as `has:link`.

Every tweet has a trait for its language. A document without traits is therefore from an earlier
version, and `search.indexing.outdated` writes it again.
"""

from collections.abc import Collection

from grpc_services.clients.tweets import Tweet
from grpc_services.domain.tweet_parts import list_parts
from messaging.events import TweetCreated

# ISO 639's code for an undetermined language.
_NO_LANGUAGE = "und"
IN_A_GROUP = "in:group"
# The traits of a blank document.
BLANK = (f"lang:{_NO_LANGUAGE}",)


def from_event(event: TweetCreated) -> tuple[str, ...]:
    return _traits(event, event.has, event.mentioned_ids, is_sensitive=event.is_sensitive)


def from_tweet(tweet: Tweet) -> tuple[str, ...]:
    has = list_parts(
        has_link=bool(tweet.entities.urls), media=tweet.media, has_poll=bool(tweet.poll)
    )
    mentioned_ids = tweet.addressed_ids or {mention.user_id for mention in tweet.entities.mentions}
    return _traits(
        tweet, has, mentioned_ids, is_sensitive=tweet.sensitive or bool(tweet.content_warning)
    )


def trait(operator: str, value: str | int) -> str:
    return f"{operator}:{value}"


def _traits(
    tweet: Tweet | TweetCreated,
    has: Collection[str],
    mentioned_ids: Collection[int],
    *,
    is_sensitive: bool,
) -> tuple[str, ...]:
    traits = [trait("lang", tweet.language or _NO_LANGUAGE)]
    if has:
        traits += (trait("has", part) for part in has)
    if tweet.quote_of:
        traits.append(trait("has", "quote"))
    if tweet.parent_user_id:
        traits += (trait("to", tweet.parent_user_id), trait("is", "reply"))
    if tweet.group_id:
        traits += (trait("group", tweet.group_id), IN_A_GROUP)
    if is_sensitive:
        traits.append(trait("is", "sensitive"))
    if mentioned_ids:
        traits += (trait("mentions", id) for id in mentioned_ids)
    return tuple(sorted(traits))
