"""Keeps a members-only site closed if a process loses the variable `MEMBERS_ONLY`.

The first process with the variable stores a mark in the database. A process that finds the mark and
lacks the variable does not start. If the database is down at the start, the process runs no
operation until it has read the mark.
"""

import logging
from contextlib import suppress

from django.conf import settings
from django.core.management.base import CommandError
from django.db import connections
from django.utils.module_loading import import_string
from django.utils.translation import gettext as _

from common.errors import OUTAGES, NotFound, Unavailable

log = logging.getLogger(__name__)

_is_mark_checked = False


def check_mark_at_start() -> None:
    """Raises `CommandError` if this process must not serve. An outage postpones the check."""
    with suppress(*OUTAGES):
        _check_mark()
    connections.close_all()


def require_checked_mark() -> None:
    """Raises `Unavailable` if this process must not serve. After one success it does no I/O."""
    if _is_mark_checked:
        return
    try:
        _check_mark()
    except CommandError as error:
        log.error("%s", error)
        raise Unavailable.of_backend(
            "the site is not configured correctly; its log says why"
        ) from None


def _check_mark() -> None:
    global _is_mark_checked
    import_string(settings.MEMBERS_ONLY_MARK_CHECK)()
    _is_mark_checked = True


def require_members_only() -> None:
    """Raises `NotFound` on a public site, which lacks the features for a club."""
    if not settings.MEMBERS_ONLY:
        raise NotFound(_("only a members-only site has this"))
