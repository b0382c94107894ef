"""Records which tweets need which link preview: see `grpc_services.domain.link_previews`.

A *use* is a `LinkUse` row, which connects a tweet to a preview. Code that changes uses locks their
preview. So a new use either sees the finished preview, or is seen by the worker that finishes it.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import batched
from urllib.parse import urlsplit

from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from common.database.transactions import atomic
from common.errors import TooMany
from common.observability.metrics import LINK_FETCHES, ROWS_PRUNED
from grpc_services.clients import enforcement
from grpc_services.clients.links import Links, get_links
from grpc_services.domain import link_previews
from grpc_services.domain.link_previews import key_of
from media.models import NO_OWNER, LinkPreview, LinkUse, Media
from media.selectors import build_previews
from media.services.bans import without_banned
from media.services.changes import BATCH_SIZE, remove
from media.services.link_images import apply_suspensions, lock_previews, update_image_visibility
from messaging import periodic
from messaging.events import LinkChanged, LinkPreviewed
from messaging.outbox import publish
from messaging.watches import Now

PREVIEW_TTL = timedelta(weeks=1)
FAILURE_TTL = timedelta(hours=1)
MAX_FETCHES_PER_HOUR = 60  # per user
_RETRY_SECONDS = 600


class Waiting:
    """The page has not been fetched yet."""


def refresh_links(tweet_ids: Collection[int]) -> None:
    """Brings the tweets' uses in line with their current links.

    It checks again after writing, because it may have overwritten another worker's newer state.

    It also publishes the previews of unchanged links: a tweet loses its copy in an edit, and the
    next edit may restore the link before this runs.
    """
    written_links = None
    while (links := get_links(tweet_ids)) != written_links:
        uses = LinkUse.objects.select_related("preview").in_bulk(tweet_ids)
        current_uses = {
            id: use
            for id, use in uses.items()
            if id in links and links[id].urls[: len(use.tried_urls)] == use.tried_urls
        }
        kept_ids = {
            id
            for id, use in current_uses.items()
            if use.tried_urls == links[id].urls or not _has_failed(use.preview)
        }
        release_links(uses.keys() - kept_ids)
        added_ids = sorted(links.keys() - kept_ids) if settings.LINK_PREVIEWS else []
        for id in added_ids:
            _add_use(
                id,
                links[id],
                num_tried=len(current_uses[id].tried_urls) if id in current_uses else 0,
            )
        apply_suspensions({links[id].user_id for id in added_ids})
        if kept_ids:
            with atomic("media"):
                _publish(list(LinkUse.objects.filter(id__in=kept_ids).select_related("preview")))
        written_links = links


def release_links(tweet_ids: Collection[int]) -> None:
    uses = LinkUse.objects.filter(id__in=tweet_ids)
    if preview_ids := list(uses.values_list("preview_id", flat=True)):
        with atomic("media"):
            ids = lock_previews(preview_ids)
            uses.filter(preview_id__in=ids).delete()
            previews = LinkPreview.objects.filter(id__in=ids)
            previews.update(released_at=timezone.now())
            _withdraw(previews.filter(uses=None))
            update_image_visibility(ids)


def _withdraw(unused_previews: QuerySet[LinkPreview]) -> None:
    """Cancels waiting fetches and removes images. The rows are kept for the hourly rate limit."""
    rows = list(
        unused_previews.exclude(due_at=None, picture_id=None).values_list("id", "picture_id")
    )
    remove(Media.objects.filter(id__in=[image_id for _, image_id in rows if image_id]))
    LinkPreview.objects.filter(id__in=[id for id, _ in rows]).update(
        key=None, due_at=None, picture_id=None
    )


def evict_images(image_ids: Collection[int]) -> None:
    """Removes the images from their previews. One that a member's tweet shows becomes local."""
    if not image_ids:
        return
    previews = LinkPreview.objects.filter(picture_id__in=image_ids)
    uses = LinkUse.objects.filter(preview__in=previews)
    remote_ids = enforcement.find_remote_ids(
        [id for id in uses.values_list("user_id", flat=True).distinct() if id]
    )
    with atomic("media"):
        ids = lock_previews(list(previews.values_list("id", flat=True)))
        local_uses = uses.exclude(user_id__in=remote_ids)
        kept_ids = {id for id in local_uses.values_list("preview__picture_id", flat=True) if id}
        Media.objects.filter(id__in=kept_ids).update(is_remote=False)
        previews.exclude(picture_id__in=kept_ids).update(key=None, picture_id=None)
        remove(Media.objects.filter(id__in=image_ids, is_remote=True))
        _publish(list(LinkUse.objects.filter(preview_id__in=ids).select_related("preview")))


def forget_users(user_ids: Collection[int]) -> None:
    """Anonymizes the previews that these users requested. Other users' tweets may show them."""
    LinkPreview.objects.filter(user_id__in=user_ids).update(user_id=NO_OWNER)


def withdraw_unposted(user_ids: Collection[int]) -> None:
    """Withdraws the previews that these users asked for and that no tweet has."""
    recent_previews = LinkPreview.objects.filter(
        user_id__in=user_ids, asked_at__gt=timezone.now() - 2 * PREVIEW_TTL, uses=None
    )
    for batch in batched(list(recent_previews.values_list("id", flat=True)), BATCH_SIZE):
        with atomic("media"):
            _withdraw(LinkPreview.objects.filter(id__in=lock_previews(batch), uses=None))


