"""Detects a file's format from its content, and chooses the reader."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice
from typing import IO, NamedTuple

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from archives.audience import Source, explain_needed_choice
from archives.reading import (
    csv_files,
    domain_files,
    list_files,
    mastodon_archives,
    own_archives,
    x_archives,
    x_tweets,
)
from archives.reading.json_records import START_PATTERN, as_text, read_items, read_objects
from archives.reading.records import Kind, Record, Tweet, Unreadable
from archives.reading.zips import Zip, folder_of

_HEAD_LENGTH = 16_384
_HEAD_OBJECTS = 5
_BINARY_PATTERN = re.compile("[\x01-\x08]")
# X's files of deleted and of private tweets differ from tweets.js only in the name of their
# JavaScript variable. This pattern recognises them, so that they are refused.
_OTHER_X_FILE_PATTERN = re.compile(r"YTD\.(?!tweets?\.)")
_X_CSV_PATTERN = re.compile(r"tweet_id\W+in_reply_to_status_id", re.IGNORECASE)
_SPREADSHEET_MESSAGE = gettext_lazy("is a spreadsheet; save it as CSV")
# Maps a pattern of file names to the error for a ZIP that has such a file and is not an archive.
_ZIP_REFUSALS = {
    r"xl/workbook\.xml|content\.xml|index/document\.iwa": _SPREADSHEET_MESSAGE,
    r"[^/]*\.(?:zip|csv)": gettext_lazy(
        "has no tweets; unpack it, and import the ZIP or each CSV file in it"
    ),
}


class _Archive(NamedTuple):
    records: Iterator[Record]  # lazy
    source: Source


def recognise(
    file: IO[bytes], *, name: str = "", kind: Kind | None = None, visibility: str | None = None
) -> Kind:
    """Returns the file's kind, or raises `Unreadable`.

    It reads only the file's beginning, or a ZIP's list of files and first records.

    `kind` and `visibility` are the user's choices. They are required if the file lacks them.
    """
    archive = _find_archive(file)
    if archive is None:
        return csv_files.recognise(file, name=name, kind=kind)
    if kind not in (None, "tweets"):
        raise Unreadable(_("is %(kind)s, but the file has tweets") % {"kind": kind}, field="kind")
    if not visibility and (reason := explain_needed_choice(archive.source)):
        raise Unreadable(reason, field="visibility")
    return "tweets"


def read(file: IO[bytes], kind: Kind) -> Iterator[Record]:
    """Yields the records, always in the same order. Raises `Unreadable`."""
    archive = _find_archive(file)
    if archive:
        return (_with_origin(record, archive.source) for record in archive.records)
    if kind == "domains":
        return domain_files.read(file)
    return list_files.read(file) if kind == "lists" else csv_files.read(file, kind)


def _with_origin(record: Record, source: Source) -> Record:
    """Adds a tweet's source, and the date by which its author can find it."""
    if not isinstance(record, Tweet):
        return record
    return replace(record, source=source, where=f"{record.where} of {record.created_at.date()}")


def count(file: IO[bytes], kind: Kind) -> int:
    """Counts the records. This reads the whole file, so it finds damage before the import."""
    return sum(1 for _ in read(file, kind))


def _find_archive(file: IO[bytes]) -> _Archive | None:
    file.seek(0)
    signature = file.read(4)
    if signature in (b"PK\3\4", b"PK\5\6"):
        return _open_zip(Zip(file))
    if signature == b"\xd0\xcf\x11\xe0":
        raise Unreadable(str(_SPREADSHEET_MESSAGE))
    if signature.startswith(b"\x1f\x8b"):  # Mastodon's archives until 2023
        raise Unreadable(_("is packed with gzip; unpack it, and pack its folder as a ZIP file"))
    with as_text(file, errors="replace") as text:
        beginning = text.read(_HEAD_LENGTH)
    if _BINARY_PATTERN.search(beginning):
        raise Unreadable(
            _(
                "must be an archive of X, Mastodon or this site (a ZIP), or a list as CSV; "
                "it is no text"
            )
        )
    start = START_PATTERN.match(beginning)
    if start is None:
        if _X_CSV_PATTERN.search(beginning):
            raise Unreadable(
                _("is the table of X's archive, which lacks details; choose the ZIP file")
            )
        return None
    if not start["array"] and mastodon_archives.START_PATTERN.match(beginning):
        return _open_outbox(file)
    if _OTHER_X_FILE_PATTERN.search(start["variable"] or ""):
        raise Unreadable(_("is another file of X's archive; choose the ZIP, or tweets.js in it"))
    head = [entry for _, entry in islice(read_objects(file), _HEAD_OBJECTS)]
    if any(map(own_archives.is_tweet, head)):
        return _Archive(own_archives.read_tweets(read_objects(file)), Source())
    if any(map(x_tweets.is_tweet, head)):
        return _Archive(
            x_archives.read_single_file(read_objects(file), start["variable"] or ""),
            Source(has_visibility=False, was_members_only=False),
        )
    raise Unreadable(str(csv_files.UNKNOWN_FORMAT_MESSAGE) if head else _("has no tweets"))


def _open_outbox(file: IO[bytes]) -> _Archive:
    """Opens Mastodon's outbox. Refuses favourites and bookmarks, which look alike but hold URLs."""
    head = [
        entry
        for _, entry in islice(read_items(file, mastodon_archives.START_PATTERN), _HEAD_OBJECTS)
    ]
    if not any("object" in entry for entry in head):
        raise Unreadable(_("has no posts; choose Mastodon's ZIP file, or outbox.json in it"))
    return _Archive(mastodon_archives.read_single_file(file), Source(was_members_only=False))


def _open_zip(zip: Zip) -> _Archive:
    if (folder := own_archives.find_folder(zip)) is not None:
        return _Archive(own_archives.read_zip(zip, folder), own_archives.read_source(zip, folder))
    folders = {folder_of(path) for path in zip.find(x_archives.TWEET_FILES_PATTERN)}
    outboxes = {folder_of(path) for path in zip.find(mastodon_archives.OUTBOX_PATTERN)}
    if len(folders) + len(outboxes) > 1:
        raise Unreadable(_("has tweets in several folders; import each archive by itself"))
    for folder in outboxes:
        source = mastodon_archives.read_source(zip, folder)
        return _Archive(mastodon_archives.read_zip(zip, folder), source)
    for folder in folders:
        head = islice(zip.read_objects(x_archives.TWEET_FILES_PATTERN, folder), _HEAD_OBJECTS)
        if any(x_tweets.is_tweet(entry) for _, entry in head):
            return _Archive(x_archives.read_zip(zip, folder), x_archives.read_source(zip, folder))
    reasons = (str(reason) for pattern, reason in _ZIP_REFUSALS.items() if zip.find(pattern))
    raise Unreadable(
        next(reasons, _("has no tweets of X (data/tweets.js), Mastodon (outbox.json) or this site"))
    )
