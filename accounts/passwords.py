"""Normalizes and hashes passwords, and checks new ones."""

import unicodedata
from typing import TYPE_CHECKING

from django.contrib.auth.hashers import make_password
from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from common.errors import Invalid
from common.limits.passwords import MAX_LENGTH, MAX_UNNORMALIZED_LENGTH, MIN_LENGTH

if TYPE_CHECKING:
    from accounts.models import User


def normalize_password(password: str) -> str:
    """Normalizes to NFC: keyboards send an accented letter as one character or as two.

    A password that is too long in any form is returned unchanged, because normalizing takes time
    quadratic in the length of a run of combining marks: a 64 kB request would take a second.
    """
    if len(password) > MAX_UNNORMALIZED_LENGTH:
        return password
    return unicodedata.normalize("NFC", password)


def encode(password: str) -> str:
    return make_password(normalize_password(password))


def find_problem(password: str, user: User) -> str | None:
    """Returns why `AUTH_PASSWORD_VALIDATORS` refuse a new password, if they do."""
    try:
        validate_password(normalize_password(password), user)
    except ValidationError as error:
        problems = {
            "password_too_common": _("is too common; choose another"),
            "password_too_similar": _("is too similar to the username; choose another"),
        }
        return problems.get(error.error_list[0].code or "", error.messages[0])
    return None


def check_new(password: str, user: User, *, field: str = "new_password") -> None:
    if problem := find_problem(password, user):
        raise Invalid.of_field(field, problem)


class LengthValidator:
    """Applies the API's rule to Django's forms and commands (`AUTH_PASSWORD_VALIDATORS`)."""

    def validate(self, password: str, user: object = None) -> None:
        if not MIN_LENGTH <= len(normalize_password(password)) <= MAX_LENGTH:
            raise ValidationError(self.get_help_text(), code="password_length")

    def get_help_text(self) -> str:
        return _("The password must have %(minimum)s to %(limit)s characters.") % {
            "minimum": MIN_LENGTH,
            "limit": MAX_LENGTH,
        }
