"""Reads single tweets of X's archives.

An unreadable id, date or text raises one of `SHAPE_ERRORS`. Other unreadable fields are left out.
"""

import re
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from typing import NamedTuple

from archives.reading.json_records import (
    Json,
    id_of,
    is_true,
    keyword_of,
    list_of,
    objects_of,
    optional_id,
    optional_object,
    optional_text,
    text_of,
)
from archives.reading.records import MAX_RECORD_LENGTH
from common.times import parse_time, to_ms

_ID_EPOCH_MS = 1288834974657  # in X's ids, `id >> 22` is the milliseconds since this time
_SHORT_LINK_PATTERN = re.compile(r"https?://t\.co/[A-Za-z0-9]+")
# X escapes only these characters. `html.unescape` would also change the `&copy=1` of a link.
_ESCAPES = {"&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'", "&amp;": "&"}
_RETWEET_PATTERN = re.compile(r"RT @\w+: ")
# Before X had a retweet button, people typed "RT", often with a comment of their own.
_RETWEETS_SINCE_MS = to_ms(datetime(2009, 11, 5, tzinfo=UTC))
_LINK_PATTERN = re.compile(r"https?://\S+")
_STATUS_URL_PATTERN = re.compile(
    r"https?://(?:\w+\.)?(?:twitter|x)\.com/[\w/]+?/status(?:es)?/([0-9]{1,19})(?:\?\S*)?(?!\S)"
)
_EDIT_WINDOW_MS = 86_400_000  # a day, which is generous: X allows edits for an hour
_LEADING_MENTIONS_PATTERN = re.compile(r"(?:@\w+ )*")
_COMPARED_LENGTH = 100
_MAX_FURTHER_LINKS = 10  # each link costs a search of the whole note
# Corrects X's outdated language codes. Three-letter codes that are not listed here are dropped,
# because X uses them for tweets without a language.
_LANGUAGES = {"in": "id", "iw": "he", "ckb": "ckb"}


class XTweet(NamedTuple):
    """The fields of a tweet that the import uses. All values are plain JSON."""

    id: int
    at_ms: int
    first_at_ms: int  # the time of its first version
    text: str
    is_reply: bool
    parent_id: int  # 0 if it is unknown
    parent_name: str
    language: str
    sensitive: bool
    is_restricted: bool  # limited to a community, or deleted
    is_retweet: bool
    newest_id: int  # the id of its newest version
    first_id: int
    files: list[tuple[str, str, bool]]  # each file's name, its alt text, and whether it is a GIF
    files_link: str  # the URL of the media's page on X


def is_tweet(entry: Json) -> bool:
    tweet = entry.get("tweet", entry)
    return isinstance(tweet, dict) and any(
        keys <= tweet.keys() for keys in ({"full_text"}, {"text", "id_str"})
    )


def read_id(entry: Json) -> int:
    tweet = entry.get("tweet", entry)
    return id_of(tweet.get("id_str") or tweet["id"])


def read_tweet(entry: Json) -> XTweet:
    tweet = entry.get("tweet", entry)  # archives before 2020 have no wrapper
    id = read_id(entry)
    entities = optional_object(tweet.get("entities"))
    extended = optional_object(tweet.get("extended_entities"))
    media = objects_of(extended.get("media") or entities.get("media"))
    links = _read_links(entities.get("urls"), "url", "expanded_url")
    text = text_of(tweet["full_text"] if "full_text" in tweet else tweet["text"])
    for escape, character in _ESCAPES.items():
        text = text.replace(escape, character)
    versions = [id, *_read_versions(tweet)]
    parents = [tweet.get("in_reply_to_status_id_str"), tweet.get("in_reply_to_status_id")]
    language = keyword_of(optional_text(tweet.get("lang"))).partition("-")[0]
    at_ms, first_at_ms = _read_time(tweet["created_at"], id), _time_from_id(min(versions))
    # Tweets in the old monthly archives have the field `user`. Those archives mark each real
    # retweet, so there is no need to guess from "RT".
    may_be_retweet = at_ms >= _RETWEETS_SINCE_MS and "user" not in tweet
    return XTweet(
        id=id,
        at_ms=at_ms,
        first_at_ms=first_at_ms
        if 0 < at_ms - first_at_ms < _EDIT_WINDOW_MS and id > min(versions)
        else at_ms,
        parent_name=optional_text(tweet.get("in_reply_to_screen_name")),
        text=_expand(text, links | {optional_text(file.get("url")): "" for file in media}),
        is_reply=any(parent and parent != "0" for parent in parents),
        parent_id=next(filter(None, map(optional_id, parents)), 0),
        language=_LANGUAGES.get(language, language if len(language) == 2 else ""),
        sensitive=is_true(tweet.get("possibly_sensitive")),
        is_restricted=any(tweet.get(name) for name in ("community_id", "deleted_at")),
        is_retweet=bool(
            (may_be_retweet and _RETWEET_PATTERN.match(text)) or tweet.get("retweeted_status")
        ),
        newest_id=max(versions),
        first_id=min(versions),
        files=[
            (
                _file_name(file),
                optional_text(file.get("ext_alt_text")),
                file.get("type") == "animated_gif",
            )
            for file in media
        ],
        files_link=_first_text(media[0], "expanded_url", "url") if media else "",
    )


