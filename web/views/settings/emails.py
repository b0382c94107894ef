"""The visitor's e-mail address, and the pages that links in e-mails lead to."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import Forbidden, Invalid, TooMany
from web.forms.factors import must_repeat_login
from web.identities import get_identity
from web.pages.decorators import page, signed_in
from web.pages.errors import errors_by_field
from web.pages.rendering import render_page
from web.pages.submitting import handle_form
from web.visitors import Request, end_session, sign_in


@signed_in
def email(request: Request) -> HttpResponse:
    new_email = request.POST.get("email", "")

    def save() -> HttpResponse:
        accounts.change_email(email=new_email, password=request.POST.get("password"))
        messages.success(request, _("A link is on its way to the new address."))
        return redirect("/settings/email")

    context = accounts.get_email() | {"sends_email": accounts.get_site()["sends_email"]}
    context |= {"identity": get_identity(), "must_confirm": must_repeat_login()}
    return handle_form(request, "settings_email.html", save, typed=new_email, **context)


@signed_in
def pending(request: Request) -> HttpResponse:
    """Dismisses the notice about the address, cancels its change, or resends the link."""
    if "dismiss" in request.POST:
        accounts.dismiss_email_notice()
        return redirect("/home")
    if "cancel" in request.POST:
        accounts.cancel_email_change()
        messages.success(request, _("Your address stays as it is."))
        return redirect("/settings/email")
    try:
        accounts.resend_confirmation()
        messages.success(request, _("A link is on its way. It works for three days."))
    except TooMany:
        messages.error(request, _("We can't send another link now. Try again in 15 minutes."))
    return redirect("/settings/email")


@signed_in
def confirm(request: Request) -> HttpResponse:
    link = _read_link(request)

    def save() -> HttpResponse:
        try:
            session = accounts.confirm_email(link=link)
        except Invalid as error:
            if error.fields.get("link") != [accounts.ALREADY_CONFIRMED]:
                raise
            messages.success(request, _("Your address is already confirmed."))
            return redirect("/home")
        messages.success(request, _("Your address is confirmed."))
        response = redirect("/home")
        end_session(request)
        sign_in(request, response, session)
        return response

    return handle_form(request, "confirm_email.html", save, link=link)


@page
def release(request: Request) -> HttpResponse:
    """Lets the owner of an e-mail address remove it from somebody else's account.

    A GET only asks for confirmation, because mail scanners open links automatically.
    """
    link = _read_link(request)

    def save() -> HttpResponse:
        accounts.release_email(link=link)
        messages.success(request, _("Your address is off that account, and free for you to use."))
        return redirect("/signup")

    return handle_form(request, "release_email.html", save, link=link)


@page
def reclaim(request: Request) -> HttpResponse:
    """Lets the owner of a former address take the account back. A GET only asks."""
    link = _read_link(request)

    def save() -> HttpResponse:
        accounts.reclaim_account(link=link, new_password=request.POST.get("new_password", ""))
        messages.success(request, _("The account is yours again. Log in with your new password."))
        return redirect("/login")

    try:
        username = accounts.read_reclaim_link(link=link)["username"]
    except (Invalid, Forbidden) as error:
        status = 422 if request.method == "POST" else 200
        return render_page(request, "reclaim.html", status=status, errors=errors_by_field(error))
    return handle_form(request, "reclaim.html", save, link=link, username=username)


def _read_link(request: Request) -> str:
    return request.POST.get("link") or request.GET.get("link", "")
