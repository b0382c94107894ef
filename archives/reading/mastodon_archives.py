"""Reads Mastodon's archives, the oldest post first. `outbox.json` has ActivityPub's activities."""

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from hashlib import sha256
from typing import IO

from django.conf import settings
from django.utils.translation import gettext_noop

from archives.audience import Source
from archives.reading.json_records import (
    SHAPE_ERRORS,
    Json,
    focus_of,
    is_true,
    list_of,
    objects_of,
    optional_flag,
    optional_object,
    optional_text,
    read_items,
    text_of,
)
from archives.reading.records import (
    MISSING_MEDIA_MESSAGE,
    POLL_AS_TEXT_MESSAGE,
    PROFILE_SKIPPED_MESSAGE,
    Attachment,
    Problem,
    Tweet,
    excerpt,
    problem,
    summarize_skipped,
    with_poll,
)
from archives.reading.sorting import open_database
from archives.reading.zips import Zip
from common.text import html_text
from common.text.invisible import is_invisible
from grpc_services.domain.constants import EVERYONE, GENERAL_WARNING
from grpc_services.domain.full_texts import fit_warning

OUTBOX_PATTERN = r"outbox\.json"
START_PATTERN = re.compile(r'(?s:.*?)(?<!\\)"orderedItems"\s*:\s*\[')

_SCHEMA_SQL = """
CREATE TABLE post (uri TEXT PRIMARY KEY, at, json);
CREATE INDEX post_by_time ON post (at);
"""
_PUBLIC_AUDIENCES = {"https://www.w3.org/ns/activitystreams#Public", "as:Public", "Public"}
_ACCOUNT_URL_PATTERN = re.compile(r"https?://(?P<host>[^/]+)/(?:users/|@)(?P<name>[\w.-]+)/")
_INLINE_QUOTE_PATTERN = re.compile(r"RE: https?://\S+")
# glitch-soc, a fork of Mastodon, marks a local-only post only by this emoji at its end. A server
# may append a quote.
_LOCAL_ONLY_PATTERN = re.compile(r"\N{EYE}\ufe0f?\s*+(?:RE: https?://[!-~]++)?\Z")
_LOCAL_ONLY_MESSAGE = gettext_noop(
    "this post ends with the eye emoji, which marks local-only posts, so it is not made public"
)
_MEDIA_FOLDER = "media_attachments/"
_HEAD_BYTES = 4096
_UNREADABLE_WARNING_MESSAGE = gettext_noop("the content warning can't be read, so it is left out")
_NO_ITEMS_PATTERN = re.compile(rb'"orderedItems"\s*:\s*\[\s*\]')
_NOT_IMPORTED = {
    "actor.json": PROFILE_SKIPPED_MESSAGE,
    "likes.json": gettext_noop(
        "favourites are not imported, because their posts are on other sites"
    ),
    "bookmarks.json": gettext_noop(
        "bookmarks are not imported, because their posts are on other sites"
    ),
}
_CAUSES_WITH_FEDERATION = {
    "likes.json": gettext_noop("favourites are not imported"),
    "bookmarks.json": gettext_noop(
        "bookmarks are not read from this file; import Mastodon's bookmarks.csv"
    ),
}


def read_source(zip: Zip, folder: str) -> Source:
    actor = zip.read_object(r"actor\.json", folder)
    was_locked = optional_flag(actor.get("manuallyApprovesFollowers"))
    return Source(was_members_only=False, was_locked=was_locked)


def read_zip(zip: Zip, folder: str) -> Iterator[Tweet | Problem]:
    with zip.open_text(f"{folder}outbox.json") as file:
        yield from _read_sorted(read_items(file, START_PATTERN, "outbox.json"), zip, folder)
    causes = _NOT_IMPORTED | (_CAUSES_WITH_FEDERATION if settings.FEDERATES else {})
    for name, cause in causes.items():
        if zip.has_content(folder + name):
            with zip.open_text(folder + name) as file:
                is_empty = _NO_ITEMS_PATTERN.search(file.read(_HEAD_BYTES))
            if not is_empty:
                yield problem(name, "", cause)


def read_single_file(file: IO[bytes]) -> Iterator[Tweet | Problem]:
    return _read_sorted(read_items(file, START_PATTERN), None, "")


