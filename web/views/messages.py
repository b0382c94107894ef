"""The page of a single chat, on which the visitor reads and sends direct messages."""

import random
from collections.abc import Collection, Sequence
from hashlib import sha256

import orjson
from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.errors import Invalid, NotFound, ServiceError, Unauthenticated
from common.fediverse.handles import normalize_handle
from common.http.multipart import takes_files
from grpc_services.domain.constants import MAX_MESSAGE_LENGTH, MAX_RECIPIENTS
from hydration.shapes import Json
from operations.json_types import Chat, Tweet
from operations.responses import MessagePage
from tweets import operations as tweets
from web.display.chats import checksum, present_chat, present_messages
from web.display.linked_tweets import add_linked_tweets
from web.forms import uploading
from web.forms.unsent import form_page
from web.lookups import fetch_remote_people, get_users_named
from web.pages import errors_by_field, is_partial, render_page, signed_in
from web.views.chats import chat_list_context, find_shared_tweet_id
from web.visitors import Request, remember_unread_chats

_PAGE_SIZE = 30


@takes_files
@form_page
def chat_by_usernames(request: Request, names: str) -> HttpResponse:
    """Opens the chat with these people, which is empty if it does not exist yet."""
    if _is_sending(request):
        return _open_chat_with(request, request.POST["to"].split(","))
    user_ids = _get_user_ids(names.split(",")) - {str(request.viewer_id)}
    if not user_ids:
        return redirect("/messages/new")
    return _open_chat_with(request, user_ids)


@takes_files
@form_page
def chat(request: Request, chat_id: int) -> HttpResponse:
    if _is_sending(request):
        return _open_chat_with(request, request.POST["to"].split(","))
    return _open_chat(request, _read_page(request, str(chat_id)))


@signed_in
def send(request: Request) -> HttpResponse:
    """Sends a direct message for outbox.js.

    It does not need `form_page`: the script stores the message until it is sent, even if the
    session ends.
    """
    tweet = _send(request, request.POST.get("to", "").split(","), [])
    return JsonResponse({"id": tweet["id"]})


def _get_user_ids(names: Sequence[str]) -> set[str]:
    if len(names) > MAX_RECIPIENTS:
        raise Invalid(f"Choose at most {MAX_RECIPIENTS} people.")
    names = [normalize_handle(name) or name for name in names]
    fetch_remote_people(names)
    visible_users = get_users_named(names)
    user_ids = {user["id"] for user in visible_users.values()}
    for name in {name.lower() for name in names} - visible_users.keys():
        try:
            user = accounts.get_user(name)["user"]
        except NotFound:
            if not normalize_handle(name):
                raise
            raise Invalid(f"@{name} was not found. Check the handle, or try again later.") from None
        if user["relation"]["blocking"]:
            raise Invalid(f"You block @{user['username']}. Unblock them to write a message.")
        if user["relation"].get("domain_blocking"):
            raise Invalid(f"You block the server of @{user['username']}. Unblock it to write.")
        user_ids.add(user["id"])
    return user_ids


def _is_sending(request: Request) -> bool:
    """Returns whether the request submits a direct message.

    The callers then find the chat by its members, so the text is not lost if the chat was deleted.
    """
    return "to" in request.POST and "carry" not in request.POST


def _open_chat_with(request: Request, user_ids: Collection[str]) -> HttpResponse:
    chat = tweets.find_conversation(",".join(user_ids))["conversation"]
    try:
        response = _read_page(request, chat["id"])
    except NotFound:
        return _render_or_send(request, chat)
    if request.method != "POST" and not request.unsent and not is_partial(request):
        tweet_id = find_shared_tweet_id(request)
        return redirect(f"/messages/{chat['id']}" + (f"?tweet={tweet_id}" if tweet_id else ""))
    return _open_chat(request, response)


def _read_page(request: Request, chat_id: str) -> MessagePage:
    return tweets.get_conversation(chat_id, cursor=request.GET.get("cursor"), limit=_PAGE_SIZE)


