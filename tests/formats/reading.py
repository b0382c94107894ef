"""Records the requests that the people of the test data send, with their responses."""

import hashlib
import json
import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from tests.formats import moderating_4, writing_5, writing_6
from tests.formats.people import MODERATOR, Site
from tests.formats.writing import DELETED, SUSPENDED
from tests.formats.writing_3 import SPAMMER, TEXTS_FOR_MODERATORS, TRANSIENT

_TEXTS_OF_THE_ADMIN = (
    *TEXTS_FOR_MODERATORS,
    *moderating_4.TEXTS_FOR_MODERATORS,
    *writing_5.TEXTS_FOR_MODERATORS,
    *writing_6.TEXTS_FOR_MODERATORS,
)
_CANNOT_LOG_IN = (DELETED, SUSPENDED, moderating_4.SUSPENDED_FOR_A_WEEK, writing_6.HAS_LEFT)
_OWN_LISTS_OF_FORMAT_2 = {
    "bob": (
        "notifications",
        "notifications?grouped=true",
        "notifications/unread",
        "bookmarks",
        "tags",
    ),
    "carol": ("notifications", "likes", "mutes"),
    "2026": ("follow-requests", "blocks"),
}
_OWN_LISTS_OF_FORMAT_3 = {
    "alice": ("notifications", "conversations/unread"),
    "bob": ("drafts", "conversations/unread", "jobs", "export"),
    "carol": ("drafts", "filters", "conversations/unread", "jobs"),
    SPAMMER: ("moderation", "notifications"),
    TRANSIENT: ("scheduled", "filters", "mutes"),
}


class Read(NamedTuple):
    name: str  # the reader; empty for an anonymous reader
    path: str
    status: int
    body: Any


def read(site: Site, name: str, path: str) -> Read:
    """Sends a GET request, and records the response.

    A file is recorded as its hash, and an admin page as the list of known texts that it contains.
    """
    response = site.ask(name, "GET", path)
    media_type = response.headers.get("Content-Type", "").partition(";")[0]
    if media_type == "application/json":
        body = response.json()
    elif media_type == "text/html":
        body = [text for text in _TEXTS_OF_THE_ADMIN if text in response.text]
    else:
        body = {"type": media_type, "sha256": hashlib.sha256(response.content).hexdigest()}
    return Read(name, path, response.status_code, body)


def read_all(
    site: Site, format: int, tweets: Sequence[str], format_3_ids: Sequence[str]
) -> list[Read]:
    """Logs all users in and records their reads. `format_3_ids` holds the tweet ids of format 3."""
    reads = list(_read_formats_1_and_2(site, format, tweets))
    if format >= 3:
        reads += _read_format_3(site, format_3_ids)
    return reads


def read_files(site: Site, reads: Sequence[Read]) -> list[Read]:
    """Reads each media file that the responses refer to."""
    files = re.findall(r'(/media/files/[^"]+)"', json.dumps(reads))
    return [read(site, "", path) for path in dict.fromkeys(files)]


def _read_formats_1_and_2(site: Site, format: int, tweets: Sequence[str]) -> Iterator[Read]:
    for name in [name for name in site.ids if name not in _CANNOT_LOG_IN]:
        site.log_in(name)
        yield read(site, name, "/users/me")
    for name, id in site.ids.items():
        yield read(site, "bob", f"/users/{name}")
        yield read(site, "", f"/users/{id}")
    for name in ("alice", "carol"):
        yield from _read_pages(site, name, "/feed?limit=7")
    for name in ("alice", "bob"):
        for kind in ("tweets", "followers", "following"):
            yield from _read_pages(site, "", f"/users/{name}/{kind}?limit=4")
    for path in (
        "/hello",
        "/tweet",
        "/follow",
        "/following",
        "/search?q=zebra",
        "/search?q=kaffee",
    ):
        yield read(site, "bob", path)
    for tweet in tweets:
        yield read(site, "bob", f"/tweet/{tweet}")
    if format == 1:
        return
    for name, kinds in _OWN_LISTS_OF_FORMAT_2.items():
        for kind in kinds:
            yield read(site, name, f"/users/me/{kind}")
    for path in ("/public", "/tags/kaffee/tweets", f"/tweet/{tweets[-1]}/history"):
        yield read(site, "", path)
    for kind in ("likes", "reposts", "quotes"):
        yield read(site, "", f"/tweet/{tweets[0]}/{kind}")


def _read_format_3(site: Site, tweets: Sequence[str]) -> Iterator[Read]:
    for tweet in tweets:
        yield read(site, "bob", f"/tweet/{tweet}")
    for name, kinds in _OWN_LISTS_OF_FORMAT_3.items():
        for kind in kinds:
            yield read(site, name, f"/users/me/{kind}")
    for path in ("/users/carol/tweets", f"/users/{TRANSIENT}/tweets", "/search?q=has:media"):
        yield read(site, "bob", path)

    yield (lists := read(site, "bob", "/users/me/lists"))
    for people in lists.body["lists"]:
        yield read(site, "bob", f"/lists/{people['id']}/members")
        yield read(site, "bob", f"/lists/{people['id']}/feed?limit=5")
    for name in ("bob", "carol"):
        yield (chats := read(site, name, "/users/me/conversations"))
        for chat in chats.body["conversations"]:
            yield read(site, name, f"/users/me/conversations/{chat['id']}")

    for name in ("bob", SPAMMER):
        case = f"/admin/moderation/case/{site.ids[name]}/change/"
        yield read(site, MODERATOR, case)
        page = site.ask(MODERATOR, "GET", case).text
        for reported_file in re.findall(r'href="(/admin/[^"]+/reported/)"', page):
            yield read(site, MODERATOR, reported_file)
    yield read(site, MODERATOR, "/admin/moderation/logentry/")


def _read_pages(site: Site, name: str, path: str) -> Iterator[Read]:
    page = read(site, name, path)
    yield page
    while cursor := page.body["next"]:
        page = read(site, name, f"{path}&cursor={cursor}")
        yield page
