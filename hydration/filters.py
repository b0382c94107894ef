"""Applies a viewer's muted words to tweets. Every list calls this before it paginates.

The viewer's relation to a tweet's author says whether the viewer has filters. Pages read that
relation anyway, so viewers without filters do not cause an extra round trip.
"""

import logging
import time
from collections.abc import Collection, Iterator, Mapping, Sequence

import orjson

from common.documents import as_words
from common.errors import OUTAGES
from common.memoizing import memoize_small
from common.observability.metrics import FRAGMENTS_MISSED
from common.redis.commands import reply_or_none, run_all
from common.text.phrases import contains, normalise
from grpc_services.clients.filters import Context, get_filters
from hydration.assembly import HydratedTweet
from hydration.filter_codec import MutedWord, decode_words, encode_words, filters_key, words_of
from hydration.leases import fill, take_lease
from hydration.shapes import Json

log = logging.getLogger(__name__)


class Filters:
    """The muted words of one viewer."""

    def __init__(self, viewer_id: int, words: Sequence[MutedWord] = ()) -> None:
        now = time.time()
        self._viewer_id = str(viewer_id)
        self._words = [word for word in words if word.until is None or word.until > now]

    def hides(self, tweet: HydratedTweet, context: Context) -> bool:
        return any(word.hides for word in self._find(tweet, [context]))

    def fold(self, tweet: HydratedTweet, *contexts: Context) -> HydratedTweet:
        """Returns the tweet with a `filtered` field that lists the matching muted words, if any."""
        phrases = [word.phrase for word in self._find(tweet, contexts)]
        if not phrases:
            return tweet
        return tweet._replace(json=b'%b,"filtered":%b}' % (tweet.json[:-1], orjson.dumps(phrases)))

    def mutes_hashtag(self, name: str, context: Context) -> bool:
        """Returns whether any filter matches the hashtag.

        This includes filters that only warn, because a hashtag cannot be shown behind a warning.
        """
        return any(self._find_in(normalise(f"#{name}"), [context]))

    def _find(self, tweet: HydratedTweet, contexts: Collection[Context]) -> Iterator[MutedWord]:
        if not tweet.may_be_filtered:
            return
        text = "\n".join(text for id, text in _read_texts(tweet.json) if id != self._viewer_id)
        yield from self._find_in(text, contexts)

    def _find_in(self, text: str, contexts: Collection[Context]) -> Iterator[MutedWord]:
        for word in self._words:
            is_found = contains(text, word.normalised, whole_word=word.whole_word)
            if is_found and any(context in word.contexts for context in contexts):
                yield word


NO_FILTERS = Filters(0)


def apply_filters(
    tweets: list[HydratedTweet], context: Context, *, viewer_id: int | None, may_hide: bool = True
) -> list[HydratedTweet]:
    """Leaves out the tweets that a filter hides, and folds those that a filter warns of.

    Without `may_hide` all matching tweets are only folded. Raises `Unavailable` if the accounts
    service is down and the viewer's filters aren't cached.
    """
    if viewer_id is None or not any(tweet.may_be_filtered for tweet in tweets):
        return tweets
    filters = Filters(viewer_id, _load_words(viewer_id))
    results = []
    for tweet in tweets:
        folded_tweet = filters.fold(tweet, context)
        if folded_tweet is tweet or not (may_hide and filters.hides(tweet, context)):
            results.append(folded_tweet)
    return results


def drop_muted_hashtags(names: Collection[str], *, viewer_id: int | None) -> list[str]:
    """Returns the hashtags that the viewer has not muted in the `public` context."""
    if viewer_id is None or not names:
        return list(names)
    filters = Filters(viewer_id, _load_words(viewer_id))
    return [name for name in names if not filters.mutes_hashtag(name, "public")]


def find_filters(tweets: Mapping[tuple[int, int], HydratedTweet]) -> dict[int, Filters]:
    """Loads the filters of the viewers in a `hydration.audiences` result who have any.

    Raises `Unavailable` if the accounts service is down.
    """
    viewer_ids = {viewer_id for (_, viewer_id), tweet in tweets.items() if tweet.may_be_filtered}
    return {id: Filters(id, words_of(filters)) for id, filters in get_filters(viewer_ids).items()}


def _load_words(viewer_id: int) -> Sequence[MutedWord]:
    key = filters_key(viewer_id)
    try:
        [reply] = run_all([("GET", key)])
    except OUTAGES as error:
        log.warning("the cache is down: %s", error)
        lease = None
    else:
        if (cached := decode_words(reply_or_none(reply))) is not None:
            return cached
        lease = take_lease([key])

    FRAGMENTS_MISSED.labels("filters").inc()
    words = words_of(get_filters([viewer_id])[viewer_id])
    fill(lease, {key: encode_words(words)})
    return words


@memoize_small(2048)
def _read_texts(json: bytes) -> list[tuple[str, str]]:
    """Returns the author's id and the normalised text of a tweet, and of the tweet that it quotes.

    Line breaks separate the parts of a text, so that no phrase is found across two of them.
    """
    tweet = orjson.loads(json)
    return [
        (data["user_id"], "\n".join(map(normalise, _iter_texts(data))))
        for data in (tweet, tweet.get("quoted"))
        if data
    ]


def _iter_texts(tweet: Json) -> Iterator[str]:
    """Yields a tweet's texts. In a tweet from the search index, most fields are null."""
    yield tweet["content"]
    yield tweet["content_warning"] or ""
    for attachment in tweet["media"] or ():
        yield from (attachment["alt"], as_words(attachment["name"]))
    if poll := tweet.get("poll"):
        yield from (option["text"] for option in poll["options"])
    if preview := tweet.get("link_preview"):
        yield from (preview["title"], preview["description"])
