"""The only code that requests URLs which users choose. Only workers request those.

To prevent SSRF, each IP address is checked just before the connection to it. So a hostname cannot
resolve to a public address for the check, and to a private address for the request. Requests are
sent without cookies, credentials or a proxy.
"""

import asyncio
import socket
import ssl
import threading
import time
from asyncio.sslproto import SSLProtocol
from collections.abc import Callable, Coroutine, Iterable, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, suppress
from datetime import timedelta
from fnmatch import fnmatchcase
from functools import lru_cache
from io import BytesIO
from pathlib import Path
from typing import IO, Any, NamedTuple

import aiohttp
import orjson
from aiohttp.connector import Connection
from aiohttp.http import HttpProcessingError
from django.utils.http import parse_http_date_safe
from yarl import URL

from common import tls
from common.outgoing import public_addresses
from common.outgoing.urls import join_urls, parse_url

TIMEOUT_SECONDS = 10.0  # covers the whole request and response
MAX_REDIRECTS = 5
_REDIRECT_STATUSES = (301, 302, 303, 307, 308)
_CHUNK_BYTES = 65_536
_MAX_JSON_BYTES = 1_000_000
_MAX_HEADERS = 256
_MAX_HEADER_BYTES = 65_536
_MAX_TOTAL_HEADER_BYTES = 262_144
# Parsing a header blocks all other requests, and its time can grow with the square of the length.
_MAX_PARSED_HEADER_LENGTH = 8190
# A DNS lookup blocks a thread, even after its request has timed out.
_LOOKUP_THREADS = 128

# asyncio gives each TLS connection a buffer of this size. Its default of 256 kB would take 50 MB
# for 200 hosts. A TLS record has 16 kB at most.
SSLProtocol.max_size = 16_384


class Refused(Exception):
    """The URL, or a redirect's target, is invalid or forbidden, and so was not requested."""


class Failed(Exception):
    """The request timed out, the connection failed, or the response was unusable.

    The message leaves out the URL, which may be a secret.
    """


class TimedOut(Failed):
    """The whole response did not arrive in time."""


class TooLarge(Failed):
    """The response's body exceeds the caller's limit."""


class Post(NamedTuple):
    url: str
    body: bytes
    headers: Mapping[str, str]


class Response(NamedTuple):
    status: int
    headers: Mapping[str, str]  # the names are case-insensitive

    @property
    def retry_after(self) -> timedelta:
        """The wait that the server asks for; zero if its header is missing or invalid."""
        header = self.headers.get("Retry-After", "")
        if header.isdecimal() and len(header) < 10:
            return timedelta(seconds=int(header))
        return timedelta(seconds=max((parse_http_date_safe(header) or 0) - time.time(), 0))


class Document(NamedTuple):
    status: int
    media_type: str
    location: str  # the absolute target of a redirect, or empty
    body: bytes  # empty unless the status is 200
    content_type: str = ""  # the whole header, with its parameters


class Download(NamedTuple):
    urls: list[str]  # the requested URL and its redirects, in ASCII
    media_type: str
    charset: str  # from the header Content-Type, or empty
    is_truncated: bool


class _Denied(OSError):
    """The IP address is not allowed. As an `OSError`, it makes aiohttp try the next address."""


class _HeaderLimit(asyncio.Protocol):
    """Passes a connection's events on, and aborts it once the response's headers are too long."""

    def __init__(self, transport: asyncio.Transport, protocol: asyncio.Protocol) -> None:
        self._transport, self._protocol = transport, protocol
        self._num_bytes = 0

    def data_received(self, data: bytes) -> None:
        # Check before adding this chunk's size, because the chunk may include the beginning of the
        # body.
        if self._num_bytes > _MAX_TOTAL_HEADER_BYTES:
            self._transport.abort()
            return
        self._num_bytes += len(data)
        self._protocol.data_received(data)

    def eof_received(self) -> bool | None:
        return self._protocol.eof_received()

    def connection_lost(self, error: Exception | None) -> None:
        self._protocol.connection_lost(error)

    def pause_writing(self) -> None:
        self._protocol.pause_writing()

    def resume_writing(self) -> None:
        self._protocol.resume_writing()


class _LimitedResponse(aiohttp.ClientResponse):
    """Limits the total size of the headers. The limits of aiohttp alone would allow 16 MB."""

    async def start(self, connection: Connection) -> aiohttp.ClientResponse:
        transport, protocol = connection.transport, connection.protocol
        if transport is None or protocol is None or transport.is_closing():
            return await super().start(connection)
        transport.set_protocol(_HeaderLimit(transport, protocol))
        try:
            return await super().start(connection)
        finally:
            if not transport.is_closing():
                transport.set_protocol(protocol)


