"""Recognizes a mail server's response that says that the site has sent too many mails.

No status code has this meaning, so the words decide. In doubt the quota is the site's, because the
mail then waits instead of being dropped.
"""

import re

from common.errors import Unavailable

# Host names and URLs may contain any word.
_NAME_PATTERN = re.compile(r"https?://\S+|[\w@-]+(\.[\w-]+)*\.[a-z]{2,}\b(?![.:]\w)")
_LIMIT_PATTERN = re.compile(
    r"quota|\b(rate|limit(s|ed|ing)?)\b|ratelimit|throttl|\bcredits?\b(?! card)"
    r"|too many (e-?mails|mails|messages)|\b(mails|emails|messages) (per|an?) (minute|hour|day)",
    re.IGNORECASE,
)
# These limits concern a single mail, or the mails that one recipient receives.
_OTHER_LIMIT_PATTERN = re.compile(
    r"\b5\.(2\.3|3\.4|2\.12[12])\b|\b(size|length|hops?|too (big|large))\b"
    r"|\breceiv(e|ing) (mail|limit|rate|too)",
    re.IGNORECASE,
)
_SENDING_LIMIT_PATTERN = re.compile(
    r"(send(ing|er|er's)?|submission|outgoing|outbound|relay|hourly|daily|monthly)"
    r" ?(\w+ ){0,2}(rate|quota|limit)",
    re.IGNORECASE,
)
# RFC 5321 gives the code 552 to a full mailbox.
_FULL_MAILBOX_PATTERN = re.compile(
    r"^552|\b5\.2\.2\b|over ?quota|\b(mailbox|inbox|disk|storage)\b.{0,30}\b(full|quota|limit)"
    r"|quota.{0,30}\b(mailbox|inbox)|\brecipient('s)? (\w+ ){0,2}quota",
    re.IGNORECASE,
)


class QuotaExceeded(Unavailable):
    """The mail provider takes no more of the site's mails for now."""


def is_quota_exceeded(response: str) -> bool:
    """Returns whether a permanent refusal speaks of the sender's rate, quota, limit or credit."""
    text = _NAME_PATTERN.sub("", response)
    if not response.startswith("5") or _OTHER_LIMIT_PATTERN.search(text):
        return False
    if _SENDING_LIMIT_PATTERN.search(text):
        return True
    return bool(_LIMIT_PATTERN.search(text)) and not is_mailbox_full(response)


def is_mailbox_full(response: str) -> bool:
    return bool(_FULL_MAILBOX_PATTERN.search(response)) and "sender" not in response.lower()
