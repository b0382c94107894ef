"""Rewords the API's messages for the pages, which say "post" where the API says "tweet".

Only English needs this, because the translations already say "post".
"""

import re

from common.languages import ENGLISH, current_language

_REPLACEMENTS = {
    "tweets is down": "a part of the site is down",
    "there is no such tweet for": "there is no such post for",
    "there is no such tweet": "that post was deleted, or is not for you to see",
    "post a new tweet": "write a new post",
    "tweets": "posts",
    "tweet": "post",
}
# A message may repeat what a member has typed: in quotation marks, or as a name, a hashtag, a URL
# or a file. The pattern matches quotations in order to skip them, and otherwise only whole words.
_PATTERN = re.compile(
    rf"""“.*”|".*"|(?<!\w)'.*'|(?<![^\s(])(?:{"|".join(_REPLACEMENTS)})(?![\w/@-]|\.\w)""",
    re.DOTALL,
)


def reword(message: str) -> str:
    """Takes a message of a service. Never pass it a member's own text."""
    if current_language() != ENGLISH:
        return message
    return _PATTERN.sub(lambda match: _REPLACEMENTS.get(match[0], match[0]), message)
