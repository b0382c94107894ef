"""Mastodon's streaming API, on top of live updates: see `common.live.gateway_protocols`."""

import time
from collections.abc import Collection, Iterator, Sequence
from contextlib import AbstractContextManager, suppress
from typing import Any, cast

import orjson
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.urls import URLPattern, path
from rest_framework_simplejwt.exceptions import InvalidToken

from common.errors import (
    OUTAGES,
    Invalid,
    Malformed,
    NotFound,
    ServiceError,
    TooMany,
    Unauthenticated,
)
from common.http.authentication import read_token
from common.http.throttling import client_address
from common.live.gateway_protocols import Connect, Delivery
from common.live.log import DELETED, EDITED, NOTIFICATION, TWEET
from common.tokens import scopes
from grpc_services.domain.constants import MASTODON_TYPES
from grpc_services.people import acting
from hydration.shapes import Json
from mastodon_api.endpoints import (
    PREFLIGHT_HEADERS,
    describe_error,
    error_response,
    find_token,
    site_url_of,
)
from mastodon_api.entities.accounts import Account, serialize_account
from mastodon_api.entities.notifications import serialize_notification
from mastodon_api.entities.statuses import Conversation, StatusContext, authors_of, serialize_status
from mastodon_api.ids import status_id
from mastodon_api.params import Params, read_json, read_query
from mastodon_api.presentation import get_accounts, list_filters
from mastodon_api.sessions import open_session
from mastodon_api.streams import Stream, read_stream, with_members
from operations.json_types import Author, Tweet

# These limits apply to each connection. Each member of a list is a topic.
MAX_STREAMS = 100
MAX_TOPICS = 2000

_MEMBERS_CACHE_SECONDS = 50
_STATUS_EVENTS = {TWEET: "update", EDITED: "status.update"}


class AppClient:
    """The connection of one app.

    `streams` is replaced and never changed in place, because other threads read it.
    """

    def __init__(self, request: HttpRequest, params: Params) -> None:
        subprotocol = request.META.get("HTTP_SEC_WEBSOCKET_PROTOCOL", "").partition(",")[0].strip()
        if (token := find_token(request, params) or subprotocol) == "":
            raise Unauthenticated("this needs an access token: log in first")
        self._token, self._address = token, client_address(request)
        self._app = open_session(token, address=self._address)
        try:
            self.session = read_token((self._app.access_token or "").encode())
        except InvalidToken:
            raise Unauthenticated("this needs the token of a user: log in first") from None
        self.site, self.viewer_id = site_url_of(request), str(self.session.viewer.id)
        self.is_websocket: bool = request.META.get("HTTP_UPGRADE", "").lower() == "websocket"
        self.subprotocol: str | None = subprotocol or None
        self.streams: tuple[Stream, ...] = ()
        self._members_read_at = time.monotonic()

    def acting(self) -> AbstractContextManager[None]:
        """Acts as the user with a current access token, since a connection outlasts a token."""
        return acting(
            token=open_session(self._token, address=self._address).access_token,
            address=self._address,
        )

    def subscribe(self, stream: Stream) -> None:
        for scope in stream.scopes:
            self._app.check_scope(scope)
        if stream.name == "list":
            with self.acting():
                stream = with_members(stream)
        streams = (*(other for other in self.streams if other != stream), stream)
        if len(streams) > MAX_STREAMS or sum(len(other.topics) for other in streams) > MAX_TOPICS:
            raise Invalid("this connection has too many streams: unsubscribe from one first")
        self.streams = streams

    def handle_message(self, message: bytes) -> Sequence[str]:
        try:
            params = Params(read_json(message))
            stream = read_stream(params.required("stream"), params)
            if params.option("type", {"subscribe": True, "unsubscribe": False}):
                self.subscribe(stream)
            elif params.required("type"):
                self.streams = tuple(other for other in self.streams if other != stream)
        except (ServiceError, *OUTAGES) as error:
            status, text = describe_error(error)
            status = 400 if status == 422 else status  # as on Mastodon
            return [orjson.dumps({"error": text, "status": status}).decode()]
        return []

    def find_topics(self) -> Collection[str]:
        if time.monotonic() > self._members_read_at + _MEMBERS_CACHE_SECONDS:
            self._members_read_at = time.monotonic()
            renewed = {
                stream: self._renew(stream) for stream in self.streams if stream.name == "list"
            }
            self.streams = tuple(renewed.get(stream, stream) for stream in self.streams)
        return {topic for stream in self.streams for topic in stream.topics}

    def frame(self, stream: Stream, event: str, payload: str) -> str:
        if self.is_websocket:
            return orjson.dumps(
                {"stream": stream.label, "event": event, "payload": payload}
            ).decode()
        return f"event: {event}\ndata: {payload}\n\n"

    @property
    def may_read_notifications(self) -> bool:
        return scopes.covers(self._app.scopes, "read:notifications")

    @staticmethod
    def translate(deliveries: Sequence[Delivery]) -> list[Sequence[str]]:
        with acting(token=None, address=""):
            batch = _Batch(deliveries)
        return [list(batch.frames_of(delivery)) for delivery in deliveries]

    def _renew(self, stream: Stream) -> Stream:
        with suppress(NotFound), self.acting():
            return with_members(stream)
        return Stream(stream.name, stream.argument)  # the list is deleted


