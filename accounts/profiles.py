"""Validates the texts of a profile, and converts its custom fields to and from stored JSON."""

from collections.abc import Iterable, Sequence
from typing import TypedDict, Unpack
from urllib.parse import urlsplit

import orjson
from django.core.exceptions import ValidationError
from django.core.validators import URLValidator
from django.utils.translation import gettext as _

from common.errors import Invalid
from common.field_errors import name_field
from common.text.invisible import breaks_line, is_invisible
from common.text.lines import have_same_lines, in_one_line
from grpc_services.clients.accounts import ProfileField
from grpc_services.domain.constants import MessagesFrom

_check_url = URLValidator(schemes=["http", "https"])


class Profile(TypedDict, total=False):
    """The fields that the owner can change. Absent keys keep their values."""

    display_name: str
    bio: str
    website: str
    location: str
    fields: Sequence[ProfileField]
    locked: bool
    hides_follows: bool
    hides_from_search: bool
    bot: bool
    federates: bool
    messages_from: MessagesFrom
    reply_policy: str
    quote_policy: str
    avatar_id: str  # an upload's id; an empty string removes the image
    header_id: str


def check_profile(**changes: Unpack[Profile]) -> None:
    """Validates the given profile texts, and raises `Invalid` on errors. Empty texts are valid."""
    lines = {
        "display_name": [changes.get("display_name", "")],
        "location": [changes.get("location", "")],
        "fields": [text for field in changes.get("fields", ()) for text in field],
    }
    errors = {name: error for name, texts in lines.items() if (error := _check_lines(texts))}
    if is_invisible(changes.get("bio", "")):
        errors["bio"] = _("must contain a visible character")
    if not is_website(changes.get("website", "")):
        errors["website"] = _("must be an http or https URL, such as https://example.com")
    if errors:
        name, message = next(iter(errors.items()))
        fields = {name: [message] for name, message in errors.items()}
        raise Invalid(name_field(name, message), fields=fields)


def is_unchanged(stored: object, sent: object) -> bool:
    """Returns whether a form sent the stored text back, apart from a browser's line breaks.

    Such a text need not be valid, because it may predate the current rules.
    """
    if not isinstance(stored, str) or not isinstance(sent, str):
        return False
    return have_same_lines(stored, sent) or in_one_line(stored) == sent


def _check_lines(texts: Iterable[str]) -> str | None:
    """Validates single-line texts, and returns the first error message."""
    for text in texts:
        if breaks_line(text):
            return _("must not contain direction marks, control characters or line breaks")
        if is_invisible(text):
            return _("must contain a visible character")
    return None


def is_website(text: str) -> bool:
    """Returns whether the text is empty or an acceptable HTTP(S) URL.

    URLs of the form `user@host` are refused, because the user part can imitate another site.
    """
    if not text:
        return True
    try:
        _check_url(text)
    except ValidationError:
        return False
    return not breaks_line(text) and "@" not in urlsplit(text).netloc


def load_fields(stored: str) -> tuple[ProfileField, ...]:
    return tuple(ProfileField(*pair) for pair in orjson.loads(stored)) if stored else ()


def dump_fields(fields: Sequence[ProfileField]) -> str:
    return orjson.dumps(list(map(list, fields))).decode() if fields else ""
