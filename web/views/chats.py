"""The visitor's list of chats, and the page for choosing the members of a new chat."""

from collections.abc import Mapping, Sequence

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import NotFound
from common.fediverse.handles import MAX_HANDLE_LENGTH, normalize_handle
from common.ids import parse_id
from grpc_services.domain.constants import MAX_RECIPIENTS
from hydration.shapes import Json
from operations.json_types import UserSummary
from tweets import operations as tweets
from web.display.chats import present_row
from web.lookups import get_users_named, search_recipients, without_leavers
from web.pages.decorators import signed_in
from web.pages.redirects import redirect_back
from web.pages.rendering import is_partial, render_list, render_page
from web.visitors import Request, remember_unread_chats

_MAX_NAME_QUERY_LENGTH = 50
_CHANGES: Mapping[str, Json] = {
    "mute": {"muted": True},
    "unmute": {"muted": False},
    "hide": {"hidden": True},
    "unread": {"unread": True},
}


@signed_in
def chats(request: Request) -> HttpResponse:
    """Lists the chats. If the list is shown beside a chat, the parameter `open` is its id."""
    context = chat_list_context(request.GET.get("open", ""), cursor=request.GET.get("cursor"))
    response = render_page(
        request, "chats_part.html" if is_partial(request) else "chats.html", **context
    )
    return remember_unread_chats(request, response, context["unread_messages"])


def chat_list_context(open_id: str, *, cursor: str | None = None) -> Json:
    """Returns the context of chats_part.html, and of the unread badge."""
    page = tweets.list_conversations(cursor=cursor)
    return {
        "chats": [present_row(chat) for chat in page["conversations"] if chat["last_tweet"]],
        "chats_cursor": page["next"],
        "is_first_page": not cursor,
        "open_id": open_id,
        "unread_messages": _has_unread(),
    }


@signed_in
def unread(request: Request) -> HttpResponse:
    """Tells the navigation's badge whether there are unread chats."""
    has_unread = _has_unread()
    return remember_unread_chats(request, JsonResponse({"unread": has_unread}), has_unread)


@signed_in
def change(request: Request, chat_id: int, action: str) -> HttpResponse:
    """Mutes, unmutes or hides a chat, or marks it as unread.

    After `hide` and `unread` it redirects to the list, because the chat's own page would mark the
    chat as read again.
    """
    if action not in _CHANGES:
        raise NotFound(_("there is no such page"))
    tweets.change_conversation(str(chat_id), **_CHANGES[action])
    if action == "hide":
        messages.success(request, _("The chat is hidden until its next message."))
    if action in ("hide", "unread"):
        return redirect("/messages")
    return redirect_back(request, f"/messages/{chat_id}")


@signed_in
def choose_members(request: Request) -> HttpResponse:
    """Shows the member picker of a new chat, with followed users or search results.

    The query parameter `with` lists the usernames that have been chosen so far. An unknown handle
    is fetched only when its chat is opened, because a half-typed one may name the wrong server.
    """
    query = request.GET.get("q", "").strip().removeprefix("@")
    handle = normalize_handle(query)
    query = handle or query[:_MAX_NAME_QUERY_LENGTH]
    users, cursor = _list_candidates(request, query)
    names = request.GET.get("with", "").replace(",", " ").split()
    chosen_names = list(dict.fromkeys(names))[:MAX_RECIPIENTS]
    people = [
        user
        for user in users
        if user["username"] not in chosen_names and user["id"] != str(request.viewer_id)
    ]
    return render_list(
        request,
        "chat_new.html",
        "chat_new.html",
        cursor=cursor,
        people=people,
        unknown_handle=None if users else handle,
        max_query_length=MAX_HANDLE_LENGTH if settings.FEDERATES else _MAX_NAME_QUERY_LENGTH,
        query=query,
        chosen=chosen_names,
        tweet_id=find_shared_tweet_id(request),
        is_full=len(chosen_names) == MAX_RECIPIENTS,
    )


def _list_candidates(request: Request, query: str) -> tuple[Sequence[UserSummary], str | None]:
    """Returns the people for the member picker, and the cursor of their next page."""
    if normalize_handle(query):
        return list(get_users_named([query]).values()), None
    if query:
        return search_recipients(query), None
    page = accounts.list_following_of(str(request.viewer_id), cursor=request.GET.get("cursor"))
    return without_leavers(page["users"]), page["next"]


def find_shared_tweet_id(request: Request) -> int | None:
    """Returns the id of the tweet that the visitor shares with "Send in a message"."""
    return parse_id(request.GET.get("tweet", ""))


def _has_unread() -> bool:
    return bool(tweets.count_unread_conversations()["unread"])
