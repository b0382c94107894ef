"""The views for signing up, logging in, logging out and resetting a password."""

import re
from collections.abc import Callable
from urllib.parse import urlencode

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.errors import ServiceError, Unavailable
from common.handles import is_handle
from common.http.throttling import client_address
from common.suspension import SUSPENDED_MESSAGE
from grpc_services.constants import USERNAME_PATTERN
from grpc_services.people import acting
from hydration.shapes import Json
from operations.json_types import User
from operations.responses import SessionResponse
from web.pages import errors_by_field, page, redirect_back, render_page
from web.views.apps import keeps_opener
from web.views.moderation import log_in_suspended
from web.visitors import Request, sign_in, sign_out

_MAX_INVITATION_LENGTH = 100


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
        accounts.register,
        names,
        default_next_url="/welcome",
        **site_context,
    )


@keeps_opener
@page
def log_in(request: Request) -> HttpResponse:
    return _handle_login_form(
        request, "login.html", accounts.log_in, ("email", "password"), default_next_url="/home"
    )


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
    if request.method != "POST":
        return render_page(request, "reset.html", link=link)
    try:
        new_password = request.POST.get("new_password", "")
        session = accounts.reset_password(link=link, new_password=new_password)
    except ServiceError as error:
        return render_page(
            request, "reset.html", status=422, errors=errors_by_field(error), link=link
        )
    response = redirect("/home")
    sign_in(request, response, session)
    return response


def _handle_login_form(
    request: Request,
    template: str,
    operation: Callable[..., SessionResponse],
    field_names: tuple[str, ...],
    *,
    default_next_url: str,
    **site_context: object,
) -> HttpResponse:
    """Handles the log-in or the sign-up. A refused form keeps all values but the password."""
    if request.visitor:
        return redirect("/home")
    intent = _read_intent(request)
    # The links between the log-in and the sign-up keep `next` and `follow`.
    context: Json = {
        **site_context,
        **intent,
        "login_query": f"?{urlencode(intent)}" if intent else "",
    }
    if request.method != "POST":
        return render_page(request, template, **context)
    values = {name: request.POST.get(name, "") for name in field_names}
    try:
        session = operation(**values)
    except ServiceError as error:
        if error.message == SUSPENDED_MESSAGE:
            return log_in_suspended(request, email=values["email"], password=values["password"])
        values["password"] = ""
        return render_page(
            request, template, status=422, errors=errors_by_field(error), **context, **values
        )
    if "awaits_approval" in session:
        return redirect("/signup?sent=1")
    if "follow" in intent:
        _follow(request, intent["follow"], token=session["token"])
    response = redirect_back(
        request, "/welcome" if _is_new_applicant(session["user"]) else default_next_url
    )
    sign_in(request, response, session)
    return response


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
