"""Serves each view both as a `PlainView` and through standard DRF, to compare the responses."""

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from io import BytesIO
from typing import Any, NamedTuple
from wsgiref.util import setup_testing_defaults

from common.http.throttling import local_tokens
from common.http.views import APIView, PlainView
from common.redis.client import redis_client
from twitter_project.server.wsgi_handler import Handler


def by_drf(view: type[PlainView]) -> type[PlainView]:
    """Returns a subclass of the view in which DRF's methods replace `PlainView`'s overrides."""
    steps = {
        name: getattr(APIView, name)
        for name in vars(PlainView)
        if callable(getattr(APIView, name, None))
    }
    session = property(lambda self: self.request.auth)
    return type(view.__name__, (view,), steps | {"session": session})


@dataclass(frozen=True)
class Call:
    path: str
    method: str = "GET"
    query: str = ""
    body: bytes | None = None
    content_type: str | None = "application/json"
    token: str | None = "valid"  # a key of the `authorizations` that `Served` is given
    headers: Mapping[str, str] = field(default_factory=dict)


class RawResponse(NamedTuple):
    status: str
    headers: Sequence[tuple[str, str]]  # in the order in which they are sent
    body: bytes


class Served:
    """The two views of each route, behind the whole HTTP stack."""

    def __init__(self, authorizations: Mapping[str, str]) -> None:
        self._handler = Handler()
        self._authorizations = authorizations

    def ask(self, prefix: str, call: Call) -> RawResponse:
        environ: dict[str, Any] = {
            "REQUEST_METHOD": call.method,
            "PATH_INFO": f"/{prefix}/{call.path}".encode().decode("latin-1"),  # WSGI's encoding
            "QUERY_STRING": call.query,
            "HTTP_HOST": "localhost",
            "HTTP_X_REQUEST_ID": "the-same-request",
            "wsgi.input": BytesIO(call.body or b""),
        }
        if call.token is not None:
            environ["HTTP_AUTHORIZATION"] = self._authorizations[call.token]
        if call.body is not None:
            environ["CONTENT_LENGTH"] = str(len(call.body))
            if call.content_type is not None:
                environ["CONTENT_TYPE"] = call.content_type
        environ |= call.headers
        setup_testing_defaults(environ)
        started: list[Any] = []

        def start_response(*arguments: Any) -> Callable[[bytes], object]:
            started.extend(arguments)
            return started.append

        response = self._handler(environ, start_response)
        body = b"".join(response)
        return RawResponse(started[0], started[1], body)

    def check_equal(self, *calls: Call, prefix: str = "plain") -> list[RawResponse]:
        """Makes the calls to both views in turn, resetting the rate limits each time."""
        for _ in range(10):
            started = time.monotonic()
            plain = self._ask_all(prefix, calls)
            drf = self._ask_all("drf", calls)
            if time.monotonic() - started < 1:  # otherwise the seconds in headers may differ
                break
        assert plain == drf
        return plain

    def _ask_all(self, prefix: str, calls: Sequence[Call]) -> list[RawResponse]:
        local_tokens.reset()
        for key in redis_client().scan_iter("rate:*"):
            redis_client().delete(key)
        return [self.ask(prefix, call) for call in calls]
