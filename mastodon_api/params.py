"""A request's parameters, from its query and from a body of any kind.

Names in forms nest as in Rails: `poll[options][]`, `fields_attributes[0][name]`.
"""

import re
from collections.abc import Iterable
from typing import Any
from urllib.parse import parse_qsl

import orjson
from django.core.handlers.wsgi import get_bytes_from_wsgi
from django.http import HttpRequest

from common.errors import Malformed
from common.http.json import JSON
from common.http.multipart import MULTIPART
from common.ids import MAX_ID
from mastodon_api.ids import tweet_id_of

_MAX_DEPTH = 4
_MAX_PAIRS = 1000
_NAME_PATTERN = re.compile(r"([^\[\]]+)((?:\[[^\[\]]*\])*)")
_NUMBER_PATTERN = re.compile(r"([0-9]{1,30})(\.0*)?")
_FLAGS = dict.fromkeys(("true", "1", "on", "t"), True) | dict.fromkeys(
    ("false", "0", "off", "f"), False
)


class Params:
    """Typed access to a request's parameters.

    The methods for single values return None for an absent parameter, which an operation treats as
    not given. A value of the wrong type raises `Malformed`.
    """

    def __init__(self, values: object, prefix: str = "") -> None:
        self._values: dict[str, Any] = values if isinstance(values, dict) else {}
        self._prefix = prefix

    def has_list(self, name: str) -> bool:
        """Returns whether the parameter is a list of objects, or an empty list.

        A form sends an empty list as one empty value.
        """
        return bool(self.nested_list(name)) or self._values.get(name) in ([], {}, [""])

    def is_null(self, name: str) -> bool:
        """Returns whether the parameter is JSON's null, which the other methods treat as absent."""
        return name in self._values and self._values[name] is None

    def clearable(self, name: str) -> str | None:
        """Returns the text even if it is empty. If the name is repeated, the last value wins."""
        items = self._items(name) if name in self._values else ()
        return self._as_text(name, items[-1]) if items else None

    def text(self, name: str) -> str | None:
        return self.clearable(name) or None

    def required(self, name: str) -> str:
        if (text := self.text(name)) is None:
            raise self.error(name, "is required")
        return text

    def texts(self, name: str) -> list[str]:
        """Returns the values that are not empty."""
        return [text for item in self._items(name) if (text := self._as_text(name, item))]

    def flag(self, name: str) -> bool | None:
        if (text := self.text(name)) is None:
            return None
        if text.lower() not in _FLAGS:
            raise self.error(name, "must be true or false")
        return _FLAGS[text.lower()]

    def number(self, name: str) -> int | None:
        text = self.text(name)
        return None if text is None else self._as_number(name, text)

    def numbers(self, name: str) -> list[int]:
        return [self._as_number(name, text) for text in self.texts(name)]

    def id(self, name: str) -> str | None:
        number = self.number(name)
        return None if number is None else str(number)

    def ids(self, name: str) -> list[str]:
        """Returns the ids, without duplicates."""
        return list(dict.fromkeys(map(str, self.numbers(name))))

    def status_id(self, name: str) -> str | None:
        """Reads a status's id, and returns its tweet's id."""
        number = self.number(name)
        return None if number is None else str(tweet_id_of(number))

    def status_ids(self, name: str) -> list[str]:
        """Reads a list of statuses' ids, and returns their tweets' ids without duplicates."""
        return list(dict.fromkeys(str(tweet_id_of(number)) for number in self.numbers(name)))

    def language(self, name: str) -> str | None:
        """Returns `pt` for `pt-BR` and `pt_BR`, and an empty text for an empty value."""
        text = self.clearable(name)
        return text and re.split("[-_]", text)[0].lower()

    def option[T](self, name: str, choices: dict[str, T]) -> T | None:
        if (text := self.text(name)) is None:
            return None
        if text not in choices:
            raise self.error(name, f"must be one of {', '.join(choices)}")
        return choices[text]

    def nested(self, name: str) -> Params:
        return Params(self._values.get(name), self._name(name))

    def nested_list(self, name: str) -> list[Params]:
        """Returns a list of objects. Ignores other values: one web app sends `undefined`."""
        items = [item for item in self._items(name) if isinstance(item, dict)]
        if any(item and all(isinstance(value, dict) for value in item.values()) for item in items):
            raise self.error(name, "must be a list, or have whole numbers as its indexes")
        return [Params(item, f"{self._name(name)}[]") for item in items]

    def error(self, name: str, problem: str) -> Malformed:
        return Malformed.of_field(self._name(name), problem)

    def _name(self, name: str) -> str:
        return f"{self._prefix}[{name}]" if self._prefix else name

    def _items(self, name: str) -> list[Any]:
        """Returns the parameter's values as a list.

        Indexes, as in `name[3]`, are used only for sorting, so a huge index does not allocate
        memory.

        With a negative index, the items keep the order of the request, as they do on Mastodon.
        """
        value = self._values.get(name)
        if isinstance(value, dict) and all(key.removeprefix("-").isdecimal() for key in value):
            indexes = list(value)
            if all(map(str.isdecimal, indexes)):
                indexes.sort(key=lambda text: (len(text), text))
            value = [value[index] for index in indexes]
            value = [item[-1] if isinstance(item, list) and item else item for item in value]
        return [
            item for item in (value if isinstance(value, list) else [value]) if item is not None
        ]

    def _as_text(self, name: str, value: object) -> str:
        if isinstance(value, dict | list):
            raise self.error(name, "must be a plain value")
        text = str(value).lower() if isinstance(value, bool) else str(value)
        if "\0" in text:
            raise self.error(name, "must not contain null characters")
        return text

    def _as_number(self, name: str, text: str) -> int:
        if (match := _NUMBER_PATTERN.fullmatch(text)) is None:
            raise self.error(name, "must be a whole number, 0 or more")
        return min(int(match[1]), MAX_ID)


