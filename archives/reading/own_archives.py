"""Reads the archives that this program exports, on any site."""

import heapq
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import islice

from archives.reading import csv_files, own_preferences
from archives.reading.decoding import has_code_page
from archives.reading.json_records import (
    MISSHAPEN,
    Json,
    focus_of,
    id_of,
    is_true,
    text_of,
    word_of,
)
from archives.reading.records import (
    MAX_LINES,
    MISSING_PICTURE,
    POLL_AS_TEXT,
    PROFILE_LEFT_OUT,
    UNKNOWN_ENCODING,
    Kind,
    Listed,
    Picture,
    Problem,
    Record,
    Tweet,
    Unreadable,
    excerpt,
    problem,
    with_poll,
)
from archives.reading.zips import Zip, folder_of
from common.text.storable import storable
from common.times import parse_time
from grpc_services.attributes import ATTRIBUTES

_FORMAT = "microblog-archive"
_VERSION = 1
_MANIFEST = r"manifest\.json"
# Blocks come first, so that blocked users never see the tweets.
_LISTS: dict[str, Kind] = {
    "blocked_accounts.csv": "blocks",
    "muted_accounts.csv": "mutes",
    "following_accounts.csv": "follows",
}
# The sections that an import leaves out. Each section that has rows becomes a problem of the job.
NOT_IMPORTED = {
    "received_messages": "the messages that you received",
    "drafts": "drafts",
    "scheduled": "scheduled tweets",
    "reposts": "reposts",
    "likes": "likes",
    "votes": "votes in polls",
    "followers": "followers",
    "follow_requests": "follow requests",
    "muted_threads": "muted threads",
    "muted_chats": "muted chats",
    "reports": "reports",
    "moderation": "moderators' actions",
    "featured_hashtags": "featured hashtags",
    "muted_word_groups": "the groups of muted words",
    "apps": "allowed apps",
    "app_settings": "settings for apps",
    "push_devices": "devices for push notifications",
    "notification_policy": "the filter for notifications",
    "accepted_senders": "accepted notification requests",
}
_OF_PROFILE = (
    *("display_name", "bio", "website", "location", "fields", "avatar", "header"),
    *("locked", "hides_follows"),
)
_KEY = re.compile("[a-z0-9:+]{1,40}")
_MAX_PINS = 100
_MAX_FOLDER = 50  # characters
# The function that reads each attribute of a tweet.
_READERS: Mapping[str, Callable[[object], object]] = {
    name: is_true if isinstance(default, bool) else text_of for name, default in ATTRIBUTES.items()
} | {"language": word_of}
_TEXTS = [name for name, read in _READERS.items() if read is text_of]


@dataclass(frozen=True, slots=True)
class _Surroundings:
    """The data that a ZIP holds in addition to the tweets."""

    zip: Zip | None = None
    folder: str = ""
    url: str = ""  # the exporting site's URL
    user_id: int = 0
    pinned_ids: set[int] = field(default_factory=set)

    def url_of(self, tweet_id: int) -> str:
        return f"{self.url}/t/{tweet_id}" if self.url and tweet_id else ""


def find_folder(zip: Zip) -> str | None:
    """Returns the folder of the archive, or None if the ZIP is not ours."""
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
    manifest = _read_manifest(zip, folder)
    yield from own_preferences.read(zip, folder, manifest)
    context = _read_surroundings(zip, folder, manifest)
    # Each file is in the order of its ids. A tweet in one may reply to a tweet in the other.
    streams = [zip.read_objects(name, folder) for name in (r"tweets\.jsonl", r"messages\.jsonl")]
    yield from read_tweets(heapq.merge(*streams, key=_place_of), context)
    yield from _read_bookmarks(zip, folder)
    yield from _name_the_rest(zip, folder)


def _place_of(line: tuple[str, Json]) -> int:
    with suppress(*MISSHAPEN):
        return id_of(line[1]["id"])
    return 0


def _read_surroundings(zip: Zip, folder: str, manifest: Json) -> _Surroundings:
    url, user_id, pinned_ids = "", 0, set()
    with suppress(*MISSHAPEN):
        user_id = id_of(manifest.get("user_id"))
        url = text_of(manifest.get("url") or f"https://{manifest['host']}").rstrip("/")
    for _, pin in islice(zip.read_objects(r"pins\.jsonl", folder), _MAX_PINS):
        with suppress(*MISSHAPEN):
            pinned_ids.add(id_of(pin["tweet_id"]))
    return _Surroundings(zip, folder, url, user_id, pinned_ids)


