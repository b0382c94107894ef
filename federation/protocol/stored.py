"""Turns activities and posts into the JSON in which they wait."""

from typing import NamedTuple

from hydration.shapes import Json


def as_json(record: NamedTuple) -> Json:
    """Leaves out the fields that have their default, which keeps the waiting rows small."""
    defaults = record._field_defaults
    return {
        name: value
        for name, value in record._asdict().items()
        if name not in defaults or value != defaults[name]
    }
