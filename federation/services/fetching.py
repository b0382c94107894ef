"""Fetches documents from other servers, signed as the site.

The methods are generators that yield the future of each request. `runner` resumes them when the
response has arrived, so one thread and one database connection serve many hosts at once.
"""

import re
import time
from collections.abc import Generator, Iterable
from concurrent.futures import Future
from contextlib import suppress
from typing import Any

from django.conf import settings

from common.fediverse.ids import MEDIA_TYPE
from common.outgoing import client as outgoing
from federation.errors import Dropped, Missing, Postponed, UrlFailed
from federation.models import SITE_ID
from federation.protocol import host_meta, properties, signatures, uris
from federation.protocol.properties import get_text, get_type
from federation.protocol.remote_actors import read_webfinger
from federation.selectors import policies
from federation.selectors.actors import list_author_uris
from federation.services import keys
from grpc_services.clients.remote_people import MAX_AVATAR_BYTES
from hydration.shapes import Json

type Task[T] = Generator[Future[Any] | None, None, T]

MAX_REQUESTS = 50
MAX_REDIRECTS = 3
MAX_SECONDS = 60.0  # for all requests of one row
_ACCEPT_IMAGE = "image/*, video/*, audio/*"
_ACCEPT_JRD, _ACCEPT_XRD = "application/jrd+json, application/json", "application/xrd+xml"
_MAX_HOST_META_BYTES = 20_000
_PROFILE = "https://www.w3.org/ns/activitystreams"
_ACCEPT = f'{MEDIA_TYPE}, application/ld+json; profile="{_PROFILE}"'


