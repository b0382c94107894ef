"""The headers and the form of errors that every response of the gateway has.

The middleware applies them, so that its own refusals, such as a 413, have them too.
"""

from datetime import timedelta

import orjson
from django.http import HttpResponse, HttpResponseBase
from django.utils import timezone

from common.times import format_time

# The page of consent, /oauth/authorize, is not among them: other sites must never read it.
PATHS = (
    "/api/",
    "/oauth/token",
    "/oauth/revoke",
    "/oauth/userinfo",
    "/nodeinfo/",
    "/.well-known/nodeinfo",
    "/.well-known/oauth-authorization-server",
)

_EXPOSED = (
    "Link, Retry-After, X-RateLimit-Limit, X-RateLimit-Remaining, X-RateLimit-Reset, X-Request-ID"
)
_OUR_ERROR = b'{"error": {'


def finish(response: HttpResponseBase) -> None:
    """No cookie counts here, so pages of any origin may read the response."""
    headers = response.headers
    headers["Access-Control-Allow-Origin"] = "*"
    headers["Access-Control-Expose-Headers"] = _EXPOSED
    if "RateLimit-Limit" in headers:
        full_at = timezone.now() + timedelta(seconds=int(headers["RateLimit-Reset"]))
        headers["X-RateLimit-Limit"] = headers["RateLimit-Limit"]
        headers["X-RateLimit-Remaining"] = headers["RateLimit-Remaining"]
        headers["X-RateLimit-Reset"] = format_time(full_at)
    if isinstance(response, HttpResponse) and response.content.startswith(_OUR_ERROR):
        response.content = orjson.dumps(
            {"error": orjson.loads(response.content)["error"]["message"]}
        )
        headers["Content-Length"] = str(len(response.content))
