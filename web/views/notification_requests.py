"""The visitor's notification policy, and the requests: held notifications grouped by sender."""

from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect

from common.errors import NotFound
from common.http.query_flags import QUERY_TRUE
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
    "not_following": ("People you don't follow", ""),
    "not_followers": (
        "People who don't follow you",
        "Also those who have followed you for less than three days.",
    ),
    "new_accounts": ("New accounts", "They are under 30 days old, and you don't follow them."),
    "messages": (
        "Direct messages from strangers",
        "You neither follow them nor have written to them. Their chats still appear in Messages.",
    ),
    "limited_accounts": ("Accounts that moderators have hidden", "Unless you follow them."),
}
_VERDICT_LABELS = {"show": "Notify me", "hold": "Let them wait", "drop": "Discard them"}
_DECISIONS = {
    "accept": (notifications.accept_requests, "Their notifications are in your list."),
    "dismiss": (notifications.dismiss_requests, "Their notifications are deleted."),
}


@signed_in
def policy(request: Request) -> HttpResponse:
    changes: dict[str, Any] = {rule: request.POST[rule] for rule in _RULES if rule in request.POST}

    def save() -> HttpResponse:
        notifications.change_policy(**changes)
        messages.success(request, "Your filter is saved.")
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
        actor_id=held_request["actor"]["id"], held=QUERY_TRUE, cursor=request.GET.get("cursor")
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
        raise NotFound("there is no such page")
    operation, message = _DECISIONS[action]
    if operation([str(request_id)])["answered"]:
        messages.success(request, message)
    return redirect_back(request, _LIST_URL)


@signed_in
def dismiss_all(request: Request, request_id: int) -> HttpResponse:
    """Dismisses this request and all older requests. The visitor has not seen any newer ones."""

    def save() -> HttpResponse:
        notifications.dismiss_all_requests(str(request_id))
        messages.success(request, "The requests are dismissed.")
        return redirect(_LIST_URL)

    return handle_form(request, "notification_requests_dismiss.html", save, back=_LIST_URL)
