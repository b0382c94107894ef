"""Writes the tweets of a person's archive, each once. A later import repairs them.

An imported tweet concerns nobody else: it mentions nobody, has no recipients, and answers or quotes
only its author's tweets. A reply to somebody else only links to its parent. It may be longer than
a posted one.
"""

import random
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any

from django.db import IntegrityError
from django.utils import timezone

from common import privacy
from common.db import atomic, lock, violated
from common.errors import Invalid, Unavailable
from common.ids import EPOCH, first_id_at
from common.text.invisible import is_invisible
from common.text.storable import storable
from grpc_services import recipients
from grpc_services.attributes import attributes_of
from grpc_services.clients import media
from grpc_services.clients.imports import MAX_CONTENT, Imported, ImportedTweet
from grpc_services.clients.tweets import MENTIONED, PUBLIC
from hydration.invalidate import Change, drop_after_commit
from messaging.events import TweetImported, TweetsAmended
from messaging.outbox import publish
from tweets.entities import find_tags
from tweets.models import Origin, Tweet, TweetMedia, TweetTag
from tweets.selectors.origins import find_known, find_repairable
from tweets.services import import_repairs, marks
from tweets.services.import_links import content_of, link_parent, link_quote, mark_as_reply

MAX_IMPORTED = 500_000  # for one person
OLDEST = datetime(2006, 1, 1, tzinfo=UTC)  # Twitter's first year
# Tweets that are dated less than this before their import stay off the pages of hashtags.
# Otherwise an import could fill those pages, at no rate limit.
RECENT = timedelta(days=7)

# At this rate the years before ids begin fit into their first day.
_IDS_PER_OLD_MS = 800
# The ranges of an id's random part. A batch that meets a taken id tries the next range.
_SPREADS = (2**9, 2**13, 2**17, 2**20, 2**22)
_TAKEN = ("tweets_tweet_pkey", "tweets_tweet.id", "tweets_origin_pkey", "tweets_origin.id")
_LANGUAGE = re.compile("[a-z]{2,3}")
_MAX_LENGTHS = {column.name: column.max_length for column in Tweet._meta.fields}
_COUNTERS = ("num_replies", "last_reply_id", "num_quotes")

_Claimed = Mapping[int, media.Attachment]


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


def _claim(tweet: ImportedTweet, user_id: int) -> _Claimed:
    """The copies of the uploads that no tweet has. Empty if one was removed since its upload."""
    used = TweetMedia.objects.filter(media_id__in=tweet.media_ids).values_list("pk", flat=True)
    if ids := [id for id in tweet.media_ids if id not in used]:
        with suppress(Invalid):
            return {one.id: one for one in media.claim(ids, owner_id=user_id, purpose="tweet")}
    return {}


def _write(
    tweets: Sequence[ImportedTweet], pictures: Mapping[str, _Claimed], user_id: int, spread: int
) -> Imported:
    keys = {key for one in tweets for key in (one.key, one.alias, one.parent_key, one.quote_key)}
    known = find_known(keys - {""}, user_id=user_id)
    known = {one.key: known[one.alias] for one in tweets if one.alias in known} | known
    existing = Tweet.objects.lock(list(known.values()))
    rows = {key: existing[id] for key, id in known.items() if id in existing}
    repairable = find_repairable(existing.values())
    last = Origin.objects.filter(user_id=user_id).order_by("-number").first()
    number = last.number if last else 0
    previous = Tweet.objects.filter(id=last.id).first() if last else None

    imported = Imported({}, set())
    origins: list[Origin] = []
    repaired: list[Tweet] = []
    for tweet in tweets:
        claimed = pictures.get(tweet.key, {})
        parent, quoted = rows.get(tweet.parent_key), rows.get(tweet.quote_key)
        if row := rows.get(tweet.key) or rows.get(tweet.alias):
            rows[tweet.key] = row
            if tweet.alias and tweet.alias not in known:  # an older export lacked it
                Origin.objects.filter(id=row.id, key=tweet.key).update(alias=tweet.alias)
                rows.setdefault(tweet.alias, row)
            if repairable.get(row.id) == tweet.key:
                older = {"parent": _if_older(parent, row), "quoted": _if_older(quoted, row)}
                repaired += _repair(row, tweet, claimed, rows.values(), **older)
            continue
        copies = media.dump([*claimed.values()]) if len(claimed) == len(tweet.media_ids) else None
        if refusal := _find_refusal(tweet, copies, number, is_deleted=tweet.key in known):
            imported.refusals[tweet.key] = refusal
            continue
        id = _draw_id(tweet.created_at, [previous, parent], spread)
        rows[tweet.key] = previous = row = _row(tweet, id, user_id, copies or "")
        if tweet.alias:
            rows[tweet.alias] = row
        _link(row, tweet, parent=_if_older(parent, row), quoted=_if_older(quoted, row))
        if tweet.quote_key and not row.quote_of:
            imported.unquoted.add(tweet.key)
        number += 1
        origins.append(_origin(row, tweet, number))

    new = [rows[origin.key] for origin in origins]
    counting = existing.keys() & {
        id for row in (*new, *repaired) for id in (row.parent_id, row.quote_of) if id
    }
    Tweet.objects.bulk_update([existing[id] for id in counting], _COUNTERS)
    drop_after_commit("tweets", Change(entries={*counting, *(row.id for row in repaired)}))
    if repaired:
        ids = tuple({row.id for row in repaired})
        publish(TweetsAmended(ids=ids, at=timezone.now()), service="tweets")
    if origins:
        Origin.objects.bulk_create(origins)
        _insert(new, origins, counting, user_id)
        pinned = {tweet.key for tweet in tweets if tweet.is_pinned}
        marks.pin_imported([one.id for one in origins if one.key in pinned], user_id=user_id)
    return imported


