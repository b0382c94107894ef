"""Reads the collections of other servers. Only the ids of their items are trusted."""

from collections.abc import Iterator

from federation.protocol.posts import POST_TYPES
from federation.protocol.properties import get_object, get_text, get_type, get_uri, list_objects
from hydration.shapes import Json

_CONTENTS = ("orderedItems", "items", "first", "next")


def is_link(page: Json) -> bool:
    """Returns whether this collection or page must be fetched, because it is not embedded."""
    return not any(name in page for name in _CONTENTS)


def url_of(page: Json) -> str:
    return get_uri({"page": page}, "page")


def find_next(page: Json) -> Json:
    """Returns the page after this one, or a collection's first page. It is empty at the end."""
    return get_object(page, "next") or get_object(page, "first")


def list_ids(page: Json) -> list[str]:
    """Returns the items that are plain ids, however many there are."""
    items = page.get("orderedItems") or page.get("items")
    return [item for item in items if isinstance(item, str)] if isinstance(items, list) else []


def list_post_uris(page: Json) -> Iterator[str]:
    """Yields the ids of the posts, and of the items whose type is not given."""
    for item in list_objects(page, "orderedItems") or list_objects(page, "items"):
        if get_type(item, ["Create"]):
            item = get_object(item, "object")
        is_other = get_text(item, "type") and not get_type(item, POST_TYPES)
        if not is_other and (uri := get_uri(item, "id")):
            yield uri
