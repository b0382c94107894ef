"""Turns the mails about unread notifications, posts for everybody and the digest on and off."""

from functools import partial

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt

from accounts import operations as accounts
from common.errors import Invalid, Malformed
from common.site.members_only import require_members_only
from common.tokens.unsubscribe_links import BROADCASTS, DIGEST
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
    form = request.POST
    accounts.update_preferences(mails_broadcasts=BROADCASTS in form, mails_digest=DIGEST in form)
    messages.success(request, _("Your choice is saved."))
    return redirect("/settings/notifications")


@csrf_exempt
@takes_any_version
@page
def unsubscribe(request: Request) -> HttpResponse:
    """Stops the mail on a POST, which may come from a mail provider (RFC 8058).

    The link alone authorizes it. A GET only shows a button, because mail scanners open links.
    """
    kind = request.GET.get("from", "")
    render = partial(render_page, request, "unsubscribe.html", kind=kind)
    if request.method != "POST":
        return render()
    operations = {BROADCASTS: accounts.stop_broadcast_mail, DIGEST: accounts.stop_digest}
    try:
        operations.get(kind, notifications.stop_mail)(request.GET.get("link", ""))
    except Invalid, Malformed:
        return render(status=422, is_refused=True)
    return render(is_done=True)
