"""The mentions, hashtags and links of a tweet's content.

Hashtags and links follow from the content. Mentions depend on the accounts that exist when the
tweet is written, so the row stores them, as JSON.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict
from typing import TypeAlias

import orjson

from common.text.hashtags import find_hashtags
from common.text.links import find_urls
from common.text.mentions import find_mentions
from common.text.spans import Span
from common.text.tags import hashtags
from grpc_services.clients import accounts
from grpc_services.clients.tweets import (
    NO_ENTITIES,
    PUBLIC,
    UNLISTED,
    Entities,
    Hashtag,
    Mention,
    Url,
)
from hydration.read import load_people
from tweets.models import Tweet

MAX_MENTIONS = 50

# Most contents have no sign of a hashtag, and neither the dot nor the slashes of a link.
_SIGN = re.compile(r"[#＃]|\.\w|://")  # noqa: RUF001 a sign of East Asian keyboards
_MAY_BE_LINK = re.compile(r"\.\w|://")
_NAME_END = re.compile(r"[.-]+")

# An account's id and username. None is an account that can't be mentioned.
_Link: TypeAlias = tuple[int, str] | None


def entities_of(content: str, mentions: tuple[Mention, ...]) -> Entities:
    if not mentions and not _SIGN.search(content):
        return NO_ENTITIES
    return Entities(
        mentions=mentions,
        hashtags=tuple(
            Hashtag(tag=content[start + 1 : end], start=start, end=end)
            for start, end in find_hashtags(content)
        ),
        urls=tuple(
            Url(url=content[start:end], start=start, end=end) for start, end in find_urls(content)
        ),
    )


def has_link(content: str) -> bool:
    return bool(_MAY_BE_LINK.search(content) and find_urls(content))


def find_tags(content: str, visibility: str) -> list[str]:
    """The folded hashtags whose pages show the tweet."""
    return hashtags(content) if visibility == PUBLIC else []


def resolve_mentions(
    content: str, *, author_id: int, visibility: str = PUBLIC, earlier: Sequence[Mention] = ()
) -> tuple[Mention, ...]:
    """The mentions of accounts that exist and neither block the author nor are blocked.

    In a tweet for everyone, `@dr.no` names `dr` if no account has ever been `dr.no`. In other
    tweets a mention makes a reader, so only the whole name counts.

    A name among the `earlier` mentions still means the same account, even one that is renamed,
    blocked or deleted: nobody who took over its name may see the tweet.
    """
    spans = _find_spans(content)
    if not spans:
        return ()
    owners = accounts.find_owners(_names_in(content, spans))
    people = load_people({user.id for user in owners.values() if user}, viewer_id=author_id)
    linked: dict[str, _Link] = {
        name: (user.id, user.username) if user and people.may_see(None, author_id=user.id) else None
        for name, user in owners.items()
    }
    linked |= {one.username.lower(): (one.user_id, one.username) for one in earlier}
    return _link(content, spans, linked, may_shorten=visibility in (PUBLIC, UNLISTED))


def find_names(content: str) -> list[str]:
    """The names in lower case that the content may mention, whether or not accounts have them."""
    return sorted(_names_in(content, _find_spans(content)))


def resolve_late(written: Collection[Tweet]) -> dict[int, tuple[Mention, ...]]:
    """The mentions of tweets that were written without them, by tweet, in a few calls for all.

    As `resolve_mentions`, but a name means an account that is older than the tweet: nobody who took
    over a name was mentioned. Tweets without mentions are left out.
    """
    spans = {tweet.id: _find_spans(tweet.content) for tweet in written}
    names = {tweet.id: _names_in(tweet.content, spans[tweet.id]) for tweet in written}
    owners = accounts.find_owners(set().union(*names.values()))
    meant = {
        tweet: [user for name in names[tweet.id] if (user := owners.get(name))] for tweet in written
    }
    pairs = {(tweet.user_id, user.id) for tweet, users in meant.items() for user in users}
    blocked = accounts.find_relations(pairs, facts=["blocking", "blocked_by"])
    found = {}
    for tweet, users in meant.items():
        withheld = (name for name in names[tweet.id] if name in owners and not owners[name])
        linked: dict[str, _Link] = dict.fromkeys(withheld)
        for user in users:
            if user.id < tweet.id:
                is_blocked = (tweet.user_id, user.id) in blocked
                linked[user.username.lower()] = None if is_blocked else (user.id, user.username)
        if mentions := _link(tweet.content, spans[tweet.id], linked, may_shorten=True):
            found[tweet.id] = mentions
    return found


def _find_spans(content: str) -> list[Span]:
    """The mentions, of which more than `MAX_MENTIONS` stay text."""
    may_mention = "@" in content or "＠" in content  # noqa: RUF001
    return find_mentions(content)[:MAX_MENTIONS] if may_mention else []


def _names_in(content: str, spans: Iterable[Span]) -> set[str]:
    """The names in lower case that the mentions may mean."""
    return {name.lower() for start, end in spans for name in _names(content[start + 1 : end])}


def _link(
    content: str, spans: Iterable[Span], linked: Mapping[str, _Link], *, may_shorten: bool
) -> tuple[Mention, ...]:
    """The mentions of the `linked` accounts, which are by name in lower case."""
    found = []
    for start, end in spans:
        run = content[start + 1 : end].lower()
        name = next((name for name in _names(run) if name in linked), run) if may_shorten else run
        if link := linked.get(name):
            user_id, username = link
            end = start + 1 + len(name)
            found.append(Mention(user_id=user_id, username=username, start=start, end=end))
    return tuple(found)


def dump_mentions(mentions: Sequence[Mention]) -> str:
    """The form in which a row stores them; empty without mentions."""
    stored = [asdict(mention) | {"user_id": str(mention.user_id)} for mention in mentions]
    return orjson.dumps(stored).decode() if stored else ""


def load_mentions(stored: str) -> tuple[Mention, ...]:
    found = orjson.loads(stored) if stored else ()
    return tuple(Mention(**one | {"user_id": int(one["user_id"])}) for one in found)


def _names(run: str) -> Iterator[str]:
    """The run, and its beginnings before a dot or hyphen, longest first."""
    yield run
    for match in reversed(list(_NAME_END.finditer(run))):
        yield run[: match.start()]
