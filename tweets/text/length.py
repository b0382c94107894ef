"""Checks the content of a tweet."""

from collections.abc import Iterable

from django.conf import settings
from django.utils.translation import gettext as _

from common.errors import Invalid
from common.text.invisible import is_invisible
from common.text.length import MAX_CHARACTERS, MAX_THREAD_LENGTH, measure
from common.text.storable import UNSTORABLE
from grpc_services.domain.constants import MAX_MESSAGE_LENGTH


def check_content(
    content: str, *, may_be_empty: bool = False, is_addressed: bool = False, previous: str = ""
) -> str:
    """Validates the content, and returns it without surrounding white space. Raises `Invalid`.

    `is_addressed` means a direct message with explicit recipients. It may be longer than a tweet,
    and its length is a plain character count.

    `previous` is the text that an edit replaces. The edit may be as long as that, because the tweet
    may be imported, or older than the site's current limit.
    """
    content = content.strip()
    if may_be_empty and not content:
        return content
    if not content or is_invisible(content):
        raise Invalid.of_field("content", _("must not be empty"))
    if UNSTORABLE.search(content):
        raise Invalid.of_field(
            "content",
            _(
                "contains a character that cannot be stored; remove NUL, surrogates, U+FEFF, "
                "U+FFFE and U+FFFF"
            ),
        )
    if is_addressed:
        if len(content) > MAX_MESSAGE_LENGTH:
            raise Invalid.of_field(
                "content",
                _("must be at most %(limit)s characters long") % {"limit": MAX_MESSAGE_LENGTH},
            )
        return content
    max_length = max(settings.TWEET_LENGTH, measure(previous))
    if len(content) > MAX_CHARACTERS:
        raise Invalid.of_field(
            "content", _("must be at most %(limit)s characters long") % {"limit": max_length}
        )
    length = measure(content)
    if length > max_length:
        raise Invalid.of_field(
            "content",
            _("must be at most %(limit)s characters long; it counts %(length)s")
            % {"limit": max_length, "length": length},
        )
    return content


def check_thread_length(contents: Iterable[str]) -> None:
    if (length := sum(map(measure, contents))) > MAX_THREAD_LENGTH:
        problem = _(
            "must be at most %(limit)s characters in total, not %(length)s; "
            "post the rest as a reply"
        )
        raise Invalid.of_field("parts", problem % {"limit": MAX_THREAD_LENGTH, "length": length})
