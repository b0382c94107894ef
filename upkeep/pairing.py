"""Assigns and checks the site id across all backends. See `messaging.pairing`."""

from collections.abc import Callable, Collection

from django.db import connections

from accounts.models import User
from media.models import Media
from messaging.pairing import databases, storage
from search.indexing import pairing as index
from tweets.models import Tweet

# Each raises `Mismatch` unless the backend belongs to this site.
_REQUIREMENTS: dict[str, Callable[[], None]] = {"storage": storage.require, "index": index.require}


def assign_site_id() -> None:
    """Gives an id to the databases that have none. They must all be migrated."""
    has_content = User.objects.exists() or _has_tweets_or_media()
    databases.assign_id(list(connections), began_empty=not has_content)


def require(backends: Collection[str]) -> None:
    """Raises `Mismatch` unless the databases and these backends belong to one site."""
    databases.require_one_site(list(connections))
    for backend, require_backend in _REQUIREMENTS.items():
        if backend in backends:
            require_backend()


def lacks_accounts() -> bool:
    """Returns whether tweets or media exist although no account does."""
    return _has_tweets_or_media() and not User.objects.exists()


def _has_tweets_or_media() -> bool:
    return Tweet.objects.exists() or Media.objects.exists()
