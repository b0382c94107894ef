"""The way to the provider of single sign-on and back, and the page for a first log-in.

Pages must use links to these views, because `form-action` blocks a form that leads to another site.
"""

from functools import wraps

from django.conf import settings
from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import Forbidden, Invalid, ServiceError, Unauthenticated
from common.http.waiting import PROVIDER_SLOTS
from hydration.shapes import Json
from web.identities import find_identity
from web.pages.decorators import View, page
from web.pages.redirects import redirect_within_site
from web.pages.rendering import render_page
from web.views.auth.apps import keeps_opener
from web.views.auth.entering import (
    Intent,
    build_intent_context,
    format_query,
    proceed,
    read_intent,
    read_step_secret,
    recall_intent,
    redirect_to_step,
    remember_intent,
    welcome,
)
from web.views.auth.refusals import build_refusal_context
from web.visitors import LOGGED_OUT_COOKIE, Request, cookie_name, discard_session, has_logged_out

_CALLBACK_PARAMETERS = ("state", "code", "error", "error_description")


def _sso_page(view: View) -> View:
    """Decorates a view like `page`. It exists only with a provider, and is never cached."""
    page_view = keeps_opener(page(view))

    @wraps(view)
    def wrapper(request: Request) -> HttpResponse:
        if not settings.OIDC_ISSUER:
            raise Http404
        response = page_view(request)
        response["Cache-Control"] = "no-store"
        if response.status_code == 302:  # the provider's callback has no `next` for `keeps_opener`
            response["Cross-Origin-Opener-Policy"] = "unsafe-none"
        return response

    return wrapper


@_sso_page
def begin(request: Request) -> HttpResponse:
    intent = _read_intent_and_invitation(request)
    if request.headers.get("Sec-Fetch-Site", "same-origin") != "same-origin":
        intent.pop("follow", None)  # the provider may ask nothing, so a foreign link would suffice
    try:
        with PROVIDER_SLOTS.take(_busy_error):
            step = accounts.begin_sso(
                is_fresh="confirm" in request.GET,
                follows_logout=has_logged_out(request),
                **intent,
            )
    except Invalid as error:
        return _start_over(request, _(error.message), intent)
    response = redirect_to_step(request, step["url"], step["secret"])
    remember_intent(request, response, intent)
    return response


@_sso_page
def callback(request: Request) -> HttpResponse:
    secret = read_step_secret(request)
    intent = (accounts.read_sso_intent(secret) if secret else {}) or recall_intent(request)
    finish = accounts.repeat_sso if request.visitor else accounts.finish_sso
    query = {name: request.GET.get(name, "") for name in _CALLBACK_PARAMETERS}
    try:
        with PROVIDER_SLOTS.take(_busy_error):
            outcome = finish(secret=secret, **query)
    except Invalid as error:
        if request.visitor and "state" in error.fields:  # they were slow, or went back
            message = _("That page has expired. You are still logged in as @%(name)s.")
            messages.info(request, message % {"name": request.visitor.username})
            return redirect_within_site(request, intent.get("next"), "/home")
        response = _start_over(request, _(error.message), intent)
        # A provider that refuses to ask again must lock nobody out. But if the person has only
        # cancelled, their next try must not enter the previous user's account.
        if query["error"] not in ("", "access_denied"):
            response.delete_cookie(LOGGED_OUT_COOKIE)
        return response
    except Forbidden as error:
        return _start_over(request, _(error.message), intent | {"left": "1"})
    except Unauthenticated:
        if not request.visitor:
            raise
        return _retry_without_session(request)
    response = proceed(request, outcome, intent) if outcome else _finish_renewal(request, intent)
    response.delete_cookie(LOGGED_OUT_COOKIE)
    return response


def _finish_renewal(request: Request, intent: Intent) -> HttpResponse:
    if "next" not in intent:
        messages.success(request, _("Your log-in is renewed."))
    return redirect_within_site(request, intent.get("next"), "/home")


