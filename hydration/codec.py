"""The keys and values of the cache.

- `tweet.4:{entry_id}`: `T<author's id>|<quoted tweet's id>|<audience>|<checksum>\\n<JSON>` for a
  tweet, without the JSON's closing brace; `R<tweet's id>|<reposter's id>` for a repost, with `f`
  after a private one; `-` for an entry that does not exist. The audience is empty if the tweet is
  unrestricted. Otherwise it is `g<group's id>`, or else `f` (includes the followers) or `r`
  (recipients only), followed by `,<id>` for each recipient. A poll follows on a third line;
- `user.4:{user_id}`: `U<user's id>|<checksum>\\n<JSON of an author>`, or `-` for a user who is
  suspended or has no account;
- `marks.4:{feed:{viewer_id}}`: a hash from tweet ids to a digit for each of `MARKS`. For a poll,
  `/<round>/` follows, then `a` for its author, and a digit for each chosen option;
- `relations.4:{feed:{viewer_id}}`: a hash from user ids to flags for the viewer's relation: `f` if
  the viewer follows the user; `b` if either blocks the other; `m` if the viewer mutes the user,
  followed by any expiry as a Unix time; `w` if the viewer has muted words; `r` if the viewer hides
  the user's reposts; `x` if the user is on an exclusive list of the viewer; `-` for none of
  these.

A key may also hold a lease (`L…`, see `hydration.leases`) or junk: a corrupt value, which the
checksum detects. Both are treated as cache misses.

The number in the key names is the version of these formats. Raise it when a format changes, because
Redis keeps the values of the last release for an hour after an upgrade.
"""

import re
from collections.abc import Collection, Sequence
from datetime import UTC, datetime
from functools import lru_cache
from itertools import product
from typing import NamedTuple
from zlib import crc32

import orjson

from grpc_services.clients import polls
from grpc_services.clients.accounts import Relation, User
from grpc_services.clients.polls import Poll
from grpc_services.clients.tweets import MENTIONED, Marks, Tweet
from hydration.polls import Ballot
from hydration.shapes.tweets import (
    MARKS,
    serialize_facts,
    serialize_group_facts,
    serialize_recipients,
)
from hydration.shapes.users import serialize_author
from hydration.visibility import NOBODY, Audience, audience_of

VERSION = 4

_GONE = b"-"
_BOOL = (b"false", b"true")
ANONYMOUS = b"anonymous"  # in place of the mark of a viewer who is not signed in
# Maps each encoded mark to the JSON fields that it adds to a tweet.
MARK_JSON = {ANONYMOUS: b""} | {
    b"%d" * len(MARKS) % digits: b"".join(
        b',"%b":%b' % (mark.name.encode(), _BOOL[digit])
        for mark, digit in zip(MARKS, digits, strict=True)
    )
    for digits in product((0, 1), repeat=len(MARKS))
}
_BALLOT_PATTERN = re.compile(rb"([0-9]{1,9})/(a?)([0-9]*)")
_GROUP_POST_PATTERN = re.compile(rb"T[0-9]+\|[0-9]*\|g([0-9]{1,19})\|")
_RELATION_PATTERN = re.compile(rb"-|(f)?(?:(b)|(m)([0-9]{1,11})?)?(w)?(r)?(x)?")


class CachedEntry(NamedTuple):
    """The cached values from which an entry is assembled. None means not cached."""

    entry: bytes | None  # `tweet:` of the entry itself
    original: bytes | None  # `tweet:` of the tweet that a repost shows; None for a tweet
    reposter: bytes | None  # `user:` of the reposter; None for a tweet
    # `user:` of the tweet's author. It is also None if the tweet or its quoted tweet mentions a
    # user who is gone or not cached, so that the reader looks them up: see `hydration.mentions`.
    author: bytes | None
    quoted: bytes | None  # `tweet:` of the quoted tweet; None without a quote
    quoted_author: bytes | None
    mark: bytes | None  # the viewer's mark of the tweet, then `|` and the quoted tweet's mark
    # The viewer's relations to the author, the reposter and the quoted author, as far as they
    # exist; `|` separates them. If a tweet is restricted, the result depends on the viewer:
    # then `/` and the viewer's id follow.
    relations: bytes | None