class Client:
    """Runs many requests at once in its own thread. Its futures raise `Refused` or `Failed`."""

    def __init__(
        self,
        *,
        may_connect: Callable[[str, int], bool] = public_addresses.may_connect,
        seconds: float = TIMEOUT_SECONDS,
        ca_file: str | None = None,  # an authority to trust besides those of the system
    ) -> None:
        self._may_connect, self._seconds, self._ca_file = may_connect, seconds, ca_file
        self._loop = asyncio.new_event_loop()
        self._loop.set_default_executor(ThreadPoolExecutor(_LOOKUP_THREADS, "lookup"))
        self._thread = threading.Thread(target=self._loop.run_forever, name="outgoing", daemon=True)
        self._thread.start()
        self._session = asyncio.run_coroutine_threadsafe(self._open(), self._loop).result()

    def post_all(self, posts: Iterable[Post]) -> list[Future[Response]]:
        """Sends the POST requests. Does not follow redirects or read response bodies."""
        return self._submit([self._post(*post) for post in posts])

    def get(self, url: str, headers: Mapping[str, str], *, max_bytes: int) -> Future[Document]:
        """Sends one GET. It does not follow redirects, because the headers may sign the URL."""
        return self._submit([self._get(url, headers, max_bytes)])[0]

    def download(
        self,
        url: str,
        file: Path,
        *,
        max_bytes: Mapping[str, int],
        user_agent: str,
        max_redirects: int = MAX_REDIRECTS,
    ) -> Future[Download]:
        """Writes the body of a GET to the file, and truncates it at its limit after decompression.

        `max_bytes` has the limit of each media type, such as `image/*`, and the first type is
        preferred. The download fails for any other type, and for any status other than 200.
        """
        preferred_type, *other_types = max_bytes
        accept = ", ".join([preferred_type, *(f"{type};q=0.9" for type in other_types)])
        headers = {"Accept": accept, "Accept-Encoding": "gzip", "User-Agent": user_agent}
        return self._submit([self._download(url, file, headers, max_bytes, max_redirects)])[0]

    def close(self) -> None:
        """Abandons the requests in progress."""
        asyncio.run_coroutine_threadsafe(self._close(), self._loop).result()
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    async def _open(self) -> aiohttp.ClientSession:
        connector = aiohttp.TCPConnector(
            socket_factory=self._make_socket,
            ssl=_get_tls_context(ssl.get_default_verify_paths(), self._ca_file),
            limit=0,  # callers limit concurrency, since waiting here would use up the timeout
        )
        return aiohttp.ClientSession(
            connector=connector,
            cookie_jar=aiohttp.DummyCookieJar(),
            timeout=aiohttp.ClientTimeout(),  # `_run_with_timeout` enforces the timeout
            trust_env=False,
            max_headers=_MAX_HEADERS,
            max_field_size=_MAX_HEADER_BYTES,
            response_class=_LimitedResponse,
        )

    async def _close(self) -> None:
        requests = asyncio.all_tasks() - {asyncio.current_task()}
        for request in requests:
            request.cancel()
        await asyncio.gather(*requests, return_exceptions=True)
        await self._session.close()

    def _make_socket(self, info: tuple[Any, ...]) -> socket.socket:
        family, kind, protocol, _, (ip, port, *_) = info
        try:
            is_allowed = self._may_connect(ip, port)
        except ValueError:  # such as 0x7f.1, which only the system would read as an address
            is_allowed = False
        if not is_allowed:
            raise _Denied("the address is not public")
        return socket.socket(family, kind, protocol)

    def _submit[T](self, exchanges: Sequence[Coroutine[Any, Any, T]]) -> list[Future[T]]:
        """Schedules the exchanges, and wakes the thread only once for all of them."""
        futures: list[Future[T]] = [Future() for _ in exchanges]

        async def run_all() -> None:
            await asyncio.gather(*map(self._resolve_future, futures, exchanges, strict=True))

        if exchanges:
            asyncio.run_coroutine_threadsafe(run_all(), self._loop)
        return futures

    async def _resolve_future[T](self, future: Future[T], exchange: Coroutine[Any, Any, T]) -> None:
        try:
            future.set_result(await self._run_with_timeout(exchange))
        except (Refused, Failed) as error:
            # The copy has no traceback, whose cycle would keep the connection's buffers alive.
            future.set_exception(type(error)(*error.args))
        except Exception as error:
            future.set_exception(error)

    async def _run_with_timeout[T](self, exchange: Coroutine[Any, Any, T]) -> T:
        """Awaits the exchange, and translates its errors to `Refused` or `Failed`."""
        try:
            async with asyncio.timeout(self._seconds):
                return await exchange
        except aiohttp.ClientSSLError:
            raise Failed("its certificate is not valid") from None
        except TimeoutError as error:
            raise TimedOut(type(error).__name__) from None
        except ValueError:
            raise Refused("the URL is not valid") from None
        except (aiohttp.ClientError, HttpProcessingError, OSError) as error:
            if isinstance(error.__cause__, _Denied):
                raise Refused("its address or port is not public") from None
            if isinstance(error, aiohttp.ClientConnectorDNSError):
                raise Failed("its name could not be resolved") from None
            if isinstance(error, aiohttp.ClientConnectorError):
                raise Failed("it accepts no connection") from None
            raise Failed(type(error).__name__) from None

    async def _post(self, url: str, body: bytes, headers: Mapping[str, str]) -> Response:
        async with self._session.post(
            _check_url(URL(url, encoded=True)),
            data=body,
            headers=headers,
            allow_redirects=False,
            auto_decompress=False,
        ) as response:
            return Response(response.status, response.headers)

    async def _get(self, text: str, headers: Mapping[str, str], max_bytes: int) -> Document:
        url = _check_url(URL(text, encoded=True))
        headers = {**headers, "Accept-Encoding": "gzip"}
        async with self._session.get(url, headers=headers, allow_redirects=False) as response:
            _check_parsed_headers(response)
            location, body = "", BytesIO()
            if response.status in _REDIRECT_STATUSES and "Location" in response.headers:
                location = str(join_urls(url, parse_url(response.headers["Location"])))
            if response.status == 200 and await _save(response, body, max_bytes):
                raise TooLarge("its body is too large")
            media_type, _ = _read_content_type(response)
            content_type = response.headers.get("Content-Type", "")
            return Document(response.status, media_type, location, body.getvalue(), content_type)

    async def _download(
        self,
        text: str,
        file: Path,
        headers: Mapping[str, str],
        max_bytes: Mapping[str, int],
        max_redirects: int,
    ) -> Download:
        url, urls = parse_url(text), []
        for _ in range(1 + max_redirects):
            urls.append(str(url))
            request = self._session.get(_check_url(url), headers=headers, allow_redirects=False)
            async with request as response:
                _check_parsed_headers(response)
                if response.status in _REDIRECT_STATUSES and "Location" in response.headers:
                    url = join_urls(url, parse_url(response.headers["Location"]))
                    continue
                if response.status != 200:
                    raise Failed(f"status {response.status}")
                media_type, charset = _read_content_type(response)
                limits = [max_bytes[type] for type in max_bytes if fnmatchcase(media_type, type)]
                if not limits:
                    raise Failed("it has another media type")
                with file.open("wb") as output:
                    is_truncated = await _save(response, output, limits[0])
                return Download(urls, media_type, charset, is_truncated)
        raise Failed("too many redirects")