def _read_versions(tweet: Json) -> list[int]:
    """Returns the ids of all versions of an edited tweet."""
    edits = optional_object(tweet.get("edit_info"))
    first = edits.get("initial") or optional_object(edits.get("edit")).get("editControlInitial")
    ids = map(optional_id, list_of(optional_object(first).get("editTweetIds")))
    return [id for id in ids if id]


def _read_links(links: object, short_field: str, target_field: str) -> dict[str, str]:
    """Returns the target of each short link."""
    return {
        optional_text(link.get(short_field)): target
        for link in objects_of(links)
        if (target := optional_text(link.get(target_field)))
    }


def _first_text(entry: Json, *fields: str) -> str:
    return next(filter(None, (optional_text(entry.get(field)) for field in fields)), "")


def read_note(entry: Json) -> tuple[int, str]:
    """Returns the time and the whole text of a long tweet. X does not escape this text."""
    note = entry["noteTweet"]
    links = _read_links(note["core"].get("urls"), "shortUrl", "expandedUrl")
    return to_ms(parse_time(note["createdAt"])), _expand(text_of(note["core"]["text"]), links)


def find_full_text(tweet: XTweet, notes: Iterable[str]) -> str:
    """Returns the note that continues a truncated tweet, or else the tweet's own text.

    Notes carry no tweet id, so they are matched by their beginning. A reply's text begins with
    mentions, and its note does not.
    """
    text = tweet.text
    body = _LEADING_MENTIONS_PATTERN.sub("", text, count=1)
    beginning = body.rpartition("…")[0].rstrip()
    if not beginning and len(body) > _COMPARED_LENGTH:  # truncated without an ellipsis
        beginning = body[:_COMPARED_LENGTH]
    for note in notes:
        note_body = _LEADING_MENTIONS_PATTERN.sub("", note, count=1)
        if beginning and note_body.startswith(beginning) and not body.startswith(note_body):
            links = _find_further_links(body.rpartition("…")[2], note_body, tweet.id)
            return " ".join([text.removesuffix(body) + note_body, *links])
    return text


def _find_further_links(end: str, note: str, id: int) -> list[str]:
    """Returns the links after the truncation, such as a quote, except the link to the note."""
    return [
        link
        for link in _LINK_PATTERN.findall(end)[:_MAX_FURTHER_LINKS]
        if link not in note and not _SHORT_LINK_PATTERN.match(link) and not link.endswith(f"/{id}")
    ]


def find_quote(text: str) -> tuple[int, str]:
    """Returns the id and the URL of the quoted tweet, or `(0, "")`.

    X shows a text's last link to a tweet as a quote.
    """
    links = [
        (int(link[1]), link[0])
        for link in _STATUS_URL_PATTERN.finditer(text)
        if int(link[1]) < 2**63
    ]
    return links[-1] if links else (0, "")


def url_of(id: int, name: str) -> str:
    return f"https://x.com/{name if re.fullmatch('[A-Za-z0-9_]+', name) else 'i'}/status/{id}"


def _expand(text: str, targets: Mapping[str, str]) -> str:
    if (
        sum(len(targets.get(short, "")) for short in _SHORT_LINK_PATTERN.findall(text))
        > MAX_RECORD_LENGTH
    ):
        raise ValueError("the links are too long")
    return _SHORT_LINK_PATTERN.sub(lambda link: targets.get(link[0], link[0]), text).strip()


def _read_time(text: str, id: int) -> int:
    """Returns the time in ms. The date has whole seconds, but ids since 2010 hold milliseconds."""
    text = text.strip()
    moment = datetime.fromisoformat(text) if text[:4].isdigit() else parsedate_to_datetime(text)
    at_ms = to_ms(moment.replace(tzinfo=moment.tzinfo or UTC).astimezone(UTC))
    exact_ms = _time_from_id(id)
    return exact_ms if exact_ms // 1000 == at_ms // 1000 else at_ms


def _time_from_id(id: int) -> int:
    return (id >> 22) + _ID_EPOCH_MS


def _file_name(media: Json) -> str:
    url = _first_text(media, "media_url_https", "media_url")
    return url.rpartition("/")[2].lower()
