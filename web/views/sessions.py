"""The views for signing up, logging in, logging out and resetting a password."""

import re
from collections.abc import Callable
from contextlib import suppress
from urllib.parse import urlencode

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse, HttpResponseRedirect, JsonResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.errors import ServiceError, Unauthenticated, Unavailable
from common.handles import is_handle
from common.http.throttling import client_address
from common.suspension import SUSPENDED_MESSAGE
from grpc_services.constants import USERNAME_PATTERN
from grpc_services.people import acting
from hydration.shapes import Json
from operations.json_types import User
from operations.responses import SessionResponse
from web.factors import find_passkey_host, read_proof
from web.pages import errors_by_field, is_own_url, page, redirect_back, render_page
from web.views.apps import keeps_opener
from web.views.moderation import enter_suspended
from web.visitors import Request, sign_in, sign_out

_MAX_INVITATION_LENGTH = 100
_SECOND_STEP_PATH = "/login/code"


@keeps_opener
@page
def sign_up(request: Request) -> HttpResponse:
    invitation = (request.POST.get("invitation") or request.GET.get("invitation", ""))[
        :_MAX_INVITATION_LENGTH
    ]
    try:
        site_context = accounts.get_site(invitation=invitation if invitation.isprintable() else "?")
    # Render the form anyway, so that the input is not lost. The accounts service checks the sign-up
    # when it is available again.
    except Unavailable:
        site_context = {"registration": ""}
    site_context["is_sent"] = "sent" in request.GET
    if site_context.get("is_invited", bool(invitation)):
        site_context |= {"registration": "open", "code": invitation}
    elif invitation and site_context["registration"] != "open":
        site_context["has_old_invitation"] = True
    names = ("username", "email", "password", "reason", "invitation")
    return _handle_login_form(
        request,
        "signup.html",
        _register,
        names,
        **site_context,
    )


@keeps_opener
@page
def log_in(request: Request) -> HttpResponse:
    return _handle_login_form(
        request,
        "login.html",
        _log_in,
        ("email", "password"),
        passkey_host=find_passkey_host(request),
    )


@keeps_opener
@page
def second_step(request: Request) -> HttpResponse:
    """Asks for the second factor. A cookie proves that this browser has sent the password."""
    if request.visitor:
        return redirect("/home")
    secret = request.COOKIES.get(_pending_cookie_name(request), "")
    context = _build_intent_context(request) | {"passkey_host": find_passkey_host(request)}
    try:
        context["factors"] = accounts.read_pending_login(secret)
        if request.method != "POST":
            return render_page(request, "login_code.html", **context)
        response = _admit(request, accounts.finish_login(secret, **read_proof(request)))
    except ServiceError as error:
        if "secret" not in error.fields:
            errors = errors_by_field(error)
            return render_page(request, "login_code.html", status=422, errors=errors, **context)
        messages.error(request, "Your log-in has expired. Enter your password again.")
        response = redirect(f"/login{context['login_query']}")
    response.delete_cookie(_pending_cookie_name(request))
    return response


@page
def passkey_options(request: Request) -> HttpResponse:
    return JsonResponse(accounts.begin_passkey_check())


@page
def forgot(request: Request) -> HttpResponse:
    """Asks for the e-mail address, or for a new password if opened from the reset link."""
    if link := request.POST.get("link") or request.GET.get("link"):
        return _choose_password(request, link)
    if request.method != "POST":
        return render_page(request, "forgot.html", is_sent="sent" in request.GET)
    email = request.POST.get("email", "")
    try:
        accounts.forgot_password(email=email)
    except ServiceError as error:
        return render_page(
            request, "forgot.html", status=422, errors=errors_by_field(error), email=email
        )
    return redirect("/forgot?sent=1")


@page
def log_out(request: Request) -> HttpResponse:
    response = redirect("/")
    sign_out(request, response)
    return response


def _choose_password(request: Request, link: str) -> HttpResponse:
    context: Json = {"link": link, "passkey_host": find_passkey_host(request)}
    if request.method == "POST":
        try:
            new_password = request.POST.get("new_password", "")
            session = accounts.reset_password(link, new_password, **read_proof(request))
        except ServiceError as error:
            context |= {"status": 422, "errors": errors_by_field(error)}
        else:
            response = redirect("/home")
            sign_in(request, response, session)
            return response
    with suppress(ServiceError):  # sending the form reports an outdated link or an outage
        context["factors"] = accounts.read_reset_link(link)
    return render_page(request, "reset.html", **context)


