"""Refuses to create private data that processes of an older version would not hide.

During an upgrade from a version without blocks, locked accounts and restricted tweets, old
processes still show everything. `PRIVACY=false` refuses to create any of these until the old
processes have stopped: see docs/operations/upgrading.md.
"""

from django.conf import settings

from common.errors import Unavailable


def require_privacy_enabled() -> None:
    if not settings.PRIVACY:
        raise Unavailable("the system is being upgraded: try again later")
