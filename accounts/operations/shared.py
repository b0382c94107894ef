"""Decorators and helpers that several modules of operations share."""

from collections.abc import Callable
from typing import Any, Unpack

from accounts import selectors, serializers
from accounts.presentation import (
    serialize_account,
    serialize_person,
    serialize_recent_interventions,
    serialize_tokens,
)
from accounts.services.auth.pending_logins import NextStep
from accounts.services.auth.sessions import CurrentSession, Session
from common.http.pagination import PageQuery
from hydration.shapes import Json
from operations import responses
from operations.declaring import Declare, Options, SignedIn, operation


def changes_person(
    route: str, user_example: Json, **options: Unpack[Options]
) -> Declare[responses.UserResponse]:
    """Declares an operation that acts on another user and responds with that user."""
    defaults: Options = {
        "tag": "people",
        "scope": "follow",
        "response": serializers.UserAnswer,
        "response_example": {"user": user_example},
    }
    return operation(route, returns=responses.UserResponse, **(defaults | options))


def lists_people(
    route: str, user_example: Json, **options: Unpack[Options]
) -> Declare[responses.UserPage]:
    """Declares an operation that responds with a page of users."""
    defaults: Options = {
        "tag": "people",
        "scope": "read",
        "query": PageQuery,
        "response": serializers.UsersAnswer,
        "response_example": {"users": [user_example], "next": None},
    }
    return operation(route, returns=responses.UserPage, **(defaults | options))


def act_on_user(
    write: Callable[..., object],
    caller: SignedIn,
    name: str,
    *,
    with_blockers: bool = False,
    with_suspended: bool = False,
    **options: Any,
) -> Json:
    """Calls `write` for the caller and the named user, and returns that user's JSON."""
    target_id = selectors.get_id(name, with_suspended=with_suspended)
    write(user_id=caller.viewer_id, target_id=target_id, **options)
    person = selectors.get_profile(
        name, viewer_id=caller.viewer_id, with_blockers=with_blockers, with_suspended=with_suspended
    )
    return {"user": serialize_person(person)}


def act_on_any_user(
    write: Callable[..., object], caller: SignedIn, name: str, **options: Any
) -> Json:
    """Works like `act_on_user`, even on a user who is suspended or blocks the caller."""
    return act_on_user(write, caller, name, with_blockers=True, with_suspended=True, **options)


def session_of(caller: SignedIn) -> CurrentSession:
    return CurrentSession(caller.viewer_id, caller.epoch, caller.token_family)


def serialize_session(session: Session) -> Json:
    data = {"user": serialize_account(session.user), **serialize_tokens(session.tokens)}
    return data | serialize_recent_interventions(session.user)


def serialize_outcome(outcome: Session | str | NextStep) -> Json:
    """Tells the pages how a log-in goes on."""
    if isinstance(outcome, Session):
        return {"session": serialize_session(outcome)}
    if isinstance(outcome, NextStep):
        return {"step": outcome.step.value, "secret": outcome.secret}
    return {"suspension_token": outcome}
