"""Writes the tweets of a person's archive, each once.

An imported tweet concerns nobody else: it mentions nobody, has no recipients, and answers or quotes
only its author's tweets. It may be longer than a posted one.
"""

import random
import re
from collections.abc import Collection, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

from django.db import IntegrityError
from django.utils import timezone

from common import privacy
from common.db import atomic, lock, violated
from common.errors import Invalid, Unavailable
from common.ids import EPOCH, first_id_at, parse_id
from common.text.invisible import is_invisible
from common.text.storable import storable
from grpc_services import recipients
from grpc_services.attributes import attributes_of
from grpc_services.clients import media
from grpc_services.clients.imports import MAX_CONTENT, Imported, ImportedTweet
from grpc_services.clients.tweets import MENTIONED, PUBLIC
from hydration.invalidate import Change, drop_after_commit
from messaging.events import TweetImported
from messaging.outbox import publish
from tweets.entities import find_tags
from tweets.models import Origin, Tweet, TweetMedia, TweetTag

MAX_IMPORTED = 500_000  # for one person
OLDEST = datetime(2006, 1, 1, tzinfo=UTC)  # Twitter's first year

# At this rate the years before ids begin fit into their first day.
_IDS_PER_OLD_MS = 800
# The ranges of an id's random part. A batch that meets a taken id tries the next range.
_SPREADS = (2**9, 2**13, 2**17, 2**20, 2**22)
_TAKEN = ("tweets_tweet_pkey", "tweets_tweet.id", "tweets_origin_pkey", "tweets_origin.id")
_LANGUAGE = re.compile("[a-z]{2,3}")
_MAX_LENGTHS = {column.name: column.max_length for column in Tweet._meta.fields}
_COUNTERS = ("num_replies", "last_reply_id", "num_quotes")


def find_known(keys: Collection[str], *, user_id: int) -> dict[str, int]:
    """The ids, by key, of the tweets that the user has imported, or has exported from here."""
    origins = Origin.objects.filter(user_id=user_id, key__in=keys)
    # An export names a tweet by its id here, even an imported one.
    ids = list(filter(None, map(parse_id, keys)))
    existing = Tweet.objects.tweets().filter(id__in=ids).values_list("id", "user_id")
    recorded = Origin.objects.filter(id__in=ids).values_list("id", "user_id")
    known = {str(id): id for id, author in (*existing, *recorded) if author == user_id}
    return known | dict(origins.values_list("key", "id"))


def find_without_pictures(known: Mapping[str, int]) -> list[str]:
    """Takes the result of `find_known`, and returns keys. Deleted tweets are left out."""
    ids = set(Tweet.objects.filter(id__in=known.values(), media="").values_list("id", flat=True))
    return [key for key, id in known.items() if id in ids]


def import_tweets(tweets: Sequence[ImportedTweet], *, user_id: int) -> Imported:
    """Writes the new ones in one transaction. Takes the oldest first."""
    if any(tweet.visibility != PUBLIC for tweet in tweets):
        privacy.check_known_everywhere()
    pictures = {tweet.key: _claim(tweet, user_id) for tweet in tweets if tweet.media_ids}
    for spread in _SPREADS:
        try:
            with atomic("tweets"):
                lock("tweets", f"imports of {user_id}")
                return _write(tweets, pictures, user_id, spread)
        except IntegrityError as error:
            if not violated(error, *_TAKEN):
                raise
    raise Unavailable("the tweets' ids were taken: try again")


def _claim(tweet: ImportedTweet, user_id: int) -> str | None:
    """The copies of the pictures, or None if one was removed or used since its upload."""
    if TweetMedia.objects.filter(media_id__in=tweet.media_ids).exists():
        return None
    try:
        return media.dump(media.claim(tweet.media_ids, owner_id=user_id, purpose="tweet"))
    except Invalid:
        return None


