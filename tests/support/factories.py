"""People and tweets for tests: bodies of requests, and rows as the services write them."""

import secrets
from functools import cache
from typing import Any

import factory
from django.contrib.auth.hashers import make_password

from accounts.models import Follow, User
from common.ids import created_at, new_id
from tweets.models import Tweet

PASSWORD = "pass123"


class RegistrationFactory(factory.DictFactory):
    """The body of `POST /users/register`. Names are random, because servers outlive a test."""

    username = factory.LazyFunction(lambda: f"user-{secrets.token_hex(4)}")
    email = factory.LazyAttribute(lambda person: f"{person.username}@example.com")
    password = PASSWORD


class PostFactory(factory.DictFactory):
    """The body of `POST /tweet`."""

    content = factory.Sequence(lambda n: f"tweet number {n}")


@cache
def _password_hash() -> str:
    """Returns one hash for all users: hashing dominates the time to create a user."""
    return make_password(PASSWORD)


class UserFactory(factory.django.DjangoModelFactory[User]):
    class Meta:
        model = User

    id = factory.LazyFunction(new_id)
    username = factory.Sequence(lambda n: f"user-{n}")
    email = factory.LazyAttribute(lambda user: f"{user.username}@example.com")
    email_state = "confirmed"
    password = factory.LazyFunction(_password_hash)
    created_at = factory.LazyAttribute(lambda user: created_at(user.id))


class FollowFactory(factory.django.DjangoModelFactory[Follow]):
    """Creates a follow, and increments both users' counters."""

    class Meta:
        model = Follow
        skip_postgeneration_save = True

    id = factory.LazyFunction(new_id)
    follower = factory.SubFactory(UserFactory)
    following = factory.SubFactory(UserFactory)
    created_at = factory.LazyAttribute(lambda follow: created_at(follow.id))

    @factory.post_generation
    def count(follow: Any, create: bool, extracted: Any, **_: Any) -> None:
        follow.follower.num_following += 1
        follow.follower.save(update_fields=["num_following"])
        follow.following.num_followers += 1
        follow.following.save(update_fields=["num_followers"])


class TweetFactory(factory.django.DjangoModelFactory[Tweet]):
    class Meta:
        model = Tweet

    id = factory.LazyFunction(new_id)
    user_id = factory.LazyFunction(lambda: UserFactory.create().id)
    content = factory.Sequence(lambda n: f"tweet number {n}")
    created_at = factory.LazyAttribute(lambda tweet: created_at(tweet.id))
