"""Reads the files of a remote post, from its attachments and from its HTML."""

import re
from collections.abc import Sequence
from itertools import filterfalse, islice

from common.limits.media import MAX_ALT_LENGTH
from common.text import html_text
from common.text.cutting import cut
from federation.protocol import texts, uris
from federation.protocol.properties import get_object, get_prose, get_text, get_type, get_uri
from grpc_services.clients.remote_images import with_focus
from grpc_services.clients.remote_tweets import MAX_FILES, RemoteFile
from hydration.shapes import Json

_MAX_RAW_ALT_LENGTH = 4000
_SRCSET_URL = re.compile(r"https://\S*[^\s,]")
_MAX_SRCSET_URLS = 20


def read_embeds(html: str, attached: Sequence[RemoteFile]) -> list[RemoteFile]:
    """Returns the files that stand in the text, unless they are attached in any size."""
    attached_urls = {uris.find_url(file.url) for file in attached if file.url}
    images = islice(filterfalse(html_text.is_emoji, html_text.list_tags(html, "img")), MAX_FILES)
    recordings = html_text.list_tags(html, "audio", "video", "source")[:MAX_FILES]

    def is_new(tag: dict[str, str]) -> bool:
        sizes = _SRCSET_URL.findall(tag.get("srcset", ""))[:_MAX_SRCSET_URLS]
        return attached_urls.isdisjoint(map(uris.find_url, [tag.get("src", ""), *sizes]))

    return [
        _build_file(tag.get("src", ""), tag.get("alt", ""), is_image=True)
        for tag in filter(is_new, images)
    ] + [
        _build_file(tag["src"], "", is_image=False)
        for tag in filter(is_new, recordings)
        if "src" in tag
    ]


def find_recording(attachments: Sequence[Json]) -> str:
    """Returns the URL of the first video, or else of the first sound, or ""."""
    urls = (
        read_attachment(attachment).url
        for kind in ("video", "audio")
        for attachment in attachments
        if _read_media_type(attachment).startswith(f"{kind}/")
        or get_type(attachment, [kind.title()])
    )
    return next(filter(None, urls), "")


def _read_media_type(attachment: Json) -> str:
    return get_text(attachment, "mediaType") or get_text(get_object(attachment, "url"), "mediaType")


def read_attachment(attachment: Json) -> RemoteFile:
    media_type = _read_media_type(attachment)
    may_be_image = not media_type and bool(get_type(attachment, ["Image", "Document"]))
    file = _build_file(
        get_uri(attachment, "url") or get_uri(attachment, "href") or get_uri(attachment, "id"),
        get_prose(attachment, "summary") or get_prose(attachment, "name"),
        is_image=may_be_image or media_type.startswith("image/"),
    )
    match attachment.get("focalPoint"):
        case [x, y] if file.is_image and (x or y) and all(map(_is_coordinate, (x, y))):
            url = with_focus(file.url, x, y)
            return file._replace(url=url) if uris.find_url(url) else file
    return file


def _is_coordinate(value: object) -> bool:
    return isinstance(value, int | float) and not isinstance(value, bool) and abs(value) <= 1


def _build_file(url: str, alt: str, *, is_image: bool) -> RemoteFile:
    alt = cut(texts.clean(alt[:_MAX_RAW_ALT_LENGTH]), MAX_ALT_LENGTH)
    return RemoteFile(uris.find_url(url) or "", alt, is_image)
