"""Fetches the pages and the images of the waiting link previews, many at once."""

import logging
import time
from concurrent.futures import Future, wait
from datetime import timedelta
from pathlib import Path
from typing import NamedTuple

from django.conf import settings
from django.db.models import F, TextField, Value
from django.db.models.functions import Cast, Concat

from common.database.leasing import lease
from common.errors import Unavailable
from common.observability.metrics import LINK_FETCHES
from common.outgoing import client as outgoing
from media import files, processing
from media.models import LinkPreview
from media.services.link_reading import LinkReader, Steps
from media.services.links import finish

log = logging.getLogger(__name__)

MAX_ATTEMPTS = 3  # in case a page keeps crashing its worker
LEASE_DURATION = timedelta(minutes=2)
MAX_RUNNING = 200
# Limits the fetches that run at once per origin, per user, and per user and origin. The last limit
# keeps one user from delaying other users' links to the same origin.
CONCURRENCY_LIMIT_BY_FIELD = {"origin": 4, "user_id": 10, "user_at_origin": 1}
_USER_AT_ORIGIN = Concat(
    Cast("user_id", TextField()), Value(" "), "origin", output_field=TextField()
)
_BATCH_SIZE = 50
_RUN_SECONDS = 5.0  # a busy fetcher returns after this time, so that its process can stop
_WAIT_SECONDS = 0.05  # how long `run` waits for downloads before it looks for new previews


class _Fetch(NamedTuple):
    preview: LinkPreview
    steps: Steps[None]


class Fetcher:
    """Runs the fetches. One thread calls `run` repeatedly; downloads continue between calls."""

    def __init__(self, client: outgoing.Client) -> None:
        self._client = client
        self._fetches: dict[Future[outgoing.Download], _Fetch] = {}

    @property
    def is_idle(self) -> bool:
        return not self._fetches

    def run(self) -> None:
        """Starts due fetches and handles finished downloads, until there are none or time is up.

        If one of our own backends is down, a fetch is abandoned, and retried when its lease
        expires.
        """
        deadline = time.monotonic() + _RUN_SECONDS
        while time.monotonic() < deadline:
            leased_previews = self._lease()
            for preview in leased_previews:
                self._run_next_step(_Fetch(preview, self._fetch(preview)))
            done_futures = wait(self._fetches, timeout=0 if leased_previews else _WAIT_SECONDS).done
            for future in done_futures:
                self._run_next_step(self._fetches.pop(future))
                if time.monotonic() >= deadline:
                    return
            if not leased_previews and not done_futures:
                return

    def _lease(self) -> list[LinkPreview]:
        running_previews = [fetch.preview for fetch in self._fetches.values()]
        waiting_previews = LinkPreview.objects.exclude(
            id__in=[preview.id for preview in running_previews]
        )
        leased_previews = lease(
            waiting_previews.annotate(user_at_origin=_USER_AT_ORIGIN),
            service="media",
            limit=min(_BATCH_SIZE, MAX_RUNNING - len(running_previews)),
            duration=LEASE_DURATION,
            running=running_previews,
            max_per_value=CONCURRENCY_LIMIT_BY_FIELD,
        )
        if leased_previews:
            ids = [preview.id for preview in leased_previews]
            LinkPreview.objects.filter(id__in=ids).update(attempts=F("attempts") + 1)
        for preview in leased_previews:
            preview.attempts += 1
        return leased_previews

    def _run_next_step(self, fetch: _Fetch) -> None:
        try:
            future = next(fetch.steps, None)
        except (processing.Busy, Unavailable) as error:
            log.warning("the preview of %s waits: %s", fetch.preview.origin, error)
            return
        if future is not None:
            self._fetches[future] = fetch

    def _fetch(self, preview: LinkPreview) -> Steps[None]:
        if settings.LINK_PREVIEWS and preview.attempts <= MAX_ATTEMPTS:
            with files.work_folder() as folder:
                yield from self._fill_preview(preview, folder)
        finish(preview)
        LINK_FETCHES.labels("made" if preview.title else "failed").inc()

    def _fill_preview(self, preview: LinkPreview, folder: Path) -> Steps[None]:
        try:
            yield from LinkReader(self._client, preview, folder).fill_preview()
        except (processing.Busy, Unavailable) as error:
            if preview.attempts < MAX_ATTEMPTS:
                raise
            log.warning("the last attempt at the preview of %s failed: %s", preview.origin, error)
