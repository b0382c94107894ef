"""What the operations on people share: their declarations, and how they are carried out."""

from collections.abc import Callable
from typing import Any, Unpack

from accounts import selectors
from accounts import serializers as shapes
from accounts.presentation import show_person
from common.http.pagination import PageQuery
from hydration.shapes import Json
from operations.declaring import Declare, Options, SignedIn, operation


def changes_person(route: str, shown: Json, **options: Unpack[Options]) -> Declare:
    """An operation on another user, which answers with that user: `shown` is an example."""
    shared: Options = {
        "tag": "people",
        "scope": "follow",
        "response": shapes.UserAnswer,
        "response_example": {"user": shown},
    }
    return operation(route, **(shared | options))


def lists_people(route: str, shown: Json, **options: Unpack[Options]) -> Declare:
    """An operation that answers with a page of users: `shown` is an example of one."""
    shared: Options = {
        "tag": "people",
        "scope": "read",
        "query": PageQuery,
        "response": shapes.UsersAnswer,
        "response_example": {"users": [shown], "next": None},
    }
    return operation(route, **(shared | options))


def act(
    write: Callable[..., object],
    caller: SignedIn,
    name: str,
    *,
    was_defence: bool = False,
    with_suspended: bool = False,
    **options: Any,
) -> Json:
    target_id = selectors.get_id(name, with_suspended=with_suspended)
    write(user_id=caller.viewer_id, target_id=target_id, **options)
    found = selectors.get_profile(
        name, viewer_id=caller.viewer_id, was_defence=was_defence, with_suspended=with_suspended
    )
    return {"user": show_person(found)}


def defend(write: Callable[..., object], caller: SignedIn, name: str, **options: Any) -> Json:
    """Also works on a suspended account, and on one that blocks the caller."""
    return act(write, caller, name, was_defence=True, with_suspended=True, **options)