def _if_older(other: Tweet | None, row: Tweet) -> Tweet | None:
    return other if other and other.id < row.id else None


def _repair(
    row: Tweet,
    tweet: ImportedTweet,
    claimed: _Claimed,
    loaded: Iterable[Tweet],
    **links: Tweet | None,
) -> list[Tweet]:
    """Saves the row, and keeps the roots of the batch's other rows current."""
    changed = import_repairs.repair(row, tweet, claimed, **links)
    if changed:
        row.save(update_fields=import_repairs.COLUMNS)
        for other in loaded:
            if other.root_id == row.id:
                other.root_id = row.root_id or row.id
    return changed


def _origin(row: Tweet, tweet: ImportedTweet, number: int) -> Origin:
    return Origin(
        id=row.id,
        user_id=row.user_id,
        key=tweet.key,
        alias=tweet.alias or None,
        number=number,
        was_recent=row.created_at > timezone.now() - RECENT,
    )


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


def _draw_id(moment: datetime, earlier: Iterable[Tweet | None], spread: int) -> int:
    """An id that sorts by the date. Tweets of the same moment keep the order of their import."""
    if moment >= EPOCH:
        first = first_id_at(moment)
    else:
        first = (moment - OLDEST) // timedelta(milliseconds=1) * _IDS_PER_OLD_MS
    first = max([first, *(row.id for row in earlier if row and row.created_at <= moment)])
    return first + random.randint(1, spread)  # noqa: S311 ids are not secret


def _row(tweet: ImportedTweet, id: int, user_id: int, copies: str) -> Tweet:
    return Tweet(
        id=id,
        user_id=user_id,
        imported=True,
        created_at=tweet.created_at,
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


def _link(row: Tweet, tweet: ImportedTweet, *, parent: Tweet | None, quoted: Tweet | None) -> None:
    if parent:
        link_parent(row, parent)
    else:
        mark_as_reply(row, tweet)
    if quoted:
        link_quote(row, quoted)
    row.content = content_of(tweet, is_quote=bool(quoted))


def _insert(
    new: Sequence[Tweet], origins: Sequence[Origin], counting: Collection[int], user_id: int
) -> None:
    Tweet.objects.bulk_create(new)
    TweetTag.objects.bulk_create(
        TweetTag(tag=tag, tweet_id=row.id, imported=True)
        for row, origin in zip(new, origins, strict=True)
        if not origin.was_recent
        for tag in find_tags(row.content, row.visibility)
    )
    TweetMedia.objects.bulk_create(
        TweetMedia(media_id=one.id, tweet_id=row.id) for row in new for one in media.load(row.media)
    )
    event = TweetImported(
        user_id=user_id,
        ids=tuple(row.id for row in new),
        counting_ids=tuple(sorted(counting)),
        at=timezone.now(),
        num_messages=sum(row.visibility == MENTIONED for row in new),
    )
    publish(event, service="tweets")