@_sso_page
def choose_account(request: Request) -> HttpResponse:
    """Lets a person whom the site does not know create an account, or link an existing one."""
    secret = read_step_secret(request)
    context = build_intent_context(request) | _read_intent_and_invitation(request)
    context["is_linking"] = "password" in request.POST
    context["typed"] = {
        name: request.POST[name]
        for name in ("username", "email", "reason", "account")
        if name in request.POST
    }
    try:
        context["person"] = accounts.read_new_identity(secret)
        if request.POST.get("subject") not in (None, context["person"]["subject"]):
            messages.error(request, _("Somebody else has logged in since. Nothing was changed."))
            return redirect(request.path + context["login_query"])
        if request.method == "POST":
            return _link(request, secret) if context["is_linking"] else _register(request, secret)
    except ServiceError as error:
        if "secret" in error.fields:
            return _leave_ended_step(request)
        if "person" not in context:
            raise
        context |= build_refusal_context(error, request.POST.get("username", ""))
    return render_page(request, "login_account.html", **context)


@_sso_page
def link_by_mail(request: Request) -> HttpResponse:
    """Serves the mailed link. A GET only asks, because mail scanners open links automatically."""
    if request.visitor and request.method != "POST" and find_identity().get("is_linked"):
        message = _("@%(name)s is linked already.") % {"name": request.visitor.username}
        messages.info(request, message)
        return redirect("/home")
    secret, link = (
        read_step_secret(request),
        request.POST.get("link") or request.GET.get("link", ""),
    )
    intent = recall_intent(request)
    context: Json = {"link": link, "login_query": format_query(intent)}
    try:
        context["person"] = accounts.read_new_identity(secret)
        if request.method == "POST":
            return proceed(request, accounts.link_identity_by_mail(secret, link), intent)
    except ServiceError as error:
        if "person" not in context and "secret" not in error.fields:
            raise
        if request.method == "POST":
            context |= build_refusal_context(error)
    return render_page(request, "login_link.html", **context)


@_sso_page
def log_out_at_provider(request: Request) -> HttpResponse:
    try:
        with PROVIDER_SLOTS.take(_busy_error):
            url = accounts.get_sso_logout()["url"]
    except Invalid as error:
        return _start_over(request, _(error.message), read_intent(request))
    if not url:
        advice = _("to log out of %(provider)s, open its own site")
        return _start_over(request, advice % {"provider": settings.OIDC_NAME}, read_intent(request))
    return redirect(url)


def _busy_error() -> Invalid:
    message = _("%(provider)s is responding slowly; try again in a minute")
    return Invalid(message % {"provider": settings.OIDC_NAME})


def _register(request: Request, secret: str) -> HttpResponse:
    values = {name: request.POST.get(name, "") for name in ("email", "username", "reason")}
    return welcome(request, accounts.register_identity(secret, **values))


def _link(request: Request, secret: str) -> HttpResponse:
    outcome = accounts.link_identity(
        secret, request.POST.get("account", ""), request.POST["password"]
    )
    return proceed(request, outcome, read_intent(request))


def _leave_ended_step(request: Request) -> HttpResponse:
    if request.visitor and request.method != "POST":  # they went back after the log-in
        return redirect("/home")
    return _start_over(
        request, _("your log-in has expired; begin again"), _read_intent_and_invitation(request)
    )


def _read_intent_and_invitation(request: Request) -> dict[str, str]:
    invitation = request.POST.get("invitation") or request.GET.get("invitation")
    return read_intent(request) | ({"invitation": invitation} if invitation else {})


def _retry_without_session(request: Request) -> HttpResponse:
    """Repeats the callback as a new log-in, because the browser's session has ended."""
    discard_session(request)
    response = redirect(request.get_full_path())
    response.delete_cookie(cookie_name(request))
    return response


def _start_over(request: Request, problem: str, intent: Intent) -> HttpResponse:
    """Explains the problem on the page where the log-in began."""
    messages.error(request, f"{capfirst(problem)}.")
    is_invited = "invitation" in intent and "left" not in intent
    return redirect(("/signup" if is_invited else "/login") + format_query(intent))
