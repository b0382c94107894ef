"""Apps send their parameters in every form that Rails accepts."""

from typing import Any

import pytest
from django.test import RequestFactory

from common.errors import Malformed
from mastodon_api.params import Params, read_params
from tests.support.fixture_types import Rates
from tests.support.visitors.third_party import AppClient, check

FORM = "application/x-www-form-urlencoded"


def read(form: str) -> Params:
    return read_params(RequestFactory().generic("PUT", "/", form, FORM))


@pytest.mark.parametrize(
    "form",
    [
        "a[]=x&a[]=y",
        "a[0]=x&a[1]=y",
        "a[999999999]=y&a[2]=x",
        "a[5]=x&a[-1]=y",
        "a=x&a=y",
        "a%5B%5D=x&a[]=&a[]=y",
    ],
)
def test_a_list_has_many_spellings(form: str) -> None:
    assert read(form).texts("a") == ["x", "y"]


@pytest.mark.parametrize(
    "form", ["k[][word]=x&k[][whole]=1&k[][word]=y", "k[0][word]=x&k[0][whole]=On&k[1][word]=y"]
)
def test_a_repeated_name_begins_the_next_object(form: str) -> None:
    assert [(part.text("word"), part.flag("whole")) for part in read(form).nested_list("k")] == [
        ("x", True),
        ("y", None),
    ]


def test_the_body_counts_over_the_query_and_null_is_absent() -> None:
    params = read_params(
        RequestFactory().post(
            "/?a=query&b=query", {"a": 7.0, "c": None, "d": ""}, "application/json"
        )
    )

    assert (params.number("a"), params.text("b"), params.clearable("c")) == (7, "query", None)
    assert (params.text("d"), params.clearable("d")) == (None, "")


@pytest.mark.parametrize("form", ["a" + "[b]" * 50 + "=x", "a=x&" * 1001, "a[b]=x", "a=%00"])
def test_a_costly_or_odd_form_is_refused(form: str) -> None:
    with pytest.raises(Malformed):
        read(form).text("a")


@pytest.mark.parametrize("path", ["/api/v1/lists", "/api/v1/lists/"])
@pytest.mark.parametrize(
    "options", [{}, {"content_type": "application/json"}], ids=["multipart", "json"]
)
def test_an_endpoint_takes_any_body(path: str, options: dict[str, Any], alices: AppClient) -> None:
    assert check(alices.client.post(path, {"title": "Café"}, **options)).json()["title"] == "Café"


def test_the_token_and_the_parameters_may_be_in_the_query(
    alices: AppClient, guest: AppClient
) -> None:
    assert guest.post(f"lists?title=Near&access_token={alices.token}")["title"] == "Near"


def test_refusals_of_the_middleware_have_the_same_form(alices: AppClient) -> None:
    assert alices.refusal("POST", "statuses", status="x" * 70_000)[0] == 413
    assert alices.refusal("GET", "timelines/home", junk="x" * 11_000)[0] == 414
    assert alices.refusal("GET", "admin/accounts")[0] == 404
    assert (
        check(alices.client.post("/api/v1/lists", "no parts", "multipart/form-data")).status_code
        == 400
    )


def test_a_web_app_may_ask_first(guest: AppClient) -> None:
    response = guest.client.options("/api/v1/statuses")

    assert (response.status_code, response["Access-Control-Allow-Origin"]) == (200, "*")
    assert response["Access-Control-Allow-Headers"] == "Authorization, *"


def test_the_rate_is_that_of_the_operation(alices: AppClient, rates: Rates) -> None:
    rates(read="3/min")

    responses = [alices.ask("GET", "timelines/home") for _ in range(4)]

    assert [response["X-RateLimit-Remaining"] for response in responses] == ["2", "1", "0", "0"]
    assert (responses[-1].status_code, "Retry-After" in responses[-1]) == (429, True)
    assert responses[0]["X-RateLimit-Reset"].endswith("Z")
