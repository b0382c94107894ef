"""The pages for reporting a user, and for reading and appealing moderators' decisions."""

import re
import secrets
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, suppress
from functools import partial
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts import operations as accounts
from common.decision_titles import DECISION_TITLES
from common.errors import Invalid, NotFound, Unauthenticated, Unavailable
from common.fediverse.handles import is_handle
from common.http.throttling import client_address
from common.ids import EPOCH, created_at, require_id
from common.times import format_time
from common.tokens import suspension
from grpc_services.domain.constants import MAX_REPORTED_TWEETS, USERNAME_PATTERN
from grpc_services.people import acting
from hydration.shapes import Json
from moderation import operations as moderation
from operations.json_types import Tweet, UserSummary
from tweets import operations as tweets
from web.forms.unsent import form_page, submitted_or_saved_form
from web.pages.decorators import page, signed_in
from web.pages.redirects import find_return_url
from web.pages.rendering import count_moderation_queue, is_partial, render_page
from web.pages.submitting import handle_form
from web.visitors import Request, remember_roles, was_moderator

_SUSPENDED_URL = "/suspended"
_COOKIE = "suspension"
_TWEET_LINK_PATTERN = re.compile(r"(?:^|/)([0-9]{1,19})/?(?:[?#].*)?$")
_CHAT_SEARCH_LIMIT = 100  # the form searches this many chats and messages for the reported user
_CONSEQUENCES = {
    "warn": gettext_lazy("Your account works as before."),
    "sensitive": gettext_lazy(
        "Readers see their pictures, or the text if there are none, only after a press."
    ),
    "limit": gettext_lazy("Your followers and visitors of your profile still see your posts."),
    "suspend": gettext_lazy("Nobody sees your profile and posts."),
    "remove": gettext_lazy("They cannot be restored."),
    "remove_media": gettext_lazy("They cannot be restored."),
    "remove_preview": gettext_lazy(
        "The posts and their links stay. New posts with these links get no preview."
    ),
}
_ACTION_TEXTS = {kind: (DECISION_TITLES[kind], text) for kind, text in _CONSEQUENCES.items()}


@signed_in
def choose_reported_user(request: Request) -> HttpResponse:
    """Asks which user to report. After a block, the profile and its report link are hidden."""
    value = request.GET.get("username", "")
    name = value.strip().removeprefix("@")
    if re.fullmatch(USERNAME_PATTERN, name) or (settings.FEDERATES and is_handle(name)):
        return redirect(f"/@{name}/report")
    return render_page(request, "report_whom.html", typed=value)


@form_page
def report(request: Request, name: str) -> HttpResponse:
    """Sends a report, and then offers to mute and to block."""
    try:
        user: Mapping[str, Any] = accounts.get_user(name)["user"]
    except NotFound:  # the user may have blocked the visitor
        user = {"id": None, "username": name}
    form = submitted_or_saved_form(request) or request.GET
    context: Json = {"user": user, "back": f"/@{name}" if user["id"] else "/report"}
    if "sent" in request.GET:
        return render_page(request, "reported.html", **context)
    context["next"] = find_return_url(request)
    reported_id = form.get("tweet", "")
    chosen_ids = form.getlist("tweet_ids") if "key" in form else [reported_id]

    def save() -> HttpResponse:
        moderation.report(
            user_id=user["id"],
            username=name,
            reason=form.get("reason", ""),
            tweet_ids=[*form.getlist("tweet_ids"), *_read_link(form.get("link", ""))],
            text=form.get("text", ""),
            forward="forward" in form,
            idempotency_key=form.get("key"),
        )
        if is_partial(request):
            return render_page(request, "reported.html", **context)
        return redirect(f"{request.path}?sent=1")

    return handle_form(
        request,
        "report.html",
        save,
        reasons=_translate_reasons().items(),
        offered=_list_reportable_tweets(request, user, reported_id),
        first=reported_id,
        chosen=chosen_ids,
        reason=form.get("reason"),
        text=form.get("text", ""),
        link=form.get("link", ""),
        remote_host=user["username"].partition("@")[2] if settings.FEDERATES else "",
        forward="forward" in form and form is not request.GET,  # a link cannot tick the box
        key=form.get("key") or secrets.token_urlsafe(),
        **context,
    )


