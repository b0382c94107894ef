"""The visitor's notification policy, and the requests: held notifications grouped by sender."""

from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from common.errors import NotFound
from notifications import operations as notifications
from web.pages.decorators import signed_in
from web.pages.redirects import redirect_back
from web.pages.rendering import render_list
from web.pages.submitting import handle_form
from web.views.notifications import present_items
from web.visitors import Request

_LIST_URL = "/notifications/requests"
# The label and the explanation of each rule.
_RULES = {
    "not_following": (gettext_lazy("People you don't follow"), ""),
    "not_followers": (
        gettext_lazy("People who don't follow you"),
        gettext_lazy("Also those who have followed you for less than three days."),
    ),
    "new_accounts": (
        gettext_lazy("New accounts"),
        gettext_lazy("They are under 30 days old, and you don't follow them."),
    ),
    "messages": (
        gettext_lazy("Direct messages from strangers"),
        gettext_lazy(
            "You neither follow them nor have written to them. "
            "Their chats still appear in Messages."
        ),
    ),
    "limited_accounts": (
        gettext_lazy("Accounts that moderators have hidden"),
        gettext_lazy("Unless you follow them."),
    ),
}
_VERDICT_LABELS = {
    "show": gettext_lazy("Notify me"),
    "hold": gettext_lazy("Let them wait"),
    "drop": gettext_lazy("Discard them"),
}
_DECISIONS = {
    "accept": (
        notifications.accept_requests,
        gettext_lazy("Their notifications are in your list."),
    ),
    "dismiss": (notifications.dismiss_requests, gettext_lazy("Their notifications are deleted.")),
}


@signed_in
def policy(request: Request) -> HttpResponse:
    changes: dict[str, Any] = {rule: request.POST[rule] for rule in _RULES if rule in request.POST}

    def save() -> HttpResponse:
        notifications.change_policy(**changes)
        messages.success(request, _("Your filter is saved."))
        return redirect(request.path)

    values = notifications.get_policy()["policy"] | changes
    return handle_form(
        request,
        "notification_policy.html",
        save,
        rules=_RULES,
        verdicts=_VERDICT_LABELS,
        chosen=values,
    )


@signed_in
def overview(request: Request) -> HttpResponse:
    page = notifications.list_requests(cursor=request.GET.get("cursor"))
    return render_list(
        request,
        "notification_requests.html",
        "notification_requests_part.html",
        cursor=page["next"],
        requests=page["requests"],
        is_first_page=not request.GET.get("cursor"),
    )


@signed_in
def held_notifications(request: Request, request_id: int) -> HttpResponse:
    """Lists the held notifications of one request, without accepting the request."""
    held_request = notifications.get_request(str(request_id))["request"]
    page = notifications.list_notifications(
        actor_id=held_request["actor"]["id"], held=True, cursor=request.GET.get("cursor")
    )
    return render_list(
        request,
        "notification_request.html",
        "notices.html",
        cursor=page["next"],
        items=present_items(request, page["notifications"]),
        held_request=held_request,
    )


@signed_in
def decide(request: Request, request_id: int, action: str) -> HttpResponse:
    if action not in _DECISIONS:
        raise NotFound(_("there is no such page"))
    operation, message = _DECISIONS[action]
    if operation([str(request_id)])["answered"]:
        messages.success(request, str(message))
    return redirect_back(request, _LIST_URL)


@signed_in
def dismiss_all(request: Request, request_id: int) -> HttpResponse:
    """Dismisses this request and all older requests. The visitor has not seen any newer ones."""

    def save() -> HttpResponse:
        notifications.dismiss_all_requests(str(request_id))
        messages.success(request, _("The requests are dismissed."))
        return redirect(_LIST_URL)

    return handle_form(request, "notification_requests_dismiss.html", save, back=_LIST_URL)
