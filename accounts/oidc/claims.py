"""Reduces the provider's claims to the few facts that the site uses."""

import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from django.conf import settings

from accounts.oidc.provider import read_list
from accounts.usernames import MAX_LENGTH, is_reserved, is_username
from common.email_domains import with_ascii_domain
from common.text.folding import fold

_MAX_TEXT_LENGTH = 254


class Claims(NamedTuple):
    """Describes a person at the provider. Only the issuer and the subject identify them."""

    issuer: str
    subject: str
    username: str = ""  # a proposal for a new account
    email: str = ""
    is_email_verified: bool = False
    is_member: bool = False  # matches OIDC_MEMBERS
    is_moderator: bool = False  # matches OIDC_MODERATORS
    group_claims: Sequence[str] = ()  # the claims of groups that the person has

    def verifies(self, email: str) -> bool:
        return (
            self.is_email_verified and self.email.isascii() and self.email.lower() == email.lower()
        )


def read_claims(fields: Mapping[str, Any], group_claims: Iterable[str] = ()) -> Claims:
    email = with_ascii_domain(_read_text(fields, "email"))
    return Claims(
        issuer=settings.OIDC_ISSUER,
        subject=fields["sub"],
        username=_to_username(_read_text(fields, "preferred_username")) or _to_username(email),
        email=email,
        is_email_verified=fields.get("email_verified") is True,
        is_member=settings.OIDC_MEMBERS == ["*"] or _matches(fields, settings.OIDC_MEMBERS),
        is_moderator=_matches(fields, settings.OIDC_MODERATORS),
        group_claims=tuple(claim for claim in group_claims if _matches(fields, [claim])),
    )


def describe_membership(fields: Mapping[str, Any]) -> str:
    """Returns the claims that OIDC_MEMBERS names, so that the log can explain a refusal."""
    names = sorted({pair.partition("=")[0] for pair in settings.OIDC_MEMBERS})
    return ", ".join(
        f"{name} is {fields[name]!r:.300}" if name in fields else f"{name} is missing"
        for name in names
    )


def _matches(fields: Mapping[str, Any], pairs: Iterable[str]) -> bool:
    conditions = (pair.split("=", 1) for pair in pairs)
    return any(value in read_list(fields, name) for name, value in conditions)


def _read_text(fields: Mapping[str, Any], name: str) -> str:
    value = fields.get(name)
    if isinstance(value, str) and value.isprintable() and len(value) <= _MAX_TEXT_LENGTH:
        return value.strip()
    return ""


def _to_username(text: str) -> str:
    """Turns "José Silva@example.com" into "Jose_Silva". Returns "" if no valid name remains."""
    decomposed = unicodedata.normalize("NFKD", text.partition("@")[0])
    letters = "".join(
        fold(letter).capitalize() if letter.isupper() else fold(letter) for letter in decomposed
    )
    words = re.sub(r"[^\w .-]", "", letters, flags=re.ASCII).split()
    name = "_".join(words)[:MAX_LENGTH].strip(".-")
    return name if is_username(name) and not is_reserved(name) else ""
