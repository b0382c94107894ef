"""The settings pages of the visitor's account."""

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from itertools import zip_longest

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from accounts import operations as accounts
from common.errors import OUTAGES, Invalid, NotFound, ServiceError
from common.http.multipart import takes_files
from grpc_services.domain.constants import MAX_PROFILE_FIELDS, PROFILE_TEXTS
from hydration.shapes import Json
from operations.json_types import ProfileField, User
from web.forms.factors import must_repeat_login
from web.forms.policies import read_policies, render_policy_fields
from web.forms.profile_images import ProfileImages
from web.forms.unsent import form_page, submitted_or_saved_form
from web.identities import find_identity, get_identity, may_be_linked
from web.pages.decorators import page, signed_in
from web.pages.redirects import redirect_back
from web.pages.rendering import render_page
from web.pages.submitting import handle_form
from web.visitors import (
    Defaults,
    Request,
    discard_session,
    remember_defaults,
    remember_roles,
    renew_avatar,
    sign_in,
    sign_out,
)

_THEMES = {
    "": gettext_lazy("Same as the device"),
    "light": pgettext_lazy("colours", "Light"),
    "dark": pgettext_lazy("colours", "Dark"),
}


@page
def overview(request: Request) -> HttpResponse:
    """Lists the settings, and renews the cookies that describe the account."""
    context: Json = {"themes": _THEMES.items(), "identity": find_identity()}
    account = _find_account(request)
    if account is None:
        return render_page(request, "settings.html", **context)
    context |= {"moderates": account.get("moderator"), "administers": account.get("administrator")}
    response = render_page(request, "settings.html", **context)
    remember_roles(response, account)
    remember_defaults(response, Defaults.of(account))
    return response


def _find_account(request: Request) -> User | None:
    with suppress(ServiceError, *OUTAGES):  # the visitor can log out during an outage
        return accounts.get_account()["user"] if request.visitor else None
    return None


@takes_files
@form_page
def profile(request: Request) -> HttpResponse:
    user = accounts.get_account()["user"]
    if form := submitted_or_saved_form(request):
        names, values = form.getlist("field_name"), form.getlist("field_value")
        pairs = zip_longest(names, values, fillvalue="")
        fields = [ProfileField(name=name, value=value) for name, value in pairs if name or value]
        for key in PROFILE_TEXTS:
            user[key] = form.get(key, "")
        if user["website"] and "://" not in user["website"]:
            user["website"] = f"https://{user['website']}"
        user |= {"fields": fields, "bot": "bot" in form}
    images = ProfileImages(form, user)

    def save() -> HttpResponse:
        images.upload(request)
        if not all(field["name"] for field in user["fields"]):
            raise Invalid("", fields={"fields": [_("give each fact a name")]})
        changes: Json = {key: user[key] for key in PROFILE_TEXTS}
        changes |= images.as_changes()
        accounts.update_profile(**changes | {"fields": user["fields"], "bot": user["bot"]})
        messages.success(request, _("Your profile is saved."))
        response = redirect(f"/@{user['username']}")
        renew_avatar(response)
        return response

    empty_rows = range(MAX_PROFILE_FIELDS - len(user["fields"]))
    return handle_form(
        request,
        "settings_profile.html",
        save,
        user=images.preview,
        chosen=images.ids,
        empty_fields=empty_rows,
    )


@signed_in
def privacy(request: Request) -> HttpResponse:
    if "from_home" in request.POST:  # Home asks only about sharing with other servers
        decision: Json = {"federates": bool(request.POST.get("federates"))}
        accounts.update_profile(**decision)
        messages.success(request, _("Your choice is saved."))
        return redirect("/home")

    def save() -> HttpResponse:
        form = request.POST
        choices: Json = {
            "locked": "locked" in form,
            "messages_from": form.get("messages_from"),
            "hides_follows": "hides_follows" in form,
            "hides_from_search": "searchable" not in form,
            "federates": "federates" in form if settings.FEDERATES else None,
            **read_policies(form),
        }
        account = accounts.update_profile(**choices)["user"]
        accounts.update_preferences(discoverable="discoverable" in form)
        messages.success(request, _("Your choice is saved."))
        response = redirect("/settings")
        remember_defaults(response, Defaults.of(account))
        return response

    user, discoverable = accounts.get_account()["user"], accounts.get_preferences()["discoverable"]
    return handle_form(
        request,
        "settings_privacy.html",
        save,
        user=user,
        discoverable=discoverable,
        policy_fields=render_policy_fields(user),
    )


@signed_in
def username(request: Request) -> HttpResponse:
    typed_name = request.POST.get("username", "").strip().removeprefix("@")

    def save() -> HttpResponse:
        session = accounts.change_username(typed_name, password=request.POST.get("password"))
        messages.success(request, _("You are now @%(name)s.") % {"name": typed_name})
        response = redirect(f"/@{typed_name}")
        discard_session(request)  # its tokens have the old name
        sign_in(request, response, session)
        return response

    return handle_form(
        request,
        "settings_username.html",
        save,
        names=accounts.get_usernames(),
        typed_name=typed_name,
        identity=get_identity(),
    )


@signed_in
def password(request: Request) -> HttpResponse:
    def save() -> HttpResponse:
        old, new = (request.POST.get(name, "") for name in ("password", "new_password"))
        change = partial(accounts.change_password, password=old, new_password=new)
        return _leave(request, change, _("Your password is changed. Log in with the new one."))

    return handle_form(
        request,
        "settings_password.html",
        save,
        identity=get_identity(),
        must_confirm=must_repeat_login(),
    )


@signed_in
def end_session(request: Request, session_id: int) -> HttpResponse:
    with suppress(NotFound):  # it has ended since the page was opened
        accounts.end_session(str(session_id))
    messages.success(request, _("That device is logged out."))
    return redirect("/settings/sessions")


@signed_in
def sessions(request: Request) -> HttpResponse:
    """Lists the visitor's sessions. A POST ends all of them."""
    if request.method != "POST":
        listing = accounts.list_sessions(cursor=request.GET.get("cursor") or None)
        listing |= accounts.list_password_links()
        return render_page(request, "settings_sessions.html", **listing)
    return _leave(request, accounts.end_sessions, _("You are logged out everywhere."))


@signed_in
def delete(request: Request) -> HttpResponse:
    def save() -> HttpResponse:
        deletion = partial(accounts.delete_account, password=request.POST.get("password"))
        return _leave(request, deletion, _("Your account is deleted."), "/")

    return handle_form(
        request,
        "settings_delete.html",
        save,
        identity=get_identity(),
        must_confirm=must_repeat_login(),
    )


@page
def theme(request: Request) -> HttpResponse:
    """Saves the theme in a cookie, so that anonymous visitors can choose a theme too."""
    response = redirect_back(request, "/settings")
    theme_name = request.POST.get("theme", "")
    if theme_name and theme_name in _THEMES:
        response.set_cookie("theme", theme_name, max_age=365 * 24 * 3600, samesite="Lax")
    else:
        response.delete_cookie("theme")
    return response


def _leave(
    request: Request, end_sessions: Callable[[], object], message: str, target: str = "/login"
) -> HttpResponse:
    """Calls an operation that ends all of the visitor's sessions, and logs the browser out."""
    is_linked = may_be_linked()  # this needs the session
    end_sessions()
    messages.success(request, message)
    response = redirect(target)
    sign_out(request, response, is_linked=is_linked)
    return response
