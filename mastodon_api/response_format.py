"""Adds the gateway's headers to every response, and converts errors to Mastodon's format.

The middleware calls this module, so that its own refusals, such as a 413, are covered too.
"""

import math
import time
from functools import lru_cache

import orjson
from django.http import HttpResponse, HttpResponseBase

from common.times import format_time, from_ms

# The consent page, /oauth/authorize, is left out: other sites must never read it.
PATHS = (
    "/api/",
    "/oauth/token",
    "/oauth/revoke",
    "/oauth/userinfo",
    "/nodeinfo/",
    "/.well-known/nodeinfo",
    "/.well-known/oauth-authorization-server",
)

_EXPOSED_HEADERS = (
    "Link, Retry-After, X-RateLimit-Limit, X-RateLimit-Remaining, X-RateLimit-Reset, X-Request-ID"
)
_OWN_ERROR_PREFIX = b'{"error": {'


def apply(response: HttpResponseBase) -> None:
    """Adds the headers, and converts an error to Mastodon's format.

    The gateway ignores cookies, so pages of any origin may read the response.
    """
    headers = response.headers
    headers["Access-Control-Allow-Origin"] = "*"
    headers["Access-Control-Expose-Headers"] = _EXPOSED_HEADERS
    if limit := headers.get("RateLimit-Limit"):
        full_at = math.ceil(time.time()) + int(headers["RateLimit-Reset"])
        headers["X-RateLimit-Limit"] = limit
        headers["X-RateLimit-Remaining"] = headers["RateLimit-Remaining"]
        headers["X-RateLimit-Reset"] = _format_timestamp(full_at)
    if isinstance(response, HttpResponse) and response.content.startswith(_OWN_ERROR_PREFIX):
        response.content = orjson.dumps(
            {"error": orjson.loads(response.content)["error"]["message"]}
        )
        headers["Content-Length"] = str(len(response.content))


@lru_cache(64)
def _format_timestamp(second: int) -> str:
    return format_time(from_ms(1000 * second))
