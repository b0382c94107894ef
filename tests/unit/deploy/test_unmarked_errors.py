import pytest

from deploy.translations.unmarked_errors import find_in_module


@pytest.mark.parametrize(
    "source",
    [
        'raise Invalid("is too long")',
        'raise errors.Conflict(f"{name} is taken")',
        'raise Invalid.of_field("name", "is too long")',
        'raise NotFound(_("there is no such user"), fields={"name": ["is unknown"]})',
        'def check():\n    problem = "is too long"\n    raise Invalid(problem)',
        'PROBLEM = "is too long"\ndef check():\n    raise Invalid(PROBLEM)',
        'class Field:\n    default_error_messages = {"blank": "must not be empty"}',
        'name = TextField(error_messages={"blank": "must not be empty"})',
        'raise no_such("unicorn")',
    ],
)
def test_it_finds_an_unmarked_error(source: str) -> None:
    assert len(find_in_module(source)) == 1


@pytest.mark.parametrize(
    "source",
    [
        'raise Invalid.of_field("name", _("has over %(limit)s letters") % {"limit": 5})',
        'PROBLEM = gettext_noop("is too long")\ndef check():\n    raise Invalid(PROBLEM)',
        'raise Unavailable.of_backend("tweets is down")',
        'raise ValueError("is no error of a service")',
        'class Field:\n    default_error_messages = {"null": "must not be null"}',
        'raise no_such("user")',
    ],
)
def test_it_accepts_marked_errors_and_those_that_no_page_shows(source: str) -> None:
    assert find_in_module(source) == []


def test_the_marker_exempts_only_the_next_statement() -> None:
    source = '# Only programs get this error.\nInvalid("is not JSON")\nInvalid("is too long")'

    assert find_in_module(source) == [(3, "is too long")]
