"""One chat: reading its messages, and sending one."""

import random
from collections.abc import Collection, Sequence
from hashlib import sha256

import orjson
from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.errors import Invalid, NotFound, ServiceError, Unauthenticated
from common.http.multipart import takes_files
from grpc_services.words import MAX_MESSAGE_LENGTH, MAX_RECIPIENTS
from hydration.shapes import Json
from tweets import operations as tweets
from web import uploading
from web.chats import checksum, present_chat, present_messages
from web.linked_tweets import add_linked
from web.lookups import get_users_named
from web.pages import is_part, problems, show, signed_in
from web.unsent import form_page
from web.views.chats import find_shared_id, read_list
from web.visitors import Request, remember_unread_chats

_PAGE_SIZE = 30


@takes_files
@form_page
def begin(request: Request, names: str) -> HttpResponse:
    """The chat with these people, which is empty if it does not exist yet."""
    if _is_sending(request):
        return _open_with(request, request.POST["to"].split(","))
    user_ids = _get_user_ids(names.split(",")) - {str(request.viewer_id)}
    if not user_ids:
        return redirect("/messages/new")
    return _open_with(request, user_ids)


@takes_files
@form_page
def chat(request: Request, chat_id: int) -> HttpResponse:
    if _is_sending(request):
        return _open_with(request, request.POST["to"].split(","))
    return _open(request, _read_page(request, str(chat_id)))


@signed_in
def send(request: Request) -> HttpResponse:
    """For outbox.js, which keeps a message until it is sent, also after the session has ended."""
    tweet = _send(request, request.POST.get("to", "").split(","), [])
    return JsonResponse({"id": tweet["id"]})


def _get_user_ids(names: Sequence[str]) -> set[str]:
    if len(names) > MAX_RECIPIENTS:
        raise Invalid(f"Choose at most {MAX_RECIPIENTS} people.")
    visible = get_users_named(names)
    user_ids = {user["id"] for user in visible.values()}
    for name in {name.lower() for name in names} - visible.keys():
        user = accounts.get_user(name)["user"]
        if user["relation"]["blocking"]:
            raise Invalid(f"You block @{user['username']}. Unblock them to write a message.")
        user_ids.add(user["id"])
    return user_ids


def _is_sending(request: Request) -> bool:
    """Such a form keeps its text, even if its chat or one of its people is gone by now."""
    return "to" in request.POST and "carry" not in request.POST


def _open_with(request: Request, user_ids: Collection[str]) -> HttpResponse:
    chat = tweets.find_conversation(",".join(user_ids))["conversation"]
    try:
        found = _read_page(request, chat["id"])
    except NotFound:
        return _show_or_send(request, chat)
    if request.method != "POST" and not request.unsent and not is_part(request):
        tweet_id = find_shared_id(request)
        return redirect(f"/messages/{chat['id']}" + (f"?tweet={tweet_id}" if tweet_id else ""))
    return _open(request, found)


def _read_page(request: Request, chat_id: str) -> Json:
    return tweets.get_conversation(chat_id, cursor=request.GET.get("cursor"), limit=_PAGE_SIZE)


def _open(request: Request, found: Json) -> HttpResponse:
    """The first page marks the chat as read. A muted chat never says that it is unread."""
    cursor = request.GET.get("cursor")
    chat, page = found["conversation"], found["tweets"]
    if (chat["unread"] or chat["muted"]) and page and not cursor:
        tweets.mark_conversation_read(chat["id"], page[0]["id"])
    return _show_or_send(request, chat, page, found["next"])


def _show_or_send(
    request: Request, found: Json, page: Sequence[Json] = (), cursor: str | None = None
) -> HttpResponse:
    """A form with `carry` comes from another chat. Its text is shown here, and not sent."""
    chat, typed = present_chat(found), request.POST or request.unsent
    attached: list[Json] = []
    error = ""
    try:
        if request.method != "POST":
            attached = uploading.list_attached(typed)
        elif "carry" in typed:
            attached = uploading.list_attached(typed)
            uploading.attach_files(request, attached)
        else:
            # A name in the URL may have changed hands since the form was shown.
            recipient_ids = typed.get("to", ",".join(chat["member_ids"])).split(",")
            tweet = _send(request, recipient_ids, attached)
            return redirect(f"/messages/{tweet['conversation_id']}")
    except ServiceError as refusal:
        if isinstance(refusal, Unauthenticated) or is_part(request):
            raise
        error = next(iter(problems(refusal).values()))[0]

    add_linked(page)
    revealed_ids = request.GET.get("reveal", "").split(",")
    context: Json = {
        "chat": chat,
        "said": present_messages(
            chat, page, viewer_id=str(request.viewer_id), revealed_ids=revealed_ids
        ),
        "cursor": cursor,
        "is_newest": not request.GET.get("cursor"),
        "may_grow": 0 < len(chat["reachable"]) < MAX_RECIPIENTS,
        "checksum": checksum,
    }
    if is_part(request):
        return show(request, "chat_part.html", **context)
    context |= read_list(chat["id"]) | uploading.show_again(typed, attached)
    response = show(
        request,
        "chat.html",
        status=422 if error else 200,
        error=error,
        content=typed.get("content", _link_to_shared(request)),
        sensitive="sensitive" in typed,
        max_length=MAX_MESSAGE_LENGTH,
        key=typed.get("key") or f"{random.getrandbits(64):016x}",  # as the composer's
        **context,
    )
    return remember_unread_chats(request, response, context["unread_messages"])


def _link_to_shared(request: Request) -> str:
    """Only fills the form. The link shows its tweet to nobody who could not read it before."""
    tweet_id = find_shared_id(request)
    return request.build_absolute_uri(f"/t/{tweet_id}") if tweet_id else ""


def _send(request: Request, recipient_ids: list[str], attached: list[Json]) -> Json:
    """Fills `attached`, so that a refused form keeps its uploads. The same form posts once."""
    typed = request.POST
    attached += uploading.list_attached(typed)
    uploading.attach_files(request, attached)
    uploading.describe(attached)
    content = typed.get("content", "").replace("\r\n", "\n").strip()
    if not content and not attached:
        raise Invalid("write a message, or add a picture")
    options: Json = {"recipient_ids": recipient_ids}
    if attached:
        options |= {"media_ids": [one["id"] for one in attached], "sensitive": "sensitive" in typed}
    key = typed.get("key") and sha256(orjson.dumps([typed["key"], content, options])).hexdigest()
    try:
        tweet: Json = tweets.post(content, idempotency_key=key or None, **options)["tweet"]
    except Invalid as error:
        if "content" in error.fields:
            raise Invalid(f"the message {error.fields['content'][0]}") from error
        if any(field.startswith("recipient_ids[") for field in error.fields):
            raise Invalid("somebody in this chat can't get your messages now") from error
        raise
    return tweet