# `cached` in scripts/cached.lua returns the fields of each entry's `CachedEntry`, in one flat list.
type CachedValues = Sequence[bytes | None]
# The fields of one `CachedEntry`. A plain tuple, because making 20 named tuples takes as long as
# parsing the page.
type Row = tuple[bytes | None, ...]


class Entry(NamedTuple):
    user_id: int  # the author, or for a repost the reposter
    tweet_id: int  # for a repost, the original
    json: bytes  # empty for a repost
    quote_of: int | None = None
    audience: Audience | None = None  # None unless the tweet is restricted
    poll: Poll | None = None
    is_private_repost: bool = False

    @property
    def message_recipient_ids(self) -> Collection[int] | None:
        """The recipients of a direct message, or None for any other tweet."""
        audience = self.audience
        return audience.recipient_ids if audience and audience.is_message else None

    @property
    def may_be_on_list(self) -> bool:
        """Whether the feed of a list that has the author can show the tweet."""
        return self.audience is None or self.audience.includes_followers

    @property
    def group_id(self) -> int | None:
        return self.audience.group_id if self.audience else None


def rows_of(values: CachedValues) -> list[Row]:
    return list(zip(*[iter(values)] * len(CachedEntry._fields), strict=True))


def peek_group_id(row: Row) -> int | None:
    """Returns the group of a cached entry, without checking that the value is intact."""
    match = _GROUP_POST_PATTERN.match(row[0] or b"")
    return int(match[1]) if match else None


def tweet_key(entry_id: int) -> str:
    return f"tweet.{VERSION}:{entry_id}"


def user_key(user_id: int) -> str:
    return f"user.{VERSION}:{user_id}"


def marks_key(viewer_id: int) -> str:
    """Returns the key of a viewer's marks. Its hash tag puts it on their timeline's Redis node."""
    return f"marks.{VERSION}:{{feed:{viewer_id}}}"


def relations_key(viewer_id: int) -> str:
    return f"relations.{VERSION}:{{feed:{viewer_id}}}"


def original_of(tweet: Tweet) -> Entry:
    """Returns the tweet's own entry, even if `tweet` was read by the id of a repost."""
    facts = serialize_facts(tweet)
    if tweet.visibility == MENTIONED:
        facts |= serialize_recipients(tweet)
    elif tweet.group_id:
        facts |= serialize_group_facts(tweet)
    json = orjson.dumps(facts)[:-1]
    return Entry(tweet.user_id, tweet.id, json, tweet.quote_of, audience_of(tweet), poll=tweet.poll)


def entry_of(tweet: Tweet) -> Entry:
    if tweet.reposted_by_id is None:
        return original_of(tweet)
    return Entry(tweet.reposted_by_id, tweet.id, b"", is_private_repost=tweet.is_private_repost)


def author_json(user: User) -> bytes:
    return orjson.dumps(serialize_author(user))


def mark_of(tweet: Tweet | Marks) -> bytes:
    return b"".join(b"%d" % bool(getattr(tweet, mark.name)) for mark in MARKS)


def with_ballot(mark: bytes, ballot: Ballot) -> bytes:
    choices = b"".join(b"%d" % choice for choice in ballot.choices)
    return b"%b/%d/%b%b" % (mark, ballot.round, b"a" if ballot.is_author else b"", choices)


def split_mark(value: bytes | None) -> tuple[bytes | None, Ballot | None]:
    """Splits a cached mark into a key of `MARK_JSON` and a ballot. None means not cached."""
    mark, _, rest = (value or b"").partition(b"/")
    if mark not in MARK_JSON:
        return None, None
    if rest and (match := _BALLOT_PATTERN.fullmatch(rest)):
        return mark, Ballot(int(match[1]), bool(match[2]), tuple(map(int, match[3].decode())))
    return mark, None


