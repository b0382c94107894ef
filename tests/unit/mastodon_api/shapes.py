"""Compares JSON with the shapes in `mastodon-answers.json`, whose README explains the notation."""

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

_JSON_TYPES = {
    type(None): "null",
    bool: "boolean",
    int: "integer",
    float: "number",
    str: "string",
    list: "array",
    dict: "object",
}
_STRING_FORMS = {
    "digits": re.compile(r"\d+"),
    "time": re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)"),
    "date": re.compile(r"\d{4}-\d\d-\d\d"),
}


@dataclass(frozen=True)
class Shapes:
    entities: Mapping[str, Any]
    harmless: Collection[str]

    def compare(self, value: Any, shape: Any, where: str) -> list[str]:
        """Returns the differences that are not harmless, such as `Account.note: absent`.

        Further keys are no difference, because apps ignore them. An empty list fits every list, and
        the shape `[]` says nothing about the items.
        """
        options = [self._compare_with(value, option, where) for option in _list_options(shape)]
        if results := [list(differences) for differences in options if differences is not None]:
            return min(results, key=len)
        return self._unless_harmless(f"{where}: {_type_of(value)}")

    def _compare_with(self, value: Any, shape: Any, where: str) -> Iterator[str] | None:
        """Returns the differences inside the value, or None if it has another type."""
        if isinstance(shape, str) and shape in self.entities:
            shape, where = self.entities[shape], shape
        if isinstance(shape, str):
            return iter(()) if shape in (_type_of(value), *_wider_types_of(value)) else None
        if type(value) is not type(shape):
            return None
        compare = self._compare_items if isinstance(shape, list) else self._compare_keys
        return compare(value, shape, where)

    def _compare_items(self, items: Any, shape: Any, where: str) -> Iterator[str]:
        for item in items if shape else ():
            yield from self.compare(item, shape[0], f"{where}[]")

    def _compare_keys(self, value: Any, shape: Any, where: str) -> Iterator[str]:
        for key, inner_shape in shape.items():
            name = key.removesuffix("?")
            if name in value:
                yield from self.compare(value[name], inner_shape, f"{where}.{name}")
            elif name == key:
                yield from self._unless_harmless(f"{where}.{name}: absent")

    def _unless_harmless(self, difference: str) -> list[str]:
        return [] if difference in self.harmless else [difference]


def _list_options(shape: Any) -> list[Any]:
    if isinstance(shape, dict) and "|" in shape:
        return [option for inner_shape in shape["|"] for option in _list_options(inner_shape)]
    return shape.split("|") if isinstance(shape, str) else [shape]


def _type_of(value: Any) -> str:
    forms = _STRING_FORMS.items() if isinstance(value, str) else ()
    return next((name for name, form in forms if form.fullmatch(value)), _JSON_TYPES[type(value)])


def _wider_types_of(value: Any) -> list[str]:
    return {str: ["string"], int: ["number"]}.get(type(value), [])
