"""The types of ASGI and WSGI, and the time limit on a client's silence."""

from collections.abc import Awaitable, Callable, Iterable
from typing import Any, NamedTuple

Scope = dict[str, Any]
Receive = Callable[[], Awaitable[dict[str, Any]]]
Send = Callable[[dict[str, Any]], Awaitable[None]]
Application = Callable[[dict[str, Any], Callable[..., Any]], Iterable[bytes]]
Headers = list[tuple[str, str]]

# A client that reads or sends nothing for this long is disconnected. A small body must arrive
# within this time.
STALLED_SECONDS = 30.0


class Response(NamedTuple):
    status: int
    headers: Headers
    content: Any  # a list of bytes, a `sending.FileReader`, or Django's asynchronous stream
