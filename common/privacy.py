"""Refuses new blocks, locked accounts and restricted tweets while `PRIVACY` is off.

No upgrade needs the variable any more. It keeps working because it is released.
"""

from django.conf import settings

from common.errors import Unavailable


def require_privacy_enabled() -> None:
    if not settings.PRIVACY:
        raise Unavailable("the system is being upgraded: try again later")
