"""The preview of a tweet's link. Media makes it, and the tweet keeps a copy.

1. Tweets publishes `tweet.link_changed` after a post or an edit.
2. Media asks for the link (`clients.links`), fetches its page, and publishes `link.previewed`.
3. Tweets stores the copy if the tweet still has that link, and publishes `tweet.preview_changed`.
"""

from dataclasses import dataclass, fields, replace
from urllib.parse import urlsplit

import orjson


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkPreview:
    """Stored copies lack later fields: those need a default."""

    url: str  # as it was posted, with a scheme
    host: str  # after redirects, in ASCII
    title: str
    description: str = ""
    image_url: str | None = None  # a path on this site
    width: int = 0
    height: int = 0
    blurhash: str = ""
    last_url: str = ""  # the end of the redirects, if there were any


_FIELDS = frozenset(field.name for field in fields(LinkPreview))


def as_card(preview: LinkPreview) -> LinkPreview:
    """Gives `url` the address that readers open, and `host` the host of that same address.

    A site can redirect the fetcher to a trusted page, and readers elsewhere. So a card skips the
    redirects. A stored copy that does not know their end names the posted host.
    """
    url = preview.last_url or preview.url
    labels = (urlsplit(url).hostname or "").split(".")
    host = ".".join(
        label if label.isascii() else f"xn--{label.encode('punycode').decode()}" for label in labels
    )
    return replace(preview, url=url, host=host)


def dump(preview: LinkPreview | None) -> str:
    """For a text column or a protobuf string; empty for None."""
    return orjson.dumps(preview).decode() if preview else ""


def load(stored: str | None) -> LinkPreview | None:
    """Ignores the fields of newer versions."""
    if not stored:
        return None
    values = orjson.loads(stored)
    return LinkPreview(**{name: values[name] for name in _FIELDS & values.keys()})
