"""Example responses for the OpenAPI schema."""

from hydration.fields import example
from hydration.shapes import Json
from hydration.shapes.users import RELATION, USER_EXAMPLE

ACCOUNT = USER_EXAMPLE | {"email": "alice@example.com"}


def user_with_relation(**relation: object) -> Json:
    """Returns an example user with these fields in `relation`."""
    facts = example(RELATION) | {"followed_by": False} | relation
    follows = {name: facts[name] for name in ("following", "followed_by")}
    return USER_EXAMPLE | follows | {"relation": facts}


PERSON = user_with_relation(following=True)
TOKENS = {"token": "eyJhbGciOiJFZERTQSJ9…", "refresh": "eyJhbGciOiJFZERTQSJ9…"}
