"""The links in a text, as twitter-text finds them, in time linear in the text's length.

A link has a domain: one or more labels, each followed by a dot, and a top-level domain of
twitter-text's table. A label may have hyphens inside, and each label but the last may have
underscores.

`find_links_and_private_urls` adds the URLs of private networks, which twitter-text does not know.
"""

import re
from bisect import bisect_left
from collections.abc import Iterator
from functools import cache
from ipaddress import ip_address
from pathlib import Path

from common.text.spans import Span

# The parts of twitter-text's character classes. Its expressions ignore case.
_INVALID = r"\ufffe\ufeff\uffff"
ACCENTED = (
    r"\xc0-\xd6\xd8-\xf6\xf8-\u024f\u0253\u0254\u0256\u0257\u0259\u025b\u0263\u0268\u026f\u0272"
    r"\u0289\u028b\u02bb\u0300-\u036f\u1e00-\u1eff"
)
_PUNCTUATION = r"!'#%&()*+,\\/:;<=>?@\[\]^{|}~$"
_SPACES = r"\x09-\x0d\x20\x85\xa0\u1680\u180e\u2000-\u200a\u2028\u2029\u202f\u205f\u3000"
_DIRECTIONAL = r"\u202a-\u202e\u061c\u200e\u200f\u2066-\u2069"
_SEPARATOR = f"{_PUNCTUATION}{_SPACES}{_INVALID}{_DIRECTIONAL}"
_LETTER = f"[^{_SEPARATOR}._-]"

_BETWEEN_SEPARATORS = re.compile(f"[^{_SEPARATOR}]+")
# A domain may begin after a Japanese character, but not inside an English word.
_DOMAIN_START = re.compile(rf"(?<![a-z0-9@＠$#＃{_INVALID}]){_LETTER}", re.IGNORECASE)  # noqa: RUF001
_DOT = re.compile(r"\.")
_LATIN_LABELS = re.compile(rf"(?:[-a-z0-9{ACCENTED}]+\.)+", re.IGNORECASE)
_NOT_CONTINUED = "(?![-+@0-9a-z])"
_LATIN_TOP_LEVEL = re.compile(f"[a-z]+{_NOT_CONTINUED}", re.IGNORECASE)

# IGNORECASE matches these letters with ASCII letters, but `str.lower` does not convert them.
_LIKE_ASCII = str.maketrans("İıſ", "iis")
# A protocol may follow any character but an ASCII letter, a digit or one of these signs.
_PROTOCOL = re.compile(
    rf"(?<![a-z0-9@＠$#＃{_INVALID}])https?://\Z",  # noqa: RUF001
    re.IGNORECASE,
)
_MAX_PROTOCOL_LENGTH = len("https://")

# A path may contain balanced parentheses, nested up to two deep. A path or a query does not end
# with punctuation. A path ends with parentheses only if they follow a letter or another pair.
_PATH_LETTER = rf"[-a-z\u0400-\u04ff0-9+=_#/{ACCENTED}]"
_PATH_PUNCTUATION = r"[!*';:,.$%\[\]\u2013~@|&]"
_IN_PARENTHESES = rf"[-a-z\u0400-\u04ff0-9+=_#/{ACCENTED}!*';:,.$%\[\]\u2013~@|&]"
_INNER_PAIR = rf"{_IN_PARENTHESES}*\({_IN_PARENTHESES}+\){_IN_PARENTHESES}*"
_PAIR = rf"\((?:{_IN_PARENTHESES}+|{_INNER_PAIR})\)"
_PATH = rf"/(?:(?:{_PATH_PUNCTUATION}|{_PAIR})*{_PATH_LETTER}+)*(?:{_PAIR})*"
_QUERY = r"\?(?:[!?*'@();:+$%\[\].,~|]*[-a-z0-9_&=#/]+)+"
_AFTER_DOMAIN = re.compile(rf"(?::[0-9]+)?(?P<path>{_PATH})?(?:{_QUERY})?", re.IGNORECASE)
# Matches the text that could become a part of a URL directly before it.
CONTINUATION = rf"(?:{_PATH_PUNCTUATION}|[?()])*+{_PATH_LETTER}"

# A t.co short link ends after its slug and its query.
_SHORT_LINK = re.compile(rf"https?://t\.co/(?P<slug>[a-z0-9]+)(?:{_QUERY})?", re.IGNORECASE)
_MAX_SLUG_LENGTH = 40

