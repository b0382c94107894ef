"""Checks the content of a tweet."""

from common.errors import Invalid
from common.text.invisible import is_invisible
from common.text.length import MAX_CHARACTERS, measure
from common.text.storable import UNSTORABLE
from grpc_services.constants import MAX_MESSAGE_LENGTH

MAX_LENGTH = 280


def check_content(content: str, *, may_be_empty: bool = False, is_addressed: bool = False) -> str:
    """Validates the content, and returns it without surrounding white space. Raises `Invalid`.

    `is_addressed` means a direct message with explicit recipients. It may be longer than a tweet,
    and its length is a plain character count.
    """
    content = content.strip()
    if may_be_empty and not content:
        return content
    if not content or is_invisible(content):
        raise Invalid.of_field("content", "must not be empty")
    if UNSTORABLE.search(content):
        raise Invalid.of_field(
            "content",
            "contains a character that cannot be stored; "
            "remove NUL, surrogates, U+FEFF, U+FFFE and U+FFFF",
        )
    if is_addressed:
        if len(content) > MAX_MESSAGE_LENGTH:
            raise Invalid.of_field(
                "content", f"must be at most {MAX_MESSAGE_LENGTH} characters long"
            )
        return content
    if len(content) > MAX_CHARACTERS:
        raise Invalid.of_field("content", f"must be at most {MAX_LENGTH} characters long")
    length = measure(content)
    if length > MAX_LENGTH:
        raise Invalid.of_field(
            "content", f"must be at most {MAX_LENGTH} characters long; it counts {length}"
        )
    return content
