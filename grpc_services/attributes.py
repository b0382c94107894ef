"""The attributes of a tweet: the plain values that its author sets and can edit later.

Posting, editing, the edit history, drafts, the export, the import and the web composer copy every
attribute that is listed here. `docs/recipes.md` explains how to add one.
"""

from dataclasses import dataclass, fields
from typing import Any, TypedDict


@dataclass(frozen=True, slots=True, kw_only=True)
class Attributes:
    """The base of the tweet dataclasses. Each attribute is a string or a flag, with a default."""

    content_warning: str = ""
    sensitive: bool = False
    language: str = ""


class AttributeArguments(TypedDict, total=False):
    """The same fields as keyword arguments, because mypy cannot derive them from a dataclass."""

    content_warning: str
    sensitive: bool
    language: str


# The default of each attribute, by name.
ATTRIBUTES: dict[str, Any] = {field.name: field.default for field in fields(Attributes)}


def attributes_of(source: object) -> dict[str, Any]:
    """Reads the attributes from a tweet dataclass, or from a `Tweet` or `TweetVersion` row."""
    return {name: getattr(source, name) for name in ATTRIBUTES}