class Fetcher:
    """Makes the requests for one row of waiting work. It raises `Dropped` or `Postponed`."""

    def __init__(self, client: outgoing.Client, max_requests: int | None = None) -> None:
        self._client = client
        self._num_requests, self._max_requests = 0, max_requests or MAX_REQUESTS
        self._last_start = time.monotonic() + MAX_SECONDS - outgoing.TIMEOUT_SECONDS
        self._silent_hosts: set[str] = set()

    @property
    def is_exhausted(self) -> bool:
        return self._num_requests >= self._max_requests or time.monotonic() > self._last_start

    def get_document(self, uri: str) -> Task[Json]:
        """Returns the document with exactly this id."""
        document, is_at_own_id = yield from self.get_any_document(uri)
        if not is_at_own_id or get_text(document, "id") != uri:
            raise Dropped("wrong_origin")
        return document

    def find_document(self, uri: str, *, author_uri: str = "") -> Task[Json | None]:
        """Works like `get_document` for a post or a quote's consent. Returns None if it is gone.

        Only a document that the site has not stored needs `author_uri`.
        """
        try:
            document = yield from self.get_document(uri)
        except Missing as error:
            yield from self.confirm(error, [author_uri] if author_uri else list_author_uris(uri))
            return None
        return None if get_type(document, ["Tombstone"]) else document

    def confirm(self, error: Missing, actor_uris: Iterable[str]) -> Task[None]:
        """Raises `Postponed` after a 404, unless its host still serves one of these actors.

        A proxy may respond to everything with 404 while its server is down. A 410 counts at once.
        """
        if error.is_gone:
            return
        for uri in actor_uris:
            with suppress(Dropped):
                yield from self.get_document(uri)
                return
        raise Postponed("the host serves no actor, so it may be down")

    def get_page(self, url: str, *, host: str) -> Task[Json]:
        """Returns a collection or one of its pages from this host. Its id need not be its URL."""
        if uris.host_of(url) == host:
            final_url, document = yield from self._get_json(url)
            if uris.host_of(final_url) == host:
                return document
        raise Dropped("wrong_origin")

    def get_document_of_page(self, url: str) -> Task[Json]:
        """Returns the document for an id or a page. Only the copy at its own id can be trusted."""
        document, is_at_own_id = yield from self.get_any_document(url)
        return (
            document if is_at_own_id else (yield from self.get_document(get_text(document, "id")))
        )

    def get_any_document(self, url: str) -> Task[tuple[Json, bool]]:
        """Returns a document, and whether it is at its own id. Only then can it be trusted."""
        final_url, document = yield from self._get_json(url)
        return document, uris.find_url(get_text(document, "id")) == final_url

    def _get_json(self, url: str) -> Task[tuple[str, Json]]:
        final_url, response = yield from self._get(url, _ACCEPT, settings.MAX_ACTIVITY_BYTES)
        if not _is_activitypub(response):
            raise Dropped("wrong_media_type")
        return final_url, properties.parse(response.body)

    def get_webfinger(self, handle: str) -> Task[tuple[str | None, list[str]]]:
        """Asks the handle's host. If that has no WebFinger, its `host-meta` may name another."""
        host, resource = handle.partition("@")[2], f"acct:{handle}"
        url = f"https://{host}/.well-known/webfinger?resource={resource}"
        try:
            _, response = yield from self._get(url, _ACCEPT_JRD, settings.MAX_ACTIVITY_BYTES)
        except Missing as error:
            other_url = None if error.is_gone else (yield from self._ask_host_meta(host, resource))
            if not other_url or other_url == url:
                raise
            _, response = yield from self._get(other_url, _ACCEPT_JRD, settings.MAX_ACTIVITY_BYTES)
        return read_webfinger(properties.parse(response.body))

    def _ask_host_meta(self, host: str, resource: str) -> Task[str | None]:
        url = f"https://{host}/.well-known/host-meta"
        try:
            _, response = yield from self._get(url, _ACCEPT_XRD, _MAX_HOST_META_BYTES)
        except Dropped, UrlFailed:
            return None
        return uris.find_url(host_meta.find_webfinger_url(response.body, resource))

    def get_image(self, url: str, max_bytes: int = MAX_AVATAR_BYTES) -> Task[bytes]:
        _, response = yield from self._get(url, _ACCEPT_IMAGE, max_bytes)
        return response.body

    def _get(self, target: str, accept: str, max_bytes: int) -> Task[tuple[str, outgoing.Document]]:
        for _ in range(1 + MAX_REDIRECTS):
            url = self._admit(target, is_image=accept == _ACCEPT_IMAGE)
            headers = {"accept": accept, "user-agent": signatures.format_user_agent()}
            # The site publishes the images, so it must not get one that is meant only for itself.
            if accept != _ACCEPT_IMAGE:
                headers |= signatures.sign(keys.get_key(SITE_ID), uris.of_key(SITE_ID), url)
            future = self._client.get(url, headers, max_bytes=max_bytes)
            yield future
            if (error := future.exception()) and not isinstance(
                error, outgoing.TooLarge | outgoing.Refused
            ):
                self._silent_hosts.add(uris.host_of(url))
            response = _read_response(future)
            if not response.location:
                return url, response
            target = response.location
        raise Dropped("too_many_redirects")

    def _admit(self, target: str, *, is_image: bool) -> str:
        url, host = uris.find_url(target), uris.host_of(target)
        if not url or not uris.is_foreign(host):
            raise Dropped("bad_url")
        if not (policies.accepts_media(host) if is_image else policies.may_talk_to(host)):
            raise Dropped("barred_host")
        if host in self._silent_hosts or time.monotonic() > self._last_start:
            raise Postponed("a host does not respond in time")
        self._num_requests += 1
        if self._num_requests > self._max_requests:
            raise Dropped("too_many_requests")
        return url


def _is_activitypub(response: outgoing.Document) -> bool:
    """Refuses JSON-LD without the profile, because a host may serve uploads like that."""
    if response.media_type == "application/ld+json":
        return _PROFILE in re.split(r'[\s;="]', response.content_type)
    return response.media_type == MEDIA_TYPE


def _read_response(future: Future[outgoing.Document]) -> outgoing.Document:
    try:
        response = future.result()
    except outgoing.Refused:
        raise Dropped("bad_url") from None
    except outgoing.TooLarge:
        raise Dropped("too_large") from None
    except outgoing.Failed as error:
        raise Postponed(str(error)) from None
    if response.status == 200 or response.location:
        return response
    if response.status in (404, 410):
        raise Missing(is_gone=response.status == 410)
    if response.status in (401, 500):
        raise UrlFailed(f"status {response.status}")
    if response.status in (408, 429) or response.status >= 500:
        raise Postponed(f"status {response.status}")
    raise Dropped("fetch_refused")
