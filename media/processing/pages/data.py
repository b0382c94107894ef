"""Reads the JSON that describes a page: JSON-LD and oEmbed. Values' types are not trusted."""

import json
import re
from collections.abc import Iterable
from typing import Any, NamedTuple

# The types of schema.org that describe a page's subject, and not its author or its menu.
_SUBJECT_TYPE_PATTERN = re.compile(
    "(?:Article|Posting|Page|VideoObject|AudioObject|Product|Recipe|Event|Movie|Book|Episode"
    "|Series|Recording|Album|Course|Review|Report|Application|Dataset)$"
)


class PageMetadata(NamedTuple):
    titles: list[str]
    images: list[str]  # URLs, which may be relative
    site_names: list[str]


def read_json_ld(scripts: Iterable[str]) -> PageMetadata:
    nodes = _find_objects(map(_load, scripts))
    nodes += _find_objects(node.get("@graph") for node in nodes)
    nodes += _find_objects(node.get("mainEntity") for node in nodes)

    metadata = PageMetadata([], [], [])
    for node in nodes:
        types = _find_texts([node], "@type")
        if "WebSite" in types:
            metadata.site_names.extend(_find_texts([node], "name"))
        elif any(map(_SUBJECT_TYPE_PATTERN.search, types)):
            metadata.titles.extend(_find_texts([node], "headline", "name"))
            images = _find_objects([node.get("image")])
            metadata.images.extend(_find_texts(images, "url", "contentUrl"))
            metadata.images.extend(_find_texts([node], "image", "thumbnailUrl"))
    return metadata


def read_oembed(content: bytes) -> PageMetadata:
    """Reads an oEmbed document, but never its field `html`."""
    nodes = _find_objects([_load(content)])
    photos = [node for node in nodes if node.get("type") == "photo"]
    return PageMetadata(
        titles=_find_texts(nodes, "title"),
        images=_find_texts(photos, "url") + _find_texts(nodes, "thumbnail_url"),
        site_names=_find_texts(nodes, "provider_name"),
    )


def _load(content: str | bytes) -> object:
    try:
        return json.loads(content, strict=False)  # many sites have line breaks within strings
    except ValueError, RecursionError:
        return None


def _find_objects(values: Iterable[object]) -> list[dict[str, Any]]:
    return [item for item in _flatten(values) if isinstance(item, dict)]


def _find_texts(nodes: Iterable[dict[str, Any]], *names: str) -> list[str]:
    values = (node.get(name) for node in nodes for name in names)
    return [item for item in _flatten(values) if isinstance(item, str)]


def _flatten(values: Iterable[object]) -> list[object]:
    return [item for value in values for item in (value if isinstance(value, list) else [value])]
