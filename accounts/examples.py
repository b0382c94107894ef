"""Example responses for the OpenAPI schema."""

from hydration.shapes import RELATION, USER_EXAMPLE, Json, example

ACCOUNT = USER_EXAMPLE | {"email": "alice@example.com"}


def related(**relation: object) -> Json:
    """Returns an example user with these fields in `relation`."""
    facts = example(RELATION) | {"followed_by": False} | relation
    follows = {name: facts[name] for name in ("following", "followed_by")}
    return USER_EXAMPLE | follows | {"relation": facts}


PERSON = related(following=True)
TOKENS = {"token": "eyJhbGciOiJFZERTQSJ9…", "refresh": "eyJhbGciOiJFZERTQSJ9…"}
