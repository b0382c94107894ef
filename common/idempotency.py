"""The header that lets a client retry a write safely."""

from hashlib import sha256

from django.http import QueryDict
from django.utils.translation import gettext as _
from drf_spectacular.utils import OpenApiParameter

from common.errors import Invalid

KEY_HEADER = "Idempotency-Key"
MAX_KEY_LENGTH = 255


def key_header(on_repeat: str) -> OpenApiParameter:
    """Describes the header for an operation. `on_repeat` is a sentence about a repeated key."""
    return OpenApiParameter(
        KEY_HEADER,
        {
            "type": "string",
            "minLength": 1,
            "maxLength": MAX_KEY_LENGTH,
            "pattern": "^[!-~]([ -~]*[!-~])?$",
        },
        OpenApiParameter.HEADER,
        description=(
            f"Up to {MAX_KEY_LENGTH} characters that the client chooses. {on_repeat} "
            "The same key with another request is refused (422)."
        ),
    )


def derive_form_key(form: QueryDict) -> str | None:
    """Derives a key from a form's random field `key` and its values, except the password.

    A form that is sent again thus repeats its key, and a form that was changed has another one.
    """
    values = [field for field in form.lists() if field[0] != "password"]
    return sha256(ascii(values).encode()).hexdigest() if form.get("key") else None


def check_key(key: str) -> None:
    if not (0 < len(key) <= MAX_KEY_LENGTH and key.isascii() and key.isprintable()):
        problem = _("must be 1 to %(limit)s printable ASCII characters") % {"limit": MAX_KEY_LENGTH}
        raise Invalid.of_field(KEY_HEADER, problem)


def reused_key() -> Invalid:
    return Invalid.of_field(KEY_HEADER, _("was already used for another request; send a new key"))
