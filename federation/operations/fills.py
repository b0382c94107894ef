"""The operations by which gateways have a remote profile or thread completed."""

from contextlib import suppress
from datetime import timedelta
from typing import TypedDict

from django.utils import timezone

from common.errors import ServiceError
from common.http.throttling import count_owner
from common.ids import require_id
from federation import permissions
from federation.models import Actor, Fill
from federation.selectors import policies
from federation.serializers import FillBody, FillQuery
from federation.services import site
from federation.services.remote import fill_queue
from grpc_services.clients import tweets
from hydration.shapes import Json
from operations.declaring import SignedIn, operation

# A page stops waiting after this time. The fill itself ends within a minute of its start.
_MAX_WAIT = timedelta(minutes=2)


class FillState(TypedDict):
    is_running: bool
    has_news: bool


@operation("POST", internal=True, scope="read", is_counted=False, body=FillBody, returns=FillState)
def start_fill(caller: SignedIn, subject_id: str, is_post: bool) -> Json:
    """Queues a fill of the person or the post, if one is due. Beyond a limit, it does nothing."""
    id = require_id(subject_id, "subject")
    row = fill_queue.find_recent(id)
    if row is None and (author := _find_author(id, is_post, viewer_id=caller.viewer_id)):
        verdict = count_owner("fill", str(caller.viewer_id))
        if not (verdict and verdict.wait):
            fill_queue.queue(id, host=author.host, is_post=is_post)
            row = fill_queue.find_recent(id)
    return _serialize(row)


@operation("GET", internal=True, scope="read", query=FillQuery, returns=FillState)
def poll_fill(caller: SignedIn, subject_id: str) -> Json:
    return _serialize(fill_queue.find_recent(require_id(subject_id, "subject")))


def request_fill(subject_id: str, *, is_post: bool) -> bool:
    """Follows a member's visit, which must work without it. Returns whether a fill is running."""
    with suppress(ServiceError):
        return start_fill(subject_id=subject_id, is_post=is_post)["is_running"]
    return False


def _find_author(subject_id: int, is_post: bool, *, viewer_id: int) -> Actor | None:
    """Returns the person, or the post's author, if the site may ask their server."""
    author_ids = [subject_id]
    if is_post:
        author_ids = [
            tweet.user_id
            for tweet in tweets.get_readable([subject_id], viewer_id=viewer_id)
            if permissions.fill_thread.allows(
                is_remote=bool(tweet.uri), visibility=tweet.visibility
            )
        ]
    author = Actor.objects.filter(id__in=author_ids).first()
    return author if author and site.is_active() and policies.may_talk_to(*author.hosts) else None


def _serialize(row: Fill | None) -> Json:
    is_waiting = row is not None and row.lane_id != Fill.NO_LANE
    return {
        "is_running": bool(row and is_waiting and row.due_at > timezone.now() - _MAX_WAIT),
        "has_news": bool(row and row.has_news),
    }
