"""Reads the posts of other servers. Their HTML becomes plain text here."""

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from html import escape
from itertools import islice
from typing import NamedTuple

from django.utils import timezone

from common.fediverse.ids import MEDIA_TYPES
from common.text.cutting import cut
from common.text.invisible import is_invisible, to_line
from common.times import to_ms
from federation.errors import Dropped
from federation.protocol import emojis, polls, quotes, texts, uris
from federation.protocol.attachments import find_recording, read_attachment, read_embeds
from federation.protocol.properties import (
    get_flag,
    get_prose,
    get_text,
    get_type,
    get_uri,
    list_objects,
)
from grpc_services.clients.remote_tweets import (
    MAX_CONTENT_LENGTH,
    MAX_FILES,
    MAX_TEXT_LENGTH,
    MAX_URL_LENGTH,
    format_cut,
)
from grpc_services.domain.constants import (
    FOLLOWERS,
    GENERAL_WARNING,
    MAX_RECIPIENTS,
    MENTIONED,
    PUBLIC,
    UNLISTED,
    Visibility,
)
from grpc_services.domain.full_texts import fit_warning
from hydration.shapes import Json

# Unless they are restricted, these types become a title, an excerpt and a link.
_LINKED_TYPES = ("Article", "Page", "Video", "Audio", "Image", "Event")
POST_TYPES = ("Note", "Question", *_LINKED_TYPES)
PUBLIC_NAMES = (uris.EVERYONE, "as:Public", "Public")
_MAX_HTML_LENGTH = 40_000
_MAX_PUBLIC_TEXT_LENGTH = 2 * MAX_CONTENT_LENGTH  # a restricted post needs `MAX_TEXT_LENGTH`
_MAX_TITLE_LENGTH = 300
_MAX_EXCERPT_LENGTH = 500
_MAX_HASHTAGS = 10
_HASHTAG = re.compile(r"(?!\d+$)\w{1,50}")
_LANGUAGE = re.compile("(?!und)[a-z]{2,3}(?![a-z])")


class Post(NamedTuple):
    """A post whose people and parent are not resolved yet. It waits in `Incoming` as JSON."""

    uri: str
    author_uri: str
    url: str
    text: str
    content_warning: str
    sensitive: bool
    language: str
    published_ms: int
    version: int  # the time of its last edit in milliseconds, or 0
    to: Sequence[str]
    cc: Sequence[str]
    mentions: Sequence[tuple[str, str]]  # an actor's id, and the handle that the text has for it
    files: Sequence[tuple[str, str, bool]]  # the fields of `RemoteFile`
    parent_uri: str
    poll: str = ""  # see `polls.read_poll`
    emojis: Sequence[tuple[str, str]] = ()  # a short code, and its image's URL
    quote_uri: str = ""
    stamp_uri: str = ""
    quoters: Sequence[str] = ()  # the actors and collections that may quote it; empty for everybody
    # It has a policy and is an `Update` or a fetched copy, so it may be newer than its version.
    restates_policy: bool = False
    requested_id: int = 0  # the tweet of the `QuoteRequest` that brings it; never stored

    @property
    def is_restricted(self) -> bool:
        return uris.EVERYONE not in (*self.to, *self.cc)

    def find_visibility(self, followers_uri: str) -> Visibility:
        if not self.is_restricted:
            return PUBLIC if uris.EVERYONE in self.to else UNLISTED
        return FOLLOWERS if followers_uri in (*self.to, *self.cc) else MENTIONED