def request_preview(content: str, *, user_id: int) -> link_previews.LinkPreview | Waiting | None:
    """Returns the preview that a tweet with this content would get. Queues a fetch if needed."""
    urls = link_previews.list_links(content) if settings.LINK_PREVIEWS else ()
    for url in without_banned(urls):
        with atomic("media"):
            preview = _lock_or_queue(url, user_id)
        if preview is None:
            problem = _(
                "you have requested %(limit)s link previews within an hour; try again later"
            )
            raise TooMany(problem % {"limit": MAX_FETCHES_PER_HOUR}, retry_after=_RETRY_SECONDS)
        if preview.due_at:
            return Waiting()
        if copy := build_previews([LinkUse(id=0, url=url, preview=preview)]).get(0):
            is_hidden = Media.objects.filter(id=copy.image_id or 0, is_hidden=True).exists()
            return replace(copy, image_url=None, width=0, height=0) if is_hidden else copy
    return None


def _add_use(tweet_id: int, links: Links, *, num_tried: int) -> None:
    """Creates the tweet's use for its first link that has not failed, or else for its last link."""
    urls = without_banned(links.urls[num_tried:])
    for url in urls:
        with atomic("media"):
            preview = _lock_or_queue(url, links.user_id)
            if preview is None:
                return
            if _has_failed(preview) and url != urls[-1]:
                continue
            skipped_urls = "\n".join(links.urls[: links.urls.index(url)])
            use = LinkUse(
                id=tweet_id, url=url, preview=preview, skipped=skipped_urls, user_id=links.user_id
            )
            LinkUse.objects.bulk_create([use], ignore_conflicts=True)
            update_image_visibility([preview.id])
            _publish([use])
            return


def _lock_or_queue(link: str, user_id: int) -> LinkPreview | None:
    """Locks and returns the link's preview. Queues a fetch if it is missing or stale.

    Returns None if that fetch would exceed the user's hourly limit.
    """
    url, now = link.partition("#")[0], timezone.now()
    rows = LinkPreview.objects.filter(key=key_of(url))
    preview = rows.select_for_update().first()
    if preview and not _is_stale(preview, now) and not _leads_to_ban(preview, url):
        return preview
    if _has_reached_limit(user_id, now):
        LINK_FETCHES.labels("limited").inc()
        return None
    if preview:
        rows.filter(id=preview.id).update(key=None)
    preview, _ = rows.select_for_update().get_or_create(
        key=key_of(url),
        defaults={
            "url": url,
            "origin": urlsplit(url).netloc.lower(),
            "user_id": user_id,
            "asked_at": now,
            "due_at": now,
        },
    )
    return preview


def _has_failed(preview: LinkPreview) -> bool:
    return preview.due_at is None and not preview.title


def _is_stale(preview: LinkPreview, now: datetime) -> bool:
    ttl = PREVIEW_TTL if preview.title else FAILURE_TTL
    return preview.due_at is None and preview.asked_at < now - ttl


def _leads_to_ban(preview: LinkPreview, url: str) -> bool:
    """Returns whether the link redirected to a URL that is now banned. A new fetch stops there."""
    return bool(preview.title) and preview.url != url and not without_banned([preview.url])


def _has_reached_limit(user_id: int, now: datetime) -> bool:
    recent_previews = LinkPreview.objects.filter(
        user_id=user_id, asked_at__gt=now - timedelta(hours=1)
    )
    return recent_previews[:MAX_FETCHES_PER_HOUR].count() >= MAX_FETCHES_PER_HOUR


def finish(preview: LinkPreview) -> None:
    """Stores the result of a leased preview, unless another worker took over.

    Its image is an unused upload until then, so it is pruned if the result is never stored.
    """
    leased_row = LinkPreview.objects.filter(
        id=preview.id, attempts=preview.attempts, due_at__isnull=False
    )
    names = ("url", "host", "title", "description", "picture_id")
    result = {name: getattr(preview, name) for name in names}
    with atomic("media"):
        if leased_row.update(**result, due_at=None, released_at=timezone.now()):
            Media.objects.filter(id=preview.picture_id or 0).update(unused_since=None)
            update_image_visibility([preview.id])
            uses = list(LinkUse.objects.filter(preview=preview).select_related("preview"))
            _publish(uses)
            if not preview.title:  # the fetch failed, so let the tweets try their next links
                now = timezone.now()
                publish(*(LinkChanged(tweet_id=use.id, at=now) for use in uses), service="media")


def _publish(uses: Collection[LinkUse]) -> None:
    events = (
        LinkPreviewed(tweet_id=id, preview=link_previews.dump(copy), at=timezone.now())
        for id, copy in build_previews(uses).items()
    )
    publish(*events, service="media")


def _prune_candidates(now: datetime | Now) -> QuerySet[LinkPreview]:
    return LinkPreview.objects.filter(released_at__lt=now - PREVIEW_TTL).order_by("released_at")


@periodic.when(_prune_candidates)
def prune_previews() -> None:
    """Deletes a batch of the previews that no tweet has used for a week."""
    now = timezone.now()
    ids = list(_prune_candidates(now).values_list("id", flat=True)[:BATCH_SIZE])
    if not ids:
        return
    with atomic("media"):
        lock_previews(ids)
        candidates = LinkPreview.objects.filter(id__in=ids)
        unused_previews = candidates.filter(uses=None)
        image_ids = unused_previews.values_list("picture_id", flat=True)
        remove(Media.objects.filter(id__in=[id for id in image_ids if id is not None]))
        ROWS_PRUNED.labels("link_previews").inc(unused_previews.delete()[0])
        candidates.filter(released_at__lt=now - PREVIEW_TTL).update(released_at=None)
