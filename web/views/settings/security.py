"""The settings of two-step log-in, and the page that repeats a log-in before they change."""

from collections.abc import Callable
from functools import wraps
from typing import Any
from urllib.parse import urlencode

from django.contrib import messages
from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import Conflict, Forbidden, Invalid
from hydration.shapes import Json
from web.forms.factors import find_passkey_host, read_proof
from web.identities import get_identity
from web.pages.decorators import View, signed_in
from web.pages.errors import errors_by_field
from web.pages.redirects import redirect_back, redirect_within_site
from web.pages.rendering import render_page
from web.pages.submitting import handle_form
from web.visitors import Request, end_session, sign_in

_OVERVIEW_PATH = "/settings/security"


def _confirmed(view: View) -> View:
    """Decorates a view like `signed_in`, and first lets the visitor repeat an old log-in.

    The browser must not store the view's pages, because some have a key or recovery codes.
    """

    @wraps(view)
    def wrapper(request: Request, **kwargs: Any) -> HttpResponse:
        factors = accounts.get_factors()
        if not factors["confirmed"]:
            return _ask_to_confirm(request.path)
        response = view(request, factors, **kwargs)
        response["Cache-Control"] = "no-store"
        return response

    return signed_in(wrapper)


@signed_in
def overview(request: Request) -> HttpResponse:
    return render_page(
        request,
        "settings_security.html",
        factors=accounts.get_factors(),
        passkey_host=find_passkey_host(request),
        identity=get_identity(),
    )


@signed_in
def confirm(request: Request) -> HttpResponse:
    """Repeats the log-in. An account without a password goes to the provider, and returns here."""
    identity = get_identity()
    if identity.get("lacks_password") and identity["is_confirmed"] and request.method != "POST":
        return redirect_within_site(request, request.GET.get("next"), _OVERVIEW_PATH)

    def save() -> HttpResponse:
        accounts.confirm_session(request.POST.get("password") or None, **read_proof(request))
        return redirect_back(request, _OVERVIEW_PATH)

    return handle_form(
        request,
        "login_confirm.html",
        save,
        factors=accounts.get_factors(),
        passkey_host=find_passkey_host(request),
        identity=identity,
        next=request.POST.get("next") or request.GET.get("next"),
    )


@_confirmed
def add_authenticator(request: Request, factors: Json) -> HttpResponse:
    import segno  # few processes ever need it

    context: Json = {"factors": factors}
    if request.method == "POST":
        try:
            result = accounts.add_authenticator(request.POST.get("code", ""))
            return _finish_adding(request, result, _("Your authenticator app is set up."))
        except Conflict:  # the form was sent twice, or another session has begun a set-up
            messages.error(request, _("That set-up has ended. These are your current settings."))
            return redirect(_OVERVIEW_PATH)
        except Invalid as error:
            context |= {"status": 422, "errors": errors_by_field(error)}
    context |= accounts.begin_authenticator()
    qr_code = segno.make_qr(context["link"]).svg_data_uri(light="white", omitsize=True)
    return render_page(request, "security_authenticator.html", qr_code=qr_code, **context)


@_confirmed
def add_passkey(request: Request, factors: Json) -> HttpResponse:
    if not find_passkey_host(request):
        return redirect(_OVERVIEW_PATH)
    name = request.POST.get("name", "")

    def save() -> HttpResponse:
        result = accounts.add_passkey(request.POST.get("passkey", ""), name)
        return _finish_adding(request, result, _("Your passkey is added."))

    return handle_form(request, "security_passkey.html", save, factors=factors, typed=name)


@signed_in
def passkey_options(request: Request) -> HttpResponse:
    try:
        return JsonResponse(accounts.begin_passkey(request.POST.get("name", "")))
    except Forbidden as error:
        if "session" not in error.fields:
            raise
    return _ask_to_confirm(f"{_OVERVIEW_PATH}/passkeys")


@_confirmed
def turn_on(request: Request, factors: Json) -> HttpResponse:
    def save() -> HttpResponse:
        return _finish_adding(request, accounts.turn_on_two_factor(), _("Two-step log-in is on."))

    return handle_form(request, "security_turn_on.html", save, factors=factors)


@_confirmed
def replace_codes(request: Request, factors: Json) -> HttpResponse:
    def save() -> HttpResponse:
        return render_page(request, "recovery_codes.html", **accounts.replace_recovery_codes())

    return handle_form(request, "security_codes.html", save)


@_confirmed
def remove_authenticator(request: Request, factors: Json) -> HttpResponse:
    if not factors["authenticator"]:
        return redirect(_OVERVIEW_PATH)
    is_last = not factors["passkeys"]
    if is_last:
        summary = _("This removes your authenticator app, and turns two-step log-in off.")
    else:
        summary = _("This removes your authenticator app.")
    return _handle_removal(
        request,
        factors,
        accounts.remove_authenticator,
        summary=summary,
        success=_("You have removed your authenticator app."),
        is_last=is_last,
    )


@_confirmed
def remove_passkey(request: Request, factors: Json, passkey_id: int) -> HttpResponse:
    names = {int(passkey["id"]): passkey["name"] for passkey in factors["passkeys"]}
    if passkey_id not in names:
        return redirect(_OVERVIEW_PATH)
    is_last = len(names) == 1 and not factors["authenticator"]
    if is_last:
        summary = _("This removes the passkey “%(name)s”, and turns two-step log-in off.")
    else:
        summary = _("This removes the passkey “%(name)s”.")
    return _handle_removal(
        request,
        factors,
        lambda: accounts.remove_passkey(str(passkey_id)),
        summary=summary % {"name": names[passkey_id]},
        success=_("You have removed the passkey “%(name)s”.") % {"name": names[passkey_id]},
        is_last=is_last,
    )


@_confirmed
def turn_off(request: Request, factors: Json) -> HttpResponse:
    return _handle_removal(
        request,
        factors,
        accounts.turn_off_two_factor,
        summary=_("This removes all your second factors, and turns two-step log-in off."),
        success=_("You have removed all your second factors."),
        is_last=True,
    )


def _handle_removal(
    request: Request,
    factors: Json,
    remove: Callable[[], object],
    *,
    summary: str,
    success: str,
    is_last: bool,
) -> HttpResponse:
    def save() -> HttpResponse:
        remove()
        messages.success(request, success)
        return redirect(_OVERVIEW_PATH)

    return handle_form(
        request, "security_remove.html", save, factors=factors, summary=summary, is_last=is_last
    )


def _finish_adding(request: Request, result: Json, message: str) -> HttpResponse:
    """Displays the recovery codes and switches to the new session, if the factor was the first."""
    messages.success(request, message)
    if not result["session"]:
        return redirect(_OVERVIEW_PATH)
    response = render_page(request, "recovery_codes.html", recovery_codes=result["recovery_codes"])
    end_session(request)
    sign_in(request, response, result["session"])
    return response


def _ask_to_confirm(next_path: str) -> HttpResponse:
    return redirect(f"/login/confirm?{urlencode({'next': next_path}, safe='/')}")
