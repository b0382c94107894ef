"""The base classes of the API's views.

Every operation is served by a `PlainView`, and so are the downloads of files. Only the health
checks and the live updates use `APIView` directly.

A `PlainView` skips DRF's request, which costs CPU: it wraps Django's request, looks up its
attributes one by one, and negotiates a parser, a renderer and a version although the API has one of
each. DRF still dispatches, checks permissions and throttles, calls the exception handler and
finalizes the response. Both kinds of view send the same bytes, which
`tests/unit/common/http/test_plain_views.py` checks.
"""

from typing import Any, NoReturn

from django.contrib.auth.models import AnonymousUser
from django.http import HttpRequest
from rest_framework import views
from rest_framework.request import Request
from rest_framework.response import Response

from common.http.authentication import Session
from common.http.throttling import Verdict


class APIView(views.APIView):
    """Disables OPTIONS, which DRF otherwise lists in the `Allow` header of every view."""

    http_method_names = ["get", "head", "post", "put", "patch", "delete"]  # noqa: RUF012
    verdict: Verdict | None = None  # set by the throttle that counted the request

    def __init_subclass__(cls) -> None:
        """Defines `head` on the class, to avoid a reference cycle.

        Otherwise Django would bind `head` to each view instance. The view, its request and its
        response would then stay in memory until the next garbage collection.
        """
        super().__init_subclass__()
        if "get" in vars(cls):
            cls.head = vars(cls)["get"]  # type: ignore[attr-defined]

    def finalize_response(
        self, request: Request, response: Response, *args: Any, **kwargs: Any
    ) -> Response:
        """Adds the `RateLimit-*` headers."""
        final_response = super().finalize_response(request, response, *args, **kwargs)
        if self.verdict:
            for name, value in self.verdict.headers().items():
                final_response[name] = value
        return final_response


class PlainView(APIView):
    """A view whose methods get Django's request, authenticated, and return a `json_response`.

    `read_query` and `read_body` accept this request. It has no `data` and no `query_params`.
    """

    format_kwarg = None  # normally set by DRF's `initial`; `finalize_response` reads it
    session: Session | None = None  # the claims of the request's access token

    def initialize_request(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpRequest:  # type: ignore[override]
        return request

    def initial(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        """Runs DRF's checks, without content negotiation and versions: the API has one of each."""
        self.perform_authentication(request)
        self.check_permissions(request)  # type: ignore[arg-type]
        self.check_throttles(request)  # type: ignore[arg-type]

    def perform_authentication(self, request: HttpRequest) -> None:
        request.user = AnonymousUser()
        for authenticator in self.get_authenticators():
            user_and_token = authenticator.authenticate(request)  # type: ignore[arg-type]
            if user_and_token is not None:
                request.user, self.session = user_and_token
                return

    def permission_denied(
        self, request: HttpRequest, message: str | None = None, code: str | None = None
    ) -> NoReturn:
        """Raises a 401 or a 403 error. DRF needs its own request class to choose between them."""
        super().permission_denied(super().initialize_request(request), message, code)
