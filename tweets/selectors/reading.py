"""Reads of tweets in batches. The number of queries does not grow with the batch."""

from collections.abc import Collection, Sequence
from dataclasses import fields, replace
from typing import Any, NamedTuple

from common.database.queries import IN_IDS, fetch
from common.database.transactions import execute_with_values
from common.errors import no_such
from grpc_services.clients import media, polls
from grpc_services.clients.tweets import MarkKey, Marks
from grpc_services.clients.tweets import Tweet as TweetRecord
from grpc_services.domain import link_previews, recipients
from grpc_services.domain.constants import FOLLOWERS
from hydration.read import check_visible, is_visible
from tweets.selectors.polls import find_choices
from tweets.text.entities import entities_of, load_mentions


class MarkedTweet(NamedTuple):
    id: int
    root_id: int  # the first tweet of its thread
    record: TweetRecord | None  # None if the viewer may not see it, or it does not exist


def get_tweets(entry_ids: Collection[int], *, viewer_id: int | None = None) -> list[TweetRecord]:
    """Returns the existing entries in the given order. A repost's id yields the reposted tweet.

    Runs one query, another for the originals of reposts that are not among the ids, and one for
    the viewer's votes if there are polls.
    """
    rows = _find_rows(entry_ids, viewer_id)
    originals = {row.repost_of_id for row in rows.values() if row.repost_of_id is not None}
    rows |= _find_rows(originals - rows.keys(), viewer_id)
    if viewer_id is not None:
        _add_choices(rows, viewer_id)
    tweets = []
    for entry_id in entry_ids:
        row = rows.get(entry_id)
        if row is None:
            continue
        if row.repost_of_id is None:
            tweets.append(row.tweet)
        elif original := rows.get(row.repost_of_id):
            reposter_id = row.tweet.user_id
            tweets.append(
                replace(
                    original.tweet,
                    entry_id=entry_id,
                    reposted_by_id=reposter_id,
                    is_private_repost=row.tweet.visibility == FOLLOWERS,
                )
            )
    return tweets


def get_tweet(entry_id: int, *, viewer_id: int | None = None) -> TweetRecord:
    tweet = find_tweet(entry_id, viewer_id=viewer_id)
    if tweet is None:
        raise no_such("tweet")
    return tweet


def find_tweet(entry_id: int, *, viewer_id: int | None = None) -> TweetRecord | None:
    return next(iter(get_tweets([entry_id], viewer_id=viewer_id)), None)


def get_visible_tweet(entry_id: int, *, viewer_id: int | None = None) -> TweetRecord:
    """Returns the tweet, or raises `NotFound` if it is missing or the viewer may not see it."""
    tweet = get_tweet(entry_id, viewer_id=viewer_id)
    check_visible(tweet, viewer_id=viewer_id)
    return tweet


def find_marked(entry_id: int, *, viewer_id: int) -> MarkedTweet:
    """Returns the tweet from which the viewer removes a mark.

    It does not raise `NotFound`, so that the response is the same for a hidden and for a missing
    tweet.
    """
    tweet = find_tweet(entry_id, viewer_id=viewer_id)
    if tweet is None:
        return MarkedTweet(id=entry_id, root_id=entry_id, record=None)
    is_shown = is_visible(tweet, viewer_id=viewer_id)
    return MarkedTweet(
        id=tweet.id, root_id=tweet.root_id or tweet.id, record=tweet if is_shown else None
    )


def list_tweets(*, after_id: int | None = None, limit: int) -> list[TweetRecord]:
    """Returns the tweets (no reposts) above `after_id` in order of id."""
    return [row.tweet for row in _read(_AFTER_ID_SQL, None, after_id=after_id or 0, limit=limit)]


def find_marks(pairs: Collection[MarkKey]) -> dict[MarkKey, Marks]:
    """Returns the marks of each pair that has a mark or a vote, in one query, or two with polls."""
    rows = execute_with_values("tweets", _MARKS_SQL, pairs)
    stored_polls = {tweet_id: poll for tweet_id, _, poll, *_ in rows}
    polls_by_tweet = {id: poll for id, json in stored_polls.items() if (poll := polls.load(json))}
    choices = (
        find_choices(polls_by_tweet, {pair.user_id for pair in pairs}) if polls_by_tweet else {}
    )
    return {
        MarkKey(tweet_id, user_id): Marks(
            choices=choices.get(MarkKey(tweet_id, user_id), ()),
            **dict(zip(_MARK_COLUMNS, map(bool, flags), strict=True)),
        )
        for tweet_id, user_id, _, *flags in rows
        if any(flags) or MarkKey(tweet_id, user_id) in choices
    }


def find_root_ids(tweet_ids: Collection[int]) -> dict[int, int]:
    rows = fetch("tweets", _ROOTS_SQL, ids=list(tweet_ids))
    return {id: root_id for id, root_id in rows if root_id}


class _Row(NamedTuple):
    tweet: TweetRecord
    repost_of_id: int | None  # set in a repost, whose user is the reposter


