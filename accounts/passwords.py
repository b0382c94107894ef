"""Normalizes and hashes passwords, and checks their length."""

import unicodedata

from django.contrib.auth.hashers import make_password
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from common.limits.passwords import MAX_LENGTH, MAX_UNNORMALIZED_LENGTH, MIN_LENGTH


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