def _handle_login_form(
    request: Request,
    template: str,
    submit: Callable[..., HttpResponse],
    field_names: tuple[str, ...],
    **site_context: object,
) -> HttpResponse:
    """Handles the log-in or the sign-up. A refused form keeps all values but the password."""
    if request.visitor:
        # If the session has just ended, that page leads back here, and `next` is not lost.
        target = request.GET.get("next", "")
        return HttpResponseRedirect(target if is_own_url(request, target) else "/home")
    context: Json = site_context | _build_intent_context(request)
    if request.method != "POST":
        return render_page(request, template, **context)
    values = {name: request.POST.get(name, "") for name in field_names}
    try:
        return submit(request, **values)
    except ServiceError as error:
        values["password"] = ""
        return render_page(
            request, template, status=422, errors=errors_by_field(error), **context, **values
        )


def _register(request: Request, **values: str) -> HttpResponse:
    session = accounts.register(**values)
    if "awaits_approval" in session:
        return redirect("/signup?sent=1")
    return _enter(request, session, "/welcome")


def _log_in(request: Request, email: str, password: str) -> HttpResponse:
    """Tries the plain log-in first, because older accounts servers have no other operation."""
    if passkey := request.POST.get("passkey"):
        return _admit(request, accounts.log_in_by_passkey(passkey))
    try:
        return _log_in_by_password(request, email, password)
    except Unauthenticated as error:
        if "code" not in error.fields:
            raise
    response = redirect(_SECOND_STEP_PATH + _build_intent_context(request)["login_query"])
    response.set_cookie(
        _pending_cookie_name(request),
        accounts.begin_login(email, password)["secret"],
        httponly=True,
        samesite="Lax",
        secure=request.is_secure(),
    )
    return response


def _log_in_by_password(request: Request, email: str, password: str) -> HttpResponse:
    try:
        return _enter(request, accounts.log_in(email, password))
    except Unauthenticated as error:
        if error.message != SUSPENDED_MESSAGE:
            raise
    return enter_suspended(request, accounts.log_in_suspended(email, password)["token"])


def _admit(request: Request, result: Json) -> HttpResponse:
    """Continues after an operation has accepted a second factor or a passkey."""
    if token := result.get("suspension_token"):
        return enter_suspended(request, token)
    if result.get("by_recovery_code"):
        messages.success(
            request, "That recovery code is used up. If you lost a device, replace it in Settings."
        )
        return _enter(request, result["session"], "/settings/security")
    return _enter(request, result["session"])


def _enter(request: Request, session: SessionResponse, default_url: str = "") -> HttpResponse:
    """Signs the browser in, and does what the visitor came for."""
    if name := _read_intent(request).get("follow"):
        _follow(request, name, token=session["token"])
    default_url = default_url or ("/welcome" if _is_new_applicant(session["user"]) else "/home")
    response = redirect_back(request, default_url)
    sign_in(request, response, session)
    return response


def _pending_cookie_name(request: Request) -> str:
    return "__Host-login" if request.is_secure() else "login"


def _build_intent_context(request: Request) -> Json:
    """Returns `next`, `follow`, and the query string that passes them on to another page."""
    intent = _read_intent(request)
    return {**intent, "login_query": f"?{urlencode(intent)}" if intent else ""}


def _is_new_applicant(user: User) -> bool:
    """Returns whether the user seems newly approved, and should see the welcome page.

    Where sign-ups need approval, a user's first session starts with a log-in instead of a sign-up.
    Such a user is recognized by an untouched account.
    """
    has_begun = user["num_tweets"] or user["num_following"] or user["avatar_url"]
    has_name = user["display_name"] != user["username"]
    return settings.REGISTRATION == "approval" and not (has_begun or has_name)


def _read_intent(request: Request) -> dict[str, str]:
    """Returns what to do after the log-in: the `next` URL and the user to `follow`, if given."""
    values = {name: request.POST.get(name) or request.GET.get(name) for name in ("next", "follow")}
    name = values["follow"] or ""
    if not (re.fullmatch(USERNAME_PATTERN, name) or (settings.FEDERATES and is_handle(name))):
        del values["follow"]
    return {name: value for name, value in values.items() if value}


def _follow(request: Request, name: str, *, token: str) -> None:
    """Follows the user. A failure only adds a flash message, so the log-in still succeeds."""
    try:
        with acting(token=token, address=client_address(request)):
            accounts.follow_user(name)
    except ServiceError as error:
        messages.error(request, f"You don't follow @{name}: {error.message}.")