def _read_bookmarks(zip: Zip, folder: str) -> Iterator[Record]:
    """Yields the bookmarks, with folders from the JSON file because Mastodon's CSV lacks them."""
    details: dict[str, Json] = {}
    for _, entry in islice(zip.read_objects(r"bookmarks\.jsonl", folder), MAX_LINES):
        with suppress(*MISSHAPEN):
            name, alias = storable(entry["folder"])[:_MAX_FOLDER], _read_key(entry.get("origin"))
            if name or alias:
                details[str(id_of(entry["tweet_id"]))] = {"folder": name, "alias": alias}
    for path in zip.find(r"bookmarks\.csv", folder):
        with zip.open_text(path) as file:
            for line in csv_files.read(file, "bookmarks", "bookmarks.csv"):
                if isinstance(line, Listed):
                    yield replace(line, **details.get(line.name, {}))
                else:
                    yield line


def _name_the_rest(zip: Zip, folder: str) -> Iterator[Problem]:
    for name, title in NOT_IMPORTED.items():
        if zip.has_content(f"{folder}{name}.jsonl"):
            yield problem(f"{name}.jsonl", "", f"{title} are not imported")
    _, profile = next(zip.read_objects(r"profile\.json", folder), ("", {}))
    if any(
        profile.get(name) not in (None, "", [], False, profile.get("username"))
        for name in _OF_PROFILE
    ):
        yield problem("profile.json", "", PROFILE_LEFT_OUT)


def _with_ends(mutes: Iterable[Record], zip: Zip, folder: str) -> Iterator[Record]:
    """Adds each mute's expiry time from the JSON file, because Mastodon's CSV lacks it."""
    expiry_times = {}
    for _, entry in islice(zip.read_objects(r"mutes\.jsonl", folder), MAX_LINES):
        with suppress(*MISSHAPEN):  # an endless mute has null
            expiry_times[excerpt(entry["username"]).lower()] = parse_time(entry["until"])
    for mute in mutes:
        yield replace(mute, until=expiry_times.get(mute.name)) if isinstance(mute, Listed) else mute


def read_tweets(
    entries: Iterable[tuple[str, Json]], context: _Surroundings | None = None
) -> Iterator[Tweet | Problem]:
    for where, entry in entries:
        try:
            tweet = _read_tweet(entry, context or _Surroundings())
        except MISSHAPEN:
            yield problem(where, "", "this tweet has no readable id, created_at or content")
            continue
        if has_code_page(tweet.text + "".join(getattr(tweet, name) for name in _TEXTS)):
            yield problem(where, tweet.text, UNKNOWN_ENCODING)
        else:
            yield tweet


def _read_tweet(entry: Json, context: _Surroundings) -> Tweet:
    id, parent_id, quote_id = map(
        id_of, (entry["id"], entry.get("parent_id"), entry.get("quote_of"))
    )
    attachments = [_find_picture(media, context) for media in entry.get("media") or []]
    options = (entry.get("poll") or {}).get("options") or []
    losses = {
        MISSING_PICTURE: not all(attachments),
        POLL_AS_TEXT: bool(options),
        "the earlier versions of this tweet are left out": bool(entry.get("versions")),
        "this message has no recipients here, so only you can read it": bool(
            entry.get("recipients")
        ),
    }
    parent_url = context.url_of(parent_id) if parent_id else entry.get("parent_url")
    return Tweet(
        where=f"tweet {id}",
        text=with_poll(
            text_of(entry["content"]),
            ((text_of(option["text"]), option.get("num_votes")) for option in options),
        ),
        key=str(id),
        alias=_read_key(entry.get("origin")),
        author_id=id_of(entry.get("user_id")) or context.user_id,
        created_at=parse_time(entry["created_at"].strip()),
        visibility=word_of(entry.get("visibility")) or "mentioned",
        url=context.url_of(id),
        parent_key=_read_key(entry.get("parent_origin")) or str(parent_id or ""),
        parent_url=None if parent_url is None else text_of(parent_url),
        parent_name=text_of(entry.get("parent_name")),
        quote_key=_read_key(entry.get("quote_origin")) or str(quote_id or ""),
        quote_url=context.url_of(quote_id),
        is_pinned=id in context.pinned_ids,
        pictures=tuple(filter(None, attachments)),
        losses=tuple(cause for cause, applies in losses.items() if applies),
        **_read_attributes(entry),
    )


def _read_key(value: object) -> str:
    return value if isinstance(value, str) and _KEY.fullmatch(value) else ""


def _find_picture(entry: Json, context: _Surroundings) -> Picture | None:
    if context.zip is None:
        return None
    focus = entry.get("focus") or {}
    return context.zip.take_picture(
        context.folder + text_of(entry["path"]),
        text_of(entry.get("alt")),
        is_gif=entry.get("kind") == "gif",
        focus=focus_of(focus.get("x"), focus.get("y")),
    )


def _read_attributes(entry: Json) -> Json:
    """Returns the attributes that the entry has. Those missing in older archives get defaults."""
    return {
        name: read(entry[name]) for name, read in _READERS.items() if entry.get(name) is not None
    }
