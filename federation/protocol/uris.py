"""Builds our ids, and checks the URLs and host names that other servers send."""

import re
from ipaddress import IPv4Address
from urllib.parse import urlsplit

from django.conf import settings
from django.utils.encoding import iri_to_uri

from common.fediverse.domains import DOMAIN_PATTERN, find_host
from common.fediverse.handles import is_handle
from common.fediverse.ids import tweet_uri, user_uri
from common.ids import parse_id
from common.memoizing import memoize_small
from common.text.tweet_urls import parse_profile_url, parse_tweet_url
from federation.models import SITE_ID

EVERYONE = "https://www.w3.org/ns/activitystreams#Public"
# The name of the site's actor is longer than any username.
SITE_ACTOR_NAME = "the.server.itself.and.not.a.person"
MAX_URL_BYTES = 2000  # an entry of a PostgreSQL index holds 2,700

_URL = re.compile(r"https://(?P<host>[^/?#]+)(?P<target>[^#]*)(?:#.*)?")
# Under a country's domain, these labels are usually public suffixes, as in co.uk.
_SECOND_LEVELS = {"ac", "co", "com", "edu", "gov", "me", "ne", "net", "or", "org"}


def of_actor(user_id: int) -> str:
    return f"{settings.SITE_URL}/ap/site" if user_id == SITE_ID else user_uri(user_id)


def of_key(user_id: int) -> str:
    return f"{of_actor(user_id)}#main-key"


def of_followers(user_id: int) -> str:
    return f"{of_actor(user_id)}/followers"


def of_follow(user_id: int, follow_id: int) -> str:
    return f"{of_actor(user_id)}#follows/{follow_id}"


def of_page(collection_uri: str, cursor: int | None = None) -> str:
    return f"{collection_uri}?page={cursor or 'first'}"


def own_host() -> str:
    return urlsplit(settings.SITE_URL).netloc


def find_user_id(uri: str) -> int | None:
    return _find_id(uri, user_uri(""))


def find_username(url: str) -> str | None:
    """Returns the local user's name, in lower case, if the URL is that of a profile here."""
    profile = parse_profile_url(url) if "/@" in url else None
    is_local = profile and profile.host == own_host() and not is_handle(profile.username)
    return profile.username.lower() if profile and is_local else None


def find_tweet_id(uri: str) -> int | None:
    """Reads a tweet's id for other servers, or the URL of its page."""
    if (page := parse_tweet_url(uri)) and page.host == own_host():
        return page.tweet_id
    return _find_id(uri, tweet_uri(""))


def find_follow(uri: str) -> tuple[int | None, int | None]:
    """Returns the arguments of `of_follow`."""
    actor_uri, _, id = uri.partition("#follows/")
    user_id = find_user_id(actor_uri)
    return user_id, parse_id(id) if user_id else None


def _find_id(uri: str, prefix: str) -> int | None:
    return parse_id(uri[len(prefix) :]) if uri.startswith(prefix) else None


@memoize_small(256)  # one activity names the same few URLs many times
def find_url(text: str) -> str | None:
    """Returns an HTTPS URL in ASCII and without its fragment, or None if it is invalid."""
    if " " in text or not text.isprintable() or len(text.encode()) > MAX_URL_BYTES:
        return None
    match = _URL.fullmatch(text)
    if not match or not (host := find_host(match["host"])):
        return None
    url = f"https://{host}/{iri_to_uri(match['target']).removeprefix('/')}"
    return url if len(url) <= MAX_URL_BYTES else None


def host_of(uri: str) -> str:
    """Returns the host of a URL, or "" if the URL is invalid."""
    url = find_url(uri)
    return url.split("/")[2] if url else ""


def host_of_stored(url: str) -> str:
    """Works like `host_of` for a URL that `find_url` has returned, and costs much less."""
    return url.split("/")[2]


def is_foreign(host: str) -> bool:
    """Returns whether the host may be another server. A port or an IP needs `OUTGOING_ALLOW`."""
    if not host or host == own_host():
        return False
    domain, _, port = host.partition(":")
    if DOMAIN_PATTERN.fullmatch(domain):
        return not port or bool(settings.OUTGOING_ALLOW)
    return any(IPv4Address(domain) in network for network in settings.OUTGOING_ALLOW)


def find_handle(text: str) -> str | None:
    """Returns `name@host` with a normalized host. The text may begin with `@` or `acct:`."""
    name, _, host = text.removeprefix("acct:").removeprefix("@").partition("@")
    handle = f"{name}@{find_host(host) or ''}"
    return handle if is_handle(handle) else None


def list_domains(host: str) -> list[str]:
    """Returns the host's domain and its parent domains, the longest first."""
    labels = host.partition(":")[0].split(".")
    return [".".join(labels[start:]) for start in range(len(labels) - 1)]


def registered_domain(host: str) -> str:
    """Estimates the domain that the host's owner has bought."""
    labels = host.partition(":")[0].split(".")
    if labels[-1].isdigit():
        return ".".join(labels)
    has_long_suffix = len(labels[-1]) == 2 and labels[-2] in _SECOND_LEVELS
    return ".".join(labels[-3 if has_long_suffix else -2 :])