def _read_sorted(
    activities: Iterable[tuple[str, Json]], zip: Zip | None, folder: str
) -> Iterator[Tweet | Problem]:
    skipped: Counter[str] = Counter()
    with open_database(_SCHEMA_SQL) as database:
        for where, activity in activities:
            try:
                if activity.get("type") == "Announce":
                    skipped["boosts"] += 1
                elif activity.get("type") != "Create":
                    skipped["activities other than posts"] += 1
                else:
                    post = activity | activity["object"]  # either may have the audience
                    row = [_key_of(post["id"]), _time_of(post).timestamp(), json.dumps(post)]
                    database.execute("REPLACE INTO post VALUES (?, ?, ?)", row)
            except SHAPE_ERRORS:
                yield problem(where, "", gettext_noop("this post has no readable id or date"))
        for (post_json,) in database.execute("SELECT json FROM post ORDER BY at, rowid"):
            yield _to_record(json.loads(post_json), zip, folder)
    yield from summarize_skipped(skipped)


def _to_record(post: Json, zip: Zip | None, folder: str) -> Tweet | Problem:
    where = f"post {excerpt(post['id'].rstrip('/').rpartition('/')[2])}"
    try:
        return _read_post(post, where, zip, folder)
    except SHAPE_ERRORS:
        return problem(where, "", gettext_noop("this post can't be read"))


def _read_post(post: Json, where: str, zip: Zip | None, folder: str) -> Tweet:
    """Converts a post to a tweet.

    An unreadable text raises one of `SHAPE_ERRORS`. Other unreadable fields are left out.
    """
    names = _read_mentions(post)
    languages = optional_object(post.get("contentMap"))
    html = text_of(post.get("content") or optional_text(next(iter(languages.values()), "")))
    options = _read_options(post)
    plain_text = html_text.as_text(html, names, _read_hashtags(post))
    text = with_poll(plain_text, options)
    visibility = _visibility_of(post)
    has_local_mark = bool(_LOCAL_ONLY_PATTERN.search(plain_text))
    is_marked_local = has_local_mark and visibility in ("public", "unlisted")
    summary = post.get("summary") or ""
    is_warning_lost = not isinstance(summary, str)
    warning = " ".join(optional_text(summary).split())
    if is_invisible(optional_text(summary)):
        warning = GENERAL_WARNING
    warning, text = fit_warning(warning, text)
    attachments = [
        _find_attachment(entry, zip, folder) for entry in objects_of(post.get("attachment"))
    ]
    losses = {
        MISSING_MEDIA_MESSAGE: not all(attachments),
        POLL_AS_TEXT_MESSAGE: bool(options),
        _UNREADABLE_WARNING_MESSAGE: is_warning_lost,
        _LOCAL_ONLY_MESSAGE: is_marked_local,
    }
    parent = _uri_of(post.get("inReplyTo"))
    quote_uri = _uri_of([post.get("quoteUri"), post.get("quoteUrl"), post.get("quote")])
    # Mastodon writes a link to the quoted post into the text, under another URL.
    inline = _INLINE_QUOTE_PATTERN.search(text) if quote_uri and "quote-inline" in html else None
    return Tweet(
        where=where,
        text=text,
        key=_key_of(post["id"]),
        created_at=_time_of(post),
        visibility="followers" if is_marked_local else visibility,
        is_local_only=has_local_mark or bool(post.get("localOnly")),
        url=_uri_of(post.get("url")) or post["id"],
        parent_key=parent and _key_of(parent),
        parent_url=parent if post.get("inReplyTo") else None,
        parent_name=_find_author(parent, names),
        quote_key=quote_uri and _key_of(quote_uri),
        quote_url=inline[0] if inline else quote_uri,
        quote_policy=_read_quote_policy(post),
        attachments=tuple(filter(None, attachments)),
        losses=tuple(cause for cause, applies in losses.items() if applies),
        content_warning=warning,
        sensitive=is_warning_lost or (is_true(post.get("sensitive")) and any(attachments)),
        language=next(iter(languages), "").lower().partition("-")[0],
    )


