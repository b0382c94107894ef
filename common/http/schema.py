"""The parts of the OpenAPI schema that endpoints share: errors, examples and authentication.

@extend_schema(responses={200: TweetAnswer, **errors(400, 401, 404)})
"""

from typing import Any

from drf_spectacular.extensions import (
    OpenApiAuthenticationExtension,
    OpenApiSerializerExtension,
)
from drf_spectacular.openapi import AutoSchema
from drf_spectacular.plumbing import (
    build_bearer_security_scheme_object,
    build_examples_list,
    build_media_type_object,
)
from drf_spectacular.utils import Direction, OpenApiExample, OpenApiResponse
from rest_framework import serializers

from common.http.exceptions import error_body


class ErrorDetailSerializer(serializers.Serializer[Any]):
    code = serializers.CharField(help_text="the kind of error, for programs")
    message = serializers.CharField(help_text="a description of the error, for people")
    fields = serializers.DictField(  # type: ignore[assignment]
        child=serializers.ListField(child=serializers.CharField()),
        help_text="the errors of each input, by its name; may be empty",
    )


class ErrorSerializer(serializers.Serializer[Any]):
    error = ErrorDetailSerializer()


# The description and an example body of each status.
ERRORS: dict[int, tuple[str, dict[str, Any]]] = {
    400: (
        "Unreadable JSON, a wrong type, a missing or unknown field, or a parameter out of range.",
        error_body("bad_request", "limit: must be 100 or less", {"limit": ["must be 100 or less"]}),
    ),
    401: (
        "Not logged in, or the token is invalid, expired or revoked.",
        error_body("not_authenticated", "the token is invalid or has expired: log in again"),
    ),
    403: ("Not allowed.", error_body("forbidden", "not allowed")),
    404: ("Not found.", error_body("not_found", "there is no resource at this URL")),
    405: (
        "The path's parameter is the name of another route, which does not have this method.",
        error_body("method_not_allowed", 'Method "DELETE" not allowed.'),
    ),
    409: (
        "The request conflicts with existing data.",
        error_body("conflict", "email: is taken", {"email": ["is taken"]}),
    ),
    413: (
        "The request's body is too large.",
        error_body("too_large", "the request's body is too large"),
    ),
    414: (
        "The query is too long.",
        error_body("too_large", "the query is too long"),
    ),
    415: (
        "The request's body is compressed or not JSON.",
        error_body("unsupported_media_type", 'Unsupported media type "text/plain" in request.'),
    ),
    422: (
        "A value of the right type is refused: for example, it is too long, too short or empty.",
        error_body("invalid", "content: must not be empty", {"content": ["must not be empty"]}),
    ),
    429: (
        "Too many requests. The header Retry-After has the seconds to wait.",
        error_body("too_many_requests", "too many requests: try again in 12 seconds"),
    ),
    503: (
        "A part of the system is down. Try again later.",
        error_body("unavailable", "a part of the system is down: try again later"),
    ),
}

# The error statuses that every endpoint with a request body may return.
BODY_STATUSES = (400, 413, 415)

# The error statuses that every endpoint may return.
_COMMON_STATUSES = (414, 429)
_HEADERS_TOO_LARGE = OpenApiResponse(
    description="The URL and the headers are too long. The answer has no body."
)


def errors(*statuses: int) -> dict[int, OpenApiResponse]:
    """Returns the responses with these statuses, for `extend_schema(responses=…)`."""
    return {status: _response(status) for status in sorted({*statuses, *_COMMON_STATUSES})} | {
        431: _HEADERS_TOO_LARGE
    }


def _response(status: int) -> OpenApiResponse:
    description, body = ERRORS[status]
    return OpenApiResponse(
        ErrorSerializer,
        description=description,
        examples=[
            OpenApiExample(
                body["error"]["code"], value=body, response_only=True, status_codes=[str(status)]
            )
        ],
    )


def request_example(value: object, media_type: str | None = None) -> OpenApiExample:
    return OpenApiExample("request", value=value, request_only=True, media_type=media_type)


def response_example(value: object, name: str = "answer", status: int = 200) -> OpenApiExample:
    return OpenApiExample(name, value=value, response_only=True, status_codes=[str(status)])


class Schema(AutoSchema):
    """Extends drf-spectacular's `AutoSchema` so that a DELETE can declare a request body."""

    def get_request_serializer(self) -> Any:
        """Returns None for a DELETE, unless `extend_schema(request=…)` overrides this method."""
        if self.method == "DELETE":
            return None
        return super().get_request_serializer()

    def get_operation(self, *args: Any, **kwargs: Any) -> Any:
        operation = super().get_operation(*args, **kwargs)
        if (
            operation
            and "requestBody" in operation
            and getattr(self.get_request_serializer(), "needs_one_of", None)
        ):
            operation["requestBody"]["required"] = True
        if self.method != "DELETE" or operation is None:
            return operation
        serializer = self.get_request_serializer()
        if serializer is not None:
            reference = self.resolve_serializer(serializer, "request").ref
            examples = build_examples_list([e for e in self.get_examples() if e.request_only])
            content = {"application/json": build_media_type_object(reference, examples)}
            operation["requestBody"] = {"content": content, "required": True}
        return operation


class StrictSerializerExtension(OpenApiSerializerExtension):  # type: ignore[no-untyped-call]
    """Adds two rules to a body's schema: unknown fields are refused, and `needs_one_of`."""

    target_class = "common.http.serializers.StrictSerializer"
    match_subclasses = True

    def map_serializer(self, auto_schema: Any, direction: Direction) -> dict[str, Any]:
        # drf-spectacular documents this method for extensions
        schema: dict[str, Any] = auto_schema._map_serializer(
            self.target, direction, bypass_extensions=True
        )
        if names := self.target.needs_one_of:
            schema["anyOf"] = [{"required": [name]} for name in names]
        return schema | {"additionalProperties": False}


class TokenScheme(OpenApiAuthenticationExtension):  # type: ignore[no-untyped-call]
    target_class = "common.http.authentication.TokenAuthentication"
    name = "token"

    def get_security_definition(self, auto_schema: Any) -> dict[str, Any]:
        return build_bearer_security_scheme_object("Authorization", "Bearer", "JWT")
