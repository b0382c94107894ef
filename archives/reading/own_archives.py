"""Reads the archives that this program exports, on any site."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from itertools import islice

from archives.reading import csv_files, own_preferences
from archives.reading.decoding import has_code_page
from archives.reading.json_records import MISSHAPEN, Json, id_of, is_true, text_of, word_of
from archives.reading.records import (
    MAX_LINES,
    Kind,
    Listed,
    Problem,
    Record,
    Tweet,
    Unreadable,
    excerpt,
    problem,
)
from archives.reading.zips import Zip, folder_of
from common.times import parse_time
from grpc_services.attributes import ATTRIBUTES

_FORMAT = "microblog-archive"
_VERSION = 1
_MANIFEST = r"manifest\.json"
# Blocks come first, so that the blocked never see the tweets.
_LISTS: dict[str, Kind] = {
    "blocked_accounts.csv": "blocks",
    "muted_accounts.csv": "mutes",
    "following_accounts.csv": "follows",
    "bookmarks.csv": "bookmarks",
}
# The function that reads each attribute of a tweet.
_READERS: Mapping[str, Callable[[object], object]] = {
    name: is_true if isinstance(default, bool) else text_of for name, default in ATTRIBUTES.items()
} | {"language": word_of}
_TEXTS = [name for name, read in _READERS.items() if read is text_of]


def find_folder(zip: Zip) -> str | None:
    """The folder of the archive, or None if the ZIP is not ours."""
    for folder in map(folder_of, zip.find(_MANIFEST)[:1]):
        manifest = _read_manifest(zip, folder)
        if manifest.get("format") == _FORMAT:
            if manifest.get("version") != _VERSION:
                raise Unreadable("comes from a newer version of this site's program")
            return folder
    return None


def _read_manifest(zip: Zip, folder: str) -> Json:
    _, manifest = next(zip.read_objects(_MANIFEST, folder), ("", {}))
    return manifest


def is_tweet(entry: Json) -> bool:
    return {"id", "content", "created_at", "visibility"} <= entry.keys()


def read_zip(zip: Zip, folder: str) -> Iterator[Record]:
    for name, kind in _LISTS.items():
        for path in zip.find(name, folder):
            with zip.open_text(path) as file:
                lines = csv_files.read(file, kind, name)
                yield from _with_ends(lines, zip, folder) if kind == "mutes" else lines
    yield from own_preferences.read(zip, folder, _read_manifest(zip, folder))
    for name in (r"tweets\.jsonl", r"messages\.jsonl"):
        yield from read_tweets(zip.read_objects(name, folder), zip, folder)


def _with_ends(mutes: Iterable[Record], zip: Zip, folder: str) -> Iterator[Record]:
    """Mastodon's file has no column for the end of a mute."""
    ends = {}
    for _, entry in islice(zip.read_objects(r"mutes\.jsonl", folder), MAX_LINES):
        with suppress(*MISSHAPEN):  # an endless mute has null
            ends[excerpt(entry["username"]).lower()] = parse_time(entry["until"])
    for one in mutes:
        yield replace(one, until=ends.get(one.name)) if isinstance(one, Listed) else one


def read_tweets(
    entries: Iterable[tuple[str, Json]], zip: Zip | None = None, folder: str = ""
) -> Iterator[Tweet | Problem]:
    for where, entry in entries:
        try:
            tweet = _read_tweet(entry, zip, folder)
        except MISSHAPEN:
            yield problem(where, "", "this tweet has no readable id, created_at or content")
            continue
        if has_code_page(tweet.text + "".join(getattr(tweet, name) for name in _TEXTS)):
            yield problem(where, tweet.text, "this text has an unknown encoding; save it as UTF-8")
        else:
            yield tweet


def _read_tweet(entry: Json, zip: Zip | None, folder: str) -> Tweet:
    id = id_of(entry["id"])
    pictures = [
        zip.take_picture(folder + text_of(one["path"]), text_of(one.get("alt"))) if zip else None
        for one in entry.get("media") or []
    ]
    losses = {
        "a picture is not in the file": not all(pictures),
        "the tweet's poll is left out": bool(entry.get("poll")),
    }
    return Tweet(
        where=f"tweet {id}",
        text=text_of(entry["content"]),
        key=str(id),
        created_at=parse_time(entry["created_at"].strip()),
        visibility=word_of(entry.get("visibility")) or "mentioned",
        parent_key=str(id_of(entry.get("parent_id")) or ""),
        quote_key=str(id_of(entry.get("quote_of")) or ""),
        pictures=tuple(filter(None, pictures)),
        losses=tuple(cause for cause, applies in losses.items() if applies),
        **_read_attributes(entry),
    )


def _read_attributes(entry: Json) -> Json:
    """An archive that is older than an attribute lacks it, and the tweet gets the default."""
    return {
        name: read(entry[name]) for name, read in _READERS.items() if entry.get(name) is not None
    }