_MAX_DOMAIN_LENGTH = 253  # RFC 1035
_MAX_URL_LENGTH = 4096

_LABEL = "[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?"
_ANY_HOST = re.compile(
    rf"(?<![a-z0-9@＠$#＃])https?://"  # noqa: RUF001
    rf"(?P<host>\[[0-9a-f:.]{{2,45}}\]|{_LABEL}(?:\.{_LABEL}){{0,9}})(?!\.?[-_@a-z0-9])",
    re.IGNORECASE | re.ASCII,
)
_PORT_OR_PATH = re.compile(r"/|:[0-9]{1,5}(?![\w@])")  # not the password of `user:pw@host`
# Top-level domains that are reserved or customary for private networks.
_PRIVATE_TOP_LEVELS = frozenset(
    {"corp", "example", "home", "internal", "intranet", "lan", "local", "localdomain", "localhost"}
    | {"private", "test"}
)


def find_links_and_private_urls(text: str) -> list[Span]:
    """Returns the spans to render as links. A tweet's length is based on `find_links` instead."""
    links = find_links(text)
    if "://" not in text or not (private_urls := list(_find_private_urls(text))):
        return links
    urls: list[Span] = []
    for start, end in sorted([*links, *private_urls], key=lambda span: (span[0], -span[1])):
        if not urls or start >= urls[-1][1]:
            urls.append((start, end))
    return urls


def _find_private_urls(text: str) -> Iterator[Span]:
    position = 0
    while match := _ANY_HOST.search(text, position):
        position = match.end()
        if _is_private(match["host"], has_port_or_path=bool(_PORT_OR_PATH.match(text, position))):
            rest = _AFTER_DOMAIN.match(text, position)
            assert rest is not None  # each of its parts is optional
            position = rest.end()
            if position - match.start() <= _MAX_URL_LENGTH:
                yield match.start(), position


def _is_private(host: str, *, has_port_or_path: bool) -> bool:
    """Returns whether the host is an IP address or a name in a private network.

    Any name outside the public top-level domains is treated as private if a port or a path follows
    it.
    """
    last_label = host.rpartition(".")[2].lower()
    if host.startswith("[") or last_label.isdigit():
        try:
            return (ip_address(host.strip("[]")).version == 6) == host.startswith("[")
        except ValueError:
            return False
    is_public = "." in host and _match_top_level(last_label, 0) == len(last_label)
    return last_label in _PRIVATE_TOP_LEVELS or (has_port_or_path and not is_public)


def find_links(text: str) -> list[Span]:
    """Returns the start and the end of each link, with or without a protocol."""
    links: list[Span] = []
    position = 0  # the end of the last URL
    for match in _BETWEEN_SEPARATORS.finditer(text):
        if "." not in match[0].strip("."):
            continue
        run = _Run(text, *match.span())
        # As in twitter-text, a match includes the character before the URL, and that character must
        # not be part of the previous URL.
        while domain := run.find_domain(
            run.start if run.start > position or not position else position + 1
        ):
            start, end = domain
            protocol = None
            if start == run.start:
                earliest = max(start - _MAX_PROTOCOL_LENGTH, position + 1 if position else 0)
                protocol = _PROTOCOL.search(text, earliest, start)
            rest = _AFTER_DOMAIN.match(text, end)
            assert rest is not None  # each of its parts is optional
            position = rest.end()
            if _is_valid(text[start:end], protocol, position - start):
                if protocol:
                    links += _find_link_with_protocol(text, protocol.start(), position)
                elif not start or text[start - 1] not in "-_./":
                    links += _find_bare_links(text, domain, rest)
    return links


def _is_valid(domain: str, protocol: re.Match[str] | None, length: int) -> bool:
    """Returns whether the domain is valid and the URL is not too long.

    `length` excludes the protocol, which twitter-text counts twice.
    """
    if len(domain) > _MAX_DOMAIN_LENGTH:
        return False
    try:
        encoded = domain.encode("idna")
    except UnicodeError:
        return False
    length += 2 * len(protocol[0]) if protocol else _MAX_PROTOCOL_LENGTH
    return length + len(encoded) - len(domain) <= _MAX_URL_LENGTH


