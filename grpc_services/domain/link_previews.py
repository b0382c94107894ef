"""The preview of a tweet's link. The media service builds it, and the tweet keeps a copy.

1. The tweets service publishes `tweet.link_changed` after a post or an edit.
2. The media service asks for the links (`clients.links`), fetches their pages until one has a
   preview, and publishes `link.previewed`.
3. The tweets service stores the copy if the tweet still has that link, and publishes
   `tweet.preview_changed`.
"""

from dataclasses import dataclass, replace
from hashlib import sha256
from urllib.parse import urlsplit

import msgspec
import orjson
from django.conf import settings

from common.fediverse.handles import drop_remote_hosts
from common.ids import parse_id
from common.text.links import find_links_and_private_urls

MAX_LINKS = 3  # how many links of a text are tried
_MAX_URL_LENGTH = 2000


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkPreview:
    """A linked page's summary. New fields need a default, because stored copies lack them."""

    url: str  # as it was posted, with a scheme
    host: str  # after redirects, in ASCII
    title: str
    description: str = ""
    image_url: str | None = None  # a path on this site
    width: int = 0
    height: int = 0
    blurhash: str = ""
    # If the link redirects to another host, the URL at which the redirects reached the final host.
    last_url: str = ""

    @property
    def image_id(self) -> int | None:
        """The image's id in the media service, taken from the start of its file name."""
        return parse_id((self.image_url or "").rpartition("/")[2].partition("-")[0])

    @property
    def link_keys(self) -> set[str]:
        """The keys of the posted link and of the URL that the card opens. A ban covers both."""
        return {key_of(url) for url in (self.url, self.last_url) if url}

    def describe(self) -> str:
        """Returns the preview as text, for moderators and for the author of removed content."""
        return f"Link preview ({self.host}): {self.title}\n{self.description}".strip()


def as_card(preview: LinkPreview) -> LinkPreview:
    """Returns a copy with the URL that readers open, and the host of that same URL.

    A malicious site could redirect our fetcher to a trusted page, but send readers elsewhere. So
    the card links directly to the final host. A stored copy without `last_url` shows the host of
    the posted link instead.
    """
    url = preview.last_url or preview.url
    labels = (urlsplit(url).hostname or "").split(".")
    host = ".".join(
        label if label.isascii() else f"xn--{label.encode('punycode').decode()}" for label in labels
    )
    return replace(preview, url=url, host=host)


def dump(preview: LinkPreview | None) -> str:
    """Serializes the preview for a text column or a protobuf string, which is empty for None."""
    return orjson.dumps(preview).decode() if preview else ""


def load(stored: str | None) -> LinkPreview | None:
    """Reads the result of `dump`."""
    return msgspec.json.decode(stored, type=LinkPreview) if stored else None


def key_of(url: str) -> str:
    """Returns the key of a link's preview. Links that differ only in their fragment share it."""
    return sha256(url.partition("#")[0].encode()).hexdigest()


def list_links(text: str) -> tuple[str, ...]:
    """Returns the text's first `MAX_LINKS` distinct links to other sites, each with a scheme."""
    text = drop_remote_hosts(text)  # the end of "@bob@bücher.de" looks like a link
    urls = dict.fromkeys(
        _with_scheme(text[start:end]) for start, end in find_links_and_private_urls(text)
    )
    return tuple(url for url in urls if len(url) <= _MAX_URL_LENGTH and _is_external(url))[
        :MAX_LINKS
    ]


def _with_scheme(url: str) -> str:
    """Adds `http://` if the URL has no scheme, as the pages do."""
    return url if url.lower().startswith(("http://", "https://")) else f"http://{url}"


def _is_external(url: str) -> bool:
    try:
        return _host_and_port(url) != _host_and_port(settings.SITE_URL)
    except ValueError:
        return False


def _host_and_port(url: str) -> tuple[str, int | None]:
    """Returns the host and port. Ports 80 and 443 become None, as one redirects to the other."""
    parts = urlsplit(url)
    return (parts.hostname or "").removesuffix("."), None if parts.port in (80, 443) else parts.port
