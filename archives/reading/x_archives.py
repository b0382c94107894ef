"""Reads X's archives, the oldest tweet first, so that a reply follows its parent.

X's files are not sorted. An edited tweet gets the time of its first version. A *note* is X's
separate record of the full text of a long tweet.
"""

import json
import re
import sqlite3
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import islice

from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from archives.audience import Source
from archives.reading import x_tweets
from archives.reading.json_records import SHAPE_ERRORS, Json, too_many_tweets_error
from archives.reading.records import (
    MAX_TWEETS,
    MISSING_MEDIA_MESSAGE,
    Problem,
    Tweet,
    Unreadable,
    problem,
    summarize_skipped,
)
from archives.reading.sorting import open_database
from archives.reading.x_tweets import XTweet
from archives.reading.zips import Zip
from common.times import from_ms

_SUFFIX_PATTERN = r"(?:-part\d{1,3})?\.js"
# Until 2018, an archive had a file for each month.
TWEET_FILES_PATTERN = rf"tweets?{_SUFFIX_PATTERN}|\d{{4}}_\d\d\.js"
_NOTE_FILES_PATTERN = f"note-tweet{_SUFFIX_PATTERN}"
_RESTRICTED_FILES_PATTERN = f"(?:twitter-circle|community)-tweet{_SUFFIX_PATTERN}"

_SCHEMA_SQL = """
CREATE TABLE tweet (id INTEGER PRIMARY KEY, first_id, at_ms, json);
CREATE INDEX tweet_by_time ON tweet (at_ms, id);
CREATE TABLE note (at_ms, json);
CREATE INDEX note_by_time ON note (at_ms);
CREATE TABLE restricted (id INTEGER PRIMARY KEY);
"""
# A note's time may differ a little from its tweet's. At most 25 notes share a time, because that is
# X's limit for a thread.
_NEARBY_NOTES_SQL = "SELECT json FROM note WHERE at_ms BETWEEN :at - 2000 AND :at + 2000 LIMIT 25"
_MULTI_FILE_PATTERN = re.compile(r"\.part[1-9]|Grailbird")
_MAX_PROTECTION_CHANGES = 100


@dataclass(frozen=True, slots=True)
class _ZipContext:
    """The data that a ZIP holds in addition to the tweets."""

    zip: Zip | None = None
    visibility: str | None = None
    paths: dict[str, list[str]] = field(default_factory=dict)  # media files by tweet id


def read_source(zip: Zip, folder: str) -> Source:
    visibility = _find_visibility(zip, folder)
    was_locked = visibility == "followers" if visibility else None
    return Source(has_visibility=bool(visibility), was_members_only=False, was_locked=was_locked)


def _find_visibility(zip: Zip, folder: str) -> str | None:
    """Returns the visibility that the account's protection history implies.

    X records only the changes of the last six months, so most archives give None.
    """
    entries = islice(zip.read_objects(r"protected-history\.js", folder), _MAX_PROTECTION_CHANGES)
    with suppress(*SHAPE_ERRORS):
        changes = [entry["protectedHistory"] for _, entry in entries]
        last = max(changes, key=lambda change: change["protectedAt"])
        if len(changes) < _MAX_PROTECTION_CHANGES:
            return "public" if last["action"].lower().startswith("unprotect") else "followers"
    return None


def read_zip(zip: Zip, folder: str) -> Iterator[Tweet | Problem]:
    context = _ZipContext(zip, _find_visibility(zip, folder))
    for path in zip.find(r"tweets?_media/\d+-[^/]+", folder):
        context.paths.setdefault(path.rpartition("/")[2].partition("-")[0], []).append(path)
    with open_database(_SCHEMA_SQL) as database:
        for where, entry in _limit(zip.read_objects(_NOTE_FILES_PATTERN, folder)):
            try:
                at_ms, text = x_tweets.read_note(entry)
                database.execute("INSERT INTO note VALUES (?, ?)", [at_ms, json.dumps(text)])
            except SHAPE_ERRORS:
                yield problem(where, "", gettext_noop("the rest of this long tweet can't be read"))
        for where, entry in _limit(zip.read_objects(_RESTRICTED_FILES_PATTERN, folder)):
            try:
                database.execute("REPLACE INTO restricted VALUES (?)", [x_tweets.read_id(entry)])
            except SHAPE_ERRORS:
                raise Unreadable(
                    _("has a private tweet without an id in %(where)s") % {"where": where}
                ) from None
        tweets = zip.read_objects(f"{TWEET_FILES_PATTERN}|{_RESTRICTED_FILES_PATTERN}", folder)
        yield from _read_sorted(tweets, database, context)


