"""A sample value for each attribute of a tweet. Each differs from the attribute's default."""

from collections.abc import Mapping
from typing import Any

SAMPLES: dict[str, Any] = {
    "content_warning": "Spoiler",
    "sensitive": True,
    "language": "is",
}


def attributes_in(tweet: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the attributes that the JSON of a tweet, a version or a draft's post has."""
    return {name: tweet[name] for name in SAMPLES if name in tweet}
