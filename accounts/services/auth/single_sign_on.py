"""Sends the browser to the provider, and decides what follows when it returns."""

import logging
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any, NamedTuple

from django.conf import settings
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.models import Method, Step, User
from accounts.oidc import code_flow
from accounts.oidc.claims import Claims, describe_membership, read_claims
from accounts.oidc.provider import ProviderDown, ProviderError
from accounts.selectors.groups import list_claims
from accounts.services.auth.identities import record_provider_login
from accounts.services.auth.logging_in import admit_user
from accounts.services.auth.pending_logins import (
    NextStep,
    begin_step,
    find_step_details,
    finish_step,
)
from accounts.services.auth.sessions import CurrentSession, Session, get_session_owner, update_login
from common.errors import Invalid, no_such
from common.observability.metrics import SSO_LOGINS

log = logging.getLogger(__name__)

# A newcomer may first have to set a password or a second factor at the provider.
_PROVIDER_STEP_LIFETIME = timedelta(hours=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class Callback:
    """The secret of the browser's cookie, and the query with which the provider sent it back."""

    secret: str = field(default="", repr=False)
    state: str = ""
    code: str = field(default="", repr=False)
    error: str = ""
    error_description: str = ""


class _Arrival(NamedTuple):
    claims: Claims
    user: User | None  # None if the identity is unknown
    invitation: str
    is_fresh: bool  # the person had to give their credentials again


def begin_sso(
    intent: Mapping[str, str], *, is_fresh: bool, follows_logout: bool = False
) -> tuple[str, str]:
    """Returns the secret for the browser's cookie, and the URL of the provider's page.

    Both flags make the provider ask for the credentials. Only `is_fresh` checks that it has asked,
    so that a provider which cannot ask still lets people log in.
    """
    with _reporting_failure():
        details = {"intent": intent, "fresh_since": time.time() if is_fresh else None}
        secret = begin_step(Step.PROVIDER, details=details, lifetime=_PROVIDER_STEP_LIFETIME)
        return secret, code_flow.build_login_url(secret, is_fresh=is_fresh or follows_logout)


def get_sso_intent(secret: str) -> dict[str, str]:
    """Returns what `begin_sso` was given, or nothing if that log-in has ended."""
    details = find_step_details(Step.PROVIDER, secret)
    return dict(details["intent"]) if details else {}


def finish_sso(callback: Callback, *, ip_address: str, device: str) -> Session | str | NextStep:
    """Returns a session, the token for appeals if the user is suspended, or a further step."""
    arrival = _arrive(callback)
    if arrival.user is None:
        return _ask_for_account(arrival)
    permissions.get_access.check(arrival.user)
    if arrival.user.two_factor:
        return NextStep(Step.SECOND_FACTOR, begin_step(Step.SECOND_FACTOR, arrival.user))
    return admit_user(arrival.user, Method.SSO, ip_address, device)


def repeat_sso(current: CurrentSession, callback: Callback, *, device: str) -> NextStep | None:
    """Renews a signed-in user's identity, and confirms the session after a fresh log-in.

    A user without an identity gets the step that links one.
    """
    user = get_session_owner(current)
    arrival = _arrive(callback)
    if arrival.user is None and not selectors.is_linked(user):
        return _ask_for_account(arrival)
    owner_id = arrival.user.id if arrival.user else None
    permissions.repeat_provider_login.check(user_id=user.id, owner_id=owner_id)
    if arrival.is_fresh:
        update_login(user, current.family, device=device, confirmed_at=timezone.now())
    return None


def find_sso_logout_url() -> str | None:
    with _reporting_failure():
        return code_flow.find_logout_url()


def _arrive(callback: Callback) -> _Arrival:
    """Spends the step and the provider's code, and applies OIDC_MEMBERS and OIDC_MODERATORS."""
    with _reporting_failure():
        details = _spend_step(callback)
        _check_response(callback)
        fresh_since = details["fresh_since"]
        fields = code_flow.redeem(callback.secret, callback.code, fresh_since=fresh_since)

    claims = read_claims(fields, list_claims())
    facts = {"is_restricted": bool(settings.OIDC_MEMBERS), "is_member": claims.is_member}
    is_admitted = permissions.enter_by_provider.allows(**facts)
    user = record_provider_login(claims, is_admitted=is_admitted)
    if not is_admitted:
        _report("refused", f"OIDC_MEMBERS: for {claims.subject!r}, {describe_membership(fields)}")
    permissions.enter_by_provider.check(**facts)
    SSO_LOGINS.labels("accepted").inc()
    return _Arrival(claims, user, details["intent"].get("invitation", ""), fresh_since is not None)


def _spend_step(callback: Callback) -> dict[str, Any]:
    """Returns the step's details. A wrong state spends nothing, because any site can send one."""
    details = find_step_details(Step.PROVIDER, callback.secret)
    if not callback.secret:
        problem = "the browser sent no cookie; the log-in must begin in it, at SITE_URL"
    elif not code_flow.is_own_state(callback.secret, callback.state):
        problem = "it does not belong to the newest log-in of this browser"
    elif details is None or not finish_step(Step.PROVIDER, callback.secret):
        problem = "the log-in has expired or was already used"
    else:
        return details
    _report("abandoned", f"state: {problem}")
    advice = _("your log-in has expired, or began in another tab or browser; try again")
    raise Invalid(advice, fields={"state": [advice]})


def _check_response(callback: Callback) -> None:
    if callback.code and not callback.error:
        return
    problem = f"authorization: no code, but {callback.error!r:.60} "
    problem += f"{callback.error_description!r:.300}"
    if callback.error != "access_denied":
        raise ProviderError(problem)
    _report("abandoned", problem)
    raise Invalid(
        _("the log-in was cancelled or refused at %(provider)s; try again, or ask an administrator")
        % {"provider": settings.OIDC_NAME}
    )


def _ask_for_account(arrival: _Arrival) -> NextStep:
    details = {"claims": arrival.claims._asdict(), "invitation": arrival.invitation}
    return NextStep(Step.NEW_IDENTITY, begin_step(Step.NEW_IDENTITY, details=details))


@contextmanager
def _reporting_failure() -> Iterator[None]:
    """Logs the failed check, and raises advice for the user.

    The error is never `Unavailable`, whose message does not reach a gateway in another process.
    """
    if not settings.OIDC_ISSUER:
        raise no_such("provider")
    try:
        yield
    except ProviderDown as error:
        _report("unreachable", str(error))
        raise Invalid(
            _("we cannot reach %(provider)s; try again in a few minutes")
            % {"provider": settings.OIDC_NAME}
        ) from None
    except ProviderError as error:
        _report("failed", str(error))
        raise Invalid(
            _(
                "the log-in with %(provider)s did not work; try again, "
                "and tell an administrator if it keeps failing"
            )
            % {"provider": settings.OIDC_NAME}
        ) from None


def _report(result: str, problem: str) -> None:
    SSO_LOGINS.labels(result).inc()
    log.warning("single sign-on failed: %s", problem)
