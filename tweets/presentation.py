"""Builds the JSON responses of the tweets service."""

from collections.abc import Sequence
from dataclasses import replace

import orjson

from common.errors import no_such
from common.http.pagination import Page, format_cursor, serialize_cursors
from grpc_services.clients.tweets import Tweet
from hydration.fields import serialize_shape
from hydration.filters import apply_filters
from hydration.mentions import without_gone_mentions
from hydration.read import hydrate_written, load_if_available
from hydration.shapes import Json
from hydration.visibility import People
from operations.joined_lists import JoinedList
from tweets import selectors
from tweets.pages import TweetPage, read_entries
from tweets.selectors.threads import ThreadPosition
from tweets.selectors.versions import Version
from tweets.serializers import VERSION


def serialize_tweet_response(
    message: str, tweet: Tweet | None, *, viewer_id: int, people: People | None = None
) -> bytes:
    """Returns a response with a status `message` and the tweet, never shown as a repost.

    `people` has the users that the caller has already loaded.
    """
    if tweet is None:
        return b'{"message":%b,"tweet":null}' % orjson.dumps(message)
    if tweet.entry_id != tweet.id:
        tweet = replace(tweet, entry_id=tweet.id, reposted_by_id=None, is_private_repost=False)
    [hydrated_tweet] = hydrate_written(
        [tweet], viewer_id=viewer_id, get_tweets=selectors.get_tweets, people=people
    )
    return b'{"message":%b,"tweet":%b}' % (orjson.dumps(message), hydrated_tweet.json)


def serialize_posted_thread(ids: Sequence[int], *, viewer_id: int) -> bytes:
    """Returns the response with the posts of the viewer's new thread."""
    records = selectors.get_tweets(ids, viewer_id=viewer_id)
    tweets = hydrate_written(records, viewer_id=viewer_id, get_tweets=selectors.get_tweets)
    return b'{"message":"tweets created","tweets":%b}' % join_json([tweet.json for tweet in tweets])


def serialize_page(page: Page[bytes], **extra_fields: bytes) -> bytes:
    """Returns a page of tweets as JSON. The values of `extra_fields` must be JSON already."""
    fields = {name: orjson.Fragment(json) for name, json in extra_fields.items()}
    return JoinedList("tweets", page.items, orjson.dumps(serialize_cursors(page) | fields))


def serialize_own_page(page: TweetPage, **extra_fields: bytes) -> bytes:
    """Works like `serialize_page`, for tweets that the viewer marked or reposted.

    It adds the ids of hidden tweets, so that the viewer can remove their marks.
    """
    return serialize_page(
        page, **extra_fields, unavailable=orjson.dumps(list(map(str, page.hidden_ids)))
    )


def serialize_thread(
    tweet: ThreadPosition, replies: Page[bytes], rights: Json, *, viewer_id: int | None
) -> bytes:
    """Returns the JSON of a tweet with its ancestors and a page of its replies.

    Hidden ancestors are null. Raises `NotFound` if the viewer may not see the tweet itself.
    """
    ancestors = selectors.find_ancestors(tweet)
    tweets = selectors.reveal_blocked_messages(
        read_entries([tweet.entry_id, *ancestors.ids], viewer_id), viewer_id
    )
    if not (tweets and tweets[0].entry_id == tweet.entry_id and tweets[0].is_visible):
        raise no_such("tweet")
    main_tweet, *ancestor_tweets = apply_filters(
        tweets, "threads", viewer_id=viewer_id, may_hide=False
    )
    return b'{"tweet":%b,"ancestors":%b,"ancestors_more":%b,"replies":%b,%b' % (
        main_tweet.json,
        join_json(
            [ancestor.json if ancestor.is_visible else b"null" for ancestor in ancestor_tweets]
        ),
        orjson.dumps(ancestors.has_more),
        join_json(replies.items),
        orjson.dumps({"next": format_cursor(replies.next), **rights})[1:],
    )


def serialize_versions(page: Page[Version]) -> Json:
    mentioned_ids = {
        mention.user_id for version in page.items for mention in version.entities.mentions
    }
    people = load_if_available(mentioned_ids)
    versions = [
        serialize_shape(
            VERSION, replace(version, entities=without_gone_mentions(version.entities, people))
        )
        for version in page.items
    ]
    return {"versions": versions, "next": format_cursor(page.next)}


def join_json(jsons: Sequence[bytes]) -> bytes:
    return b"[%b]" % b",".join(jsons)
