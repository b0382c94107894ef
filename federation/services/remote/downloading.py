"""Fetches the images of remote posts: see `grpc_services.clients.remote_images`."""

from datetime import timedelta

from django.utils import timezone

from common.ids import created_at
from common.limits.media import MAX_IMAGE_BYTES
from federation.errors import REFUSALS, Dropped, Postponed
from federation.models import Actor, Download, Job
from federation.selectors import policies
from federation.services.fetching import Fetcher, Task
from federation.services.remote import emojis
from federation.services.runner import Work
from grpc_services.clients import accounts, remote_images
from grpc_services.clients.remote_images import UploadResult, WantedImage

# An animation is checked this often at first. Afterwards the usual retries apply.
_POLL_INTERVAL = timedelta(seconds=3)
_POLL_DURATION = timedelta(minutes=1)


def download(row: Download, fetcher: Fetcher) -> Task[None]:
    """Tries each missing image, so that one that has to wait does not hold up the others."""
    if row.emoji_urls:
        _require_permitted(row.actor)
        yield from emojis.download(row, fetcher)
        return
    waiting_states = set()
    for wanted_image in remote_images.list_wanted(row.tweet_id):
        _require_permitted(row.actor)
        try:
            result = yield from _fetch(wanted_image, row.actor, fetcher)
        except Postponed:
            result = UploadResult("busy")
        except (Dropped, *REFUSALS):
            result = UploadResult("failed")
        if result.state in ("busy", "processing"):
            waiting_states.add(result.state)
        else:
            _require_permitted(row.actor)  # a new rule has missed an upload that came after it
            remote_images.attach(wanted_image, result, tweet_id=row.tweet_id)

    now = timezone.now()
    if not waiting_states:
        row.delete()
    elif waiting_states == {"processing"} and now < created_at(row.id) + _POLL_DURATION:
        Download.objects.filter(id=row.id).update(due_at=now + _POLL_INTERVAL)
    else:
        raise Postponed("an image is not available yet")


def _require_permitted(author: Actor) -> None:
    if not policies.accepts_media(*author.hosts) or accounts.find_hidden([author.id]).user_ids:
        raise Dropped("not_permitted")


def _fetch(wanted_image: WantedImage, author: Actor, fetcher: Fetcher) -> Task[UploadResult]:
    result = remote_images.upload(wanted_image, user_id=author.id)
    if result.state != "unknown":
        return result
    if image := (yield from fetcher.get_image(wanted_image.url, MAX_IMAGE_BYTES)):
        return remote_images.upload(wanted_image, image, user_id=author.id)
    return UploadResult("failed")


# Each lane may hold an image of 20 MB in memory. The last retry comes after about three hours.
WORK = Work(
    job=Job.IMAGE,
    model=Download,
    handle=download,
    max_lanes=6,
    max_retries=10,
    first_pause=timedelta(seconds=10),
)
