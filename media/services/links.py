"""Records which tweets need which link preview: see `grpc_services.link_previews`.

Writers of a preview's uses lock the preview, so a new use either finds the result or gets it from
the worker that stores it.
"""

from collections.abc import Collection
from datetime import datetime, timedelta
from hashlib import sha256
from urllib.parse import urlsplit

from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone

from common.db import atomic
from common.observability.metrics import LINK_FETCHES, ROWS_PRUNED
from grpc_services import link_previews
from grpc_services.clients.links import Link, get_links
from media.models import NOBODY, LinkPreview, LinkUse, Media
from media.selectors import show_previews
from media.services.changes import BATCH, remove
from messaging import periodic
from messaging.events import LinkPreviewed
from messaging.outbox import publish
from messaging.watches import Now

FRESH = timedelta(weeks=1)
FAILURE_FRESH = timedelta(hours=1)
MAX_FETCHES = 60  # that one user's tweets cause in an hour


def refresh_links(tweet_ids: Collection[int]) -> None:
    """Asks again after writing, because another worker may have written a newer answer before.

    Also publishes the previews of unchanged links: a tweet loses its copy in an edit, and the next
    edit may restore the link before this runs.
    """
    written = None
    while (links := get_links(tweet_ids)) != written:
        uses = LinkUse.objects.in_bulk(tweet_ids)
        kept = {id for id, use in uses.items() if id in links and links[id].url == use.url}
        release_links(uses.keys() - kept)
        for id in sorted(links.keys() - kept) if settings.LINK_PREVIEWS else ():
            _add_use(id, links[id])
        if kept:
            with atomic("media"):
                _publish(list(LinkUse.objects.filter(id__in=kept).select_related("preview")))
        written = links


def release_links(tweet_ids: Collection[int]) -> None:
    uses = LinkUse.objects.filter(id__in=tweet_ids)
    if preview_ids := list(uses.values_list("preview_id", flat=True)):
        with atomic("media"):
            locked = LinkPreview.objects.filter(id__in=preview_ids).order_by("id")
            ids = list(locked.select_for_update().values_list("id", flat=True))
            uses.filter(preview_id__in=ids).delete()
            released = LinkPreview.objects.filter(id__in=ids)
            released.update(released_at=timezone.now())
            _withdraw(released.filter(uses=None))


def _withdraw(unused: QuerySet[LinkPreview]) -> None:
    """Cancels waiting fetches, and removes pictures. The rows still count for the hourly limit."""
    rows = list(unused.exclude(due_at=None, picture_id=None).values_list("id", "picture_id"))
    remove(Media.objects.filter(id__in=[picture_id for _, picture_id in rows if picture_id]))
    LinkPreview.objects.filter(id__in=[id for id, _ in rows]).update(
        key=None, due_at=None, picture_id=None
    )


def forget_users(user_ids: Collection[int]) -> None:
    """Other users' tweets may show the previews that these asked for."""
    LinkPreview.objects.filter(user_id__in=user_ids).update(user_id=NOBODY)


def key_of(url: str) -> str:
    return sha256(url.encode()).hexdigest()


def _add_use(tweet_id: int, link: Link) -> None:
    url, now = link.url.partition("#")[0], timezone.now()
    current = LinkPreview.objects.filter(key=key_of(url))
    with atomic("media"):
        preview = current.select_for_update().first()
        if preview is None or _is_stale(preview, now):
            if _has_asked_enough(link.user_id, now):
                LINK_FETCHES.labels("limited").inc()
                return
            if preview:
                current.filter(id=preview.id).update(key=None)
            preview, _ = current.select_for_update().get_or_create(
                key=key_of(url),
                defaults={
                    "url": url,
                    "origin": urlsplit(url).netloc.lower(),
                    "user_id": link.user_id,
                    "asked_at": now,
                    "due_at": now,
                },
            )
        use = LinkUse(id=tweet_id, url=link.url, preview=preview)
        LinkUse.objects.bulk_create([use], ignore_conflicts=True)
        _publish([use])


def _is_stale(preview: LinkPreview, now: datetime) -> bool:
    lasts = FRESH if preview.title else FAILURE_FRESH
    return preview.due_at is None and preview.asked_at < now - lasts


def _has_asked_enough(user_id: int, now: datetime) -> bool:
    recent = LinkPreview.objects.filter(user_id=user_id, asked_at__gt=now - timedelta(hours=1))
    return recent[:MAX_FETCHES].count() >= MAX_FETCHES


def finish(preview: LinkPreview) -> None:
    """Stores the result of a leased preview, unless another worker took over.

    Its picture is an unused upload until then, so it is pruned if the result is never stored.
    """
    own = LinkPreview.objects.filter(id=preview.id, attempts=preview.attempts, due_at__isnull=False)
    names = ("url", "host", "title", "description", "picture_id")
    result = {name: getattr(preview, name) for name in names}
    with atomic("media"):
        if own.update(**result, due_at=None, released_at=timezone.now()):
            Media.objects.filter(id=preview.picture_id or 0).update(unused_since=None)
            _publish(list(LinkUse.objects.filter(preview=preview).select_related("preview")))


def _publish(uses: Collection[LinkUse]) -> None:
    events = (
        LinkPreviewed(tweet_id=id, preview=link_previews.dump(shown), at=timezone.now())
        for id, shown in show_previews(uses).items()
    )
    publish(*events, service="media")


def _to_check(now: datetime | Now) -> QuerySet[LinkPreview]:
    return LinkPreview.objects.filter(released_at__lt=now - FRESH).order_by("released_at")


@periodic.when(_to_check)
def prune_previews() -> None:
    """Deletes a batch of the previews that no tweet has used for a week."""
    now = timezone.now()
    ids = list(_to_check(now).values_list("id", flat=True)[:BATCH])
    if not ids:
        return
    with atomic("media"):
        list(LinkPreview.objects.filter(id__in=ids).order_by("id").select_for_update().only("id"))
        checked = LinkPreview.objects.filter(id__in=ids)
        unused = checked.filter(uses=None)
        remove(
            Media.objects.filter(
                id__in=list(unused.exclude(picture_id=None).values_list("picture_id", flat=True))
            )
        )
        ROWS_PRUNED.labels("link_previews").inc(unused.delete()[0])
        checked.filter(released_at__lt=now - FRESH).update(released_at=None)
