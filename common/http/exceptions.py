"""Translates errors to HTTP responses: `{"error": {"code", "message", "fields"}}`."""

import logging
import sys
from collections.abc import Iterator, Mapping
from typing import Any

from django.core.exceptions import BadRequest, PermissionDenied, SuspiciousOperation
from django.http import Http404, HttpRequest, JsonResponse, UnreadablePostError
from django.http.multipartparser import MultiPartParserError
from django.utils.translation import gettext as _
from rest_framework import exceptions, status
from rest_framework.response import Response
from rest_framework_simplejwt.exceptions import AuthenticationFailed

from common import errors
from common.field_errors import name_field

log = logging.getLogger(__name__)

STATUS: dict[type[errors.ServiceError], int] = {
    errors.Malformed: 400,
    errors.Invalid: 422,
    errors.Unauthenticated: 401,
    errors.Forbidden: 403,
    errors.NotFound: 404,
    errors.Conflict: 409,
    errors.TooMany: 429,
    errors.Unavailable: 503,
}

RETRY_AFTER_SECONDS = 1
AUTH_CHALLENGE = 'Bearer realm="api"'
_OUTAGE_MESSAGE = "a part of the system is down: try again later"

# Django raises these for a request that it refuses or can't read.
_BAD_REQUEST_ERRORS = (SuspiciousOperation, BadRequest, MultiPartParserError, UnreadablePostError)

# DRF's codes for input of a wrong shape, which is a 400. Other codes mean a refused value: 422.
_MALFORMED_CODES = {"required", "null", "wrong_type", "unknown", "out_of_range", "not_a_list"}


def error_body(
    code: str, message: str, fields: Mapping[str, list[str]] | None = None
) -> dict[str, Any]:
    return {"error": {"code": code, "message": message, "fields": dict(fields or {})}}


def handle(error: Exception, context: Mapping[str, Any]) -> Response:
    """Serves as DRF's `EXCEPTION_HANDLER`. Logs unexpected errors and responds to them with 500."""
    if isinstance(error, errors.OUTAGES):
        log.warning("a dependency is down: %s", error)
        error = errors.Unavailable.of_backend(_OUTAGE_MESSAGE)
    error = to_service_error(error)
    if isinstance(error, errors.ServiceError):
        return _service_response(error)
    error = _to_drf(error)
    if isinstance(error, exceptions.APIException):
        return _api_response(error)
    request = context.get("request")
    log.exception("%s %s failed", getattr(request, "method", "?"), getattr(request, "path", "?"))
    return Response(error_body("internal", "internal server error: try again later"), status=500)


def to_service_error(error: Exception) -> Exception:
    """Converts DRF's validation errors and simplejwt's token errors to `common.errors`."""
    if isinstance(error, exceptions.ValidationError):
        return _convert_validation_error(error)
    if isinstance(error, AuthenticationFailed):
        return errors.Unauthenticated(_("the token is invalid or has expired: log in again"))
    return error


def _convert_validation_error(error: exceptions.ValidationError) -> errors.ServiceError:
    details: Any = error.get_full_details()
    if not isinstance(details, dict):
        return errors.Malformed(_("the request is malformed"))
    problems_by_field = {
        name: list(_flatten(field_details)) for name, field_details in details.items()
    }
    fields = {
        name: [message for message, _ in problems] for name, problems in problems_by_field.items()
    }
    codes = {code for problems in problems_by_field.values() for _, code in problems}
    error_class = errors.Malformed if codes & _MALFORMED_CODES else errors.Invalid
    first_field = next(iter(fields))
    return error_class(name_field(first_field, fields[first_field][0]), fields=fields)


def _flatten(details: Any, prefix: str = "") -> Iterator[tuple[str, str]]:
    """Yields one field's error messages and codes. Nested errors begin with the inner field."""
    if isinstance(details, list):
        for detail in details:
            yield from _flatten(detail, prefix)
    elif isinstance(details.get("message"), str):
        yield prefix + details["message"], details["code"]
    else:
        for key, detail in details.items():
            yield from _flatten(detail, f"{prefix}{key}: ")


def _service_response(error: errors.ServiceError) -> Response:
    response = Response(
        error_body(error.code, error.message, error.fields), status=STATUS[type(error)]
    )
    if isinstance(error, errors.Unavailable):
        response["Retry-After"] = str(RETRY_AFTER_SECONDS)
    if isinstance(error, errors.TooMany):
        response["Retry-After"] = str(error.retry_after)
    if isinstance(error, errors.Unauthenticated):
        response["WWW-Authenticate"] = AUTH_CHALLENGE
    return response


def _to_drf(error: Exception) -> Exception:
    """Converts Django's exceptions to DRF's."""
    if isinstance(error, Http404):
        # Only programs get this error.
        return exceptions.NotFound("not found")
    if isinstance(error, PermissionDenied):
        return exceptions.PermissionDenied("not allowed")
    if isinstance(error, _BAD_REQUEST_ERRORS):
        return exceptions.ParseError("the request is malformed")
    return error


_CODE_BY_STATUS = {
    400: "bad_request",
    401: "not_authenticated",
    403: "forbidden",
    404: "not_found",
    405: "method_not_allowed",
    406: "not_acceptable",
    415: "unsupported_media_type",
    429: "too_many_requests",
}


def _api_response(error: exceptions.APIException) -> Response:
    wait: int | None = getattr(error, "wait", None)  # whole seconds
    message = f"too many requests: try again in {wait} seconds" if wait else str(error.detail)
    response = Response(
        error_body(_CODE_BY_STATUS.get(error.status_code, "error"), message),
        status=error.status_code,
    )
    if response.status_code == status.HTTP_401_UNAUTHORIZED:
        response["WWW-Authenticate"] = AUTH_CHALLENGE
    if wait:
        response["Retry-After"] = str(wait)
    return response


def not_found(request: HttpRequest, exception: Exception | None = None) -> JsonResponse:
    return JsonResponse(error_body("not_found", "there is no resource at this URL"), status=404)


def bad_request(request: HttpRequest, exception: Exception | None = None) -> JsonResponse:
    return JsonResponse(error_body("bad_request", "the request is malformed"), status=400)


def forbidden(request: HttpRequest) -> JsonResponse:
    return JsonResponse(error_body("forbidden", "not allowed"), status=403)


def server_error(request: HttpRequest) -> JsonResponse:
    """Responds to an error that a view did not handle, for example in the admin."""
    if isinstance(sys.exception(), (errors.Unavailable, *errors.OUTAGES)):
        body = error_body(errors.Unavailable.code, _OUTAGE_MESSAGE)
        return JsonResponse(body, status=503, headers={"Retry-After": str(RETRY_AFTER_SECONDS)})
    return JsonResponse(
        error_body("internal", "internal server error: try again later"), status=500
    )
