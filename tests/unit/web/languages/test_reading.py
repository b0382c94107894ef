"""The pages for reading and writing, in another language."""

import pytest
from django.test import Client
from selectolax.lexbor import LexborHTMLParser

from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.languages import translate
from tests.unit.web.conftest import Visit

# Each of these texts belongs to a part of Home that is memoized.
MEMOIZED_TEXTS = {
    "card": "Copy link",
    "icon": "Followers and the mentioned only",
    "audiences": "Only the people you send it to",
    "policies": "People I follow or mention",
    "languages": "Amharic",
    "pictures": "Add pictures or a video",
    "poll": "Allow several choices",
}


def read_home(client: Client, language: str) -> str:
    return client.get("/home", headers={"Accept-Language": language}).text


@pytest.mark.parametrize("text", MEMOIZED_TEXTS.values(), ids=MEMOIZED_TEXTS)
def test_readers_of_two_languages_never_see_each_others_words(
    alice: User, visit: Visit, drain: Drain, generated_language: str, text: str
) -> None:
    client = visit(alice)
    client.post("/compose", {"content": "こんにちは", "visibility": "followers"})
    drain()
    client.cookies.pop("django_language", None)

    english = read_home(client, "en")
    translated = read_home(client, generated_language)
    english_again = read_home(client, "en")

    assert (text in english, translate(text) in english) == (True, False)
    assert (text in translated, translate(text) in translated) == (False, True)
    assert (text in english_again, translate(text) in english_again) == (True, False)


@pytest.mark.usefixtures("generated_language")
@pytest.mark.parametrize(
    ("names", "sentence"),
    [
        (["杏"], "杏 liked your post"),
        (["杏", "勉"], "勉 and 杏 liked your post"),
        (["杏", "勉", "千"], "千 and 2 others liked your post"),
    ],
)
def test_a_notification_is_one_translated_sentence(
    alice: User, visit: Visit, drain: Drain, names: list[str], sentence: str
) -> None:
    id = Person(alice).post()
    for name in names:
        Person(UserFactory.create(display_name=name)).like(id)
        drain()

    page = LexborHTMLParser(visit(alice).get("/notifications").text)

    [row] = page.css(".notice > p")
    assert " ".join(row.text().split()).startswith(translate(sentence))
    assert row.css("a.cover")[0].attributes["href"] == f"/@alice/{id}"
