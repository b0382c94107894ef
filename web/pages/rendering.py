"""Renders a template with the context that every page needs."""

import secrets
from contextlib import suppress
from functools import cache
from typing import Any

from django.conf import settings
from django.contrib.messages import get_messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.templatetags.static import static
from django.utils.html import format_html

from accounts import operations as accounts
from common.errors import OUTAGES, ServiceError
from common.languages import current_language
from notifications import operations as notifications
from tweets import operations as tweets
from web import live_tickets
from web.identities import describe_provider
from web.pages.version import VERSION_FIELD, page_version
from web.visitors import (
    Request,
    own_avatar_url,
    recall_unread_chats,
    remember_unread_chats,
    was_administrator,
    was_moderator,
)

_THEMES = ("light", "dark")
_PATHS_WITH_EMAIL_REMINDER = ("/home", "/notifications", "/settings", "/welcome")
_HIDDEN_FIELD = '<input type="hidden" name="{}" value="{}">'


def render_page(
    request: Request, template: str, *, status: int = 200, **context: Any
) -> HttpResponse:
    theme = request.COOKIES.get("theme")
    is_prefetch = "HTTP_SEC_PURPOSE" in request.META
    has_unread_chats = None  # set if this page has asked for it
    site_profile = accounts.get_cached_site_profile()
    base_context: dict[str, Any] = {
        "site": site_profile.name,
        "site_profile": site_profile,
        "members_only": settings.MEMBERS_ONLY,
        "federated_host": settings.FEDERATES and settings.SITE_URL.removeprefix("https://"),
        # This only hides links. The operations decide who may read.
        "offers_tweets": bool(request.visitor) or not settings.MEMBERS_ONLY,
        "registration": settings.REGISTRATION,
        "is_by_invitation": settings.REGISTRATION == "closed",
        "sso": describe_provider(),
        "password_login": settings.PASSWORD_LOGIN,
        "visitor": request.visitor,
        "page_language": current_language(),
        "page_languages": settings.LANGUAGES,
        "theme": theme if theme in _THEMES else "",
        "path": request.path,
        "full_path": request.get_full_path(),
        "is_partial": is_partial(request),
        "version": page_version(),
        # Each form names its version and its user, so that it is refused after an upgrade, or if
        # another user has logged in since.
        "page_fields": format_html(_HIDDEN_FIELD, VERSION_FIELD, page_version()),
        "make_form_key": secrets.token_hex,
        # A reload would lose what this page shows, such as a refused text or recovery codes.
        "is_irreplaceable": request.method == "POST" or bool(request.saved_form),
        "live_position": request.live_position,
        "received_at_ms": request.received_at_ms,
        "is_session_unavailable": request.is_session_unavailable,
        # Rendering a flash message consumes it. Prefetched pages therefore omit these messages,
        # because they may never be opened.
        "messages": () if is_prefetch else get_messages(request),
    }
    if request.visitor:
        base_context["own_avatar_url"] = own_avatar_url(request)
        base_context["unread_messages"] = recall_unread_chats(request)
        base_context["moderates"] = context.get("moderates", was_moderator(request))
        base_context["administers"] = was_administrator(request)
        base_context["page_fields"] += format_html(_HIDDEN_FIELD, "visitor", request.visitor.id)
        if not is_partial(request):
            base_context["unread"] = _count_unread(request)
            if base_context["unread_messages"] is None and "unread_messages" not in context:
                base_context["unread_messages"] = has_unread_chats = _find_unread_chats()
            base_context["live_ticket"] = live_tickets.find(request)
            base_context["email_reminder"] = _find_email_reminder(request)
            base_context["waiting"] = count_moderation_queue() if base_context["moderates"] else 0
    response = render(request, f"web/{template}", base_context | context, status=status)
    if has_unread_chats is not None and not is_prefetch:
        remember_unread_chats(request, response, has_unread_chats)
    # Without this, the Back button could show a cached partial, or a page of a user who has logged
    # out.
    response.headers["Vary"] = "Cookie, HX-Request"
    # The rules are linked by a header, because inline rules would need an exception in the
    # Content-Security-Policy.
    response.headers["Speculation-Rules"] = _speculation_rules_header()
    return response


@cache
def _speculation_rules_header() -> str:
    return f'"{static("web/prefetch_rules.json")}"'


def render_list(
    request: Request, template: str, partial_template: str, *, cursor: str | None, **context: Any
) -> HttpResponse:
    """Renders a page with a list, or only the list's items if a script requests a partial.

    `cursor` is the cursor of the next page, or None on the last page.
    """
    next_url = None
    if cursor is not None:
        query = request.GET.copy()
        query["cursor"] = cursor
        next_url = f"{request.path}?{query.urlencode()}"
    template_name = partial_template if is_partial(request) else template
    return render_page(request, template_name, next_url=next_url, **context)


def pin_to_next_page(request: Request, name: str, value: str | None) -> None:
    """Sets a parameter in the URL that `render_list` gives the next page, or removes it."""
    query = request.GET.copy()
    query.setlist(name, [value] if value else [])
    request.GET = query  # type: ignore[assignment]  # the stubs want an immutable one


def is_partial(request: HttpRequest) -> bool:
    """Returns whether a script asks for a partial, which is a fragment of a page."""
    return request.META.get("HTTP_HX_REQUEST") == "true"


def _count_unread(request: Request) -> int | None:
    """Counts the unread notifications, except those of direct messages, which the chats show.

    Returns None on an error, so the page still loads.
    """
    if request.num_unread is not None:
        return request.num_unread
    try:
        return int(notifications.count_unread(messages=False)["unread"])
    except (ServiceError, *OUTAGES):
        return None


def _find_unread_chats() -> bool | None:
    """Returns whether the visitor has unread chats, or None on an error."""
    try:
        return bool(tweets.count_unread_conversations()["unread"])
    except (ServiceError, *OUTAGES):
        return None


def count_moderation_queue() -> int:
    """Counts the open reports, appeals and applications. Returns 0 during an outage."""
    try:
        return sum(accounts.count_waiting().values())
    except (ServiceError, *OUTAGES):
        return 0


def _find_email_reminder(request: Request) -> str:
    """Returns the state of the visitor's e-mail address, if this page should show a reminder.

    It calls the accounts service, because the address may have been confirmed on another device
    since the access token was issued. It skips that call in the state `assumed`: such an account
    predates e-mail confirmation, and may remain unconfirmed for years. Its reminder is updated only
    when its access token is refreshed.
    """
    assert request.visitor
    state = request.visitor.email_state if request.path in _PATHS_WITH_EMAIL_REMINDER else ""
    if state and state != "assumed":
        with suppress(ServiceError, *OUTAGES):
            email = accounts.get_email()
            # Only `corrected` also occurs on a site without mail, which cannot confirm an address.
            can_confirm = state != "corrected" or accounts.get_site()["sends_email"]
            state = email.get("notice") or (email["email_state"] if can_confirm else "")
    return "" if state == "confirmed" else state
