"""Reads the archives that this program exports, on any site."""

import heapq
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import islice

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from archives.audience import Source
from archives.reading import csv_files, domain_files, own_preferences
from archives.reading.json_records import (
    SHAPE_ERRORS,
    Json,
    focus_of,
    id_of,
    is_true,
    keyword_of,
    optional_flag,
    text_of,
)
from archives.reading.records import (
    MAX_LINES,
    MISSING_MEDIA_MESSAGE,
    POLL_AS_TEXT_MESSAGE,
    PROFILE_SKIPPED_MESSAGE,
    Attachment,
    Kind,
    ListEntry,
    Problem,
    Record,
    Tweet,
    Unreadable,
    excerpt,
    problem,
    with_poll,
)
from archives.reading.zips import Zip, folder_of
from archives.writing.tables import site_url
from common.text.storable import storable
from common.times import parse_time
from grpc_services.attributes import ATTRIBUTES
from grpc_services.clients.imports import TWEET_KEY_PATTERN
from grpc_services.domain.constants import EVERYONE, POLICY_CHOICES, PROFILE_TEXTS

_FORMAT = "microblog-archive"
_VERSION = 1
_MANIFEST_PATTERN = r"manifest\.json"
_PROFILE_PATTERN = r"profile\.json"
_DOMAINS_FILE = "blocked_domains.csv"
# Blocks come first, so that blocked users never see the tweets.
_LISTS: dict[str, Kind] = {
    "blocked_accounts.csv": "blocks",
    "muted_accounts.csv": "mutes",
    "following_accounts.csv": "follows",
}
# The sections that an import leaves out. Each section that has rows becomes a problem of the job.
NOT_IMPORTED = {
    "received_messages": gettext_noop("the messages that you received are not imported"),
    "drafts": gettext_noop("drafts are not imported"),
    "scheduled": gettext_noop("scheduled tweets are not imported"),
    "reposts": gettext_noop("reposts are not imported"),
    "likes": gettext_noop("likes are not imported"),
    "votes": gettext_noop("votes in polls are not imported"),
    "followers": gettext_noop("followers are not imported"),
    "follow_requests": gettext_noop("follow requests are not imported"),
    "groups": gettext_noop("memberships in groups are not imported"),
    "muted_threads": gettext_noop("muted threads are not imported"),
    "muted_chats": gettext_noop("muted chats are not imported"),
    "auto_deletion": gettext_noop("the settings for automatic deletion are not imported"),
    "reports": gettext_noop("reports are not imported"),
    "moderation": gettext_noop("moderators' actions are not imported"),
    "featured_hashtags": gettext_noop("featured hashtags are not imported"),
    "muted_word_groups": gettext_noop("the groups of muted words are not imported"),
    "apps": gettext_noop("allowed apps are not imported"),
    "app_settings": gettext_noop("settings for apps are not imported"),
    "push_devices": gettext_noop("devices for push notifications are not imported"),
    "mail_settings": gettext_noop("the settings for e-mail are not imported"),
    "notification_policy": gettext_noop("the filters for notifications are not imported"),
    "accepted_senders": gettext_noop("accepted notification requests are not imported"),
}
_FOLLOWERS_MOVE_MESSAGE = gettext_noop(
    "followers are not imported; they come when you move your account here"
)
_PROFILE_FIELDS = (
    *(*PROFILE_TEXTS, "fields", "avatar", "header"),
    *("locked", "hides_follows", "hides_from_search", "bot"),
)
_MAX_URI_LENGTH = 300  # bounds the memory; a bookmark with a longer URI loses its folder
_MAX_PINS = 100
_MAX_FOLDER_LENGTH = 50  # characters
# The function that reads each attribute of a tweet.
_READERS: Mapping[str, Callable[[object], object]] = {
    name: is_true if isinstance(default, bool) else text_of for name, default in ATTRIBUTES.items()
} | {"language": keyword_of}


@dataclass(frozen=True, slots=True)
class _ZipContext:
    """The data that a ZIP holds in addition to the tweets."""

    zip: Zip | None = None
    folder: str = ""
    url: str = ""  # the exporting site's URL
    user_id: int = 0
    pin_numbers: dict[int, int] = field(default_factory=dict)  # by tweet id

    def url_of(self, tweet_id: int) -> str:
        return f"{self.url}/t/{tweet_id}" if self.url and tweet_id else ""


