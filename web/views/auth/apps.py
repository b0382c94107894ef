"""Third-party apps: the consent page, the list of authorized apps, and tokens for bots."""

from collections.abc import Sequence
from functools import wraps
from typing import Any
from urllib.parse import urlsplit

from django.contrib import messages
from django.http import HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect
from django.utils.http import urlencode
from django.utils.text import get_text_list
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache

from accounts import operations as accounts
from common.idempotency import derive_form_key
from common.languages import in_english
from common.tokens.scopes import SUBJECTS, covers
from web.identities import get_identity, may_be_linked
from web.pages.decorators import View, page, signed_in
from web.pages.errors import redirect_to_login
from web.pages.rendering import render_page
from web.pages.submitting import handle_form
from web.visitors import Request, sign_out

_CONSENT_PATH = "/oauth/authorize"
_OUT_OF_BAND_URIS = ("urn:ietf:wg:oauth:2.0:oob", "urn:ietf:wg:oauth:2.0:oob:auto")
# The policy omits `form-action`. Chromium applies that directive to the redirects after a form
# submission too, so it would block the redirect to the app.
_CONTENT_SECURITY_POLICY = (
    "default-src 'none'; style-src 'self'; img-src 'self' data:; base-uri 'none'; "
    "frame-ancestors 'none'"
)
_BROAD_SCOPE_TEXTS = {
    "profile": gettext_lazy("Read your profile"),
    "read": gettext_lazy("Read everything that you can see, including your direct messages"),
    "write": gettext_lazy(
        "Post, send messages, and change your profile and everything else in your name"
    ),
    "follow": gettext_lazy("See and change whom you follow, block and mute"),
    "push": gettext_lazy(
        "Receive your notifications, with the beginning of each post or direct message"
    ),
}
# The choices for a bot's token, by their scopes.
_BOT_CHOICES = {
    "profile": _BROAD_SCOPE_TEXTS["profile"],
    "write:statuses write:media": gettext_lazy(
        "Write, edit and delete posts and direct messages, and read those that this involves"
    ),
    **{scope: _BROAD_SCOPE_TEXTS[scope] for scope in ("read", "follow", "write")},
}
# The endpoints of these scopes respond with whole tweets, which may be direct messages.
_SCOPES_THAT_REVEAL_MESSAGES = (
    *("read:bookmarks", "read:favourites", "read:notifications"),
    *("write:accounts", "write:bookmarks", "write:conversations"),
    *("write:favourites", "write:mutes", "write:statuses"),
)


def keeps_opener(view: View) -> View:
    """Decorates a view to preserve `window.opener` on the consent page and the pages before it.

    Otherwise a web app would conclude that its popup was closed.
    """

    @wraps(view)
    def respond(request: Request, **kwargs: Any) -> HttpResponse:
        response = view(request, **kwargs)
        targets = (request.path, request.GET.get("next", ""), request.POST.get("next", ""))
        if any(target.startswith(_CONSENT_PATH) for target in targets):
            response["Cross-Origin-Opener-Policy"] = "unsafe-none"
        return response

    return respond


@keeps_opener
@page
def authorize(request: Request) -> HttpResponse:
    """Shows the OAuth consent page, and handles the user's decision.

    It asks for consent every time, so an app never gets an access token without a click.
    """
    parameters = request.GET.dict()
    app_request = accounts.read_app_request(parameters)
    request.form_path = request.get_full_path()  # a log-in leads back here
    if not request.visitor:
        return redirect_to_login(request)
    if "switch" in request.POST:
        response = HttpResponseRedirect(f"/login?{urlencode({'next': request.form_path})}")
        sign_out(request, response, is_linked=may_be_linked())
        return response

    name, uri = app_request["app"]["name"], app_request["redirect_uri"]
    if request.method != "POST":
        destination = None if uri in _OUT_OF_BAND_URIS else _format_redirect_uri(uri)
        return _render_consent_page(
            request,
            app=app_request["app"],
            abilities=describe_scopes(app_request["scopes"]),
            destination=destination,
        )
    with in_english():  # the app reads the response
        decision = accounts.decide_app_request(parameters, allow="allow" in request.POST)
    if uri in _OUT_OF_BAND_URIS:
        return _render_consent_page(
            request, app={"name": name}, is_decided=True, code=decision["code"]
        )
    if form := decision.get("form"):
        return _render_consent_page(
            request, app={"name": name}, form=form, target=decision["location"]
        )
    # `HttpResponseRedirect` cannot be used, because it rejects the custom URL schemes of apps.
    return HttpResponse(status=302, headers={"Location": decision["location"]})


@signed_in
def overview(request: Request) -> HttpResponse:
    apps = [
        app | {"abilities": describe_scopes(app["scopes"])} for app in accounts.list_apps()["apps"]
    ]
    site_url = request.build_absolute_uri("/")
    return render_page(request, "settings_apps.html", apps=apps, host=urlsplit(site_url).netloc)


@never_cache
@signed_in
def make_token(request: Request) -> HttpResponse:
    name, chosen = request.POST.get("name", ""), request.POST.getlist("scopes")

    def save() -> HttpResponse:
        response = accounts.make_bot_token(
            name,
            scopes=" ".join(chosen).split(),
            key=derive_form_key(request.POST) or "",
            password=request.POST.get("password"),
        )
        return render_page(request, "settings_token.html", name=name, token=response["token"])

    return handle_form(
        request,
        "settings_token.html",
        save,
        name=name,
        choices=_BOT_CHOICES,
        chosen=chosen if request.method == "POST" else list(_BOT_CHOICES)[:2],
        identity=get_identity(),
    )


@signed_in
def remove(request: Request, app_id: int) -> HttpResponse:
    accounts.remove_app(str(app_id))
    messages.success(request, _("The app can no longer use your account."))
    return redirect("/settings/apps")


def describe_scopes(scopes: Sequence[str]) -> list[str]:
    """Returns one sentence for each kind of access. Scopes that grant nothing are omitted."""
    sentences = [str(text) for scope, text in _BROAD_SCOPE_TEXTS.items() if scope in scopes]
    templates = {
        # Translators: The value is a list such as "bookmarks, lists and likes".
        "read": _("Read your %(subjects)s"),
        # Translators: The value is a list such as "bookmarks, lists and likes".
        "write": _("Create and change your %(subjects)s"),
    }
    for kind, template in templates.items():
        subjects = [str(words) for name, words in SUBJECTS.items() if f"{kind}:{name}" in scopes]
        if subjects and kind not in scopes:
            sentences.append(template % {"subjects": get_text_list(subjects, _("and"))})
    shows_messages = any(covers(scopes, scope) for scope in _SCOPES_THAT_REVEAL_MESSAGES)
    if shows_messages and not covers(scopes, "read:statuses"):
        sentences.append(_("Read the posts that this involves, including direct messages"))
    return sentences


def _format_redirect_uri(uri: str) -> str:
    """Formats a redirect URI for display: a custom-scheme URI in full, a web URL as its host.

    Any `user@` prefix is removed, because it could disguise the real host.
    """
    scheme, _separator, rest = uri.partition("://")
    if scheme.lower() not in ("http", "https"):
        return uri
    return (
        rest.replace("\\", "/").lstrip("/").partition("/")[0].partition("?")[0].rpartition("@")[2]
    )


def _render_consent_page(request: Request, **context: Any) -> HttpResponse:
    response = render_page(request, "authorize.html", **context)
    response["Content-Security-Policy"] = _CONTENT_SECURITY_POLICY
    response["Cache-Control"] = "no-store"
    return response
