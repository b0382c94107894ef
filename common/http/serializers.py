"""Serializers and fields that accept only the input that the OpenAPI schema describes."""

import re
from functools import cache
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from rest_framework import serializers
from rest_framework.fields import empty

from common.ids import parse_id
from common.languages import current_language
from common.limits.passwords import MAX_UNNORMALIZED_LENGTH
from common.text.invisible import breaks_line, is_invisible
from common.text.lines import with_lf


class StrictSerializer(serializers.Serializer[Any]):
    """Refuses unknown fields, so that a misspelt name is not ignored."""

    default_error_messages = {"wrong_type": "must be a JSON object"}  # noqa: RUF012

    # A body must have at least one of these optional fields. If it has none, the error says that
    # the first is required.
    needs_one_of: tuple[str, ...] = ()

    def to_internal_value(self, data: Any) -> Any:
        if not isinstance(data, dict):
            raise serializers.ValidationError(
                {"body": [self.error_messages["wrong_type"]]}, code="wrong_type"
            )
        unknown_names = [name for name in data if name not in self.fields]
        if unknown_names:
            # Only programs get this error.
            raise serializers.ValidationError(
                {name: ["is an unknown field"] for name in unknown_names}, code="unknown"
            )
        if self.needs_one_of and data.keys().isdisjoint(self.needs_one_of):
            raise serializers.ValidationError(
                {self.needs_one_of[0]: [_("is required")]}, code="required"
            )
        return super().to_internal_value(data)


class TextField(serializers.CharField):
    """Accepts strings only. Strips white space and converts line breaks to LF."""

    default_error_messages = {  # noqa: RUF012
        "required": gettext_lazy("is required"),
        "null": "must not be null",
        "wrong_type": "must be a string",
        "blank": gettext_lazy("must not be empty"),
        "min_length": gettext_lazy("must have at least {min_length} characters"),
        "max_length": gettext_lazy("must have at most {max_length} characters"),
    }

    def to_internal_value(self, data: Any) -> str:
        if not isinstance(data, str):
            self.fail("wrong_type")
        return super().to_internal_value(with_lf(data))


class OwnPasswordField(TextField):
    """The caller's password, which confirms an action."""

    def __init__(self) -> None:
        super().__init__(
            trim_whitespace=False,
            max_length=MAX_UNNORMALIZED_LENGTH,
            write_only=True,
            required=False,
            help_text="required, unless the account has none",
        )


class IdField(TextField):
    """Accepts an id in a string."""

    default_error_messages = {"invalid": gettext_lazy("is not an id")}  # noqa: RUF012

    def to_internal_value(self, data: Any) -> str:
        text = super().to_internal_value(data)
        if parse_id(text) is None:
            self.fail("invalid")
        return text


class ListField(serializers.ListField):
    default_error_messages = {  # noqa: RUF012
        "null": "must not be null",
        "required": gettext_lazy("is required"),
        "not_a_list": "must be a list",
        "empty": gettext_lazy("must not be empty"),
        "min_length": gettext_lazy("must have at least {min_length} items"),
        "max_length": gettext_lazy("must have at most {max_length} items"),
    }


class LineField(TextField):
    """A text that is shown on one line, so it may neither break the line nor be invisible."""

    default_error_messages = {  # noqa: RUF012
        "breaks_line": gettext_lazy(
            "must not contain direction marks, control characters or line breaks"
        ),
        "invisible": gettext_lazy("must contain a visible character"),
    }

    def to_internal_value(self, data: Any) -> str:
        text = super().to_internal_value(data)
        if breaks_line(text):
            self.fail("breaks_line")
        if text and is_invisible(text):
            self.fail("invisible")
        return text


class LanguageField(TextField):
    default_error_messages = {"invalid": gettext_lazy("must be an ISO 639 code, such as en")}  # noqa: RUF012

    def to_internal_value(self, data: Any) -> str:
        text = super().to_internal_value(data)
        if text and not re.fullmatch("[a-z]{2,3}", text):
            self.fail("invalid")
        return text


class FlagField(serializers.BooleanField):
    """Accepts true and false only. DRF's field also accepts "yes" and 1."""

    default_error_messages = {  # noqa: RUF012
        "null": "must not be null",
        "wrong_type": "must be true or false",
    }

    def to_internal_value(self, data: Any) -> bool:
        if not isinstance(data, bool):
            self.fail("wrong_type")
        return data


class CountField(serializers.IntegerField):
    """Accepts only JSON integers, including 7.0. DRF's field also accepts "7"."""

    default_error_messages = {  # noqa: RUF012
        "null": "must not be null",
        "wrong_type": gettext_lazy("must be an integer"),
        "min_value": gettext_lazy("must be {min_value} or more"),
        "max_value": gettext_lazy("must be {max_value} or less"),
    }

    def to_internal_value(self, data: Any) -> int:
        is_integer = isinstance(data, int) or (isinstance(data, float) and data.is_integer())
        if isinstance(data, bool) or not is_integer:
            self.fail("wrong_type")
        return int(data)


class OptionField(serializers.ChoiceField):
    """Accepts one of the given words, and with `allow_blank` an empty string."""

    default_error_messages = {  # noqa: RUF012
        "null": "must not be null",
        "wrong_type": "must be a string",
        "invalid_choice": gettext_lazy("must be one of {options}"),
    }

    def to_internal_value(self, data: Any) -> str:
        if not isinstance(data, str):
            self.fail("wrong_type")
        if data not in self.choices and not (data == "" and self.allow_blank):
            self.fail("invalid_choice", options=", ".join(self.choices))
        return data


def validate(serializer_class: type[StrictSerializer], data: Any) -> dict[str, Any]:
    """Returns the validated fields. Raises DRF's `ValidationError`."""
    language = current_language()
    serializer, names = _get_minimal_serializer(serializer_class, language)
    if not isinstance(data, dict) or not names.issuperset(data):
        serializer = _get_serializer(serializer_class, language)
    fields: dict[str, Any] = serializer.run_validation(data)
    return fields


@cache
def _get_serializer(serializer_class: type[StrictSerializer], language: str) -> StrictSerializer:
    """Returns a shared instance, because creating a serializer costs more than validating.

    Each language has its own, because DRF keeps a limit's message once it is formatted.
    """
    return serializer_class()


@cache
def _get_minimal_serializer(
    serializer_class: type[StrictSerializer], language: str
) -> tuple[StrictSerializer, frozenset[str]]:
    """Returns a serializer without the optional fields, and the names of its remaining fields.

    It is faster, because DRF raises and catches an error for each optional field that a body lacks.
    """
    serializer = serializer_class()
    for name, field in list(serializer.fields.items()):
        if not field.required and field.default is empty:
            del serializer.fields[name]
    return serializer, frozenset(serializer.fields)