def encode_entry(entry_id: int, entry: Entry | None) -> bytes:
    if entry is None:
        return _GONE
    if entry.tweet_id != entry_id:
        return b"R%d|%d%b" % (entry.tweet_id, entry.user_id, b"f" * entry.is_private_repost)
    quoted = b"" if entry.quote_of is None else b"%d" % entry.quote_of
    head = b"%d|%b|%b" % (entry.user_id, quoted, _encode_audience(entry.audience))
    body = b"%b\n%b" % (entry.json, polls.dump(entry.poll).encode()) if entry.poll else entry.json
    return b"T%b|%d\n%b" % (head, crc32(body, crc32(head)), body)


def encode_user(user_id: int, json: bytes | None) -> bytes:
    return _GONE if json is None else b"U%d|%d\n%b" % (user_id, crc32(json), json)


def encode_relation(relation: Relation) -> bytes:
    code = b"f" if relation.following else b""
    if relation.is_blocked:
        code += b"b"
    elif relation.muting:
        until = relation.muted_until
        code += b"m%d" % until.timestamp() if until else b"m"
    if relation.filtering:
        code += b"w"
    if relation.following and relation.hides_reposts:
        code += b"r"
    if relation.on_exclusive_list:
        code += b"x"
    return code or b"-"


@lru_cache(4096)
def decode_relation(code: bytes) -> Relation | None:
    """Decodes a cached relation. Returns None for a lease or junk."""
    match = _RELATION_PATTERN.fullmatch(code) if code else None
    if match is None:
        return None
    follows, blocked, muted, until, filtering, hides_reposts, on_exclusive_list = match.groups()
    return Relation(
        following=bool(follows),
        blocking=bool(blocked),
        muting=bool(muted),
        muted_until=datetime.fromtimestamp(int(until), tz=UTC) if until else None,
        filtering=bool(filtering),
        hides_reposts=bool(hides_reposts),
        on_exclusive_list=bool(on_exclusive_list),
    )


def decode_entry(entries: dict[int, Entry | None], entry_id: int, value: bytes | None) -> None:
    """Decodes a cached value into `entries`.

    It stores None if the entry is known not to exist, and leaves `entries` unchanged on a cache
    miss.
    """
    if value == _GONE:
        entries[entry_id] = None
    elif value and (entry := _parse_entry(entry_id, value)):
        entries[entry_id] = entry


def decode_user(users: dict[int, bytes | None], user_id: int, value: bytes | None) -> None:
    """Adds the author's JSON to `users` as `decode_entry` adds an entry."""
    if value == _GONE:
        users[user_id] = None
        return
    head, _, json = (value or b"").partition(b"\n")
    id, _, checksum = head[1:].partition(b"|")
    if head[:1] == b"U" and id.isdigit() and checksum == b"%d" % crc32(json):
        users[user_id] = json


def _parse_entry(entry_id: int, value: bytes) -> Entry | None:
    if value[:1] == b"T":
        line, _, json = value[1:].partition(b"\n")
        head, _, checksum = line.rpartition(b"|")
        if checksum != b"%d" % crc32(json, crc32(head)):
            return None
        json, _, poll = json.partition(b"\n")
        author, quoted, audience = head.split(b"|")
        return Entry(
            int(author),
            entry_id,
            json,
            int(quoted) if quoted else None,
            _decode_audience(audience),
            poll=polls.load(poll),
        )
    original, _, reposter = value[1:].removesuffix(b"f").partition(b"|")
    if value[:1] == b"R" and original.isdigit() and reposter.isdigit():
        return Entry(int(reposter), int(original), b"", is_private_repost=value.endswith(b"f"))
    return None


def _encode_audience(audience: Audience | None) -> bytes:
    if audience is None:
        return b""
    if audience.group_id is not None:
        return b"g%d" % audience.group_id
    kind = b"f" if audience.includes_followers else b"r"
    return kind + b"".join(b",%d" % id for id in audience.recipient_ids)


def _decode_audience(code: bytes) -> Audience | None:
    if not code:
        return None
    if code.startswith(b"g"):
        return Audience(group_id=int(code[1:]))
    kind, *recipients = code.split(b",")
    return Audience(kind == b"f", tuple(map(int, recipients))) if kind in (b"f", b"r") else NOBODY
