"""Reads users' sessions, and whether they have ended."""

from collections.abc import Collection
from datetime import datetime, timedelta

from django.conf import settings
from django.db.models import OuterRef, QuerySet, Subquery, Value
from django.db.models.functions import Coalesce, Concat
from django.utils import timezone

from accounts.models import Grant, Login, SpentRefresh, User
from accounts.selectors.auth.factors import has_factor
from common.database.index_order import newest_of
from common.http.pagination import Page, cut_page
from common.limits.periods import CONFIRMATION_LIFETIME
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


def list_logins(user: User, *, cursor: int | None, limit: int) -> Page[Login]:
    """Returns the user's living sessions, the newest first."""
    logins = newest_of(_select_unended().filter(user_id=user.id), "epoch", user.session_epoch)
    if cursor is not None:
        logins = logins.filter(id__lt=cursor)
    return cut_page(list(logins[: limit + 1]), limit, key=lambda login: login.id)


def find_login(user: User, family: str) -> Login | None:
    """Returns the row of a living session. A session that an older version began may have none."""
    # The query names only the family, so that the planner cannot walk all sessions of the user.
    login = _select_unended().filter(family=family).first()
    is_living = login and (login.user_id, login.epoch) == (user.id, user.session_epoch)
    return login if is_living else None


def is_confirmed(user: User, family: str) -> bool:
    """Returns whether the session has a recent log-in, with a factor if the account has any."""
    login = find_login(user, family)
    if login is None:
        return False
    moment = login.factor_at if has_factor(user) else login.confirmed_at
    return is_recent(moment, CONFIRMATION_LIFETIME)


def has_passed_first_step(user: User, family: str) -> bool:
    """Returns whether the session has a recent log-in, with or without a factor."""
    login = find_login(user, family)
    return login is not None and is_recent(login.confirmed_at, CONFIRMATION_LIFETIME)


def is_recent(moment: datetime | None, lifetime: timedelta) -> bool:
    return moment is not None and moment > timezone.now() - lifetime


def login_expiry() -> datetime:
    """Returns the oldest `used_at` of a session whose refresh token is still valid."""
    lifetime: timedelta = settings.SIMPLE_JWT["REFRESH_TOKEN_LIFETIME"]
    return timezone.now() - lifetime


def _select_unended() -> QuerySet[Login]:
    """Selects the rows that have neither expired nor logged out. Callers check the epoch."""
    # A row can outlast its log-out, after a concurrent refresh or a log-out before 0.5.0.
    key = Concat(Value(SpentRefresh.family_key("")), OuterRef("family"))
    log_outs = SpentRefresh.objects.filter(jti=key).values(is_open=Value(False))
    # With `IS NULL`, the planner would expect few matches, and sort all of a user's sessions.
    is_open = Coalesce(Subquery(log_outs), Value(True))
    return Login.objects.filter(is_open, used_at__gt=login_expiry())
