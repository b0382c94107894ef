"""Distinguishes this site's handles, such as `@alice@example.com`, from other sites' handles."""

import re
from contextlib import suppress
from urllib.parse import urlsplit

from django.conf import settings
from django.http.request import split_domain_port

from common.text.mentions import AtWord, find_at_words

# The form in which the site stores the handle of a person on another server.
HANDLE_PATTERN = r"[A-Za-z0-9_.-]{1,64}@[A-Za-z0-9.-]{1,253}(?::[0-9]{1,5})?"
MAX_HANDLE_LENGTH = 324


def is_handle(name: str) -> bool:
    """Returns whether the name is a remote person's, such as `bob@example.org`."""
    return "@" in name and re.fullmatch(HANDLE_PATTERN, name) is not None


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


def find_mentioned_names(text: str, *, with_attached: bool = False) -> list[str]:
    """Returns the names that a restricted tweet mentions, in order and without the leading `@`.

    A mention that may refer to a user of this site is returned as the username in lower case. Any
    other mention is returned as it was typed, so it never matches a username. `with_attached`
    includes mentions that touch another character, as in "*@alice*".
    """
    return [
        word.name.lower()
        if word.is_username and not is_foreign(word)
        else text[word.start + 1 : word.end]
        for word in find_at_words(text, is_restricted=True, with_attached=with_attached)
    ]


def drop_own_host(text: str, site: str = "") -> str:
    """Rewrites each `@alice@example.com` of this site as `@alice`."""
    for word in reversed(find_at_words(text, is_restricted=True)):
        if word.host and word.is_username and is_own_host(word.host, site):
            text = text[: word.end - len(word.host) - 1] + text[word.end :]
    return text