class _Batch:
    """Reads all authors in one call, and translates each payload only once where it can."""

    def __init__(self, deliveries: Sequence[Delivery]) -> None:
        # The type of each value depends on the name of its event.
        self._parsed: dict[bytes, Any] = {
            data: orjson.loads(data) for data in {delivery.data for delivery in deliveries}
        }
        self._payloads: dict[object, str] = {}
        people: dict[str, list[Author | None]] = {}
        for client, name, data, _ in deliveries:
            if tweet := _tweet_of(name, self._parsed[data]):
                site = cast(AppClient, client).site
                people.setdefault(site, []).extend(
                    [*authors_of(tweet), *tweet.get("recipients", ())]
                )
        self._accounts = {site: get_accounts(authors, site) for site, authors in people.items()}

    def frames_of(self, delivery: Delivery) -> Iterator[str]:
        client = cast(AppClient, delivery.client)
        for stream in client.streams:
            if not stream.topics.isdisjoint(delivery.topics) and (
                event := self._event_name(delivery, stream)
            ):
                # One viewer's ended session or exhausted rate limit must not hold up the others.
                with suppress(Unauthenticated, TooMany):
                    yield client.frame(stream, event, self._payload(client, event, delivery.data))

    def _event_name(self, delivery: Delivery, stream: Stream) -> str | None:
        """Returns Mastodon's name for the event, or None if the stream does not deliver it."""
        name, data = delivery.name, self._parsed[delivery.data]
        if stream.name == "direct":
            return "conversation" if _is_new_message(name, data, delivery) else None
        if name == NOTIFICATION:
            may_read = cast(AppClient, delivery.client).may_read_notifications
            return "notification" if may_read and data["kind"] in MASTODON_TYPES else None
        if name == DELETED:
            return "delete"
        if "repeats" in data:
            return None
        return _STATUS_EVENTS[name] if name in _STATUS_EVENTS and stream.includes(data) else None

    def _payload(self, client: AppClient, event: str, data: bytes) -> str:
        parsed = self._parsed[data]
        if event == "delete":
            return status_id(parsed["id"])
        tweet = parsed.get("tweet", parsed)  # a notification's `tweet` may be None
        is_personal = tweet is not None and (
            "filtered" in tweet
            or event == "conversation"
            or any(author and author["id"] == client.viewer_id for author in authors_of(tweet))
        )
        key = (event, data, client.site, is_personal and client.viewer_id)
        if key not in self._payloads:
            self._payloads[key] = orjson.dumps(
                self._serialize(client, event, parsed, tweet)
            ).decode()
        return self._payloads[key]

    def _serialize(self, client: AppClient, event: str, parsed: Any, tweet: Tweet | None) -> Any:
        if tweet is None:
            return serialize_notification(
                parsed, {}, serialize_account(parsed["actors"][0], client.site)
            )
        accounts, filters = self._accounts[client.site], []
        if "filtered" in tweet:
            with client.acting():
                filters = list_filters()
        status = serialize_status(
            tweet, StatusContext(client.site, client.viewer_id, accounts, filters)
        )
        if event == "notification":
            actor = serialize_account(parsed["actors"][0], client.site)
            return serialize_notification(parsed, {tweet["id"]: status}, actor)
        if event != "conversation":
            return status
        assert tweet["author"]
        assert tweet["conversation_id"]
        members = (user["id"] for user in (tweet["author"], *tweet["recipients"]))
        others: list[Account] = [accounts[id] for id in members if id != client.viewer_id]
        is_unread = tweet["user_id"] != client.viewer_id
        return Conversation(
            id=tweet["conversation_id"], unread=is_unread, accounts=others, last_status=status
        )


def routes(connect: Connect) -> list[URLPattern]:
    """Returns the routes below /api/. A stream of server-sent events has its name in the path."""

    def view(request: HttpRequest, name: str = "") -> HttpResponseBase:
        return _open(connect, request, name)

    return [
        path("v1/streaming", view),
        path("v1/streaming/", view),
        path("v1/streaming/health", _report_health),
        path("v1/streaming/<path:name>", view),
    ]


def _open(connect: Connect, request: HttpRequest, name: str = "") -> HttpResponseBase:
    if request.method == "OPTIONS":
        return HttpResponse(headers=PREFLIGHT_HEADERS)
    try:
        params = read_query(request)
        client = AppClient(request, params)
        if name := name.strip("/").replace("/", ":") or params.text("stream") or "":
            is_media = name.startswith("public") and params.flag("only_media")
            client.subscribe(read_stream(f"{name}:media" if is_media else name, params))
        elif not client.is_websocket:
            raise Malformed("open a WebSocket, or name a stream, as in /api/v1/streaming/user")
        return connect(request, client)
    except (ServiceError, *OUTAGES) as error:
        return error_response(error)


def _report_health(request: HttpRequest) -> HttpResponse:
    return HttpResponse("OK", content_type="text/plain")


def _is_new_message(name: str, data: Json, delivery: Delivery) -> bool:
    """Returns whether the event is about a new direct message.

    The viewer's own direct messages arrive as tweets, and all others as notifications.
    """
    if name == NOTIFICATION:
        tweet = data["tweet"] if data["kind"] in ("mention", "reply", "quote") else None
        return bool(tweet and tweet.get("conversation_id"))
    is_own = name == TWEET and data["user_id"] == cast(AppClient, delivery.client).viewer_id
    return is_own and bool(data.get("conversation_id"))


def _tweet_of(name: str, data: Json) -> Tweet | None:
    tweet = data["tweet"] if name == NOTIFICATION else data if name in _STATUS_EVENTS else None
    return cast(Tweet | None, tweet)
