"""A `PlainView` answers every request with the bytes with which DRF answers it.

Each view is served twice: as it is, and with DRF's own steps in place of those that `PlainView`
replaces. Status, headers in their order, and body must be equal.
"""

import gc
import weakref
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import pytest
from django.core.exceptions import PermissionDenied, SuspiciousOperation
from django.core.signals import request_finished, request_started
from django.db import OperationalError, close_old_connections
from django.http import Http404, HttpRequest, HttpResponse
from django.test import RequestFactory
from django.urls import path, resolve
from django.utils import timezone
from pytest_django import Settings
from rest_framework import exceptions, serializers
from rest_framework.permissions import AllowAny
from rest_framework.response import Response

from accounts.auth import tokens
from accounts.models import User
from common import errors
from common.http import revocation
from common.http.authentication import find_viewer_id
from common.http.revocation import revocations
from common.http.serializers import StrictSerializer, TextField, read_body
from common.http.views import PlainView
from tests.support.features.sessions import claims, sign
from tests.support.fixture_types import Rates
from tests.support.plain_views import Call, Served, by_drf
from twitter_project import urls

ERRORS: dict[str, Exception] = {
    "invalid": errors.Invalid("content: is odd", fields={"content": ["is odd"]}),
    "unauthenticated": errors.Unauthenticated("log in again"),
    "too_many": errors.TooMany("try again", retry_after=7),
    "database": OperationalError("the password is secret"),
    "http404": Http404("no such row"),
    "denied": PermissionDenied("no"),
    "suspicious": SuspiciousOperation("odd"),
    "validation": serializers.ValidationError({"content": ["is odd"]}),
    "drf_unauthenticated": exceptions.NotAuthenticated(),
    "drf_throttled": exceptions.Throttled(3),
    "bug": ValueError("secret"),
    "attribute": AttributeError("secret"),
}


class Body(StrictSerializer):
    text = TextField(max_length=5)


class RaisingView(PlainView):
    permission_classes = (AllowAny,)

    def get(self, request: HttpRequest, name: str) -> HttpResponse:
        raise ERRORS[name]


class EchoView(PlainView):
    permission_classes = (AllowAny,)

    def post(self, request: HttpRequest) -> Any:
        """Returns DRF's response, which a plain view may do, too."""
        body = read_body(Body, request)
        headers = {"X-Viewer": str(find_viewer_id(request))}
        return Response(body, status=202, headers=headers)


_VIEWS: dict[str, type[PlainView]] = {
    **{
        str(route.pattern): route.callback.cls
        for route in urls.urlpatterns
        if issubclass(getattr(route.callback, "cls", object), PlainView)
    },
    "raising/<str:name>": RaisingView,
    "echo": EchoView,
}
urlpatterns = [
    *(path(f"plain/{route}", view.as_view()) for route, view in _VIEWS.items()),
    *(path(f"drf/{route}", by_drf(view).as_view()) for route, view in _VIEWS.items()),
]
handler404 = "common.http.exceptions.not_found"
handler500 = "common.http.exceptions.server_error"


AUTHORIZATIONS = (
    "valid", "any case", "bare", "empty", "blank", "two", "other scheme", "no scheme", "garbage",
    "not ASCII", "refresh", "expired", "no user", "no epoch", "unsigned", "revoked",
)  # fmt: skip


@pytest.fixture
def served(settings: Settings, bob: User, empty_redis: None) -> Iterator[Served]:
    """Bob asks."""
    settings.ROOT_URLCONF = __name__
    # it would end the test's transaction; Django's test client does the same
    for signal in (request_started, request_finished):
        signal.disconnect(close_old_connections)
    valid = tokens.issue(bob)
    end = timezone.now() - timedelta(hours=1)
    revocation.write({revocation.family_member("revoked"): revocation.expiry()})
    revocations.reset()
    yield Served(
        {
            "valid": f"Bearer {valid.token}",
            "any case": f"bEARER  {valid.token}",
            "bare": "Bearer",
            "empty": "",
            "blank": " ",
            "two": f"Bearer {valid.token} more",
            "other scheme": "Basic Ym9iOnBhc3M=",
            "no scheme": valid.token,
            "garbage": "Bearer garbage",
            "not ASCII": "Bearer \xff.\xff.\xff",
            "refresh": f"Bearer {valid.refresh}",
            "expired": f"Bearer {sign(claims(bob, exp=end))}",
            "no user": f"Bearer {sign(claims(bob, user_id='tweet-3'))}",
            "no epoch": f"Bearer {sign(claims(bob, epoch='0'))}",
            "unsigned": f"Bearer {valid.token.rpartition('.')[0]}.",
            "revoked": f"Bearer {tokens.issue(bob, family='revoked').token}",
        }
    )
    for signal in (request_started, request_finished):
        signal.connect(close_old_connections)


