"""Turns the mail about unread notifications on and off."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.decorators.csrf import csrf_exempt

from common.errors import Invalid, Malformed
from notifications import operations as notifications
from web.pages.decorators import page, signed_in
from web.pages.rendering import render_page
from web.visitors import Request


@signed_in
def save(request: Request) -> HttpResponse:
    form = request.POST
    notifications.set_mail_setting(mentions="mentions" in form, messages="messages" in form)
    messages.success(request, "Your choice is saved.")
    return redirect("/settings/notifications")


@csrf_exempt
@page
def unsubscribe(request: Request) -> HttpResponse:
    """Stops the mail on a POST, which may come from a mail provider (RFC 8058).

    The link alone authorizes it. A GET only shows a button, because mail scanners open links.
    """
    if request.method != "POST":
        return render_page(request, "unsubscribe.html")
    try:
        notifications.stop_mail(request.GET.get("link", ""))
    except (Invalid, Malformed):
        return render_page(request, "unsubscribe.html", status=422, is_refused=True)
    return render_page(request, "unsubscribe.html", is_done=True)