def read_single_file(
    entries: Iterable[tuple[str, Json]], variable: str
) -> Iterator[Tweet | Problem]:
    """Reads a file outside a ZIP. `variable` is the JavaScript variable that holds its tweets."""
    with open_database(_SCHEMA_SQL) as database:
        yield from _read_sorted(entries, database, _ZipContext())
    if _MULTI_FILE_PATTERN.search(variable):
        cause = gettext_noop(
            "this is one of several files; import the whole ZIP file to join their threads"
        )
        yield problem(gettext_noop("the file"), variable, cause)


def _limit(entries: Iterable[tuple[str, Json]]) -> Iterator[tuple[str, Json]]:
    for number, entry in enumerate(entries):
        if number == MAX_TWEETS:
            raise too_many_tweets_error()
        yield entry


def _read_sorted(
    entries: Iterable[tuple[str, Json]], database: sqlite3.Connection, context: _ZipContext
) -> Iterator[Tweet | Problem]:
    for where, entry in _limit(entries):
        try:
            tweet = x_tweets.read_tweet(entry)
        except SHAPE_ERRORS:
            yield problem(
                where,
                "",
                gettext_noop("this tweet has no readable id_str, created_at or full_text"),
            )
            continue
        row = [tweet.id, tweet.first_id, tweet.first_at_ms, json.dumps(tweet)]
        database.execute("REPLACE INTO tweet VALUES (?, ?, ?, ?)", row)

    skipped: Counter[str] = Counter()
    for (tweet_json,) in database.execute("SELECT json FROM tweet ORDER BY at_ms, id"):
        tweet = XTweet(*json.loads(tweet_json))
        if tweet.is_retweet:
            skipped["retweets"] += 1
        elif tweet.newest_id != tweet.id and _find_key(tweet.newest_id, database):
            skipped["earlier versions of edited tweets"] += 1
        else:
            yield _to_record(tweet, database, context)
    yield from summarize_skipped(skipped)


def _to_record(tweet: XTweet, database: sqlite3.Connection, context: _ZipContext) -> Tweet:
    where = f"tweet {tweet.id}"
    notes = (
        json.loads(note) for (note,) in database.execute(_NEARBY_NOTES_SQL, {"at": tweet.at_ms})
    )
    restricted = database.execute("SELECT 1 FROM restricted WHERE id = ?", [tweet.id]).fetchone()
    text = x_tweets.find_full_text(tweet, notes)
    quote_id, quote_url = x_tweets.find_quote(text)
    parent_url = x_tweets.url_of(tweet.parent_id, tweet.parent_name) if tweet.parent_id else ""
    record = Tweet(
        where=where,
        text=text,
        key=f"x:{tweet.first_id}",
        created_at=from_ms(tweet.first_at_ms),
        visibility="mentioned" if restricted or tweet.is_restricted else context.visibility,
        url=tweet.files_link or x_tweets.url_of(tweet.id, ""),
        parent_key=_key_of(tweet.parent_id, database),
        parent_url=parent_url if tweet.is_reply else None,
        parent_name=tweet.parent_name,
        quote_key=_key_of(quote_id, database),
        quote_url=quote_url,
        language=tweet.language,
    )
    return _with_attachments(record, tweet, context) if tweet.files else record


def _key_of(id: int, database: sqlite3.Connection) -> str:
    """Returns a key even if this file lacks the tweet, since an earlier import may have it."""
    return (_find_key(id, database) or f"x:{id}") if id else ""


def _find_key(id: int, database: sqlite3.Connection) -> str | None:
    """Returns the tweet's key. All versions of an edited tweet share the first version's key."""
    row = database.execute("SELECT first_id FROM tweet WHERE id = ?", [id]).fetchone()
    return f"x:{row[0]}" if row else None


def _with_attachments(record: Tweet, tweet: XTweet, context: _ZipContext) -> Tweet:
    """Adds the tweet's media files.

    A file is named after the tweet's id and the name in its URL. Videos are named differently, so
    they get the tweet's files that match no name.
    """
    paths = context.paths.get(str(tweet.id)) or context.paths.get(str(tweet.first_id), [])
    by_name = {path.rpartition("/")[2].partition("-")[2]: path for path in paths}
    files = [(by_name.pop(name, None), alt, is_gif) for name, alt, is_gif in tweet.files]
    unmatched_paths = iter(by_name.values())
    attachments = tuple(
        attachment
        for path, alt, is_gif in files
        if context.zip
        and (
            attachment := context.zip.take_attachment(
                path or next(unmatched_paths, ""), alt, is_gif=is_gif
            )
        )
    )
    record = replace(
        record, attachments=attachments, sensitive=tweet.sensitive and bool(attachments)
    )
    if len(attachments) == len(tweet.files):
        return record
    return replace(record, losses=(MISSING_MEDIA_MESSAGE,))
