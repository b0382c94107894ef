"""The hashtags in a text, as twitter-text finds them, in time linear in the text's length."""

import re
import unicodedata

from common.text.links import find_links_and_private_urls
from common.text.normalizing import to_normal_form
from common.text.spans import Span, drop_starting_in

# A longer word is not a hashtag. A letter with its accents counts once, as in a tweet.
MAX_LENGTH = 280

_SIGN = re.compile("[#＃]")  # noqa: RUF001 the full-width sign of East Asian keyboards
_SPECIAL_CHARACTERS = frozenset(
    "_\u200c\u200d\ua67e\u05be\u05f3\u05f4～〜\u309b\u309c゠・〃\u0f0b\u0f0c·"  # noqa: RUF001
)
_VARIATION_SELECTORS = "\ufe0e\ufe0f"  # they select the style of the emoji before them
_KEYCAP = "\ufe0f\u20e3"

# A URL with a path and any scheme and host, which need not be a link.
_URL_WITH_PATH = re.compile(r"(?<!\w)\w+://[^\s/?#]+[/?]")
_HAS_PATH = re.compile(r"(?:\w+://)?[^/?]+[/?]")
# twitter-text ends a link at a letter that it does not allow in a path. This matches the rest of
# such a URL, so that its `#fragment` is not taken for a hashtag.
_URL_TAIL = re.compile(r"[\w\-.~:/?#\[\]@!$&*+,;=%]*")


def find_hashtags(text: str) -> list[Span]:
    """Returns the span of each hashtag, including its `#`."""
    hashtags = [
        span for sign in _SIGN.finditer(text) if (span := _read_hashtag(text, sign.start()))
    ]
    return list(drop_starting_in(hashtags, find_urls_with_path(text))) if hashtags else []


def _read_hashtag(text: str, sign: int) -> Span | None:
    before = text[sign - 1 : sign]
    if before == "&" or (_is_allowed(before) and before not in _VARIATION_SELECTORS):
        return None
    start = end = sign + 1
    while end < len(text) and _is_allowed(text[end]):
        end += 1
    if text[start : start + 1] in _KEYCAP or text.startswith(("#", "＃", "://"), end):  # noqa: RUF001
        return None
    if not any(unicodedata.category(character)[0] in "LM" for character in text[start:end]):  # "#1"
        return None
    if end - start > MAX_LENGTH and len(to_normal_form("NFC", text[start:end])) > MAX_LENGTH:
        return None
    return sign, end


def _is_allowed(character: str) -> bool:
    if not character:
        return False
    category = unicodedata.category(character)
    return category[0] in "LM" or category == "Nd" or character in _SPECIAL_CHARACTERS


def find_urls_with_path(text: str) -> list[Span]:
    """Returns the spans of the URLs that have a path, including their fragments, in order."""
    if "/" not in text and "?" not in text:  # a shortcut that avoids the search for links
        return []
    spans = [match.span() for match in _URL_WITH_PATH.finditer(text)]
    spans += [
        (start, end)
        for start, end in find_links_and_private_urls(text)
        if _HAS_PATH.match(text, start, end + 1)
    ]
    urls: list[Span] = []
    for start, end in sorted(spans):
        if not urls or end > urls[-1][1]:
            rest = _URL_TAIL.match(text, end)
            urls.append((start, rest.end() if rest else end))
    return urls