def post(body: bytes, **changed: Any) -> Call:
    """A repeated key gets the first response, so both views answer with the same tweet."""
    options: dict[str, Any] = {"path": "tweet", "headers": {"HTTP_IDEMPOTENCY_KEY": "one"}}
    return Call(method="POST", body=body, **options | changed)


@pytest.mark.parametrize("token", [None, *AUTHORIZATIONS])
def test_any_authorization(served: Served, token: str | None) -> None:
    (answer,) = served.check_equal(Call("feed", token=token))
    is_valid = token in ("valid", "any case")
    assert answer.status == ("200 OK" if is_valid else "401 Unauthorized")
    served.check_equal(Call("tweet", "POST", token=token))
    served.check_equal(Call("tweet/1", token=token))  # anybody may read it


@pytest.mark.parametrize("method", ["HEAD", "OPTIONS", "PUT", "TRACE", "DISPATCH", "get", "É"])
def test_any_method(served: Served, method: str) -> None:
    for route in ("feed", "tweet", "echo"):
        served.check_equal(Call(route, method))


@pytest.mark.parametrize(
    "body",
    [
        b'{"text": "hi"}', b"", b"{", b"[]", b'{"text": NaN}', b"\xff\xfe", b"{}", b"[" * 3000,
        b'{"text": "hi", "more": 1}', b'{"text": "' + b"a" * 70_000 + b'"}', b"text=hi",
    ],
)  # fmt: skip
def test_any_body(served: Served, body: bytes) -> None:
    served.check_equal(post(body))
    served.check_equal(post(body, path="echo"))


@pytest.mark.parametrize(
    "content_type",
    [
        None, "", "Application/JSON; charset=utf-8", "application/jsonx", "*/*", "text/plain",
        "application/x-www-form-urlencoded", "multipart/form-data; boundary=b",
        "application/json; charset=hex", "\xe9", ";",
    ],
)  # fmt: skip
def test_any_content_type(served: Served, content_type: str | None) -> None:
    for body in (b'{"content": "hi"}', b"content=hi", b"--b--\r\n", b""):
        served.check_equal(post(body, content_type=content_type))


@pytest.mark.parametrize("name", ERRORS)
def test_any_error(served: Served, name: str) -> None:
    served.check_equal(Call(f"raising/{name}"))
    served.check_equal(Call(f"raising/{name}", token=None))


def test_a_view_may_return_the_response_of_drf(served: Served, bob: User) -> None:
    (answer,) = served.check_equal(post(b'{"text": "hi"}', path="echo"))
    assert (answer.status, answer.body) == ("202 Accepted", b'{"text":"hi"}')
    assert ("X-Viewer", str(bob.id)) in answer.headers


@pytest.mark.parametrize("token", ["valid", None])
def test_rate_limits(served: Served, rates: Rates, token: str | None) -> None:
    rates(read="2/hour", tweet="1/hour", write="2/hour", address="100/hour")
    for calls in (
        [Call("feed", token=token)] * 4,
        [Call("tweet/1", token=token)] * 4,
        [Call("feed", "PUT", token=token)] * 4,
        [Call("tweet/1/like", "POST", token=token)] * 4,
        [post(b'{"content": "hi"}', token=token)] * 3,
        [Call("raising/bug", token=token)] * 4,
    ):
        answers = served.check_equal(*calls)
        assert "RateLimit-Limit" in dict(answers[-1].headers)
    rates(address="1/hour")
    served.check_equal(*[Call("feed", token=token)] * 3)


@pytest.mark.parametrize("method", ["GET", "HEAD"])
def test_a_request_is_freed_without_the_garbage_collector(
    rf: RequestFactory, bob: User, method: str
) -> None:
    view = resolve("/feed", "twitter_project.urls").func
    headers = {"Authorization": f"Bearer {tokens.issue(bob).token}"}
    view(rf.get("/feed", headers=headers))  # builds the timeline
    request = rf.generic(method, "/feed", headers=headers)
    gc.disable()
    try:
        assert view(request).status_code == 200
        reference = weakref.ref(request)
        del request
        assert reference() is None
    finally:
        gc.enable()
