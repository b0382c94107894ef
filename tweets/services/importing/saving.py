"""Imports the tweets of a user's archive. Importing a tweet again only fills in missing data.

An imported tweet does not affect other users: it has neither mentions nor recipients, and replies
to or quotes only its author's tweets. A reply to somebody else only links to its parent. An
imported tweet may be longer than a posted tweet.
"""

import random
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any

from django.db import IntegrityError
from django.utils import timezone
from django.utils.translation import gettext_noop

from common.database.transactions import atomic, lock, violates_constraint
from common.errors import Invalid, Unavailable
from common.ids import EPOCH, created_at, first_id_at
from common.text.invisible import is_invisible
from common.text.storable import storable
from grpc_services.attributes import attributes_of
from grpc_services.clients import media
from grpc_services.clients.imports import MAX_CONTENT_LENGTH, ImportedTweet, ImportResult
from grpc_services.clients.tweets import MENTIONED
from grpc_services.domain import recipients
from hydration.invalidate import Change, drop_after_commit
from messaging.events import TweetImported, TweetsAmended
from messaging.outbox import publish
from tweets.models import Origin, Tweet, TweetMedia, TweetTag
from tweets.rules.policies import find_in_limited_threads
from tweets.selectors.origins import find_known, find_repairable
from tweets.services import marks
from tweets.services.auto_deletion import restart_grace_periods
from tweets.services.importing import repairs
from tweets.services.importing.links import content_of, link_parent, link_quote, mark_as_reply
from tweets.text.entities import find_tags

MAX_IMPORTED_TWEETS = 500_000  # per user
EARLIEST_DATE = datetime(2006, 1, 1, tzinfo=UTC)  # Twitter's first year
# Tweets that are newer than this when they are imported are excluded from hashtag timelines.
# Otherwise an import could flood those timelines, bypassing the rate limit.
RECENT_WINDOW = timedelta(days=7)

# Ids cannot encode dates before `EPOCH`, so such tweets get this many ids per millisecond since
# `EARLIEST_DATE`. That fits all of those years into the id range of the first day after `EPOCH`.
_IDS_PER_OLD_MS = 800
# The ranges of an id's random part. After an id collision, the batch is retried with the next
# range.
_SPREADS = (2**9, 2**13, 2**17, 2**20, 2**22)
_ID_CONSTRAINTS = [
    f"tweets_{table}{suffix}" for table in ("tweet", "origin", "pin") for suffix in ("_pkey", ".id")
]
_LANGUAGE_PATTERN = re.compile("[a-z]{2,3}")
_MAX_LENGTHS = {column.name: column.max_length for column in Tweet._meta.fields}
_COUNTERS = ("num_replies", "last_reply_id", "num_quotes")

_ClaimedMedia = Mapping[int, media.Attachment]


def import_tweets(tweets: Sequence[ImportedTweet], *, user_id: int) -> ImportResult:
    """Writes the new tweets in one transaction. They must be ordered oldest first."""
    media_by_key = {tweet.key: _claim(tweet, user_id) for tweet in tweets if tweet.media_ids}
    restart_grace_periods(user_id=user_id, keep_imported=False)
    for spread in _SPREADS:
        try:
            with atomic("tweets"):
                lock("tweets", f"imports of {user_id}")
                return _write(tweets, media_by_key, user_id, spread)
        except IntegrityError as error:
            if not violates_constraint(error, *_ID_CONSTRAINTS):
                raise
    raise Unavailable.of_backend("the tweets' ids were taken: try again")


def _claim(tweet: ImportedTweet, user_id: int) -> _ClaimedMedia:
    """Claims the tweet's uploads that are not in use. The result is empty if any was removed."""
    used_ids = TweetMedia.objects.filter(media_id__in=tweet.media_ids).values_list("pk", flat=True)
    if ids := [id for id in tweet.media_ids if id not in used_ids]:
        with suppress(Invalid):
            return {
                attachment.id: attachment
                for attachment in media.claim(ids, owner_id=user_id, purpose="tweet")
            }
    return {}


