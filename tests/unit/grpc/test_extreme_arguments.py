"""An extreme value in any argument of an internal call causes a refusal at most, and no crash."""

from collections.abc import Iterator
from math import inf

import pytest
from msgspec import msgpack

from accounts.models import User
from common.errors import ServiceError
from common.ids import MAX_ID
from tests.support.factories import TweetFactory
from tests.support.features.remote import make_remote_user
from tests.support.rollback import rolled_back
from tests.support.samples.rpc_arguments import Subjects, list_internal_rpcs

pytestmark = pytest.mark.slow

EXTREMES: dict[type, tuple[object, ...]] = {
    str: ("", "a\0", "9" * 19),  # PostgreSQL refuses NUL, and the number is above all ids
    int: (0, MAX_ID),
    float: (-inf, inf),
}
# Our own code chooses these numbers, and no user or other server does.
OWN_NUMBERS = {"limit", "pin_number"}


def with_one_extreme(value: object) -> Iterator[object]:
    """Yields copies of a decoded message, each with one extreme value at any depth."""
    if isinstance(value, dict):
        for name in value.keys() - OWN_NUMBERS:
            yield from (value | {name: item} for item in with_one_extreme(value[name]))
    elif isinstance(value, list):
        for index, usual in enumerate(value):
            yield from (
                [*value[:index], item, *value[index + 1 :]] for item in with_one_extreme(usual)
            )
    else:
        yield from EXTREMES.get(type(value), ())


@pytest.mark.parametrize("is_remote", [False, True])
def test_an_extreme_argument_is_no_internal_error(alice: User, is_remote: bool) -> None:
    user = make_remote_user("ann@a.example") if is_remote else alice
    tweet = TweetFactory.create(user_id=alice.id)
    subjects = Subjects(user_id=user.id, username=user.username, tweet_id=tweet.id)

    failures = []
    for name, rpc in list_internal_rpcs().items():
        usual = msgpack.decode(msgpack.encode(subjects.make_arguments(rpc)))
        for message in with_one_extreme(usual):
            with rolled_back():  # each call finds the same rows
                try:
                    rpc.respond(rpc.decode_arguments(msgpack.encode(message)), context=None)
                except ServiceError:
                    pass
                except Exception as error:
                    failures.append(f"{name}: {error!r}: {message}")

    assert not failures, "\n".join(failures)
