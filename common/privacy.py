"""Refuses new blocks, locked accounts and restricted tweets while `PRIVACY` is off."""

from django.conf import settings
from django.utils.translation import gettext as _

from common.errors import TurnedOff


def require_privacy_enabled() -> None:
    if not settings.PRIVACY:
        raise TurnedOff(
            _(
                "the site's operator has turned off blocking, locking an account, "
                "and tweets that are not public"
            )
        )
