"""The views for signing up, logging in, logging out and resetting a password."""

from collections.abc import Callable
from contextlib import suppress

from django.contrib import messages
from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import ServiceError, Unauthenticated, Unavailable
from common.tokens.suspension import SUSPENDED_MESSAGE
from hydration.shapes import Json
from web.forms.factors import find_passkey_host, read_proof
from web.identities import may_be_linked
from web.outdated_pages import takes_any_version
from web.pages.decorators import page
from web.pages.errors import errors_by_field
from web.pages.redirects import redirect_within_site
from web.pages.rendering import render_page
from web.views.auth.apps import keeps_opener
from web.views.auth.entering import (
    build_intent_context,
    enter,
    proceed,
    read_intent,
    read_step_secret,
    step_cookie_name,
    welcome,
)
from web.views.auth.refusals import build_refusal_context
from web.views.moderation import enter_suspended
from web.visitors import Request, has_logged_out, sign_in, sign_out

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
        offers_provider_logout="left" in request.GET or has_logged_out(request),
    )


@keeps_opener
@page
def second_step(request: Request) -> HttpResponse:
    """Asks for the second factor. A cookie proves that this browser has passed the first step."""
    secret = read_step_secret(request)
    context = build_intent_context(request) | {"passkey_host": find_passkey_host(request)}
    try:
        context["factors"] = accounts.read_pending_login(secret)
        if request.method != "POST":
            return render_page(request, "login_code.html", **context)
        outcome = accounts.finish_login(secret, **read_proof(request))
        response = proceed(request, outcome, read_intent(request))
    except ServiceError as error:
        if "secret" not in error.fields:
            return render_page(request, "login_code.html", **context | build_refusal_context(error))
        if request.visitor and request.method != "POST":  # they went back after the log-in
            return redirect("/home")
        messages.error(request, _("Your log-in has expired. Begin again."))
        response = redirect(f"/login{context['login_query']}")
    response.delete_cookie(step_cookie_name(request))
    return response


@page
def passkey_options(request: Request) -> HttpResponse:
    return JsonResponse(accounts.begin_passkey_check())


@page
def forgot(request: Request) -> HttpResponse:
    """Asks for the e-mail address, or for a new password if opened from the reset link."""
    if link := request.POST.get("link") or request.GET.get("link"):
        return _choose_password(request, link)
    with suppress(Unavailable):  # sending the form reports an outage
        if not accounts.get_site()["sends_email"]:
            return render_page(request, "forgot.html", lacks_mail=True)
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


@takes_any_version  # a member may leave a shared computer without reading the response
@page
def log_out(request: Request) -> HttpResponse:
    is_linked = may_be_linked()
    response = redirect("/login" if is_linked else "/")
    sign_out(request, response, is_linked=is_linked)
    return response


def _choose_password(request: Request, link: str) -> HttpResponse:
    context: Json = {"link": link, "passkey_host": find_passkey_host(request)}
    if request.method == "POST":
        try:
            new_password = request.POST.get("new_password", "")
            session = accounts.reset_password(link, new_password, **read_proof(request))
        except ServiceError as error:
            context |= build_refusal_context(error)
        else:
            response = redirect("/home")
            sign_in(request, response, session)
            return response
    try:
        context["factors"] = accounts.read_reset_link(link)
    except ServiceError as error:  # sending the form reports an outage
        context["is_outdated"] = "link" in errors_by_field(error)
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
        return redirect_within_site(request, request.GET.get("next"), "/home")
    context: Json = site_context | build_intent_context(request)
    if request.method != "POST":
        return render_page(request, template, **context)
    values = {name: request.POST.get(name, "") for name in field_names}
    try:
        return submit(request, **values)
    except ServiceError as error:
        values["password"] = ""
        context |= build_refusal_context(error, values.get("username", ""))
        return render_page(request, template, **context | values)


def _register(request: Request, **values: str) -> HttpResponse:
    return welcome(request, accounts.register(**values))


def _log_in(request: Request, email: str, password: str) -> HttpResponse:
    """Tries the plain log-in first. Its refusal says whether the account needs a second step."""
    if passkey := request.POST.get("passkey"):
        return proceed(request, accounts.log_in_by_passkey(passkey), read_intent(request))
    try:
        return _log_in_by_password(request, email, password)
    except Unauthenticated as error:
        if "code" not in error.fields:
            raise
    outcome = {"step": "second_factor", **accounts.begin_login(email, password)}
    return proceed(request, outcome, read_intent(request))


def _log_in_by_password(request: Request, email: str, password: str) -> HttpResponse:
    try:
        return enter(request, accounts.log_in(email, password), read_intent(request))
    except Unauthenticated as error:
        if error.message != SUSPENDED_MESSAGE:
            raise
    return enter_suspended(request, accounts.log_in_suspended(email, password)["token"])
