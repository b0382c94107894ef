"""An endpoint is a function that calls operations, and translates their responses.

    @endpoint("POST /api/v1/lists", scope="write:lists")
    def create(call: Call) -> PeopleList:

The gateway checks the scope of the app's OAuth token. The operations decide everything else,
including what an anonymous visitor may do.
"""

import logging
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, NamedTuple

import orjson
from django.conf import settings
from django.http import HttpRequest, HttpResponse

from common import errors
from common.http import multipart
from common.http.exceptions import AUTH_CHALLENGE, RETRY_AFTER_SECONDS, STATUS
from common.http.json import JSON
from common.http.throttling import client_address
from grpc_services.people import acting, collect_verdicts
from mastodon_api.params import Params, read_params, read_query
from mastodon_api.sessions import AppSession, open_session

log = logging.getLogger(__name__)


# The scope of an endpoint that every valid token may call.
ANY_SCOPE = ""

_STATUS = STATUS | {errors.Malformed: 422, errors.Conflict: 422}
_METHOD_ALIASES = {"HEAD": "GET", "PATCH": "PUT"}
PREFLIGHT_HEADERS = {
    "Access-Control-Allow-Methods": "GET, POST, PUT, PATCH, DELETE",
    "Access-Control-Allow-Headers": "Authorization, *",  # `*` does not cover `Authorization`
    "Access-Control-Max-Age": "7200",
}
# Maps the field names in operations' errors to the names of Mastodon's parameters.
_RENAMED_FIELDS = {
    "alt": "description",
    "bio": "note",
    "content": "status",
    "content_warning": "spoiler_text",
    "contexts": "context",
    "quote_of": "quoted_status_id",
    "reply_to": "in_reply_to_id",
    "tweet_ids": "status_ids",
}


class InvalidWithDetails(errors.Invalid):
    """A 422 whose response has further fields."""

    def __init__(self, message: str, **details: object) -> None:
        super().__init__(message)
        self.details = details


@dataclass
class Call:
    request: HttpRequest
    params: Params
    token: str | None  # the app's OAuth token
    session: AppSession | None
    status: int = 200
    headers: dict[str, str] = field(default_factory=dict)

    @cached_property
    def site(self) -> str:
        return site_url_of(self.request)

    @property
    def viewer_id(self) -> str | None:
        user_id = self.session.user_id if self.session else None
        return None if user_id is None else str(user_id)

    @property
    def idempotency_key(self) -> str | None:
        return self.request.META.get("HTTP_IDEMPOTENCY_KEY") or None

    def require_user(self) -> str:
        """Returns the viewer's id, or raises `Unauthenticated` if no user is logged in."""
        if self.viewer_id is None:
            raise errors.Unauthenticated("this needs an access token: log in first")
        return self.viewer_id


class Endpoint(NamedTuple):
    function: Callable[..., object]
    scope: str | None
    takes_files: bool
    for_strangers: bool = False


# The endpoints by path and method, in the order of their declaration.
DECLARED: dict[str, dict[str, Endpoint]] = {}


def endpoint[Function: Callable[..., object]](
    route: str, *, scope: str | None, takes_files: bool = False, for_strangers: bool = False
) -> Callable[[Function], Function]:
    """Declares an endpoint. `route` is a method and a Django path. `scope=None` ignores tokens.

    On a members-only site, an endpoint with a scope needs a user, unless it is `for_strangers`.
    """
    method, path = route.split()

    def declare(function: Function) -> Function:
        DECLARED.setdefault(path, {})[method] = Endpoint(
            function, scope, takes_files, for_strangers or scope is None
        )
        return function

    return declare


def find_endpoint(endpoints: Mapping[str, Endpoint], method: str) -> Endpoint | None:
    return endpoints.get(method) or endpoints.get(_METHOD_ALIASES.get(method, ""))


