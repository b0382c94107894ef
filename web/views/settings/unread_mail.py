"""Turns the mails about unread notifications and about posts for everybody on and off."""

from functools import partial

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt

from accounts import operations as accounts
from common.errors import Invalid, Malformed
from common.site.members_only import require_members_only
from common.tokens.unsubscribe_links import BROADCASTS
from notifications import operations as notifications
from web.outdated_pages import takes_any_version
from web.pages.decorators import page, signed_in
from web.pages.rendering import render_page
from web.visitors import Request


@signed_in
def save(request: Request) -> HttpResponse:
    form = request.POST
    notifications.set_mail_setting(mentions="mentions" in form, messages="messages" in form)
    messages.success(request, _("Your choice is saved."))
    return redirect("/settings/notifications")


@signed_in
def save_for_broadcasts(request: Request) -> HttpResponse:
    require_members_only()
    accounts.update_preferences(mails_broadcasts="broadcasts" in request.POST)
    messages.success(request, _("Your choice is saved."))
    return redirect("/settings/notifications")


@csrf_exempt
@takes_any_version
@page
def unsubscribe(request: Request) -> HttpResponse:
    """Stops the mail on a POST, which may come from a mail provider (RFC 8058).

    The link alone authorizes it. A GET only shows a button, because mail scanners open links.
    """
    is_for_broadcasts = request.GET.get("from") == BROADCASTS
    render = partial(render_page, request, "unsubscribe.html", is_for_broadcasts=is_for_broadcasts)
    if request.method != "POST":
        return render()
    stop_mail = accounts.stop_broadcast_mail if is_for_broadcasts else notifications.stop_mail
    try:
        stop_mail(request.GET.get("link", ""))
    except Invalid, Malformed:
        return render(status=422, is_refused=True)
    return render(is_done=True)
