"""Fills in the texts of mails, and makes their links."""

from collections.abc import Mapping
from contextlib import AbstractContextManager
from datetime import timedelta

from django.conf import settings
from django.core import signing
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import override

from accounts.mail.access_texts import ACCESS_TEXTS
from accounts.mail.activity_texts import ACTIVITY_TEXTS
from accounts.mail.delivery import Outcome, deliver
from accounts.mail.factor_texts import FACTOR_TEXTS
from accounts.mail.membership_texts import MEMBERSHIP_TEXTS
from accounts.selectors.preferences import find_page_languages
from accounts.selectors.site_profile import find_site_name
from common.errors import Invalid
from common.languages import offered_or_default
from common.tokens.fingerprints import fingerprint_of

# The purposes of mailed links. Each is the salt of its signature, so a link serves only one.
CONFIRMING = "accounts.mails"  # such a link also releases an unconfirmed address
LINKING = "accounts.linking"
_RECLAIMING = "accounts.reclaiming"  # such a link expires with its row
LINK_LIFETIMES = {CONFIRMING: timedelta(days=3), LINKING: timedelta(hours=1)}

# The subject and the paragraphs of each kind of mail. Anybody can have mail sent to any address, so
# the username is the only user-supplied text in them. Only the mails with posts have more.
TEXTS: Mapping[str, tuple[str | Promise, ...]] = {
    **ACCESS_TEXTS,
    **ACTIVITY_TEXTS,
    **FACTOR_TEXTS,
    **MEMBERSHIP_TEXTS,
}


def can_send() -> bool:
    return bool(settings.DEFAULT_FROM_EMAIL)


def in_language_of(user_id: int | None, *, fallback: str = "") -> AbstractContextManager[None]:
    """Activates the language that the recipient has chosen, or else the site's default."""
    languages = find_page_languages([user_id]) if user_id else {}
    return override(offered_or_default(languages.get(user_id or 0, fallback)))


def get_site_name() -> str:
    return find_site_name() or str(settings.SITE_NAME)


def send(kind: str, *, email: str, username: str, **values: str) -> Outcome:
    """Sends a mail in the active language. `values` fill the other placeholders of its text."""
    values |= {"site": get_site_name(), "url": settings.SITE_URL, "username": username}
    values["admin_url"] = f"{settings.SITE_URL}/{settings.ADMIN_PATH}"
    subject, *paragraphs = (str(text) % values for text in TEXTS[kind])
    return deliver(
        subject,
        "\n\n".join(paragraphs) + "\n",
        email=email,
        username=username,
        unsubscribe_url=values.get("unsubscribe_url", ""),
    )


def make_link(user_id: int, email: str, purpose: str = CONFIRMING) -> str:
    """Returns a token that proves access to the mailbox. It gives no access to the account."""
    return signing.dumps([user_id, fingerprint(email)], salt=purpose)


def read_link(link: str, purpose: str = CONFIRMING) -> tuple[int, str]:
    """Returns the user's id, and the fingerprint of the address. Raises `Invalid`."""
    try:
        user_id, email_fingerprint = signing.loads(
            link, salt=purpose, max_age=LINK_LIFETIMES[purpose]
        )
    except signing.BadSignature:
        raise outdated_link_error() from None
    return user_id, email_fingerprint


def make_reclaim_link(former_email_id: int) -> str:
    return signing.dumps(former_email_id, salt=_RECLAIMING)


def read_reclaim_link(link: str) -> int:
    """Returns the id of a `FormerEmail`. Raises `Invalid`."""
    try:
        return int(signing.loads(link, salt=_RECLAIMING))
    except signing.BadSignature:
        raise outdated_link_error() from None


def fingerprint(email: str) -> str:
    return fingerprint_of(email, salt=CONFIRMING)


def outdated_link_error() -> Invalid:
    return Invalid.of_field("link", _("has expired or was used; ask for a new one"))
