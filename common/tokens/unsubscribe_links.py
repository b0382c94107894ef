"""The links that each stop one kind of mail. They never expire, and do no more."""

from django.conf import settings
from django.core import signing
from django.utils.translation import gettext as _

from common.errors import Invalid

UNREAD, BROADCASTS, DIGEST = "", "broadcasts", "digest"


def make_unsubscribe_url(user_id: int, kind: str = UNREAD) -> str:
    query = f"from={kind}&" if kind else ""
    return f"{settings.SITE_URL}/unsubscribe?{query}link={_signer(kind).sign(str(user_id))}"


def read_unsubscribe_link(link: str, kind: str = UNREAD) -> int:
    """Returns the user's id. Raises `Invalid`."""
    try:
        return int(_signer(kind).unsign(link))
    except signing.BadSignature:
        raise Invalid.of_field(
            "link", _("is not valid; turn the e-mails off in the settings")
        ) from None


def _signer(kind: str) -> signing.Signer:
    return signing.Signer(salt=f"unsubscribe{kind}")