def fetch_json(
    url: str, headers: Mapping[str, str], form: Mapping[str, str] | None = None, **options: Any
) -> tuple[Response, Any]:
    """Sends a GET, or posts the form. The second result is None if the body is not JSON.

    It connects to any address and port, so the URL must come from the operator, never from a user.
    It follows no redirects. `options` are those of `Client`.
    """

    async def exchange(session: aiohttp.ClientSession) -> tuple[Response, Any]:
        method, body, document = "POST" if form else "GET", BytesIO(), None
        request = session.request(method, url, data=form, headers=headers, allow_redirects=False)
        async with request as response:
            if await _save(response, body, _MAX_JSON_BYTES):
                raise TooLarge("its body is too large")
        with suppress(orjson.JSONDecodeError):
            document = orjson.loads(body.getvalue())
        return Response(response.status, response.headers), document

    with closing(Client(may_connect=lambda ip, port: True, **options)) as client:
        return client._submit([exchange(client._session)])[0].result()


def _check_parsed_headers(response: aiohttp.ClientResponse) -> None:
    for name in ("Content-Type", "Location"):
        if len(response.headers.get(name, "")) > _MAX_PARSED_HEADER_LENGTH:
            raise Failed(f"its {name} is too long")


def _read_content_type(response: aiohttp.ClientResponse) -> tuple[str, str]:
    """Returns the media type and the charset.

    It catches every exception, because Python's parser raises various errors for a bad header.
    """
    try:
        return response.content_type, response.charset or ""
    except Exception:
        raise Failed("its Content-Type is not valid") from None


async def _save(response: aiohttp.ClientResponse, output: IO[bytes], max_bytes: int) -> bool:
    """Writes up to `max_bytes` of the body. Returns whether the body was longer."""
    async for chunk in response.content.iter_chunked(_CHUNK_BYTES):
        remaining_bytes = max_bytes - output.tell()
        output.write(chunk[:remaining_bytes])
        if len(chunk) > remaining_bytes:
            return True
    return False


def _check_url(url: URL) -> URL:
    """Refuses a URL that has credentials, or whose scheme is not http or https."""
    if url.scheme not in ("http", "https") or "@" in url.raw_authority:
        raise Refused("the URL has credentials, or is not one of the web")
    return url


@lru_cache(2)
def _get_tls_context(paths: ssl.DefaultVerifyPaths, ca_file: str | None) -> ssl.SSLContext:
    """Returns a context memoized by OpenSSL's paths, because loading certificates takes 40 ms."""
    return tls.make_context(ca_file)
