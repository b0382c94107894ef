"""The index template, which the first searches of a process ask for at the same time."""

import pytest

from search import documents
from tests.support.commands import run

_PRINT_FIELDS_TWICE = """
import django

django.setup()
from search import documents

mapping = documents.TweetDocument._doc_type.mapping
for _ in range(2):
    print({name: sorted(mapping[name]._params) for name in mapping})
    documents.template()
"""


@pytest.mark.slow
def test_the_first_call_changes_no_field_that_another_thread_may_be_reading() -> None:
    environment = {"DJANGO_SETTINGS_MODULE": "twitter_project.settings.test_embedded"}

    process = run("-c", _PRINT_FIELDS_TWICE, environment=environment)

    assert process.returncode == 0, process.stderr
    before, after = process.stdout.splitlines()
    assert after == before


def test_each_caller_gets_a_copy_of_its_own() -> None:
    documents.template()["template"]["settings"].clear()

    assert documents.template()["template"]["settings"]["refresh_interval"] == "200ms"
