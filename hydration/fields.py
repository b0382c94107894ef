"""Declares a field of a response once: for its JSON, the OpenAPI schema and an example."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any, ClassVar, NamedTuple

from rest_framework import serializers

from common.times import format_time


class Kind(NamedTuple):
    to_json: Callable[[Any], object] | None  # None for values that are JSON already
    schema: Callable[..., Any]  # a field or serializer of DRF


_NO_EXAMPLE = object()


@dataclass(frozen=True, slots=True)
class Field:
    name: str
    kind: Kind
    example: object = _NO_EXAMPLE
    help_text: str | None = None
    is_nullable: bool = False
    is_optional: bool = False  # some responses leave it out

    def schema(self) -> Any:
        return self.kind.schema(
            help_text=self.help_text, allow_null=self.is_nullable, required=not self.is_optional
        )


class ShapeSerializer(serializers.Serializer[Any]):
    # Do not add a docstring: it would become every shape's description in the OpenAPI schema.
    shape: ClassVar[tuple[Field, ...]] = ()

    def get_fields(self) -> dict[str, Any]:
        return {field.name: field.schema() for field in self.shape} | super().get_fields()


def serialize_shape(shape: Iterable[Field], source: object) -> dict[str, Any]:
    data = {}
    for field in shape:
        value, to_json = getattr(source, field.name), field.kind.to_json
        data[field.name] = value if to_json is None or value is None else to_json(value)
    return data


def example(shape: Iterable[Field]) -> dict[str, Any]:
    return {field.name: field.example for field in shape if field.example is not _NO_EXAMPLE}


ID = Kind(str, serializers.CharField)
TEXT = Kind(None, serializers.CharField)
TEXT_OR_EMPTY = Kind(None, partial(serializers.CharField, allow_blank=True))
TEXTS = Kind(
    list, lambda **options: serializers.ListField(child=serializers.CharField(), **options)
)
COUNT = Kind(None, serializers.IntegerField)
NUMBER = Kind(None, serializers.FloatField)
FLAG = Kind(None, serializers.BooleanField)
TIME = Kind(format_time, serializers.DateTimeField)
DAY = Kind(date.isoformat, serializers.DateField)


def one_of(*words: str) -> Kind:
    return Kind(None, partial(serializers.ChoiceField, words))


def list_of(shape: tuple[Field, ...], serializer: type[ShapeSerializer]) -> Kind:
    """Returns the kind for a list of objects of this shape, which `serializer` describes."""
    return Kind(
        lambda items: [serialize_shape(shape, item) for item in items],
        partial(serializer, many=True),
    )