def _find_rows(ids: Collection[int], viewer_id: int | None) -> dict[int, _Row]:
    if not ids:
        return {}
    return {row.tweet.id: row for row in _read(_BY_IDS_SQL, viewer_id, ids=list(ids))}


def _add_choices(rows: dict[int, _Row], viewer_id: int) -> None:
    if polls_by_tweet := {id: row.tweet.poll for id, row in rows.items() if row.tweet.poll}:
        for (id, _), choices in find_choices(polls_by_tweet, [viewer_id]).items():
            rows[id] = _Row(replace(rows[id].tweet, choices=choices), None)


def _is_marked_sql(table: str, tweet_id: str = "mark.tweet_id = tweet.id") -> str:
    """Builds an SQL test for whether the viewer has a mark on the tweet in `table`.

    It avoids `EXISTS`, with which PostgreSQL might read all of the viewer's marks.
    """
    subquery = f"SELECT 1 FROM {table} mark WHERE {tweet_id} AND mark.user_id = %(viewer_id)s"  # noqa: S608 no user input
    return f"({subquery} LIMIT 1) IS NOT NULL"


# One SQL expression for each of the viewer's marks on a tweet. Each needs `viewer_id`.
_MARK_COLUMNS = {
    "liked": _is_marked_sql("tweets_like"),
    "reposted": _is_marked_sql("tweets_tweet", "mark.repost_of_id = tweet.id"),
    "bookmarked": _is_marked_sql("tweets_bookmark"),
    "pinned": _is_marked_sql("tweets_pin"),
    "muted": _is_marked_sql(
        "tweets_threadmute", "mark.tweet_id = COALESCE(tweet.root_id, tweet.id)"
    ),
}
_MARKS_SQL = f"""
WITH pair (tweet_id, viewer_id) AS ({{rows}})
SELECT id, viewer_id, poll,
    {", ".join(_MARK_COLUMNS.values()).replace("%(viewer_id)s", "viewer_id")}
FROM pair JOIN tweets_tweet tweet ON id = tweet_id
"""  # noqa: S608 no user input
# The computed fields, all booleans.
_COMPUTED_COLUMNS = {
    "parent_deleted": """parent_id IS NOT NULL
        AND (SELECT 1 FROM tweets_tweet parent WHERE parent.id = tweet.parent_id) IS NULL""",
    **_MARK_COLUMNS,
}
_DERIVED_FIELDS = (
    "entry_id",
    "reposted_by_id",
    "is_private_repost",
    "entities",
    "choices",
    "addressed_ids",
)
# The other fields are columns of the same names.
_STORED_FIELDS = (
    *(
        field.name
        for field in fields(TweetRecord)
        if field.name not in {*_COMPUTED_COLUMNS, *_DERIVED_FIELDS}
    ),
    "mentions",
    "recipients",
)
_SELECTED_FIELDS = (*_STORED_FIELDS, *_COMPUTED_COLUMNS)
# SQLite may return these as numbers.
_FLAGS = tuple(
    {*_COMPUTED_COLUMNS, *(field.name for field in fields(TweetRecord) if field.type is bool)}
    - {*_DERIVED_FIELDS}
)
# Written by hand: the ORM takes 15 times as long to compile this statement as the database takes to
# execute it.
_COLUMNS = ", ".join(["repost_of_id", *_STORED_FIELDS, *_COMPUTED_COLUMNS.values()])
_SELECT_SQL = " ".join(["SELECT", _COLUMNS, "FROM tweets_tweet tweet WHERE "])
_BY_IDS_SQL = _SELECT_SQL + f"id {IN_IDS}"
_AFTER_ID_SQL = (
    _SELECT_SQL + "repost_of_id IS NULL AND id > %(after_id)s ORDER BY id LIMIT %(limit)s"
)
_ROOTS_SQL = f"SELECT id, COALESCE(root_id, parent_id) FROM tweets_tweet WHERE id {IN_IDS}"  # noqa: S608 no user input
_NO_VIEWER = 0


def _read(statement: str, viewer_id: int | None, **values: int | list[int]) -> list[_Row]:
    rows = fetch("tweets", statement, viewer_id=viewer_id or _NO_VIEWER, **values)
    return [_row(columns, repost_of_id, viewer_id) for repost_of_id, *columns in rows]


def _row(columns: Sequence[Any], repost_of_id: int | None, viewer_id: int | None) -> _Row:
    values = dict(zip(_SELECTED_FIELDS, columns, strict=True))
    for name in _FLAGS:
        values[name] = bool(values[name])
    if viewer_id is None:
        values |= dict.fromkeys(_MARK_COLUMNS)
    values["media"] = media.load(values["media"])
    values["poll"] = polls.load(values["poll"])
    values["link_preview"] = link_previews.load(values["link_preview"])
    values["addressed_ids"] = recipients.load(values.pop("recipients"))
    entities = entities_of(values["content"], load_mentions(values.pop("mentions")))
    tweet = TweetRecord(**values, entities=entities, entry_id=values["id"], reposted_by_id=None)
    return _Row(tweet, repost_of_id)
