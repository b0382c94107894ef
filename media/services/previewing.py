"""The worker's periodic job that fetches the pages of link previews."""

from functools import cache
from typing import TYPE_CHECKING

from django.db.models import QuerySet

from media.models import LinkPreview
from messaging import periodic

if TYPE_CHECKING:
    from media.services.link_fetcher import Fetcher


def _unfinished() -> QuerySet[LinkPreview]:
    return LinkPreview.objects.filter(due_at__isnull=False).order_by("due_at")


@periodic.high_frequency
@periodic.when(lambda now: _unfinished())
def fetch_previews() -> None:
    if _unfinished().exists():
        _fetcher().run()


@cache
def _fetcher() -> "Fetcher":
    """Returns this process's fetcher. It is imported late, because aiohttp is slow to import."""
    from common.outgoing.client import Client
    from media.services.link_fetcher import Fetcher

    return Fetcher(Client())
