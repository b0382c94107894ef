"""The worker's periodic job that sends pushes."""

from functools import cache
from typing import TYPE_CHECKING

from messaging import periodic
from notifications.models import Push

if TYPE_CHECKING:
    from notifications.services.push_sender import Sender


@periodic.high_frequency
@periodic.when(lambda now: Push.objects.filter(due_at__lte=now).order_by("due_at"))
def send_pushes() -> bool:
    """Sends the due pushes. Returns whether requests are still in progress."""
    if not Push.objects.exists():  # a push keeps its row until it has a result
        return False
    _sender().run()
    return not _sender().is_idle


@cache
def _sender() -> Sender:
    """Returns the process's sender.

    The imports are lazy, because loading aiohttp would slow the start of sites without
    subscriptions.
    """
    from common.outgoing.client import Client
    from notifications.services.push_sender import Sender

    return Sender(Client())