def _write(
    tweets: Sequence[ImportedTweet],
    media_by_key: Mapping[str, _ClaimedMedia],
    user_id: int,
    spread: int,
) -> ImportResult:
    keys = {
        key
        for tweet in tweets
        for key in (tweet.key, tweet.alias, tweet.parent_key, tweet.quote_key)
    }
    ids_by_key = find_known(keys - {""}, user_id=user_id)
    ids_by_key = {
        tweet.key: ids_by_key[tweet.alias] for tweet in tweets if tweet.alias in ids_by_key
    } | ids_by_key
    rows_by_id = Tweet.objects.lock(list(ids_by_key.values()))
    rows = {key: rows_by_id[id] for key, id in ids_by_key.items() if id in rows_by_id}
    repairable_keys = find_repairable(rows_by_id.values())
    # An archive could otherwise add replies below the user's own, in a thread that refuses them.
    limited_ids = find_in_limited_threads(rows_by_id.values(), user_id=user_id)
    last_origin = Origin.objects.filter(user_id=user_id).order_by("-number").first()
    number = last_origin.number if last_origin else 0
    previous = Tweet.objects.filter(id=last_origin.id).first() if last_origin else None

    result = ImportResult({}, set())
    origins: list[Origin] = []
    repaired_rows: list[Tweet] = []
    for tweet in tweets:
        claimed_media = media_by_key.get(tweet.key, {})
        parent, quoted = rows.get(tweet.parent_key), rows.get(tweet.quote_key)
        parent = None if parent and parent.id in limited_ids else parent
        if row := rows.get(tweet.key) or rows.get(tweet.alias):
            rows[tweet.key] = row
            if tweet.alias and tweet.alias not in ids_by_key:  # an older export lacked it
                Origin.objects.filter(id=row.id, key=tweet.key).update(alias=tweet.alias)
                rows.setdefault(tweet.alias, row)
            if repairable_keys.get(row.id) == tweet.key:
                links = {"parent": _if_older(parent, row), "quoted": _if_older(quoted, row)}
                repaired_rows += _repair(row, tweet, claimed_media, rows.values(), **links)
            continue
        copies = (
            media.dump([*claimed_media.values()])
            if len(claimed_media) == len(tweet.media_ids)
            else None
        )
        if refusal := _find_refusal(tweet, copies, number, is_deleted=tweet.key in ids_by_key):
            result.refusals[tweet.key] = refusal
            continue
        id = draw_id(tweet.created_at, [previous, parent], spread)
        rows[tweet.key] = previous = row = _row(tweet, id, user_id, copies or "")
        if tweet.alias:
            rows[tweet.alias] = row
        _link(row, tweet, parent=_if_older(parent, row), quoted=_if_older(quoted, row))
        if tweet.quote_key and not row.quote_of:
            result.unquoted.add(tweet.key)
        number += 1
        origins.append(_origin(row, tweet, number))

    new_rows = [rows[origin.key] for origin in origins]
    referenced_ids = rows_by_id.keys() & {
        id for row in (*new_rows, *repaired_rows) for id in (row.parent_id, row.quote_of) if id
    }
    Tweet.objects.bulk_update([rows_by_id[id] for id in referenced_ids], _COUNTERS)
    drop_after_commit(
        "tweets", Change(entries={*referenced_ids, *(row.id for row in repaired_rows)})
    )
    if repaired_rows:
        ids = tuple({row.id for row in repaired_rows})
        publish(TweetsAmended(ids=ids, at=timezone.now()), service="tweets")
    if origins:
        Origin.objects.bulk_create(origins)
        _insert(new_rows, origins, referenced_ids, user_id)
        numbers = {tweet.key: tweet.pin_number for tweet in tweets if tweet.pin_number}
        pin_ids = {
            origin.id: _draw_pin_id(numbers[origin.key], user_id, spread)
            for origin in origins
            if origin.key in numbers
        }
        marks.pin_imported(pin_ids, user_id=user_id)
    return result


def _if_older(other: Tweet | None, row: Tweet) -> Tweet | None:
    return other if other and other.id < row.id else None


def _repair(
    row: Tweet,
    tweet: ImportedTweet,
    claimed_media: _ClaimedMedia,
    batch_rows: Iterable[Tweet],
    **links: Tweet | None,
) -> list[Tweet]:
    """Repairs and saves the row, and updates `root_id` in the batch's other rows to match."""
    changed_rows = repairs.repair(row, tweet, claimed_media, **links)
    if changed_rows:
        row.save(update_fields=repairs.COLUMNS)
        for other in batch_rows:
            if other.root_id == row.id:
                other.root_id = row.root_id or row.id
    return changed_rows


