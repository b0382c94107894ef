"""Direct messages for tests."""

from typing import Any

from tests.support.features.timelines import Person


def ids_of(*people: Person) -> list[str]:
    return [str(person.id) for person in people]


def send(author: Person, content: str, *recipients: Person, **options: Any) -> int:
    return author.post(content, recipient_ids=ids_of(*recipients), **options)


def readers(tweet_id: int | str, people: list[Person]) -> list[str]:
    """Returns the names of the people who can fetch the tweet by its id."""
    path = f"/tweet/{tweet_id}"
    return [person.username for person in people if person.client.get(path).status_code == 200]


def history(tweet_id: int, viewer: Person) -> list[str]:
    versions = viewer.client.get(f"/tweet/{tweet_id}/history").json()["versions"]
    return [version["content"] for version in versions]


def refusal(response: Any) -> tuple[int, dict[str, list[str]]]:
    return response.status_code, response.json()["error"]["fields"]