def read_post(document: Json, activity: Json | None = None) -> Post:
    """Raises `Dropped` unless the document is a post whose author is on its own host."""
    if not (type := get_type(document, POST_TYPES)):
        raise Dropped("unsupported")
    if polls.is_vote(document):
        raise Dropped("stray_vote")
    poll = polls.read_poll(document)
    if not _is_valid(uri := get_text(document, "id")):
        raise Dropped("malformed")
    author_uri, url = _read_author(document, activity), _read_page(document, uri)
    addressing = document if document.get("to") or document.get("cc") else activity or {}
    to, cc = _read_addressees(addressing, "to"), _read_addressees(addressing, "cc")
    is_restricted = uris.EVERYONE not in (*to, *cc)
    mentions = dict(islice(_read_mentions(document), MAX_RECIPIENTS))
    attachments = list_objects(document, "attachment")
    files = [*map(read_attachment, attachments)]
    summary = get_prose(document, "summary")
    # The summary of a linked type is an abstract, unless the post is sensitive.
    has_warning = get_flag(document, "sensitive") if type in _LINKED_TYPES else bool(summary)
    summary = texts.from_summary(summary)
    warning, abstract = (summary, "") if has_warning else ("", summary)
    if type in _LINKED_TYPES and not is_restricted:
        text = _read_teaser(document, mentions, url, abstract)
    else:
        text, html = _read_text(document, mentions, url, abstract, has_poll=bool(poll))
        files += read_embeds(html, files)
        # Only its own page can show a recording, an event, or an attachment without a URL.
        is_whole = all(file.url for file in files) and type in ("Note", "Question", "Article")
        if not is_whole and url not in text:
            text = f"{text}\n{url}".strip()
    files = [*{file.url: file for file in files if file.url}.values()][:MAX_FILES]
    if files and not any(file.is_image for file in files):
        recording_url = find_recording(attachments)
        files = [file._replace(is_image=file.url == recording_url) for file in files]
    if not text and not files and not poll:
        text, has_warning = warning, False
        if not text or is_invisible(text):
            raise Dropped("empty")
    warning, text = fit_warning(to_line(warning) or GENERAL_WARNING if has_warning else "", text)

    published_ms, updated_ms = _read_time(document, "published"), _read_time(document, "updated")
    max_length = MAX_TEXT_LENGTH if is_restricted else _MAX_PUBLIC_TEXT_LENGTH
    if len(text) > max_length:
        text = text[: max_length - len(format_cut(url))] + format_cut(url)
    return Post(
        uri=uri,
        author_uri=author_uri,
        url=url,
        text=text,
        content_warning=warning,
        sensitive=bool(files)
        and any(get_flag(part, "sensitive") for part in (document, *attachments)),
        language=_read_language(document),
        published_ms=published_ms or to_ms(timezone.now()),
        version=_choose_version(published_ms, updated_ms, activity),
        to=to,
        cc=cc,
        mentions=[*mentions.items()],
        files=files,
        parent_uri=get_uri(document, "inReplyTo"),
        poll=poll,
        emojis=tuple(emojis.read_used(document, warning, text, poll).items()),
        **_read_quoting(document, activity, author_uri),
    )


def _read_quoting(document: Json, activity: Json | None, author_uri: str) -> Json:
    """Returns the fields of `Post` about its quote, and about who may quote it."""
    fields: Json = {}
    if _is_valid(quote_uri := quotes.read_quoted_uri(document)):
        fields = {"quote_uri": quote_uri, "stamp_uri": get_uri(document, "quoteAuthorization")}
    if (quoters := quotes.read_quoters(document)) is not None:
        fields["restates_policy"] = activity is None or bool(get_type(activity, ["Update"]))
        if not any(uri in PUBLIC_NAMES for uri in quoters):
            fields["quoters"] = [*filter(_is_valid, quoters)] or [author_uri]
    return fields


def _choose_version(published_ms: int, updated_ms: int, activity: Json | None) -> int:
    """Some servers write whole seconds, so an edit may have the time of the post itself.

    A fetched copy ranks with such an `Update`, because one that is only a hint causes the fetch.
    """
    may_be_edit = activity is None or bool(get_type(activity, ["Update"]))
    is_version = updated_ms > published_ms or (updated_ms == published_ms and may_be_edit)
    return max(updated_ms, 0) if is_version else 0


def _is_valid(uri: str) -> bool:
    url = uris.find_url(uri)
    return url is not None and max(len(uri), len(url)) <= MAX_URL_LENGTH


def _read_author(document: Json, activity: Json | None) -> str:
    """Returns the activity's actor, or the first author of a post that was fetched."""
    author_uris = [get_uri(author, "id") for author in list_objects(document, "attributedTo")]
    author_uri = get_uri(activity, "actor") if activity else next(iter(author_uris), "")
    host = uris.host_of(get_text(document, "id"))
    if author_uri not in author_uris or uris.host_of(author_uri) != host:
        raise Dropped("wrong_origin")
    return author_uri


def _read_page(document: Json, uri: str) -> str:
    """Returns the URL for browsers. It is on the post's own host, which readers see."""
    links = (
        get_uri({"url": link}, "url")
        for link in list_objects(document, "url")
        if get_text(link, "mediaType") in ("", "text/html")
    )
    pages = (url for url in links if _is_valid(url) and uris.host_of(url) == uris.host_of(uri))
    return uris.find_url(next(pages, uri)) or uri


def _read_addressees(document: Json, name: str) -> list[str]:
    ids = (get_text(addressee, "id") for addressee in list_objects(document, name))
    return [*filter(_is_valid, (uris.EVERYONE if id in PUBLIC_NAMES else id for id in ids))]


