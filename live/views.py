"""The handshake of both transports: it authenticates the client and streams its events."""

import logging
from collections.abc import AsyncIterator, Collection
from typing import cast
from urllib.parse import urlsplit

from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, StreamingHttpResponse
from drf_spectacular.utils import OpenApiParameter, OpenApiResponse, extend_schema
from rest_framework.request import Request

from common.errors import Malformed, TooMany, Unavailable
from common.http.authentication import Session
from common.http.pagination import read_query
from common.http.schema import errors
from common.http.streaming import can_stream
from common.http.views import APIView
from common.live import presence
from live.authentication import LiveAuthentication
from live.commands import parse_watched, read_last_id
from live.hub import hub
from live.positions import EventId
from live.serializers import EventsQuery
from live.subscriber import ConnectionEnded, Subscriber
from live.topics import DEFAULT_TOPICS, MAX_WATCHED_TWEETS, check_topic_count, parse_topics

logger = logging.getLogger(__name__)


class EventStream(StreamingHttpResponse):
    """A stream of server-sent events. A WebSocket consumer uses only its `subscriber`."""

    def __init__(self, subscriber: Subscriber, after: EventId | None = None) -> None:
        super().__init__(_stream(subscriber, after), content_type="text/event-stream")
        self.subscriber = subscriber


class ConnectionView(APIView):
    authentication_classes = (LiveAuthentication,)

    def connect(
        self, request: Request, topics: Collection[str], watched_ids: Collection[int] = ()
    ) -> Subscriber:
        check_streaming(request)
        _check_origin(request)
        subscriber = Subscriber(cast(Session, request.auth), topics, watched_ids)
        admit(subscriber)
        return subscriber


class LiveView(ConnectionView):
    """The handshake of a WebSocket. `live.consumers` handles the connection afterwards."""

    @extend_schema(exclude=True)
    def get(self, request: Request) -> EventStream:
        if request.META.get("HTTP_UPGRADE", "").lower() != "websocket":
            raise Malformed("open a WebSocket, or use /live/events")
        return EventStream(self.connect(request, DEFAULT_TOPICS))


class EventsView(ConnectionView):
    @extend_schema(
        operation_id="stream_events",
        summary="Live updates as server-sent events",
        description=(
            "`GET /live` sends the same events over a WebSocket. docs/api/live.md describes them."
        ),
        tags=["live"],
        auth=[{"token": []}],  # type: ignore[list-item]  # the stubs reject this OpenAPI form
        parameters=[EventsQuery, OpenApiParameter("Last-Event-ID", location="header")],
        responses={
            200: OpenApiResponse(description="Events, until the client disconnects."),
            **errors(400, 401, 403, 422, 503),
        },
    )
    def get(self, request: Request) -> EventStream:
        query = read_query(EventsQuery, request)
        topics = parse_topics(query["subscribe"].split(","))
        check_topic_count(topics)
        watched_ids = parse_watched(query["watch"].split(","))
        if len(watched_ids) > MAX_WATCHED_TWEETS:
            raise Malformed.of_field("watch", f"must be {MAX_WATCHED_TWEETS} tweets at most")
        after = read_last_id(request.META.get("HTTP_LAST_EVENT_ID"))
        return EventStream(self.connect(request, topics, watched_ids), after)


def check_streaming(request: HttpRequest) -> None:
    if not can_stream(request):
        # The message leaves out the query, which may hold an app's token.
        raise Unavailable(
            f"this server has no live updates: send {request.path} to run_live_server"
        )


def admit(subscriber: Subscriber) -> None:
    """Registers the connection. Raises `TooMany` if the user already has too many."""
    if not presence.connect(
        subscriber.id, user_id=subscriber.viewer_id, topics=subscriber.subscriptions
    ):
        raise TooMany(
            f"you have {presence.MAX_CONNECTIONS} live connections: close one first",
            retry_after=presence.CONNECTION_SECONDS,
        )


def _check_origin(request: Request) -> None:
    """Refuses pages of other sites. Clients that are not browsers do not send `Origin`.

    A proxy may replace the Host header or drop its port, so the origin of SITE_URL is accepted,
    too.
    """
    origin, host = request.META.get("HTTP_ORIGIN"), request.get_host()
    if origin is None or origin.partition("://")[2] == host:
        return
    if origin in settings.CORS_ALLOWED_ORIGINS:
        return
    if settings.SITE_URL and origin == _origin_of(settings.SITE_URL):
        return
    logger.warning(
        "refused a live connection from the origin %.200r: expected the host %s or SITE_URL (%s)",
        origin,
        host,
        settings.SITE_URL or "not set",
    )
    raise PermissionDenied("pages of other sites can't connect")


def _origin_of(url: str) -> str:
    """Returns the origin as a browser writes it: in lower case, without a default port."""
    parts = urlsplit(url.lower())
    default_port = ":443" if parts.scheme == "https" else ":80"
    return f"{parts.scheme}://{parts.netloc.removesuffix(default_port)}"


async def _stream(subscriber: Subscriber, after: EventId | None) -> AsyncIterator[bytes]:
    current_hub = hub()
    try:
        await current_hub.join(subscriber, after)
        while True:
            event = await subscriber.next()
            yield f"id: {event.id}\nevent: {event.name}\ndata: {event.text}\n\n".encode()
    except ConnectionEnded:
        pass
    finally:
        current_hub.leave(subscriber)
