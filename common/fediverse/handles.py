"""Distinguishes this site's handles, such as `@alice@example.com`, from other sites' handles."""

import re
from contextlib import suppress
from urllib.parse import urlsplit

from django.conf import settings
from django.http.request import split_domain_port

from common.fediverse.domains import find_host
from common.text.mentions import AtWord, find_at_words
from common.text.spans import drop_starting_in

# The form in which the site stores the handle of a person on another server.
HANDLE_PATTERN = r"[A-Za-z0-9_.-]{1,64}@[A-Za-z0-9.-]{1,253}(?::[0-9]{1,5})?"
MAX_HANDLE_LENGTH = 324
_SHORT_NAME_LENGTH, _SHORT_HOST_LENGTH = 16, 28

# Scripts without spaces continue right after a host, as in "@bob@example.comです".
_HOST_BEFORE_TEXT = re.compile(r"(.+\.[A-Za-z0-9:-]{2,}+)[^.\x00-\u0dff][^.]*")


def is_handle(name: str) -> bool:
    """Returns whether the name is a remote person's, such as `bob@example.org`."""
    return "@" in name and re.fullmatch(HANDLE_PATTERN, name) is not None


def shorten_handle(handle: str) -> str:
    """Fits a handle into a title. A member's username is returned unchanged."""
    name, _, host = handle.partition("@")
    if not host:
        return name
    if len(name) > _SHORT_NAME_LENGTH:
        name = f"{name[: _SHORT_NAME_LENGTH - 1]}…"
    return f"{name}@{shorten_host(host)}"


def shorten_host(host: str) -> str:
    """Keeps the end of a long host, which says who owns the server."""
    return host if len(host) <= _SHORT_HOST_LENGTH else f"…{host[1 - _SHORT_HOST_LENGTH :]}"


def is_own_host(host: str, site: str = "") -> bool:
    """Returns whether the host is this site's.

    `site` overrides `SITE_URL`. If neither is set, the host must equal a name in `ALLOWED_HOSTS`;
    wildcards do not match.
    """
    if not (site := site or settings.SITE_URL):
        name, _ = split_domain_port(host)
        return name != "" and name[0] != "." and name in settings.ALLOWED_HOSTS
    parts = urlsplit(site.lower())
    hosts = {parts.netloc, parts.hostname}
    with suppress(UnicodeError):
        hosts.add((parts.hostname or "").encode().decode("idna"))
    return host.lower() in hosts


def is_foreign(word: AtWord) -> bool:
    return word.host is not None and not is_own_host(word.host)


def normalize_handle(text: str) -> str | None:
    """Returns `name@host` in lower case and punycode, if it may be a person on another server.

    It always returns None on a site that does not federate.
    """
    if not settings.FEDERATES:
        return None
    name, _, typed_host = text.replace("\uff20", "@").partition("@")
    host = find_host(typed_host)
    if not host or is_own_host(host) or not is_handle(handle := f"{name}@{host}"):
        return None
    return handle.lower()


def handle_of(word: AtWord) -> str | None:
    return normalize_handle(f"{word.name}@{word.host}") if word.host else None


def find_words(text: str, *, is_restricted: bool) -> list[AtWord]:
    """Works like `find_at_words`, but also reads a remote handle whole in a public text.

    The rules for public texts would end "@bob-@example.com" and "@bob@例え.jp" too early.
    """
    words = find_at_words(text, is_restricted=is_restricted)
    if is_restricted or not (words and settings.FEDERATES):
        return words
    whole_words = map(_without_trailing_text, find_at_words(text, is_restricted=True))
    handles = list(filter(handle_of, whole_words))
    by_span = {word[:2]: word for word in words}
    other_spans = drop_starting_in(by_span, (word[:2] for word in handles))
    return sorted([*handles, *(by_span[span] for span in other_spans)])


def _without_trailing_text(word: AtWord) -> AtWord:
    host = word.host or ""
    if len(host) > MAX_HANDLE_LENGTH or not (match := _HOST_BEFORE_TEXT.fullmatch(host)):
        return word
    return word._replace(host=match[1], end=word.end - len(host) + len(match[1]))


def find_handles(*texts: str) -> list[str]:
    """Returns the distinct, normalized handles of other servers that the texts may mention."""
    if not settings.FEDERATES:
        return []
    words = (word for text in texts for word in find_words(text, is_restricted=False))
    return list(dict.fromkeys(filter(None, map(handle_of, words))))


def drop_remote_hosts(text: str) -> str:
    """Rewrites each `@bob@example.org` of another server as `@bob`, if the site federates."""
    if not settings.FEDERATES:
        return text
    pieces, position = [], 0
    for word in filter(handle_of, find_words(text, is_restricted=False)):
        pieces.append(text[position : word.start + 1 + len(word.name)])
        position = word.end
    return "".join([*pieces, text[position:]])


def find_mentioned_names(text: str, *, with_attached: bool = False) -> list[str]:
    """Returns the names that a restricted tweet mentions, in order and without the leading `@`.

    A mention that may refer to a user of this site is returned as the username in lower case, and
    a remote person's as the normalized handle. Any other mention is returned as it was typed, so it
    never matches a username. `with_attached` includes mentions that touch another character, as in
    "*@alice*".
    """
    return [
        word.name.lower()
        if word.is_username and not is_foreign(word)
        else handle_of(word) or text[word.start + 1 : word.end]
        for word in find_at_words(text, is_restricted=True, with_attached=with_attached)
    ]


def drop_own_host(text: str, site: str = "") -> str:
    """Rewrites each `@alice@example.com` of this site as `@alice`."""
    for word in reversed(find_at_words(text, is_restricted=True)):
        if word.host and word.is_username and is_own_host(word.host, site):
            text = text[: word.end - len(word.host) - 1] + text[word.end :]
    return text