def _read_mentions(document: Json) -> Iterator[tuple[str, str]]:
    for tag in list_objects(document, "tag"):
        if get_type(tag, ["Mention", "as:Mention"]) and _is_valid(uri := get_uri(tag, "href")):
            name = get_text(tag, "name")
            handle = uris.find_handle(name) or uris.find_handle(f"{name}@{uris.host_of(uri)}")
            yield uri, handle or ""


def _read_title(document: Json) -> str:
    return texts.from_name(get_prose(document, "name"), _MAX_TITLE_LENGTH)


def _read_content(document: Json) -> str:
    content = get_prose(document, "content")
    return escape(content) if get_text(document, "mediaType") == "text/plain" else content


def _convert(html: str, document: Json, mentions: Mapping[str, str]) -> str:
    names = {uri: handle and f"@{handle}" for uri, handle in mentions.items()}
    hashtags = [get_text(tag, key) for tag in _list_hashtags(document) for key in ("name", "href")]
    return texts.from_html(html, names, hashtags)


def _read_teaser(document: Json, mentions: Mapping[str, str], url: str, abstract: str) -> str:
    """Returns the title, the abstract or else the first words, the link and the hashtags."""
    excerpt = abstract or _convert(texts.truncate(_read_content(document)), document, mentions)
    paragraphs = (_read_title(document), cut(excerpt, _MAX_EXCERPT_LENGTH))
    text = "\n\n".join(dict.fromkeys(filter(to_line, paragraphs)))
    return f"{text}\n{url}\n{_read_hashtags(document, text)}".strip()


def _read_text(
    document: Json, mentions: Mapping[str, str], url: str, abstract: str, *, has_poll: bool
) -> tuple[str, str]:
    """Returns the text with any poll and quote, and the part of the HTML that was read."""
    content = _read_content(document)
    html = texts.truncate(content, _MAX_HTML_LENGTH)
    text = _convert(html, document, mentions)
    if len(html) < len(content):
        text += format_cut(url)
    is_repeated = not abstract or to_line(abstract).rstrip("[….] ") in to_line(text)
    paragraphs = (
        _read_title(document),
        "" if is_repeated else abstract,
        "" if is_invisible(text) else text,
        "" if "#" in text else _read_hashtags(document, text),
        "" if has_poll else _read_poll(document, url),
        _read_quote(document, text),
    )
    return "\n\n".join(filter(None, paragraphs)), html


def _list_hashtags(document: Json) -> list[Json]:
    tags = list_objects(document, "tag")
    return [tag for tag in tags if get_type(tag, ["Hashtag", "as:Hashtag"])]


def _read_hashtags(document: Json, text: str) -> str:
    """Returns the hashtags that the text lacks, as a line."""
    written = re.findall(r"#(\w+)", text.lower())
    names = (get_text(tag, "name").removeprefix("#") for tag in _list_hashtags(document))
    names = (name for name in names if name.lower() not in written)
    return " ".join(f"#{name}" for name in islice(filter(_HASHTAG.fullmatch, names), _MAX_HASHTAGS))


def _read_poll(document: Json, url: str) -> str:
    options = list_objects(document, "oneOf") or list_objects(document, "anyOf")
    names = (texts.as_line(get_prose(option, "name"), _MAX_TITLE_LENGTH) for option in options)
    lines = "".join(f"\n- {name}" for name in names if name)
    return lines and f"Poll: {url}{lines}"


def _read_quote(document: Json, text: str) -> str:
    """Returns a link to the quoted post. Most servers have already put one into the text."""
    links = [get_uri(document, name) for name in quotes.PROPERTIES] + [
        get_uri(tag, "href")
        for tag in list_objects(document, "tag")
        if get_type(tag, ["Link"]) and get_text(tag, "mediaType").startswith(MEDIA_TYPES)
    ]
    url = next(filter(None, map(uris.find_url, links)), "")
    return "" if url in text or "RE: https://" in text else f"RE: {url}"


def _read_language(document: Json) -> str:
    translations = document.get("contentMap")
    code = next(iter(translations), "") if isinstance(translations, dict) else ""
    match = _LANGUAGE.match(code.lower())
    return match[0] if match else ""


def _read_time(document: Json, name: str) -> int:
    try:
        moment = datetime.fromisoformat(get_text(document, name))
        return to_ms(moment if moment.tzinfo else moment.replace(tzinfo=UTC))
    except ValueError, OverflowError:
        return 0