def _read_quote_policy(post: Json) -> str:
    """Returns who may quote without waiting for approval. Without a policy, everybody may."""
    policy = optional_object(post.get("interactionPolicy")).get("canQuote")
    quoters = _uris_of(optional_object(policy).get("automaticApproval"))
    if policy is None or _PUBLIC_AUDIENCES.intersection(quoters):
        return EVERYONE
    return "followers" if any(uri.endswith("/followers") for uri in quoters) else "nobody"


def _read_mentions(post: Json) -> dict[str, str]:
    """Returns the name of each mentioned account by its URI."""
    return {
        uri: name
        for tag in objects_of(post.get("tag"))
        if tag.get("type") == "Mention"
        and (uri := _uri_of(tag.get("href")))
        and (name := optional_text(tag.get("name")))
    }


def _read_hashtags(post: Json) -> list[str]:
    """Returns the names and the URLs of the hashtags."""
    return [
        optional_text(tag.get(field))
        for tag in objects_of(post.get("tag"))
        if tag.get("type") == "Hashtag"
        for field in ("name", "href")
    ]


def _read_options(post: Json) -> list[tuple[str, object]]:
    """Returns each option of the poll with its number of votes."""
    return [
        (name, optional_object(option.get("replies")).get("totalItems"))
        for option in objects_of(post.get("oneOf") or post.get("anyOf"))
        if (name := optional_text(option.get("name")))
    ]


def _key_of(uri: str) -> str:
    """Returns a post's import key: a hash of its URI, as its number is unique only per server."""
    return f"m:{sha256(uri.encode(errors='replace')).hexdigest()[:32]}"


def _time_of(post: Json) -> datetime:
    moment = datetime.fromisoformat(post["published"].strip())
    return moment.replace(tzinfo=moment.tzinfo or UTC).astimezone(UTC)


def _uris_of(value: object) -> list[str]:
    """Reads one reference or several. ActivityPub allows a URI, a link or a whole object."""
    uris = (
        item.get("href") or item.get("id") if isinstance(item, dict) else item
        for item in list_of(value)
    )
    return [uri for uri in uris if uri and isinstance(uri, str)]


def _uri_of(value: object) -> str:
    """Returns the first URI, or an empty string. The tombstone of a deleted post has none."""
    return next(iter(_uris_of(value)), "")


def _visibility_of(post: Json) -> str:
    """Returns the post's visibility. A local-only post becomes followers-only."""
    to, cc = set(_uris_of(post.get("to"))), set(_uris_of(post.get("cc")))
    if _PUBLIC_AUDIENCES & (to | cc) and not post.get("localOnly"):
        return "public" if _PUBLIC_AUDIENCES & to else "unlisted"
    author = _uri_of(post.get("attributedTo")) or _uri_of(post.get("actor"))
    has_followers = any(
        uri == f"{author}/followers" if author else uri.endswith("/followers") for uri in to | cc
    )
    return "followers" if has_followers or _PUBLIC_AUDIENCES & (to | cc) else "mentioned"


def _find_author(uri: str, names: dict[str, str]) -> str:
    """Returns the handle of the author of the post with this URI, or "" if it is unknown.

    A post's URI usually begins with its author's URI, or contains the author's username.
    """
    for account, name in names.items():
        if uri.startswith(f"{account}/") and "@" in name[1:]:
            return name.removeprefix("@")
    if account_in_url := _ACCOUNT_URL_PATTERN.match(uri):
        return "{name}@{host}".format_map(account_in_url.groupdict())
    return next(iter(names.values()), "").removeprefix("@") if uri and len(names) == 1 else ""


def _find_attachment(attachment: Json, zip: Zip | None, folder: str) -> Attachment | None:
    """Finds the file in the ZIP. Its URL may begin with a bucket's folder, which the ZIP lacks."""
    url, alt = _uri_of(attachment.get("url")), optional_text(attachment.get("name"))
    if zip is None or not url:
        return None
    focus = focus_of(*[*list_of(attachment.get("focalPoint")), None, None][:2])
    paths = (url.lstrip("/"), _MEDIA_FOLDER + url.partition(_MEDIA_FOLDER)[2])
    candidates = (zip.take_attachment(folder + path, alt, focus=focus) for path in paths if path)
    return next(filter(None, candidates), None)
