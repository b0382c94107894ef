"""Translates the errors of `media.processing`, which cannot use Django."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.utils.translation import gettext as _

from common.errors import Invalid, Unavailable
from common.languages import format_number
from media import processing


@contextmanager
def refusing_as(field: str) -> Iterator[None]:
    """Raises `Invalid` about the field for a bad file, and `Unavailable` for a busy decoder."""
    try:
        yield
    except processing.Refused as error:
        raise Invalid.of_field(field, error.fill_in(_(error.text), format_number)) from None
    except processing.Busy as error:
        raise Unavailable(_(str(error))) from error
