"""The last steps of every log-in and sign-up."""

import re
from collections.abc import Mapping
from urllib.parse import parse_qsl, urlencode

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import ServiceError
from common.fediverse.handles import is_handle
from common.http.throttling import client_address
from grpc_services.domain.constants import USERNAME_PATTERN
from grpc_services.people import acting
from hydration.shapes import Json
from operations.json_types import User
from operations.responses import SessionResponse
from web.pages.redirects import redirect_within_site
from web.views.moderation import enter_suspended
from web.visitors import Request, end_session, sign_in

Intent = Mapping[str, str]  # see `read_intent`

_STEP_PATHS = {"second_factor": "/login/code", "new_identity": "/login/sso/account"}
_MAX_COOKIE_LENGTH = 4000  # browsers drop longer cookies


def read_intent(request: Request) -> dict[str, str]:
    """Returns what to do after the log-in: the `next` URL and the user to `follow`, if given."""
    values = {name: request.POST.get(name) or request.GET.get(name) for name in ("next", "follow")}
    name = values["follow"] or ""
    if not (re.fullmatch(USERNAME_PATTERN, name) or (settings.FEDERATES and is_handle(name))):
        del values["follow"]
    return {name: value for name, value in values.items() if value}


def format_query(intent: Intent) -> str:
    return f"?{urlencode(intent)}" if intent else ""


def build_intent_context(request: Request) -> Json:
    """Returns `next`, `follow`, and the query string that passes them on to another page."""
    intent = read_intent(request)
    return {**intent, "login_query": format_query(intent)}


def step_cookie_name(request: Request) -> str:
    return "__Host-login" if request.is_secure() else "login"


def read_step_secret(request: Request) -> str:
    return request.COOKIES.get(step_cookie_name(request), "")


def redirect_to_step(request: Request, url: str, secret: str) -> HttpResponse:
    """Redirects, and gives the browser the secret with which only it can finish the step."""
    response = redirect(url)
    response.set_cookie(
        step_cookie_name(request), secret, httponly=True, samesite="Lax", secure=request.is_secure()
    )
    return response


def remember_intent(request: Request, response: HttpResponse, intent: Intent) -> None:
    """Stores the intent in the browser, for a log-in that expires or goes on from a mail."""
    name, query = _intent_cookie_name(request), urlencode(intent)
    if 0 < len(query) <= _MAX_COOKIE_LENGTH:
        response.set_cookie(name, query, httponly=True, samesite="Lax", secure=request.is_secure())
    elif name in request.COOKIES:
        response.delete_cookie(name)


def recall_intent(request: Request) -> dict[str, str]:
    return dict(parse_qsl(request.COOKIES.get(_intent_cookie_name(request), "")))


def _intent_cookie_name(request: Request) -> str:
    return f"{step_cookie_name(request)}_intent"


def proceed(request: Request, outcome: Json, intent: Intent) -> HttpResponse:
    """Continues after an operation has accepted a step of the log-in."""
    if step := outcome.get("step"):
        return redirect_to_step(
            request, _STEP_PATHS[step] + format_query(intent), outcome["secret"]
        )
    if token := outcome.get("suspension_token"):
        return enter_suspended(request, token)
    if outcome.get("by_recovery_code"):
        messages.success(
            request,
            _("That recovery code is used up. If you lost a device, replace it in Settings."),
        )
        return enter(request, outcome["session"], intent, "/settings/security")
    return enter(request, outcome["session"], intent)


def welcome(request: Request, session: SessionResponse) -> HttpResponse:
    """Continues after a sign-up."""
    if "awaits_approval" in session:
        return redirect("/signup?sent=1")
    return enter(request, session, read_intent(request), "/welcome")


def enter(
    request: Request, session: SessionResponse, intent: Intent, default_url: str = ""
) -> HttpResponse:
    """Signs the browser in, and does what the visitor came for."""
    if request.visitor:  # a member has linked their account
        end_session(request)
    if name := intent.get("follow"):
        _follow(request, name, token=session["token"])
    default_url = default_url or ("/welcome" if _is_new_applicant(session["user"]) else "/home")
    response = redirect_within_site(request, intent.get("next"), default_url)
    sign_in(request, response, session)
    remember_intent(request, response, {})
    return response


def _is_new_applicant(user: User) -> bool:
    """Returns whether the user seems newly approved, and should see the welcome page.

    Where sign-ups need approval, a user's first session starts with a log-in instead of a sign-up.
    Such a user is recognized by an untouched account.
    """
    has_begun = user["num_tweets"] or user["num_following"] or user["avatar_url"]
    has_name = user["display_name"] != user["username"]
    return settings.REGISTRATION == "approval" and not (has_begun or has_name)


def _follow(request: Request, name: str, *, token: str) -> None:
    """Follows the user. A failure only adds a flash message, so the log-in still succeeds."""
    try:
        with acting(token=token, address=client_address(request)):
            accounts.follow_user(name)
    except ServiceError as error:
        values = {"name": name, "problem": error.message}
        messages.error(request, _("You don't follow @%(name)s: %(problem)s.") % values)
