"""The Python names that the docs up to 0.6.0 told programs to use.

These lists are closed. Every other Python name is internal, even if a recipe shows it.
"""

from inspect import signature
from pkgutil import resolve_name

import pytest
from django.conf import settings
from django.test import RequestFactory
from drf_spectacular.generators import SchemaGenerator

from operations import declaring
from operations.declaring import (
    NoToken,
    OptionalAuth,
    Person,
    SignedIn,
    Stranger,
    Visitor,
    operation,
)
from operations.http import routes
from tweets import serializers

pytestmark = pytest.mark.embedded

# Each with the number of positional arguments and the keywords of the call that the docs show.
CALLS = {
    "common.http.serializers:LineField": (0, "max_length", "required", "allow_blank"),
    "common.http.throttling:client_address": (1,),
    "grpc_services.people:acting": (0, "token", "address"),
    "hydration.invalidate:drop": (1,),
    "hydration.invalidate:drop_after_commit": (2,),
    "hydration.shapes:Field": (3,),
    "mastodon_api.endpoints:endpoint": (1, "scope"),
    "messaging.outbox:publish": (1, "service"),
    "messaging.worker:Worker": (0, "queue", "handlers"),
    "tests.support.races:at_once": (1,),
    "tweets.examples:one": (1,),
    "tweets.examples:tweet_response": (1,),
    "tweets.operations:like": (1,),
    "tweets.operations:unlike": (1,),
    "twitter_project.settings.environment:ignore": (2,),
}
NAMES = (
    *(f"common.errors:{name}" for name in ("Malformed", "Invalid", "Unauthenticated", "Forbidden")),
    *(f"common.errors:{name}" for name in ("NotFound", "Conflict", "TooMany", "Unavailable")),
    *(f"hydration.shapes:{name}" for name in ("FACTS", "MARKS", "USER", "TEXT_OR_EMPTY")),
    "grpc_services.attributes:AttributeArguments",
    "grpc_services.attributes:Attributes",
    "grpc_services.clients.accounts:User",
    "grpc_services.clients.tweets:Marks",
    "grpc_services.clients.tweets:Tweet",
    "messaging.worker_command:WorkerCommand",
    "operations.json_types:Tweet",
    "operations.json_types:TweetContent",
    "operations.json_types:User",
    "operations.responses:UndoResponse",
    "tweets.handlers:HANDLERS",
    "tweets.serializers:EditBody",
    "tweets.serializers:TakenBackAnswer",
    "twitter_project.settings.environment:env",
)
EARLIER_OPTIONS = ("answer", "asks", "shows")
OPTIONS = ("response", "request_example", "response_example")


@pytest.mark.parametrize("name", NAMES)
def test_a_name_can_be_imported(name: str) -> None:
    resolve_name(name)


@pytest.mark.parametrize("name", CALLS)
def test_a_call_takes_its_arguments(name: str) -> None:
    count, *keywords = CALLS[name]

    signature(resolve_name(name)).bind(*[None] * count, **dict.fromkeys(keywords))


def test_a_caller_has_the_earlier_name_of_its_token_family() -> None:
    assert SignedIn(1, "127.0.0.1", "alice", token_family="abc").family == "abc"


@pytest.mark.parametrize("name", ["WORKERS", "SERVICE_HOSTS"])
def test_a_setting_exists(name: str) -> None:
    assert hasattr(settings, name)


@pytest.mark.parametrize("name", ["scope", "query", "body", "headers", "internal", "essential"])
def test_an_operation_has_the_option(name: str) -> None:
    assert name in declaring.Options.__annotations__


@pytest.mark.parametrize(
    ("caller", "options", "status"),
    [
        (Person, EARLIER_OPTIONS, 401),
        (Visitor, EARLIER_OPTIONS, 200),
        (Stranger, EARLIER_OPTIONS, 200),
        (SignedIn, OPTIONS, 401),
        (OptionalAuth, OPTIONS, 200),
        (NoToken, OPTIONS, 200),
    ],
)
def test_an_operation_can_be_declared_in_the_words_of_each_release(
    monkeypatch: pytest.MonkeyPatch, caller: type, options: tuple[str, ...], status: int
) -> None:
    def greet(person: caller, content: str) -> dict[str, str]:
        """Greet."""
        return {"message": content}

    greet.__module__ = "tweets.greeting"
    routes("tweets")  # declares the real ones first
    monkeypatch.setitem(declaring._declared, "tweets", [])
    values = (serializers.TakenBackAnswer, {"content": "asked"}, {"message": "shown"})
    named = dict(zip(options, values, strict=True))
    operation("POST /greeting", body=serializers.PostBody, **named)(greet)
    [route] = routes("tweets")

    response = route.callback(RequestFactory().post("/", {"content": "hi"}, "application/json"))
    described = SchemaGenerator(patterns=[route]).get_schema(public=True)["paths"]["/greeting"]

    assert response.status_code == status
    assert "asked" in str(described["post"]["requestBody"])
    assert "shown" in str(described["post"]["responses"]["200"])
    assert "TakenBackAnswer" in str(described["post"]["responses"]["200"])
