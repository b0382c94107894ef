"""The Web Push settings of this browser. A script submits the subscription's endpoint and keys."""

from collections.abc import Container
from typing import TYPE_CHECKING, NamedTuple

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts import operations as accounts
from common.errors import Invalid, Malformed, NotFound, Unavailable
from hydration.shapes import Json
from notifications import operations as notifications
from web.pages.decorators import signed_in
from web.pages.submitting import handle_form
from web.visitors import Request

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise

_PAGE_URL = "/settings/notifications"


class _Choice(NamedTuple):
    words: StrOrPromise
    kinds: tuple[str, ...]
    is_default: bool = True


_CHOICES = {
    "messages": _Choice(gettext_lazy("Direct messages"), ("message",)),
    "mentions": _Choice(
        gettext_lazy("Mentions, replies and quotes"), ("mention", "reply", "quote")
    ),
    "posts": _Choice(gettext_lazy("New posts of people whose bell you switched on"), ("post",)),
    "follows": _Choice(
        gettext_lazy("New followers and follow requests"),
        ("follow", "follow_request", "follow_accepted"),
    ),
    "likes": _Choice(gettext_lazy("Likes"), ("like",), is_default=False),
    "reposts": _Choice(gettext_lazy("Reposts"), ("repost",), is_default=False),
    "polls": _Choice(gettext_lazy("Polls that have ended"), ("poll",), is_default=False),
    "edits": _Choice(
        gettext_lazy("Edits of posts that you reposted or answered"), ("edited",), is_default=False
    ),
    "account": _Choice(
        gettext_lazy("Moderators' decisions, and scheduled posts that failed"),
        ("moderation", "report", "draft_failed"),
    ),
}


@signed_in
def push_settings(request: Request) -> HttpResponse:
    subscription = _find_subscription()

    def save() -> HttpResponse:
        if "off" in request.POST:
            notifications.unsubscribe()
            messages.success(request, _("Push notifications are off."))
        elif request.POST.get("endpoint"):
            _subscribe(request)
            messages.success(request, _("Push notifications are on."))
        elif subscription:
            notifications.change_subscription(_kinds_of(request.POST.getlist("choice")))
            messages.success(request, _("Your choice is saved."))
        else:
            raise Invalid(_("push notifications are off on this device: turn them on first"))
        return redirect(_PAGE_URL)

    if request.method == "POST":
        chosen_names = request.POST.getlist("choice")
    else:
        chosen_names = [
            name for name, choice in _CHOICES.items() if _is_chosen(choice, subscription)
        ]
    return handle_form(
        request,
        "settings_notifications.html",
        save,
        is_offered=settings.PUSH,
        mail=_find_mail_setting(),
        preferences=_find_mail_preferences(),
        is_on=subscription is not None,
        push_days=settings.SESSION_DAYS - 1,  # a subscription ends a day before its session
        choices=_CHOICES,
        chosen=chosen_names,
        key=notifications.get_push_key()["public_key"] if settings.PUSH else "",
    )


@signed_in
def renew(request: Request) -> HttpResponse:
    """Renews the subscription, which would otherwise expire. Scripts call this about daily."""
    _subscribe(request)
    return HttpResponse(status=204)


def _subscribe(request: Request) -> None:
    try:
        notifications.subscribe(
            endpoint=request.POST.get("endpoint", ""),
            p256dh=request.POST.get("p256dh", ""),
            auth=request.POST.get("auth", ""),
            is_standard=True,
            kinds=_kinds_of(request.POST.getlist("choice")),
            site=request.build_absolute_uri("/").rstrip("/"),
        )
    except (Invalid, Malformed) as error:  # the form cannot show errors of hidden fields
        message = _("this browser's push service cannot be used (%(problem)s)")
        raise Invalid(message % {"problem": error.message}) from None


def _find_subscription() -> Json | None:
    try:
        subscription: Json = notifications.get_subscription()["subscription"]
    except NotFound:
        return None
    return subscription


def _find_mail_setting() -> Json | None:
    """Returns None while accounts is down, because the form for pushes works without it."""
    try:
        return notifications.get_mail_setting()
    except Unavailable:
        return None


def _find_mail_preferences() -> Json | None:
    """Returns None on a public site, on a site without mail, and while accounts is down."""
    try:
        is_offered = settings.MEMBERS_ONLY and accounts.get_site()["sends_email"]
        return accounts.get_preferences() if is_offered else None
    except Unavailable:
        return None


def _is_chosen(choice: _Choice, subscription: Json | None) -> bool:
    return choice.kinds[0] in subscription["kinds"] if subscription else choice.is_default


def _kinds_of(names: Container[str]) -> list[str]:
    return [kind for name, choice in _CHOICES.items() if name in names for kind in choice.kinds]
