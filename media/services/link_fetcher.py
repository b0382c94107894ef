"""Fetches the pages and the pictures of the waiting link previews, many at once."""

import logging
import time
from collections.abc import Generator
from concurrent.futures import Future, wait
from contextlib import suppress
from datetime import timedelta
from pathlib import Path
from typing import NamedTuple, TypeAlias
from urllib.parse import quote, urljoin, urlsplit

from django.conf import settings
from django.db.models import F
from django.utils import timezone

from common import media_limits, outgoing
from common.errors import Unavailable
from common.ids import new_id
from common.leasing import lease
from common.observability.metrics import LINK_FETCHES
from media import files, processing
from media.models import LINK, NOBODY, LinkPreview, Media, State
from media.services.links import finish
from media.services.storing import in_progress, store

log = logging.getLogger(__name__)

MAX_PAGE_BYTES = 2 * media_limits.MEGABYTE  # the rest is not read
MAX_PICTURE_BYTES = 8 * media_limits.MEGABYTE
MAX_ATTEMPTS = 3  # the last resort against a page that kills its worker
LEASE = timedelta(minutes=2)
MAX_RUNNING = 200
MOST_RUNNING = {"origin": 4, "user_id": 10}
_BATCH = 50
_RUN_SECONDS = 5.0  # after which a busy fetcher returns, so that its process can stop
_WAIT_SECONDS = 0.05  # for downloads, before it looks for new previews
_PAGES = ("text/html", "application/xhtml+xml")
# Some storages name no type for a picture. The decoder tells it from the content.
_PICTURES = ("image/*", "application/octet-stream", "binary/octet-stream")

# The steps of a fetch. They yield each download, and go on when it is done.
_Steps: TypeAlias = Generator[Future[outgoing.Download], None, None]


class _Fetch(NamedTuple):
    preview: LinkPreview
    steps: _Steps


class Fetcher:
    """One thread calls `run` again and again. Downloads go on between the calls."""

    def __init__(self, client: outgoing.Client) -> None:
        self._client = client
        self._fetches: dict[Future[outgoing.Download], _Fetch] = {}

    @property
    def is_idle(self) -> bool:
        return not self._fetches

    def run(self) -> None:
        """Returns when no preview is due and no download has ended.

        A fetch that meets an outage of this site is abandoned, and repeated after its lease.
        """
        until = time.monotonic() + _RUN_SECONDS
        while time.monotonic() < until:
            leased = self._lease()
            for preview in leased:
                self._advance(_Fetch(preview, self._fetch(preview)))
            done = wait(self._fetches, timeout=0 if leased else _WAIT_SECONDS).done
            for future in done:
                self._advance(self._fetches.pop(future))
                if time.monotonic() >= until:
                    return
            if not leased and not done:
                return

    def _lease(self) -> list[LinkPreview]:
        running = [fetch.preview for fetch in self._fetches.values()]
        leased = lease(
            LinkPreview.objects.exclude(id__in=[preview.id for preview in running]),
            service="media",
            limit=min(_BATCH, MAX_RUNNING - len(running)),
            lasts=LEASE,
            running=running,
            most_of=MOST_RUNNING,
        )
        if leased:
            ids = [preview.id for preview in leased]
            LinkPreview.objects.filter(id__in=ids).update(attempts=F("attempts") + 1)
        for preview in leased:
            preview.attempts += 1
        return leased

    def _advance(self, fetch: _Fetch) -> None:
        try:
            future = next(fetch.steps, None)
        except (processing.Busy, Unavailable) as error:
            log.warning("the preview of %s waits: %s", fetch.preview.origin, error)
            return
        if future is not None:
            self._fetches[future] = fetch

    def _fetch(self, preview: LinkPreview) -> _Steps:
        if settings.LINK_PREVIEWS and preview.attempts <= MAX_ATTEMPTS:
            with files.work_folder() as folder:
                yield from self._describe(preview, folder)
        finish(preview)
        LINK_FETCHES.labels("made" if preview.title else "failed").inc()

    def _describe(self, preview: LinkPreview, folder: Path) -> _Steps:
        """Sets the preview's fields. If only the picture fails, the texts stay."""
        file = folder / "download"
        try:
            yield (download := self._download(preview.url, file, _PAGES, MAX_PAGE_BYTES))
            url, charset, _ = download.result()
            page = processing.read_page(file, folder, charset=charset)
            if not page.title:
                return
            preview.host = urlsplit(url).hostname or ""
            preview.title, preview.description = page.title, page.description

            if page.image:
                with suppress(ValueError):  # browsers ignore an invalid base, too
                    url = urljoin(url, page.base)
                picture_url = urljoin(url, page.image)
                yield (download := self._download(picture_url, file, _PICTURES, MAX_PICTURE_BYTES))
                if not download.result().is_cut:
                    preview.picture_id = _store_picture(file, folder)
        except (outgoing.Refused, outgoing.Failed, processing.Refused) as error:
            log.info("the preview of %s is missing or has no picture: %s", preview.origin, error)
        except ValueError:
            log.info("the page at %s names an invalid URL for its picture", preview.origin)
        except (processing.Busy, Unavailable) as error:
            if preview.attempts < MAX_ATTEMPTS:
                raise
            log.warning("the last attempt at the preview of %s failed: %s", preview.origin, error)

    def _download(
        self, url: str, file: Path, types: tuple[str, ...], max_bytes: int
    ) -> Future[outgoing.Download]:
        site = quote(settings.SITE_URL or settings.SITE_NAME, safe=":/ ")
        user_agent = f"Mozilla/5.0 (compatible; Microblog link preview bot; +{site})"
        return self._client.download(
            url, file, types=types, max_bytes=max_bytes, user_agent=user_agent
        )


def _store_picture(source: Path, folder: Path) -> int:
    result = processing.process(source, folder, purpose=LINK)
    assert isinstance(result, processing.Processed)
    picture = Media.objects.create(
        id=new_id(),
        user_id=NOBODY,
        purpose=LINK,
        state=State.PROCESSING,
        unused_since=timezone.now(),
    )
    in_progress(picture).update(**store(picture, result))
    return picture.id
