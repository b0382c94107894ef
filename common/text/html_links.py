"""Writes the links of foreign HTML as text, for `html_text`."""

import re
from collections.abc import Collection, Mapping
from urllib.parse import unquote

from common.text.links import CONTINUATION

# Marks the end of a URL until the text after it is known. The HTML itself must not contain it.
URL_END = "\x00"
_JOINED_END_PATTERN = re.compile(f"{URL_END}(?={CONTINUATION})", re.IGNORECASE)
_JOINING_PATTERN = re.compile("[A-Za-z0-9@$#]")  # a URL after these characters is no link
_URL_PREFIX_PATTERN = re.compile(r"(?:https?://)?(?:www\.)?")
_MAX_NAME_LENGTH = 320  # limited because every link to a mentioned account repeats its name


class LinkFormatter:
    """`html_text.as_text` explains the arguments."""

    def __init__(self, names: Mapping[str, str], hashtags: Collection[str]) -> None:
        self._hashtags = {hashtag.removeprefix("#").lower() for hashtag in hashtags} - {""}
        # A mention links to the account's profile page, whose URL may differ from the URL in
        # `names`. So the handles are also indexed by themselves, and by `username@host`.
        self._names = {
            key.lower(): name if name.count("@") == 2 else ""
            for url, name in names.items()
            if url.startswith(("https://", "http://")) and name.startswith("@")
            for key in (name, f"@{name.split('@')[1]}@{url.split('/')[2]}")
        } | dict(names)

    def format(self, label: str, attributes: Mapping[str, str], *, after: str) -> str:
        """Returns the link's text. `after` is the text before it."""
        url = attributes.get("href", "")
        if not url.startswith(("https://", "http://")):
            return label
        kinds = f"{attributes.get('class', '')} {attributes.get('rel', '')}".lower().split()
        if label.startswith("#") and self._is_hashtag(label, url, kinds):
            return label
        if label.startswith("@") and (handle := self._find_handle(label, url, kinds)):
            return handle
        if _looks_like(label, url):
            return f"{' ' if _JOINING_PATTERN.match(after[-1:]) else ''}{url}{URL_END}"
        # A closing parenthesis ends a path, but not a query.
        return f"{label} ({url}){URL_END if '?' in url else ''}"

    def _is_hashtag(self, label: str, url: str, kinds: Collection[str]) -> bool:
        is_tagged = label[1:].lower() in self._hashtags or url.lower() in self._hashtags
        return is_tagged or any(kind in kinds for kind in ("hashtag", "tag", "mention"))

    def _find_handle(self, label: str, url: str, kinds: Collection[str]) -> str | None:
        on_web_host = label if "@" in label[1:] else f"{label}@{url.split('/')[2]}"
        name = self._names.get(url) or self._names.get(on_web_host.lower())
        if name is None and url not in self._names and "mention" not in kinds:
            return None
        return name if name and len(name) <= _MAX_NAME_LENGTH else on_web_host


def separate_urls(text: str) -> str:
    """Removes each `URL_END`, and leaves a space where the next text would join the URL."""
    return _JOINED_END_PATTERN.sub(" ", text).replace(URL_END, "")


def _looks_like(label: str, url: str) -> bool:
    """Returns whether the label is empty, or the URL's beginning. Only `…` may cut its host."""
    label, url = _strip_prefix(label.strip()), _strip_prefix(url)
    beginning = label.removesuffix("…").removesuffix("...")
    host = re.split("[/?#]", url, maxsplit=1)[0]
    has_host = beginning.startswith(host) or beginning != label
    return not label or (has_host and url.startswith(beginning.removesuffix("/")))


def _strip_prefix(url: str) -> str:
    return _URL_PREFIX_PATTERN.sub("", unquote(url).lower(), count=1)
