from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone
from rest_framework.test import APIClient

from accounts.models import User
from tests.support.factories import TweetFactory
from tests.support.features.search import Ask, Write, document
from tests.support.fixture_types import SignIn
from tweets.models import Tweet


@pytest.fixture
def reader(bob: User, sign_in: SignIn) -> APIClient:
    return sign_in(bob)


@pytest.fixture
def ask(reader: APIClient) -> Ask:
    """Searches and returns the response body."""

    def ask(q: str, **query: Any) -> dict[str, Any]:
        answer = reader.get("/search", {"q": q, **query})
        assert answer.status_code == 200, answer.content
        body: dict[str, Any] = answer.json()
        return body

    return ask


@pytest.fixture
def post(alice: User, write: Write) -> Callable[..., Tweet]:
    """Writes a tweet of alice's to the database and to the index."""

    def post(content: str = "hello", age: timedelta = timedelta(), by: User = alice) -> Tweet:
        tweet = TweetFactory.create(user_id=by.id, content=content, created_at=timezone.now() - age)
        entry = document(1, content, user_id=by.id, age=age)
        write(replace(entry, id=tweet.id))
        return tweet

    return post