def find_folder(zip: Zip) -> str | None:
    """Returns the folder of the archive, or None if the ZIP is not ours."""
    for folder in map(folder_of, zip.find(_MANIFEST_PATTERN)[:1]):
        manifest = zip.read_object(_MANIFEST_PATTERN, folder)
        if manifest.get("format") == _FORMAT:
            if manifest.get("version") != _VERSION:
                raise Unreadable(_("comes from a newer version of this site's program"))
            return folder
    return None


def read_source(zip: Zip, folder: str) -> Source:
    """Older manifests lack `members_only`. An archive of this very site then fits it as it is."""
    manifest = zip.read_object(_MANIFEST_PATTERN, folder)
    fallback = settings.MEMBERS_ONLY if manifest.get("url") == site_url() else None
    return Source(
        was_members_only=optional_flag(manifest.get("members_only", fallback)),
        was_locked=optional_flag(zip.read_object(_PROFILE_PATTERN, folder).get("locked")),
    )


def is_tweet(entry: Json) -> bool:
    return {"id", "content", "created_at", "visibility"} <= entry.keys()


def read_zip(zip: Zip, folder: str) -> Iterator[Record]:
    for path in zip.find(_DOMAINS_FILE, folder):
        with zip.open_text(path) as file:
            yield from domain_files.read(file, _DOMAINS_FILE)
    for name, kind in _LISTS.items():
        for path in zip.find(name, folder):
            with zip.open_text(path) as file:
                lines = csv_files.read(file, kind, name)
                yield from _with_expiry_times(lines, zip, folder) if kind == "mutes" else lines
    manifest = zip.read_object(_MANIFEST_PATTERN, folder)
    yield from own_preferences.read(zip, folder, manifest)
    context = _read_context(zip, folder, manifest)
    # Each file is in the order of its ids. The two files are merged, because a tweet in one may
    # reply to a tweet in the other.
    streams = [zip.read_objects(name, folder) for name in (r"tweets\.jsonl", r"messages\.jsonl")]
    yield from read_tweets(heapq.merge(*streams, key=_sort_key), context)
    yield from _read_bookmarks(zip, folder)
    yield from _report_skipped_sections(zip, folder)


def _sort_key(line: tuple[str, Json]) -> int:
    with suppress(*SHAPE_ERRORS):
        return id_of(line[1]["id"])
    return 0


def _read_context(zip: Zip, folder: str, manifest: Json) -> _ZipContext:
    url, user_id = "", 0
    pin_numbers: dict[int, int] = {}
    with suppress(*SHAPE_ERRORS):
        user_id = id_of(manifest.get("user_id"))
        url = text_of(manifest.get("url") or f"https://{manifest['host']}").rstrip("/")
    for _where, pin in islice(zip.read_objects(r"pins\.jsonl", folder), _MAX_PINS):
        with suppress(*SHAPE_ERRORS):
            pin_numbers.setdefault(id_of(pin["tweet_id"]), len(pin_numbers) + 1)
    return _ZipContext(zip, folder, url, user_id, pin_numbers)


def _read_bookmarks(zip: Zip, folder: str) -> Iterator[Record]:
    """Yields the bookmarks, with folders from the JSON file because Mastodon's CSV lacks them."""
    details: dict[str, Json] = {}
    for _where, entry in islice(zip.read_objects(r"bookmarks\.jsonl", folder), MAX_LINES):
        with suppress(*SHAPE_ERRORS):
            name, alias = (
                storable(entry["folder"])[:_MAX_FOLDER_LENGTH],
                _read_key(entry.get("origin")),
            )
            if name or alias:
                key = text_of(entry.get("uri"))[:_MAX_URI_LENGTH] or str(id_of(entry["tweet_id"]))
                details[key] = {"folder": name, "alias": alias}
    for path in zip.find(r"bookmarks\.csv", folder):
        with zip.open_text(path) as file:
            for line in csv_files.read(file, "bookmarks", "bookmarks.csv"):
                if isinstance(line, ListEntry):
                    yield replace(line, **details.get(line.url, details.get(line.name, {})))
                else:
                    yield line


def _report_skipped_sections(zip: Zip, folder: str) -> Iterator[Problem]:
    for name, cause in NOT_IMPORTED.items():
        if zip.has_content(f"{folder}{name}.jsonl"):
            can_move = settings.FEDERATES and name == "followers"
            yield problem(f"{name}.jsonl", "", _FOLLOWERS_MOVE_MESSAGE if can_move else cause)
    if _has_settings(zip.read_object(_PROFILE_PATTERN, folder)):
        yield problem("profile.json", "", PROFILE_SKIPPED_MESSAGE)


