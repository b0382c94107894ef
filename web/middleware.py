import time
from collections.abc import Callable
from typing import cast

from django.http import HttpRequest, HttpResponseBase, QueryDict
from django.utils.translation import gettext as _
from modern_csrf.middleware import ModernCsrfViewMiddleware

from common.errors import OUTAGES, Forbidden, ServiceError
from common.http import multipart
from common.http.devices import describe_device
from common.http.throttling import client_address
from grpc_services.people import acting
from web.forms import unsent
from web.pages.errors import outage_error, render_error
from web.visitors import Request, acting_after_upload, find_token, read_visitor


class Sessions:
    """Sets `request.visitor`, and makes the view's service calls run on behalf of the visitor.

    It rejects a form if another user has logged in since the form's page was opened.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self._get_response = get_response

    def __call__(self, django_request: HttpRequest) -> HttpResponseBase:
        request = cast(Request, django_request)
        request.visitor = request.viewer_id = request.token = None
        request.is_session_unavailable = False
        request.form_path = request.live_position = ""
        request.saved_form = QueryDict()
        request.num_unread = None
        request.received_at_ms = time.time_ns() // 1_000_000
        try:
            token = request.token = find_token(request)
        except (ServiceError, *OUTAGES):
            token, request.is_session_unavailable = None, True
        if request.is_session_unavailable and "X-Visitor" in request.headers:
            return render_error(request, outage_error())  # the script leaves its page unchanged
        if token:
            request.visitor = read_visitor(token)
            request.viewer_id = request.visitor.id
        with acting(token=token, address=client_address(request), device=describe_device(request)):
            if multipart.IS_UPLOAD in request.META:
                return self._receive_and_respond(request)
            return self._respond(request)

    def _receive_and_respond(self, request: Request) -> HttpResponseBase:
        try:
            with (
                multipart.receive_multipart(request, request.viewer_id),
                acting_after_upload(request),
            ):
                return self._respond(request)
        except ServiceError as error:
            # The CSRF check has not run yet. Run it here, because otherwise `refuse_upload` could
            # save a text that another site has submitted.
            origin_check = ModernCsrfViewMiddleware(self._get_response)
            rejection: HttpResponseBase | None = origin_check.process_view(request, None, (), {})
            return rejection or unsent.refuse_upload(request, error)

    def _respond(self, request: Request) -> HttpResponseBase:
        if request.method == "POST" and _is_from_other_account(request):
            message = _("this page was opened by another account: load it again, and retry")
            return render_error(request, Forbidden(message))
        return self._get_response(request)


def _is_from_other_account(request: Request) -> bool:
    """Returns whether the form was rendered for a different user than the current visitor."""
    sender = request.headers.get("X-Visitor") or request.POST.get("visitor")
    return bool(sender and request.viewer_id and sender != str(request.viewer_id))