def _translate_reasons() -> dict[str, str]:
    return {reason: _(label) for reason, label in moderation.REASONS.items()}


def _read_link(text: str) -> list[str]:
    if not text.strip():
        return []
    if match := _TWEET_LINK_PATTERN.search(text.strip()):
        return [match[1]]
    raise Invalid.of_field("link", _("this is not the link of a post"))


def _list_reportable_tweets(
    request: Request, user: Mapping[str, Any], reported_id: str
) -> list[Tweet]:
    """Returns the user's tweets that the visitor can attach to the report.

    If either has blocked the other, these are the direct messages in their chat. If the visitor is
    the blocker, the tweets that everybody can read are included too.
    """
    candidates, name = [], user["username"].lower()
    if not user["id"]:  # the visitor may have typed a former name
        with _ignoring_blocks(request), suppress(NotFound):
            name = accounts.get_user(name)["user"]["username"].lower()
    is_blocking = (user.get("relation") or {}).get("blocking")
    if reported_id:
        with suppress(NotFound):
            candidates.append(tweets.get_thread(reported_id, limit=1)["tweet"])
    chat_id = candidates[0].get("conversation_id") if candidates else None
    is_hidden = not user["id"] or is_blocking
    if not chat_id and is_hidden:
        chat_id = _find_chat_id(name)
    if chat_id:
        with suppress(NotFound):
            candidates += tweets.get_conversation(chat_id, limit=_CHAT_SEARCH_LIMIT)["tweets"]
    if not is_hidden:
        candidates += tweets.list_of_user(user["id"], limit=MAX_REPORTED_TWEETS)["tweets"]
    elif is_blocking:
        with _ignoring_blocks(request):
            with suppress(NotFound):
                candidates[:0] = (
                    [tweets.get_thread(reported_id, limit=1)["tweet"]] if reported_id else []
                )
            candidates += tweets.list_of_user(user["id"], limit=MAX_REPORTED_TWEETS)["tweets"]
    users_tweets = {tweet["id"]: tweet for tweet in candidates if _is_named(tweet["author"], name)}
    return list(users_tweets.values())[:MAX_REPORTED_TWEETS]


def _ignoring_blocks(request: Request) -> AbstractContextManager[object]:
    return acting(token=request.token, address=client_address(request), without_viewer=True)


def _find_chat_id(name: str) -> str | None:
    """Returns the id of the visitor's most recent chat with this user."""
    chats = tweets.list_conversations(limit=_CHAT_SEARCH_LIMIT)["conversations"]
    shared_chats = (chat for chat in chats if any(_is_named(user, name) for user in chat["users"]))
    return next((chat["id"] for chat in shared_chats), None)


def _is_named(user: UserSummary | None, name: str) -> bool:
    return user is not None and user["username"].lower() == name


@form_page
def decisions(request: Request) -> HttpResponse:
    account = accounts.get_account()["user"]
    response = _render_decisions(
        request,
        moderation.list_actions,
        moderation.answer_action,
        moderates=account.get("moderator", False),
    )
    remember_roles(response, account)
    return response


@signed_in
def queue(request: Request) -> HttpResponse:
    """Redirects moderators to the Django admin, and former ones to Home, without the link.

    Other users get a 404, so that they do not learn the admin's URL.
    """
    account = accounts.get_account()["user"]
    if "stepped_down" in request.GET:  # the admin leads here, so that the links follow the new role
        response: HttpResponse = redirect("/home")
    elif account.get("moderator"):
        response = _redirect_to_admin(request, is_administrator=bool(account.get("administrator")))
    elif was_moderator(request):
        messages.info(request, _("You no longer moderate this site."))
        response = redirect("/home")
    else:
        raise NotFound(_("there is no such page"))
    remember_roles(response, account)
    return response


