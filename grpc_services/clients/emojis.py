"""The custom emoji of other servers. The calls are idempotent.

A post or a profile stores a short code and a *key* for each emoji. The key names one image of one
host, and gives its URL on this site. So all posts of a host share a copy, and none of them changes
when that copy arrives or is removed.
"""

import re
from collections.abc import Collection, Mapping

from common import file_urls
from common.errors import Malformed
from common.limits.media import MEGABYTE
from grpc_services.clients import media
from grpc_services.clients.calls import MAX_IDS
from grpc_services.rpcs import rpc

MAX_EMOJIS = 20  # of a post or a person
MAX_IMAGE_BYTES = 5 * MEGABYTE
FILE_PREFIX = "emoji-"
# Mastodon allows only letters, digits and `_`. Akkoma takes the names of files.
SHORTCODE = re.compile(r"[\w+.@-]{1,100}")
KEY = re.compile("[0-9a-f]{32}")
_STORED = re.compile(f"({SHORTCODE.pattern}:{KEY.pattern} ){{0,{MAX_EMOJIS}}}")


def dump(keys: Mapping[str, str]) -> str:
    """Takes the keys by short code, and returns the value of a column or a record."""
    return " ".join(f"{shortcode}:{key}" for shortcode, key in keys.items())


def check(stored: str) -> None:
    if stored and not _STORED.fullmatch(f"{stored} "):
        # Only programs get this error.
        raise Malformed.of_field("emojis", f"must be at most {MAX_EMOJIS} short codes with keys")


def serialize(stored: str) -> list[dict[str, str]]:
    pairs = (emoji.split(":") for emoji in stored.split())
    return [
        {"shortcode": shortcode, "url": f"/{file_urls.ROUTE}{FILE_PREFIX}{key}"}
        for shortcode, key in pairs
    ]


@rpc(media.SERVICE, idempotent=True, batch=MAX_IDS)
def renew(keys: Collection[str]) -> set[str]:
    """Postpones the pruning of these images. Returns the keys that need no download."""


@rpc(media.SERVICE, idempotent=True, extra_seconds=media.REMOTE_DECODING_SECONDS)
def upload(image: bytes, *, key: str, host: str) -> None:
    """Stores the image. An empty or unreadable one is not wanted again for a day."""


@rpc(media.SERVICE, idempotent=True, batch=MAX_IDS)
def set_hidden(hosts: Collection[str], *, is_hidden: bool) -> None:
    """Hides the images of suspended hosts, or shows them again."""


def evict(hosts: Collection[str]) -> None:
    while evict_some(hosts):
        pass


@rpc(media.SERVICE, idempotent=True, batch=MAX_IDS)
def evict_some(hosts: Collection[str]) -> list[int]:
    """Removes a batch of the hosts' images. Returns their ids, which are none at the end."""