def _find_link_with_protocol(text: str, start: int, end: int) -> list[Span]:
    """Returns the span of a URL with a protocol. A t.co link ends after its slug and query."""
    short_link = _SHORT_LINK.match(text, start, end)
    if short_link is None:
        return [(start, end)]
    return [short_link.span()] if len(short_link["slug"]) <= _MAX_SLUG_LENGTH else []


def _find_bare_links(text: str, domain: Span, rest: re.Match[str]) -> list[Span]:
    """Returns the links in a URL without a protocol.

    Only the Latin parts of its domain are links. If there are several, the path belongs to the
    last.
    """
    links = list(_find_latin_domains(text, *domain))
    if links and rest["path"]:
        links[-1] = (links[-1][0], rest.end())
    return links


class _Run:
    """The characters between two separators, which may contain domains.

    It computes once, for each dot, the end of the domain whose first label precedes that dot. All
    domains of the run are then found in one pass, whichever character they start at.
    """

    def __init__(self, text: str, start: int, end: int) -> None:
        self.start = start
        self.end = end
        self._text = text
        self._dots = [dot.start() for dot in _DOT.finditer(text, start, end)]
        self._top_level_ends = [_match_top_level(text, dot + 1) for dot in self._dots]
        self._ends = self._find_ends()

    def find_domain(self, begin: int) -> Span | None:
        """Returns the first domain at `begin` or later, with as many labels as possible."""
        for index in range(bisect_left(self._dots, begin), len(self._dots)):
            dot = self._dots[index]
            end = self._ends[index]
            low = max(begin, self._label_start(index))
            if end is None:  # this is the last label
                end = self._top_level_ends[index]
                low = max(low, self._text.rfind("_", low, dot) + 1)
            if end is not None and self._text[dot - 1] not in "-_":
                start = self._find_start(low, dot)
                if start is not None:
                    return start, end
        return None

    def _find_ends(self) -> list[int | None]:
        """Returns, for each dot, the end of the longest domain that has a label after the dot."""
        ends: list[int | None] = [None] * len(self._dots)
        for index in range(len(self._dots) - 2, -1, -1):
            label = self._text[self._dots[index] + 1 : self._dots[index + 1]]
            if label and label[0] not in "-_" and label[-1] not in "-_":
                ends[index] = ends[index + 1]
                if ends[index] is None and "_" not in label:
                    ends[index] = self._top_level_ends[index + 1]
        return ends

    def _label_start(self, index: int) -> int:
        return self._dots[index - 1] + 1 if index else self.start

    def _find_start(self, low: int, dot: int) -> int | None:
        # At the start of a text, twitter-text tries the second character before the first.
        match = (low == 0 and _DOMAIN_START.match(self._text, 1, dot)) or _DOMAIN_START.search(
            self._text, low, dot
        )
        return match.start() if match else None


def _find_latin_domains(text: str, start: int, end: int) -> Iterator[Span]:
    """Yields the domains in the range whose labels are Latin letters, digits and hyphens."""
    while labels := _LATIN_LABELS.search(text, start, end):
        start = labels.end()
        for dot in range(labels.end() - 1, labels.start(), -1):
            if text[dot] == "." and (top_level_end := _match_top_level(text, dot + 1)):
                yield labels.start(), top_level_end
                start = top_level_end
                break


def _match_top_level(text: str, start: int) -> int | None:
    """Returns the end of the longest top-level domain that starts here."""
    latin_names, non_ascii_pattern = _read_top_levels()
    latin_match = _LATIN_TOP_LEVEL.match(text, start)
    if latin_match and latin_match[0].translate(_LIKE_ASCII).lower() in latin_names:
        return latin_match.end()
    non_ascii_match = non_ascii_pattern.match(text, start)
    return non_ascii_match.end() if non_ascii_match else None


@cache
def _read_top_levels() -> tuple[frozenset[str], re.Pattern[str]]:
    """Returns the ASCII top-level domains in lower case, and a pattern for all others."""
    names = Path(__file__).with_name("top_level_domains.txt").read_text("utf-8").split()
    non_ascii_names = sorted((name for name in names if not name.isascii()), key=len, reverse=True)
    return frozenset(filter(str.isascii, names)), re.compile(
        rf"(?:{'|'.join(non_ascii_names)}){_NOT_CONTINUED}|xn--[-0-9a-z]+", re.IGNORECASE
    )