def _with_expiry_times(mutes: Iterable[Record], zip: Zip, folder: str) -> Iterator[Record]:
    """Adds each mute's expiry time from the JSON file, because Mastodon's CSV lacks it."""
    expiry_times = {}
    for _where, entry in islice(zip.read_objects(r"mutes\.jsonl", folder), MAX_LINES):
        with suppress(*SHAPE_ERRORS):  # `until` is null for a permanent mute
            name = excerpt(entry["username"]).lower()
            expiry_times[name] = parse_time(entry["until"]) if entry["until"] else None
    for mute in mutes:
        yield (
            replace(mute, until=expiry_times.get(excerpt(mute.handle), expiry_times.get(mute.name)))
            if isinstance(mute, ListEntry)
            else mute
        )


def read_tweets(
    entries: Iterable[tuple[str, Json]], context: _ZipContext | None = None
) -> Iterator[Tweet | Problem]:
    for where, entry in entries:
        try:
            tweet = _read_tweet(entry, context or _ZipContext())
        except SHAPE_ERRORS:
            yield problem(
                where, "", gettext_noop("this tweet has no readable id, created_at or content")
            )
        else:
            yield tweet


def _read_tweet(entry: Json, context: _ZipContext) -> Tweet:
    id, parent_id, quote_id = map(
        id_of, (entry["id"], entry.get("parent_id"), entry.get("quote_of"))
    )
    attachments = [_find_attachment(media, context) for media in entry.get("media") or []]
    options = (entry.get("poll") or {}).get("options") or []
    losses = {
        MISSING_MEDIA_MESSAGE: not all(attachments),
        POLL_AS_TEXT_MESSAGE: bool(options),
        gettext_noop("the earlier versions of this tweet are left out"): bool(
            entry.get("versions")
        ),
        gettext_noop("this message has no recipients here, so only you can read it"): bool(
            entry.get("recipients")
        ),
    }
    parent_url = context.url_of(parent_id) if parent_id else entry.get("parent_url")
    parent_url = entry.get("remote_parent_url") or parent_url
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
        visibility=keyword_of(entry.get("visibility")) or "mentioned",
        url=context.url_of(id),
        reply_policy=_read_policy(entry, "reply_policy"),
        quote_policy=_read_policy(entry, "quote_policy"),
        parent_key=_read_key(entry.get("parent_origin")) or str(parent_id or ""),
        parent_url=None if parent_url is None else text_of(parent_url),
        parent_name=text_of(entry.get("parent_name")),
        quote_key=_read_key(entry.get("quote_origin")) or str(quote_id or ""),
        quote_url=text_of(entry.get("remote_quote_url")) or context.url_of(quote_id),
        pin_number=context.pin_numbers.get(id, 0),
        attachments=tuple(filter(None, attachments)),
        losses=tuple(cause for cause, applies in losses.items() if applies),
        **_read_attributes(entry),
    )


def _read_key(value: object) -> str:
    return value if isinstance(value, str) and TWEET_KEY_PATTERN.fullmatch(value) else ""


def _find_attachment(entry: Json, context: _ZipContext) -> Attachment | None:
    if context.zip is None:
        return None
    focus = entry.get("focus") or {}
    return context.zip.take_attachment(
        context.folder + text_of(entry["path"]),
        text_of(entry.get("alt")),
        is_gif=entry.get("kind") == "gif",
        focus=focus_of(focus.get("x"), focus.get("y")),
        name=text_of(entry.get("name")),
    )


def _read_attributes(entry: Json) -> Json:
    """Returns the attributes that the entry has. Those missing in older archives get defaults."""
    return {
        name: read(entry[name]) for name, read in _READERS.items() if entry.get(name) is not None
    }


def _has_settings(profile: Json) -> bool:
    """Returns whether the profile differs from that of a new account."""
    defaults: tuple[object, ...] = (None, "", [], False, profile.get("username"))
    limits = (*POLICY_CHOICES, "messages_from")
    has_limits = any(profile.get(name) not in (None, EVERYONE) for name in limits)
    return has_limits or any(profile.get(name) not in defaults for name in _PROFILE_FIELDS)


def _read_policy(entry: Json, name: str) -> str:
    """Older archives have no policies. An unknown value becomes the strictest one."""
    policy = keyword_of(entry.get(name)) or EVERYONE
    return policy if policy in POLICY_CHOICES[name] else POLICY_CHOICES[name][-1]