def _write(
    tweets: Sequence[ImportedTweet], pictures: Mapping[str, str | None], user_id: int, spread: int
) -> Imported:
    keys = {key for one in tweets for key in (one.key, one.parent_key, one.quote_key) if key}
    known = find_known(keys, user_id=user_id)
    existing = Tweet.objects.lock(list(known.values()))
    rows = {key: existing[id] for key, id in known.items() if id in existing}
    last = Origin.objects.filter(user_id=user_id).order_by("-number").first()
    number = last.number if last else 0
    previous = Tweet.objects.filter(id=last.id).first() if last else None

    imported = Imported({}, set())
    origins: list[Origin] = []
    for tweet in tweets:
        if tweet.key in rows:
            continue
        copies = pictures.get(tweet.key, "")
        if refusal := _find_refusal(tweet, copies, number, is_deleted=tweet.key in known):
            imported.refusals[tweet.key] = refusal
            continue
        row = _row(tweet, _draw_id(tweet.created_at, previous, spread), user_id, copies or "")
        _link(row, parent=rows.get(tweet.parent_key), quoted=rows.get(tweet.quote_key))
        if tweet.quote_key and not row.quote_of:
            imported.unquoted.add(tweet.key)
        rows[tweet.key] = previous = row
        number += 1
        origins.append(Origin(id=row.id, user_id=user_id, key=tweet.key, number=number))
    if origins:
        Origin.objects.bulk_create(origins)
        _insert([rows[origin.key] for origin in origins], existing, user_id)
    return imported


def _find_refusal(
    tweet: ImportedTweet, copies: str | None, number: int, *, is_deleted: bool
) -> str:
    if is_deleted:
        return "this tweet was on this site before, and was deleted"
    if number >= MAX_IMPORTED:
        return f"you can import at most {MAX_IMPORTED:,} tweets"
    if not OLDEST <= tweet.created_at <= timezone.now():
        return f"the date is before {OLDEST.year} or in the future"
    if copies is None:
        return "a picture of this tweet was removed, or another tweet has it"
    if len(tweet.content) > MAX_CONTENT:
        return f"the text is longer than {MAX_CONTENT:,} characters"
    if not copies and (not tweet.content or is_invisible(tweet.content)):
        return "this tweet has neither text nor picture"
    return ""


def _draw_id(moment: datetime, previous: Tweet | None, spread: int) -> int:
    """An id that sorts by the date. Tweets of the same moment keep the order of their import."""
    if moment >= EPOCH:
        first = first_id_at(moment)
    else:
        first = (moment - OLDEST) // timedelta(milliseconds=1) * _IDS_PER_OLD_MS
    if previous and previous.created_at <= moment:
        first = max(first, previous.id)
    return first + random.randint(1, spread)  # noqa: S311 ids are not secret


def _row(tweet: ImportedTweet, id: int, user_id: int, copies: str) -> Tweet:
    return Tweet(
        id=id,
        user_id=user_id,
        imported=True,
        created_at=tweet.created_at,
        content=storable(tweet.content),
        visibility=tweet.visibility,
        recipients=recipients.dump([]) if tweet.visibility == MENTIONED else None,
        media=copies,
        **_storable_attributes(tweet),
    )


def _storable_attributes(tweet: ImportedTweet) -> dict[str, Any]:
    """An archive's values have passed no serializer, so this cuts each text to fit its column."""
    values = attributes_of(tweet)
    if not _LANGUAGE.fullmatch(tweet.language):
        values["language"] = ""
    return {
        name: storable(value)[: _MAX_LENGTHS[name]] if isinstance(value, str) else value
        for name, value in values.items()
    }


def _link(row: Tweet, *, parent: Tweet | None, quoted: Tweet | None) -> None:
    """Also counts the row in the two others, without saving."""
    if parent and parent.id < row.id:
        row.parent_id, row.parent_user_id = parent.id, parent.user_id
        row.root_id = parent.root_id or parent.id
        parent.num_replies += 1
        parent.last_reply_id = max(parent.last_reply_id or 0, row.id)
    if quoted and quoted.id < row.id:
        row.quote_of, row.quote_user_id = quoted.id, quoted.user_id
        quoted.num_quotes += 1


def _insert(new: Sequence[Tweet], existing: Mapping[int, Tweet], user_id: int) -> None:
    Tweet.objects.bulk_create(new)
    TweetTag.objects.bulk_create(
        TweetTag(tag=tag, tweet_id=row.id, imported=True)
        for row in new
        for tag in find_tags(row.content, row.visibility)
    )
    TweetMedia.objects.bulk_create(
        TweetMedia(media_id=one.id, tweet_id=row.id) for row in new for one in media.load(row.media)
    )
    counting = existing.keys() & {id for row in new for id in (row.parent_id, row.quote_of) if id}
    Tweet.objects.bulk_update([existing[id] for id in counting], _COUNTERS)
    drop_after_commit("tweets", Change(entries=counting))
    event = TweetImported(
        user_id=user_id,
        ids=tuple(row.id for row in new),
        counting_ids=tuple(sorted(counting)),
        at=timezone.now(),
        num_messages=sum(row.visibility == MENTIONED for row in new),
    )
    publish(event, service="tweets")
