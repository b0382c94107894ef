"""Asks the accounts service whether sessions are still active, without needing their tokens."""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from common.ids import parse_id
from grpc_services.clients import accounts
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import user_service_pb2 as pb


class Session(NamedTuple):
    """A log-in or an app's grant, identified by the claims of its access tokens."""

    user_id: int
    epoch: int
    family: str


def find_ended(sessions: Collection[Session]) -> set[Session]:
    """Returns the sessions that have ended.

    The accounts service remembers a log-out only for the lifetime of a refresh token.
    """
    responses = call_batches(
        accounts.stub().FindEndedSessions, to_proto, sessions, accounts.SERVICE
    )
    return {session for response in responses for session in from_proto(response)}


def to_proto(sessions: Iterable[Session]) -> pb.SessionsStruct:
    return pb.SessionsStruct(
        sessions=[
            pb.SessionStruct(user_id=str(user_id), epoch=epoch, family=family)
            for user_id, epoch, family in sessions
        ]
    )


def from_proto(message: pb.SessionsStruct) -> list[Session]:
    return [
        Session(parse_id(session.user_id) or 0, session.epoch, session.family)
        for session in message.sessions
    ]


def list_revocations() -> list[str]:
    """Returns the members that `common.http.revocation` reads from Redis while that works."""
    members: list[str] = []
    while True:
        request = pb.ListRevocationsReq(after=members[-1] if members else "")
        response = call(accounts.stub().ListRevocations, request, accounts.SERVICE)
        members += response.members
        if not response.has_more:
            return members