def _open_chat(request: Request, response: MessagePage) -> HttpResponse:
    """Marks the chat as read if this is its first page, and then calls `_render_or_send`.

    A muted chat is always marked, because its `unread` flag is False even if it has new messages.
    """
    cursor = request.GET.get("cursor")
    chat, page = response["conversation"], response["tweets"]
    if (chat["unread"] or chat["muted"]) and page and not cursor:
        tweets.mark_conversation_read(chat["id"], page[0]["id"])
    return _render_or_send(request, chat, page, response["next"])


def _render_or_send(
    request: Request, conversation: Chat, page: Sequence[Tweet] = (), cursor: str | None = None
) -> HttpResponse:
    """Sends the submitted direct message, or renders the chat if there is none or it fails.

    A form with the field `carry` brings its text from another chat. That text only fills this
    chat's form, and is not sent.
    """
    chat, form = present_chat(conversation), request.POST or request.unsent
    attachments: list[Json] = []
    error = ""
    try:
        if request.method != "POST":
            attachments = uploading.list_attachments(form)
        elif "carry" in form:
            attachments = uploading.list_attachments(form)
            uploading.attach_files(request, attachments)
        else:
            # Prefer the form's ids, because a username in the URL may have passed to another
            # account since the form was rendered.
            recipient_ids = form.get("to", ",".join(chat["member_ids"])).split(",")
            tweet = _send(request, recipient_ids, attachments)
            return redirect(f"/messages/{tweet['conversation_id']}")
    except ServiceError as refusal:
        if isinstance(refusal, Unauthenticated) or is_partial(request):
            raise
        error = next(iter(errors_by_field(refusal).values()))[0]

    add_linked_tweets(page)
    revealed_ids = request.GET.get("reveal", "").split(",")
    context: Json = {
        "chat": chat,
        "chat_messages": present_messages(
            conversation, page, viewer_id=str(request.viewer_id), revealed_ids=revealed_ids
        ),
        "cursor": cursor,
        "is_newest": not request.GET.get("cursor"),
        "can_add_members": 0 < len(chat["reachable"]) < MAX_RECIPIENTS,
        "checksum": checksum,
    }
    if is_partial(request):
        return render_page(request, "chat_part.html", **context)
    context |= chat_list_context(chat["id"]) | uploading.attachments_context(form, attachments)
    response = render_page(
        request,
        "chat.html",
        status=422 if error else 200,
        error=error,
        content=form.get("content", _shared_tweet_url(request)),
        sensitive="sensitive" in form,
        max_length=MAX_MESSAGE_LENGTH,
        key=form.get("key") or f"{random.getrandbits(64):016x}",  # the idempotency key
        **context,
    )
    return remember_unread_chats(request, response, context["unread_messages"])


def _shared_tweet_url(request: Request) -> str:
    """Returns the shared tweet's URL for the form. Sending the URL does not grant access."""
    tweet_id = find_shared_tweet_id(request)
    return request.build_absolute_uri(f"/t/{tweet_id}") if tweet_id else ""


def _send(request: Request, recipient_ids: list[str], attachments: list[Json]) -> Tweet:
    """Sends the form's direct message. Submitting the same form twice sends it only once.

    It appends the uploads to `attachments`, so that the caller can redisplay them after an error.
    """
    form = request.POST
    attachments += uploading.list_attachments(form)
    uploading.attach_files(request, attachments)
    uploading.save_alt_texts(attachments)
    content = form.get("content", "").replace("\r\n", "\n").strip()
    if not content and not attachments:
        raise Invalid("write a message, or add a picture")
    options: Json = {"recipient_ids": recipient_ids}
    if attachments:
        options |= {
            "media_ids": [attachment["id"] for attachment in attachments],
            "sensitive": "sensitive" in form,
        }
    key = form.get("key") and sha256(orjson.dumps([form["key"], content, options])).hexdigest()
    try:
        tweet = tweets.post(content, idempotency_key=key or None, **options)["tweet"]
    except Invalid as error:
        if "content" in error.fields:
            raise Invalid(f"the message {error.fields['content'][0]}") from error
        if any(field.startswith("recipient_ids[") for field in error.fields):
            raise Invalid("somebody in this chat can't get your messages now") from error
        raise
    return tweet