def read_query(request: HttpRequest) -> Params:
    return Params(_read_query(request))


def read_params(request: HttpRequest) -> Params:
    """Merges the parameters of the query and the body. The body takes precedence.

    A multipart body must already have been received.
    """
    values = _read_query(request)
    if request.content_type == MULTIPART:
        values |= _nest(_interleave(request.POST.lists()))
    elif request.content_type == JSON and request.body:
        values |= read_json(request.body)
    elif request.META.get("CONTENT_LENGTH"):
        values |= _nest(_read_form(request.body))
    return Params(values)


def without_none(**values: Any) -> dict[str, Any]:
    """Returns the keyword arguments that are not None."""
    return {name: value for name, value in values.items() if value is not None}


def _read_query(request: HttpRequest) -> dict[str, Any]:
    return _nest(_read_form(get_bytes_from_wsgi(request.META, "QUERY_STRING", "")))


def read_json(body: bytes) -> dict[str, Any]:
    try:
        values = orjson.loads(body)
    except orjson.JSONDecodeError as error:
        raise Malformed(f"the body is not valid JSON: {error}") from None
    if not isinstance(values, dict | None):
        raise Malformed("the body must be a JSON object")
    return values or {}


def _read_form(encoded: bytes) -> list[tuple[str, str]]:
    try:
        return parse_qsl(
            encoded.decode(errors="replace"), keep_blank_values=True, max_num_fields=_MAX_PAIRS
        )
    except ValueError:
        raise Malformed(f"a request has {_MAX_PAIRS} parameters at most") from None


def _interleave(fields: Iterable[tuple[str, list[Any]]]) -> list[tuple[str, str]]:
    """Undoes Django's grouping by name: the n-th value of each name belongs to the n-th object."""
    numbered = [
        (index, name, value) for name, values in fields for index, value in enumerate(values)
    ]
    return [(name, value) for _, name, value in sorted(numbered, key=lambda field: field[0])]


def _nest(pairs: Iterable[tuple[str, str]]) -> dict[str, Any]:
    """Builds nested dicts and lists from a form's name-value pairs.

    Every plain value is wrapped in a list, because any name may be repeated.
    """
    root: dict[str, Any] = {}
    for name, value in pairs:
        if match := _NAME_PATTERN.fullmatch(name):
            path = [match[1], *(match[2][1:-1].split("][") if match[2] else ())]
            if len(path) > _MAX_DEPTH:
                raise Malformed.of_field(match[1], f"is nested more than {_MAX_DEPTH} levels deep")
            _put(root, path, value)
    return root


def _put(parent: dict[str, Any], path: list[str], value: str) -> None:
    name, *rest = path
    if rest in ([], [""]):
        _child(parent, name, list).append(value)
    elif rest[0]:
        _put(_child(parent, name, dict), rest, value)
    else:  # as in `keywords[][keyword]`, where a repeated name begins the next object
        items = _child(parent, name, list)
        if not items or not isinstance(items[-1], dict) or rest[1] in items[-1]:
            items.append({})
        _put(items[-1], rest[1:], value)


def _child(parent: dict[str, Any], name: str, kind: type) -> Any:
    if not isinstance(parent.get(name), kind):
        parent[name] = kind()
    return parent[name]
