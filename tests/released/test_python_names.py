"""The Python names that the recipes of earlier releases told programs to use."""

import pytest
from django.test import RequestFactory
from drf_spectacular.generators import SchemaGenerator

from operations import declaring
from operations.declaring import Person, Stranger, Visitor, operation
from operations.http import routes
from tweets import serializers as shapes

pytestmark = pytest.mark.embedded


@pytest.mark.parametrize(("caller", "status"), [(Person, 401), (Visitor, 200), (Stranger, 200)])
def test_an_operation_can_be_declared_in_the_earlier_words(
    monkeypatch: pytest.MonkeyPatch, caller: type, status: int
) -> None:
    def greet(person: caller, content: str) -> dict[str, str]:
        """Greet."""
        return {"message": content}

    greet.__module__ = "tweets.greeting"
    routes("tweets")  # declares the real ones first
    monkeypatch.setitem(declaring._declared, "tweets", [])
    operation(
        "POST /greeting",
        body=shapes.PostBody,
        answer=shapes.TakenBackAnswer,
        asks={"content": "asked"},
        shows={"message": "shown"},
    )(greet)
    [route] = routes("tweets")

    response = route.callback(RequestFactory().post("/", {"content": "hi"}, "application/json"))
    described = SchemaGenerator(patterns=[route]).get_schema(public=True)["paths"]["/greeting"]

    assert response.status_code == status
    assert "asked" in str(described["post"]["requestBody"])
    assert "shown" in str(described["post"]["responses"]["200"])
    assert "TakenBackAnswer" in str(described["post"]["responses"]["200"])