def _origin(row: Tweet, tweet: ImportedTweet, number: int) -> Origin:
    return Origin(
        id=row.id,
        user_id=row.user_id,
        key=tweet.key,
        alias=tweet.alias or None,
        number=number,
        was_recent=row.created_at > timezone.now() - RECENT_WINDOW,
    )


def _find_refusal(
    tweet: ImportedTweet, copies: str | None, number: int, *, is_deleted: bool
) -> str:
    if is_deleted:
        return gettext_noop("this tweet was on this site before, and was deleted")
    if number >= MAX_IMPORTED_TWEETS:
        return f"you can import at most {MAX_IMPORTED_TWEETS:,} tweets"
    if not EARLIEST_DATE <= tweet.created_at <= timezone.now():
        return f"the date is before {EARLIEST_DATE.year} or in the future"
    if copies is None:
        return gettext_noop("a picture of this tweet was removed, or another tweet has it")
    if len(tweet.content) > MAX_CONTENT_LENGTH:
        return f"the text is longer than {MAX_CONTENT_LENGTH:,} characters"
    if not copies and (not tweet.content or is_invisible(tweet.content)):
        return gettext_noop("this tweet has neither text nor picture")
    return ""


def draw_id(
    moment: datetime, predecessors: Iterable[Tweet | None], spread: int, *, after: int = 0
) -> int:
    """Returns a random id that sorts by date. Tweets with equal dates keep their import order."""
    if moment >= EPOCH:
        first = first_id_at(moment)
    else:
        first = (moment - EARLIEST_DATE) // timedelta(milliseconds=1) * _IDS_PER_OLD_MS
    first = max(
        [first, after, *(row.id for row in predecessors if row and row.created_at <= moment)]
    )
    return first + random.randint(1, spread)  # noqa: S311 ids are not secret


def _draw_pin_id(number: int, user_id: int, spread: int) -> int:
    """Dates the pin from the account's creation, so that pins keep their order across batches."""
    return draw_id(created_at(user_id) + timedelta(milliseconds=number), [], spread)


def _row(tweet: ImportedTweet, id: int, user_id: int, copies: str) -> Tweet:
    return Tweet(
        id=id,
        user_id=user_id,
        imported=True,
        created_at=tweet.created_at,
        visibility=tweet.visibility,
        recipients=recipients.dump([]) if tweet.visibility == MENTIONED else None,
        media=copies,
        reply_policy=tweet.reply_policy,
        quote_policy=tweet.quote_policy,
        **_storable_attributes(tweet),
    )


def _storable_attributes(tweet: ImportedTweet) -> dict[str, Any]:
    """Cuts each text to fit its column, because no serializer has validated the archive."""
    values = attributes_of(tweet)
    if not _LANGUAGE_PATTERN.fullmatch(tweet.language):
        values["language"] = ""
    return {
        name: storable(value)[: _MAX_LENGTHS[name]] if isinstance(value, str) else value
        for name, value in values.items()
    }


def _link(row: Tweet, tweet: ImportedTweet, *, parent: Tweet | None, quoted: Tweet | None) -> None:
    if parent:
        link_parent(row, parent)
    else:
        mark_as_reply(row, tweet)
    if quoted:
        link_quote(row, quoted)
    row.content = content_of(tweet, is_quote=bool(quoted))


def _insert(
    new_rows: Sequence[Tweet],
    origins: Sequence[Origin],
    referenced_ids: Collection[int],
    user_id: int,
) -> None:
    Tweet.objects.bulk_create(new_rows)
    TweetTag.objects.bulk_create(
        TweetTag(tag=tag, tweet_id=row.id, imported=True)
        for row, origin in zip(new_rows, origins, strict=True)
        if not origin.was_recent
        for tag in find_tags(row.content, row.visibility)
    )
    TweetMedia.objects.bulk_create(
        TweetMedia(media_id=item.id, tweet_id=row.id)
        for row in new_rows
        for item in media.load(row.media)
    )
    event = TweetImported(
        user_id=user_id,
        ids=tuple(row.id for row in new_rows),
        counting_ids=tuple(sorted(referenced_ids)),
        at=timezone.now(),
        num_messages=sum(row.visibility == MENTIONED for row in new_rows),
    )
    publish(event, service="tweets")
