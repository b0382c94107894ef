"""Reads the properties of foreign documents as plain JSON.

Any property may be absent, null, one value or a list, and any value may be an id or an object.
"""

from collections.abc import Collection

import orjson

from federation.errors import Dropped
from federation.protocol import uris
from hydration.shapes import Json

_MAX_VALUES = 100


def parse(body: bytes) -> Json:
    try:
        document = orjson.loads(body)
    except orjson.JSONDecodeError:
        raise Dropped("malformed") from None
    if not isinstance(document, dict):
        raise Dropped("malformed")
    return document


def list_values(document: Json, name: str) -> list[object]:
    value = document.get(name)
    return value[:_MAX_VALUES] if isinstance(value, list) else [value]


def list_objects(document: Json, name: str) -> list[Json]:
    """Returns the property's objects. An id becomes an object with only that id."""
    values = list_values(document, name)
    return [
        {"id": value} if isinstance(value, str) else value
        for value in values
        if isinstance(value, str | dict)
    ]


def get_object(document: Json, name: str) -> Json:
    return next(iter(list_objects(document, name)), {})


def get_text(document: Json, name: str) -> str:
    return next((value for value in list_values(document, name) if isinstance(value, str)), "")


def get_prose(document: Json, name: str) -> str:
    """Returns a text, which may also be in a map by language, or ""."""
    translations = get_object(document, f"{name}Map")
    return get_text(document, name) or get_text(translations, next(iter(translations), ""))


def get_uri(document: Json, name: str) -> str:
    """Returns the id or link in the property, or "" unless that is a valid HTTPS URL."""
    value = get_object(document, name)
    uri = get_text(value, "href") or get_text(value, "id")
    return uri if uris.find_url(uri) else ""


def get_flag(document: Json, name: str) -> bool:
    return any(value is True for value in list_values(document, name))


def get_type(document: Json, known_types: Collection[str]) -> str:
    """Returns the document's first type that is known, or ""."""
    types = list_values(document, "type")
    return next((type for type in types if isinstance(type, str) and type in known_types), "")
