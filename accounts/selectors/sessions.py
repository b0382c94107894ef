"""Reads whether sessions have ended."""

from collections.abc import Collection

from accounts.models import Grant, SpentRefresh, User
from grpc_services.clients.sessions import Session


def find_ended_sessions(sessions: Collection[Session]) -> list[Session]:
    """Returns the sessions that have ended, including those of suspended and deleted users."""
    users = User.objects.active().filter(id__in={session.user_id for session in sessions})
    epochs = dict(users.values_list("id", "session_epoch"))
    keys = [SpentRefresh.family_key(session.family) for session in sessions]
    logged_out = set(SpentRefresh.objects.filter(jti__in=keys).values_list("jti", flat=True))
    grant_ids = {
        session: id for session in sessions if (id := Grant.find_id_of(session.family)) is not None
    }
    existing_grant_ids = set(
        Grant.objects.filter(id__in=grant_ids.values()).values_list("id", flat=True)
    )
    return [
        session
        for session in sessions
        if epochs.get(session.user_id) != session.epoch
        or SpentRefresh.family_key(session.family) in logged_out
        or (session in grant_ids and grant_ids[session] not in existing_grant_ids)
    ]
