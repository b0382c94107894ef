"""A success tells an author that the reader is shut out, also of what the cache has."""

from typing import Any

import pytest

from accounts.models import Follow, User
from deploy.local import ports
from tests.support.factories import FollowFactory
from tests.support.fixture_types import SignIn


@pytest.mark.parametrize("call", ["POST /users/bob/block", "DELETE /users/me/followers/bob"])
def test_it_is_no_success_while_the_cache_lets_the_reader_in(
    call: str,
    transactional_db: None,
    alice: User,
    bob: User,
    sign_in: SignIn,
    settings: Any,
) -> None:
    FollowFactory.create(follower=bob, following=alice)
    author, reader = sign_in(alice), sign_in(bob)
    posted = author.post("/tweet", {"content": "Hello", "visibility": "followers"})
    path = f"/tweet/{posted.json()['tweet']['id']}"
    assert reader.get(path).status_code == 200  # caches the relation
    caches, closed = settings.CACHES, f"redis://127.0.0.1:{ports.find_free()}/0"

    down = {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": closed}
    settings.CACHES = caches | {"default": down}
    assert author.generic(*call.split()).status_code == 503
    assert not Follow.objects.exists()
    settings.CACHES = caches

    assert author.generic(*call.split()).status_code == 200
    assert reader.get(path).status_code == 404
