"""The link that stops the mail about unread notifications. It never expires, and does no more."""

from django.conf import settings
from django.core import signing

from common.errors import Invalid

_SALT = "unsubscribe"


def make_unsubscribe_url(user_id: int) -> str:
    return f"{settings.SITE_URL}/unsubscribe?link={signing.Signer(salt=_SALT).sign(str(user_id))}"


def read_unsubscribe_link(link: str) -> int:
    """Returns the user's id. Raises `Invalid`."""
    try:
        return int(signing.Signer(salt=_SALT).unsign(link))
    except signing.BadSignature:
        raise Invalid.of_field(
            "link", "is not valid; turn the e-mails off in the settings"
        ) from None
