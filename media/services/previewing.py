"""The worker's periodic job that fetches the pages of link previews."""

from functools import cache
from typing import TYPE_CHECKING

from media.models import LinkPreview
from messaging import periodic

if TYPE_CHECKING:
    from media.services.link_fetcher import Fetcher


@periodic.high_frequency
@periodic.when(lambda now: LinkPreview.objects.filter(due_at__lte=now).order_by("due_at"))
def fetch_previews() -> bool:
    """Fetches the due previews. Returns whether downloads are still in progress."""
    if not LinkPreview.objects.filter(due_at__isnull=False).exists():
        return False
    _fetcher().run()
    return not _fetcher().is_idle


@cache
def _fetcher() -> Fetcher:
    """Returns this process's fetcher. It is imported late, because aiohttp is slow to import."""
    from common.outgoing.client import Client
    from media.services.link_fetcher import Fetcher

    return Fetcher(Client())
