"""Finds the `@` words of a text, such as "@alice" and "@alice@example.com", in linear time.

The scanner always matches a whole word, never a prefix. In a public tweet, a word ends where
twitter-text ends it, so "@bobです" is `bob`. In a restricted tweet, a mention grants access, so the
letters of all scripts belong to the word.
"""

import re
import unicodedata
from typing import NamedTuple

from common.text.links import ACCENTED, find_links_and_private_urls
from common.text.spans import Span, drop_starting_in

# The syntax of a username, for patterns that ignore case.
USERNAME = r"[a-z0-9_](?:[a-z0-9_.-]{0,28}[a-z0-9_])?"

_SIGNS = "@＠"  # noqa: RUF001 the full-width sign of East Asian keyboards
_SIGN = f"[{_SIGNS}]"
_LETTER = f"[a-z0-9_{ACCENTED}]"
_FLAGS = re.IGNORECASE | re.ASCII

# The quantifiers are possessive, so the pattern cannot backtrack to a shorter name.
_WORD = re.compile(
    rf"(?<!{_SIGN}){_SIGN}(?P<name>{_SIGN}*+(?:[.-]*+{_LETTER}++)++(?:://)?+)"
    rf"(?:{_SIGN}(?P<host>(?:[.-]*+(?:{_LETTER}|{_SIGN})|:[0-9])*+))?+",
    _FLAGS,
)
_USERNAME = re.compile(rf"{USERNAME}(?![^.-])", _FLAGS)
_MAY_PRECEDE = re.compile(r"(?<![a-z0-9_!#$%&*])", _FLAGS)
_RETWEET = re.compile(r"(?<![a-z0-9_+~.-])RT", _FLAGS)  # "RT@alice"
_ACCENTED = re.compile(f"[{ACCENTED}]")

# These characters may occur inside a username on another site, or look like a dot or a hyphen.
_JOINERS = ".-+~\u2010\u2011\u2012\u2013\u2212\ufe63\uff0d\uff0e"
# Other punctuation is part of the name if a second `@` follows, as in "@o'brien@example.com".
_IN_HANDLE = rf"(?P<in_handle>[^\w\s,.{_SIGNS}-](?=[^\s,{_SIGNS}]{{0,64}}\w{_SIGN}))"
_SPECIAL_CHARACTER = re.compile(rf"{_IN_HANDLE}|[^\x00-\x7f]|[+~]|[.-](?={_SIGN})")
_IN_EMAIL = re.compile("(?<=[a-z0-9])", _FLAGS)


class AtWord(NamedTuple):
    start: int  # the position of the `@`
    end: int
    name: str  # as typed, so it may not be a valid username
    host: str | None  # as typed; None without a second `@`

    @property
    def usernames(self) -> list[str]:
        """The valid usernames among the name and its prefixes before `.` or `-`, longest first."""
        names, end = [], len(self.name)
        while match := _USERNAME.match(self.name, 0, end):
            names.append(match[0])
            end = max(match[0].rfind("."), match[0].rfind("-"), 0)
        return names

    @property
    def is_username(self) -> bool:
        return _USERNAME.fullmatch(self.name) is not None


def find_at_words(text: str, *, is_restricted: bool, with_attached: bool = False) -> list[AtWord]:
    """Returns the words outside links and e-mail addresses.

    A word that is attached to a symbol or a letter, as in "*@alice*", is not a mention. Its author
    may still have intended a mention, so `with_attached` includes it.
    """
    if not any(sign in text for sign in _SIGNS):
        return []
    scanned_text = _SPECIAL_CHARACTER.sub(_find_ascii_substitute, text) if is_restricted else text
    words = {
        match.span(): _read_word(text, match)
        for match in _WORD.finditer(scanned_text)
        if _may_start(text, match.start(), is_restricted=is_restricted)
        or (with_attached and not _IN_EMAIL.match(text, match.start()))
    }
    return (
        [words[span] for span in drop_starting_in(words, find_links_and_private_urls(text))]
        if words
        else []
    )


def find_mentions(text: str) -> list[Span]:
    """Returns the spans of the mentions in a public text, except mentions with a host.

    Each span covers the `@` and the longest valid username after it.
    """
    return [
        (word.start, word.start + 1 + len(usernames[0]))
        for word in find_at_words(text, is_restricted=False)
        if word.host is None and (usernames := word.usernames)
    ]


def _find_ascii_substitute(match: re.Match[str]) -> str:
    """Returns the ASCII character that has the same role in `_WORD`, or the character itself."""
    character, category = match[0], unicodedata.category(match[0])
    if character in _JOINERS or category == "Cf":  # format characters are invisible
        return "a" if match.string.startswith(tuple(_SIGNS), match.end()) else "-"
    if category[0] in "LMN" or category == "Pc":  # the underscore and its variants
        return "a"
    return "-" if match["in_handle"] else character


def _read_word(text: str, match: re.Match[str]) -> AtWord:
    host = None if match["host"] is None else text[match.start("host") : match.end()]
    return AtWord(*match.span(), text[match.start("name") : match.end("name")], host)


def _may_start(text: str, sign: int, *, is_restricted: bool) -> bool:
    if not _MAY_PRECEDE.match(text, sign):
        return sign >= 2 and _RETWEET.match(text, sign - 2) is not None
    # Scripts with upper and lower case put spaces between words, so "josé@bob" is an e-mail
    # address.
    before = text[sign - 1 : sign] if sign else ""
    return not (is_restricted and (before.islower() or before.isupper() or _ACCENTED.match(before)))
