"""The worker's periodic job that sends pushes."""

from functools import cache
from typing import TYPE_CHECKING

from messaging import periodic
from notifications.models import Push

if TYPE_CHECKING:
    from notifications.services.push_sender import Sender


@periodic.high_frequency
@periodic.when(lambda now: Push.objects.order_by("due_at"))
def send_pushes() -> None:
    """Runs the sender unless the table is empty. A push keeps its row until it has a result."""
    if Push.objects.exists():
        _sender().run()


@cache
def _sender() -> "Sender":
    """Returns the process's sender.

    The imports are lazy, because loading aiohttp would slow the start of sites without
    subscriptions.
    """
    from common.outgoing.client import Client
    from notifications.services.push_sender import Sender

    return Sender(Client())
