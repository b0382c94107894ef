"""Messages: the visitor's chats, one chat, and the choice of people for a new one."""

import random
from collections.abc import Collection, Sequence
from contextlib import suppress
from hashlib import sha256

from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.chat_ids import chat_id_of
from common.errors import Invalid, NotFound, ServiceError
from hydration.shapes import Json
from notifications import operations as notifications
from tweets import operations as tweets
from web.cards import show_card
from web.pages import is_part, show_list, signed_in, submit
from web.readers import check_readers, readers_of
from web.unsent import form_page
from web.visitors import Request, remember_unread_chats

# Their names are part of each message, and leave less room for its text.
_MAX_CHOSEN = 7


@signed_in
def chats(request: Request) -> HttpResponse:
    found = tweets.list_conversations(cursor=request.GET.get("cursor"))
    shown = [
        one | {"last_tweet": _without_names(one["last_tweet"])}
        for one in found["conversations"]
        if one["last_tweet"]
    ]
    has_unread = _has_unread()
    response = show_list(
        request,
        "chats.html",
        "chats_part.html",
        cursor=found["next"],
        chats=shown,
        unread_messages=has_unread,
    )
    return remember_unread_chats(request, response, has_unread)


@signed_in
def unread(request: Request) -> HttpResponse:
    """For the mark in the navigation."""
    has_unread = _has_unread()
    return remember_unread_chats(request, JsonResponse({"unread": has_unread}), has_unread)


@signed_in
def choose(request: Request) -> HttpResponse:
    """Offers those whom the visitor follows or searches for. `with` has those chosen before."""
    query = request.GET.get("q", "").strip().removeprefix("@")[:50]
    found = (
        accounts.search_people(query)
        if query
        else accounts.list_following_of(str(request.viewer_id), cursor=request.GET.get("cursor"))
    )
    chosen = request.GET.get("with", "").replace(",", " ").split()
    people = [
        user
        for user in found["users"]
        if user["username"] not in chosen and user["id"] != str(request.viewer_id)
    ]
    cursor = None if query else found["next"]
    return show_list(
        request,
        "chat_new.html",
        "chat_new.html",
        cursor=cursor,
        people=people,
        query=query,
        chosen=chosen,
    )


@form_page
def begin(request: Request, names: str) -> HttpResponse:
    """The chat with these people, which is empty if it does not exist yet."""
    if names.count(",") >= _MAX_CHOSEN:
        raise Invalid(f"Choose at most {_MAX_CHOSEN} people.")
    named = (accounts.get_user(name)["user"] for name in names.split(","))
    users = {int(one["id"]): one for one in named if one["id"] != str(request.viewer_id)}
    if not users:
        return redirect("/messages/new")
    if blocked := [one["username"] for one in users.values() if one["relation"]["blocking"]]:
        raise Invalid(f"You block @{blocked[0]}. Unblock them to write a message.")
    if request.method != "POST" and not request.unsent:
        assert request.viewer_id
        chat_id = str(chat_id_of([request.viewer_id, *users]))
        with suppress(NotFound):
            tweets.get_conversation(chat_id, limit=1)
            return redirect(f"/messages/{chat_id}")
    return _show_or_send(request, list(users.values()))


@form_page
def chat(request: Request, chat_id: int) -> HttpResponse:
    """Its first page marks the chat as read."""
    cursor = request.GET.get("cursor")
    found = tweets.get_conversation(str(chat_id), cursor=cursor)
    if found["conversation"]["unread"] and found["tweets"] and not cursor:
        tweets.mark_conversation_read(str(chat_id), found["tweets"][0]["id"])
        _mark_notifications({tweet["id"] for tweet in found["tweets"]})
    return _show_or_send(request, found["conversation"]["users"], found["tweets"], found["next"])


def chat_address(tweet: Json) -> str:
    return f"/messages/{chat_id_of(map(int, readers_of(tweet)))}"


def _show_or_send(
    request: Request, users: Sequence[Json], found: Sequence[Json] = (), cursor: str | None = None
) -> HttpResponse:
    if request.method == "POST" and is_part(request):
        return _send(request, users)
    viewer_id, typed, has_unread = request.viewer_id, request.POST or request.unsent, _has_unread()
    said = [
        (
            one["user_id"] == str(viewer_id),
            show_card(_without_names(one), viewer_id=viewer_id, among="thread"),
        )
        for one in reversed(found)
    ]
    response = submit(
        request,
        "chat_part.html" if is_part(request) else "chat.html",
        lambda: _send(request, users),
        users=users,
        said=said,
        cursor=cursor,
        names=_names(users),
        may_grow=len(users) < _MAX_CHOSEN,
        content=typed.get("content", ""),
        key=typed.get("key") or f"{random.getrandbits(64):016x}",  # as the composer's
        unread_messages=has_unread,
    )
    return remember_unread_chats(request, response, has_unread)


def _send(request: Request, users: Sequence[Json]) -> HttpResponse:
    """Goes to the message's chat, which is another one if it names somebody else."""
    text, key = request.POST.get("content", "").strip(), request.POST.get("key")
    if not text:
        raise Invalid.of_field("content", "must not be empty")
    check_readers(request, text, [user["id"] for user in users])
    content = _names(users) + text
    tweet = tweets.post(
        content,
        visibility="mentioned",
        idempotency_key=sha256(f"{key} {content}".encode()).hexdigest() if key else None,
    )["tweet"]
    return redirect(chat_address(tweet))


def _names(users: Sequence[Json]) -> str:
    return "".join(f"@{user['username']} " for user in users)


def _without_names(tweet: Json) -> Json:
    """Without the mentions that it begins with, unless they are all that it says."""
    content, cut = tweet["content"], 0
    for mention in tweet["entities"]["mentions"]:
        rest = content[mention["end"] :]
        if mention["start"] == cut and (rest[:1].isspace() or (not rest and tweet["media"])):
            cut = len(content) - len(rest.lstrip())
    entities = {
        kind: [
            one | {"start": one["start"] - cut, "end": one["end"] - cut}
            for one in found
            if one["start"] >= cut
        ]
        for kind, found in tweet["entities"].items()
    }
    return tweet | {"content": content[cut:], "entities": entities}


def _has_unread() -> bool:
    return bool(tweets.count_unread_conversations()["unread"])


def _mark_notifications(tweet_ids: Collection[str]) -> None:
    """A message that is read here is no longer new behind the bell."""
    with suppress(ServiceError):  # the page does not need it
        items = notifications.list_notifications(kinds="mention,reply,quote")["notifications"]
        if ids := [
            one["id"] for one in items if not one["read"] and one["tweet"]["id"] in tweet_ids
        ]:
            notifications.mark_each_read(ids)
