"""Query parameters that list several objects, such as `ids=1,2,3`."""

import re
from typing import Any

from django.core.validators import RegexValidator
from django.utils.translation import gettext_lazy
from rest_framework import serializers

from common.http.pagination import MAX_LIMIT
from common.ids import ID_PATTERN, parse_id


class CommaListField(serializers.CharField):
    """Accepts up to `max_items` comma-separated items, and keeps them as one string."""

    default_error_messages = {  # noqa: RUF012
        "required": gettext_lazy("is required"),
        "blank": gettext_lazy("must not be empty"),
    }

    def __init__(
        self, item_pattern: str, noun: str, *, max_items: int = MAX_LIMIT, **kwargs: Any
    ) -> None:
        super().__init__(trim_whitespace=False, **kwargs)
        pattern = f"^{item_pattern}(,{item_pattern}){{0,{max_items - 1}}}$"
        # Only programs get this error.
        self._message = f"must be 1 to {max_items} {noun}, separated by commas"
        self.validators.append(RegexValidator(re.compile(pattern), self._message))

    def to_internal_value(self, data: Any) -> str:
        if not isinstance(data, str) or data.endswith("\n"):  # `$` would accept that line break
            raise serializers.ValidationError(self._message)
        return data


class IdsField(CommaListField):
    def __init__(self, **kwargs: Any) -> None:
        super().__init__(ID_PATTERN, "ids", **kwargs)


def read_ids(ids: str) -> list[int]:
    """Returns the distinct ids of an `IdsField`. Skips numbers that are too large for any row."""
    return list(dict.fromkeys(filter(None, map(parse_id, ids.split(",")))))
