"""Errors have the language of their page, and stay English for the API and the log."""

import pytest
from django.utils import translation
from pytest_django import Settings
from rest_framework.exceptions import ValidationError
from selectolax.lexbor import LexborHTMLParser

from accounts.models import User
from accounts.serializers.lists import ListBody
from common.errors import Invalid, Malformed, Unavailable
from common.field_errors import name_problem
from common.http.pagination import PageQuery, validate_query
from common.http.serializers import validate
from common.languages import ENGLISH
from grpc_services.clients import accounts
from media.services.logos import render_logo
from tests.conftest import SignIn
from tests.support.channels import outage_of
from tests.support.languages import CODE, find_latin_words, translate
from tests.unit.grpc.conftest import transport  # noqa: F401 a fixture
from tests.unit.web.conftest import Visit
from web.pages.errors import first_message
from web.pages.field_errors import describe_problem

pytestmark = pytest.mark.usefixtures("generated_language")

SERVICES = ("accounts", "notifications", "tweets")  # `transport` serves these
LONG_NAME = "x" * 51
TOO_LONG = "must have at most {max_length} characters"


def labelled(label: str, problem: str) -> str:
    return f"{translate(label)}: {translate(problem)}"


def read_error(html: str) -> str:
    return LexborHTMLParser(html).css_first("#name-error").text()


@pytest.mark.usefixtures("transport")
@pytest.mark.parametrize(
    ("name", "problem"),
    [
        pytest.param(LONG_NAME, TOO_LONG, id="serializer"),
        pytest.param("Chess", "is the name of another of your lists; choose another", id="service"),
    ],
)
def test_a_form_is_refused_in_its_language_and_then_the_api_in_english(
    alice: User, visit: Visit, sign_in: SignIn, name: str, problem: str
) -> None:
    browser, api = visit(alice), sign_in(alice)
    browser.post("/lists", {"name": "Chess"})

    page = browser.post("/lists", {"name": name})
    response = api.post("/users/me/lists", {"name": name}, format="json")
    english_page = browser.post("/lists", {"name": name}, headers={"Accept-Language": ENGLISH})

    assert read_error(page.text) == labelled("Name", problem).format(max_length=50) + "."
    assert read_error(english_page.text) == f"The name {problem}.".format(max_length=50)
    assert response.json()["error"]["message"] == f"name: {problem}".format(max_length=50)


def test_a_shared_body_serializer_keeps_a_limits_message_for_each_language() -> None:
    def refuse_in(language: str) -> str:
        with translation.override(language), pytest.raises(ValidationError) as refusal:
            validate(ListBody, {"name": LONG_NAME})
        return refusal.value.detail["name"][0]

    english, translated = TOO_LONG.format(max_length=50), translate(TOO_LONG).format(max_length=50)
    assert [refuse_in(CODE), refuse_in(ENGLISH), refuse_in(CODE)] == [
        translated,
        english,
        translated,
    ]


def test_a_shared_query_serializer_keeps_a_limits_message_for_each_language() -> None:
    def refuse_in(language: str) -> str:
        with translation.override(language), pytest.raises(Malformed) as refusal:
            validate_query(PageQuery, {"limit": 101})
        return refusal.value.fields["limit"][0]

    assert refuse_in(CODE) == translate("must be {max_value} or less").format(max_value=100)
    assert refuse_in(ENGLISH) == "must be 100 or less"


@pytest.mark.parametrize(
    ("field", "keys", "label"),
    [
        ("content", "", "Text"),
        ("parts[1].content", "", "Text"),
        ("recipient_ids[0]", "", "Recipients"),
        ("poll", "options: 1: ", "Options of the poll"),
        ("fields", "0: name: ", "List of facts"),
    ],
)
def test_a_problem_follows_the_label_of_its_field(field: str, keys: str, label: str) -> None:
    with translation.override(CODE):
        sentence = describe_problem(field, keys + translate("must not be empty"))

    assert sentence == labelled(label, "must not be empty")


def test_a_problem_of_an_unknown_field_stands_alone() -> None:
    with translation.override(CODE):
        error = Invalid.of_field("unknown", translate("is wrong"))

        assert first_message(error) == error.message == translate("is wrong")


def test_only_english_makes_a_sentence_of_subject_and_problem() -> None:
    assert name_problem("the file", "is empty") == "the file is empty"
    with translation.override(CODE):
        assert name_problem("файл", "пуст") == "файл: пуст"


@pytest.mark.django_db
def test_an_outage_names_its_service_only_in_the_log(settings: Settings) -> None:
    with outage_of("accounts", settings), translation.override(CODE):
        with pytest.raises(Unavailable) as outage:
            accounts.get_users([1])

        assert not find_latin_words(first_message(outage.value))
        assert str(outage.value) == "accounts is down"


def test_a_decoders_refusal_is_translated_with_its_values() -> None:
    too_large_logo = bytes(2 * 1024 * 1024)

    with translation.override(CODE), pytest.raises(Invalid) as refusal:
        render_logo(too_large_logo)

    problem = translate("is too large: a logo may have %(limit)s MB at most") % {"limit": 1}
    assert refusal.value.fields == {"logo": [problem]}