def make_view(endpoints: Mapping[str, Endpoint]) -> Callable[..., HttpResponse]:
    """Returns the view of one path. An unknown method gets a 404, as on Mastodon."""

    def view(request: HttpRequest, **path_arguments: str) -> HttpResponse:
        if request.method == "OPTIONS":
            return _respond({}, headers=PREFLIGHT_HEADERS)
        endpoint = find_endpoint(endpoints, request.method or "")
        with collect_verdicts() as verdicts:
            try:
                if endpoint is None:
                    raise errors.NotFound("this server has no such endpoint")
                response = _call(endpoint, request, path_arguments)
            except (errors.Malformed, errors.Invalid) as error:
                is_oauth = request.path.startswith("/oauth/")
                response = _oauth_error_response(error) if is_oauth else error_response(error)
            except (errors.ServiceError, *errors.OUTAGES) as error:
                response = error_response(error)
        if verdicts:
            strictest = min(verdicts, key=lambda verdict: verdict.remaining)
            for name, value in strictest.headers().items():
                response.setdefault(name, value)
        return response

    has_files = any(endpoint.takes_files for endpoint in endpoints.values())
    return multipart.takes_files(view) if has_files else view


def site_url_of(request: HttpRequest) -> str:
    """Returns the scheme and host with which absolute URLs begin."""
    return settings.SITE_URL or f"{request.scheme}://{request.get_host()}"


def find_token(request: HttpRequest, params: Params) -> str | None:
    scheme, _, token = request.META.get("HTTP_AUTHORIZATION", "").partition(" ")
    return (token.strip() if scheme.lower() == "bearer" else "") or params.text("access_token")


def describe_error(error: Exception) -> tuple[int, str]:
    """Returns the status and the message of a service's error or an outage."""
    if not isinstance(error, errors.ServiceError):
        log.warning("a dependency is down: %s", error)
        return 503, "a part of the system is down: try again later"
    name, colon, problem = error.message.partition(": ")
    name = name.removeprefix("parts[0].")
    status = 422 if isinstance(error, InvalidWithDetails) else _STATUS[type(error)]
    return status, _RENAMED_FIELDS.get(name, name) + colon + problem


def error_response(error: Exception) -> HttpResponse:
    status, message = describe_error(error)
    headers = {}
    if status in (429, 503):
        headers["Retry-After"] = str(getattr(error, "retry_after", RETRY_AFTER_SECONDS))
    if status == 401:
        headers["WWW-Authenticate"] = AUTH_CHALLENGE
    details = error.details if isinstance(error, InvalidWithDetails) else {}
    return _respond({"error": message, **details}, status, headers)


def _oauth_error_response(error: errors.ServiceError) -> HttpResponse:
    """Returns the error in the format of RFC 6749, section 5.2."""
    return _respond({"error": "invalid_request", "error_description": error.message}, 400)


def _call(endpoint: Endpoint, request: HttpRequest, path_arguments: dict[str, str]) -> HttpResponse:
    if request.content_type != multipart.MULTIPART:
        return _run(
            endpoint, _authenticate(endpoint, request, read_params(request)), path_arguments
        )
    # The sender must be known before a large body is read. The request is authenticated again
    # afterwards, because the access token may expire during the upload.
    session = _authenticate(endpoint, request, read_query(request)).session
    with multipart.receive_multipart(request, session.user_id if session else None):
        return _run(
            endpoint, _authenticate(endpoint, request, read_params(request)), path_arguments
        )


def _authenticate(endpoint: Endpoint, request: HttpRequest, params: Params) -> Call:
    if endpoint.scope is None or (token := find_token(request, params)) is None:
        return Call(request, params, None, None)
    session = open_session(token, address=client_address(request))
    if endpoint.scope != ANY_SCOPE:
        session.check_scope(endpoint.scope)
    return Call(request, params, token, session)


def _run(endpoint: Endpoint, call: Call, path_arguments: dict[str, str]) -> HttpResponse:
    # The operations refuse strangers. This gives the same 401 to a request that reaches none.
    if settings.MEMBERS_ONLY and not endpoint.for_strangers:
        call.require_user()
    access_token = call.session.access_token if call.session else None
    with acting(token=access_token, address=client_address(call.request)):
        body = endpoint.function(call, **path_arguments)
    return _respond({} if body is None else body, call.status, call.headers)


def _respond(
    body: Any, status: int = 200, headers: Mapping[str, str] | None = None
) -> HttpResponse:
    return HttpResponse(orjson.dumps(body), JSON, status, headers=headers)