def _redirect_to_admin(request: Request, *, is_administrator: bool) -> HttpResponse:
    if own_tweet_id := request.GET.get("notify"):
        page = reverse("admin:notify_everybody", args=[require_id(own_tweet_id, "tweet")])
        return redirect(f"{page}?remind" if "remind" in request.GET else page)
    if tweet_id := request.GET.get("tweet"):
        tweet = tweets.get_thread(tweet_id, limit=1)["tweet"]
        case = reverse("admin:moderation_case_change", args=[tweet["user_id"]])
        return redirect(f"{case}?tweet={tweet['id']}")
    if is_administrator:
        return redirect("admin:index")
    with suppress(Unavailable):
        waiting = accounts.count_waiting()
        if waiting["applications"] and not (waiting["reports"] or waiting["appeals"]):
            return redirect("admin:accounts_application_changelist")
    return redirect("admin:moderation_case_changelist")


@signed_in
def queue_count(request: Request) -> HttpResponse:
    """Renders the number of open cases for the navigation."""
    return render_page(request, "waiting.html", waiting=count_moderation_queue())


@signed_in
def own_reports(request: Request) -> HttpResponse:
    reports = moderation.list_reports(cursor=request.GET.get("cursor") or None)
    return render_page(request, "own_reports.html", reasons=_translate_reasons(), **reports)


def enter_suspended(request: Request, token: str) -> HttpResponse:
    """Gives a suspended user a cookie with which they can read and appeal the decisions."""
    response = redirect(_SUSPENDED_URL)
    response.set_cookie(
        _COOKIE,
        token,
        max_age=suspension.TOKEN_LIFETIME,
        path=_SUSPENDED_URL,
        httponly=True,
        samesite="Lax",
        secure=request.is_secure(),
    )
    return response


@page
def suspended(request: Request) -> HttpResponse:
    token = request.COOKIES.get(_COOKIE)
    if token and not request.visitor and "leave" not in request.POST:
        with suppress(Unauthenticated):
            read = partial(moderation.list_actions_suspended, token=token)
            appeal = partial(moderation.answer_action_suspended, token=token)
            return _render_decisions(request, read, appeal)
    response = redirect("/login?next=/settings/moderation")
    response.delete_cookie(_COOKIE, path=_SUSPENDED_URL)
    return response


def _find_posting_time(tweet_id: str) -> str | None:
    """Returns the time that is encoded in a tweet's id.

    Returns None for an imported tweet that is older than `EPOCH`, because its id lacks the real
    time.
    """
    moment = created_at(int(tweet_id))
    return None if moment.date() == EPOCH.date() else format_time(moment)


def _is_restored(page: Json) -> bool:
    """Returns whether the first page of actions shows that every suspension is over."""
    now = format_time(timezone.now())
    are_over = [
        action["undone_at"] or (action["ends_at"] and action["ends_at"] <= now)
        for action in page["actions"]
        if action["kind"] == "suspend"
    ]
    return bool(are_over) and all(are_over) and not page["next"]


def _render_decisions(
    request: Request, read: Callable[..., Json], appeal: Callable[..., Json], **context: object
) -> HttpResponse:
    actions = read(cursor=request.GET.get("cursor") or None)
    form = submitted_or_saved_form(request) if request.visitor else request.POST
    action_id, text = form.get("action_id", ""), form.get("text", "")

    def save() -> HttpResponse:
        appeal(action_id, text=text)
        return redirect(request.get_full_path())

    return handle_form(
        request,
        "decisions.html",
        save,
        actions=actions["actions"],
        cursor=actions["next"],
        is_restored=not request.GET.get("cursor") and _is_restored(actions),
        kinds=_ACTION_TEXTS,
        posted_at=_find_posting_time,
        now=format_time(timezone.now()),
        reasons=_translate_reasons(),
        action_id=action_id,
        text=text,
        **context,
    )
