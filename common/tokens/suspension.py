"""The token with which a suspended person reads and appeals moderators' decisions.

The accounts service issues it in exchange for the password, and the moderation service verifies it.
It allows nothing else.
"""

from datetime import timedelta

from django.core import signing
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from common.errors import Unauthenticated

# The error message for an attempt to log in to a suspended account.
SUSPENDED_MESSAGE = gettext_noop("this account is suspended")
TOKEN_LIFETIME = timedelta(hours=1)
_SALT = "suspension"


def issue_token(user_id: int) -> str:
    return signing.dumps(user_id, salt=_SALT)


def read_token(token: str) -> int:
    """Returns the user's id. Raises `Unauthenticated`."""
    try:
        return int(signing.loads(token, salt=_SALT, max_age=TOKEN_LIFETIME))
    except signing.BadSignature:
        raise Unauthenticated(_("the token is invalid or has expired; log in again")) from None
