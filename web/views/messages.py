"""The page of a single chat, on which the visitor reads and sends direct messages."""

import random
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass

from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts import operations as accounts
from common.errors import Invalid, NotFound, ServiceError, TooMany, Unauthenticated, Unavailable
from common.fediverse.handles import normalize_handle
from common.http.multipart import takes_files
from grpc_services.domain.constants import MAX_MESSAGE_LENGTH, MAX_RECIPIENTS
from hydration.shapes import Json
from operations.json_types import Chat, Tweet
from tweets import operations as tweets
from web.display.chats import checksum, list_member_ids, present_chat, present_messages
from web.display.linked_tweets import add_linked_tweets
from web.forms import uploading
from web.forms.direct_messages import send_message
from web.forms.unsent import form_page, submitted_or_saved_form
from web.lookups import fetch_remote_people, get_users_named
from web.pages.decorators import signed_in
from web.pages.errors import first_message
from web.pages.rendering import is_partial, render_page
from web.views.chats import chat_list_context, find_shared_tweet_id
from web.visitors import Request, remember_unread_chats

_PAGE_SIZE = 30


@dataclass(frozen=True, slots=True)
class _OpenChat:
    """A chat with the requested page of its messages. The API calls a chat a conversation."""

    chat: Chat
    messages: Sequence[Tweet] = ()  # newest first
    next_cursor: str | None = None
    exists: bool = True


@takes_files
@form_page
def chat_by_usernames(request: Request, names: str) -> HttpResponse:
    """Serves the chat with these people, which is empty if it does not exist yet."""
    user_ids: Collection[str] = _read_recipient_ids(request)
    if not user_ids:
        user_ids = _get_user_ids(names.split(",")) - {str(request.viewer_id)}
    if not user_ids:
        return redirect("/messages/new")
    open_chat = _load_by_members(request, user_ids)

    is_plain_visit = request.method != "POST" and not request.saved_form and not is_partial(request)
    if open_chat.exists and is_plain_visit:
        tweet_id = find_shared_tweet_id(request)
        query = f"?tweet={tweet_id}" if tweet_id else ""
        return redirect(f"/messages/{open_chat.chat['id']}{query}")
    _mark_read(request, open_chat)
    if _is_sending(request):
        return _send_from_page(request, open_chat)
    return _display_chat(request, open_chat)


@takes_files
@form_page
def chat(request: Request, chat_id: int) -> HttpResponse:
    if recipient_ids := _read_recipient_ids(request):
        open_chat = _load_by_members(request, recipient_ids)
    else:
        open_chat = _load_by_id(request, str(chat_id))
    _mark_read(request, open_chat)
    if _is_sending(request):
        return _send_from_page(request, open_chat)
    return _display_chat(request, open_chat)


@takes_files
@signed_in
def send(request: Request) -> HttpResponse:
    """Sends a direct message for outbox.js.

    It does not need `form_page`: the script stores the message until it is sent, even if the
    session ends.
    """
    form = request.POST
    attachments = uploading.list_attachments(form)
    uploaded = uploading.upload_files(request)
    uploaded.raise_first_error()
    tweet = send_message(form, form.get("to", "").split(","), attachments + uploaded.attachments)
    return JsonResponse({"id": tweet["id"]})


def _get_user_ids(names: Sequence[str]) -> set[str]:
    if len(names) > MAX_RECIPIENTS:
        problem = ngettext(
            "Choose at most %(num)s person.", "Choose at most %(num)s people.", MAX_RECIPIENTS
        )
        raise Invalid(problem % {"num": MAX_RECIPIENTS})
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
            problem = _("@%(name)s was not found. Check the handle, or try again later.")
            raise Invalid(problem % {"name": name}) from None
        if user["relation"]["blocking"]:
            problem = _("You block @%(name)s. Unblock them to write a message.")
            raise Invalid(problem % {"name": user["username"]})
        if user["relation"].get("domain_blocking"):
            problem = _("You block the server of @%(name)s. Unblock it to write.")
            raise Invalid(problem % {"name": user["username"]})
        user_ids.add(user["id"])
    return user_ids


def _is_sending(request: Request) -> bool:
    """Returns whether the request submits a direct message.

    A form with the field `carry` brings its text from another chat. That text only fills this
    chat's form, and is not sent.
    """
    return request.method == "POST" and "carry" not in request.POST


def _read_recipient_ids(request: Request) -> list[str]:
    """Returns the recipients that the submitted message names, or else an empty list.

    They take precedence over the URL. Its chat may have been deleted since the form was rendered,
    or one of its usernames may have passed to another account.
    """
    return request.POST["to"].split(",") if _is_sending(request) and "to" in request.POST else []


def _load_by_members(request: Request, user_ids: Collection[str]) -> _OpenChat:
    chat = tweets.find_conversation(",".join(user_ids))["conversation"]
    try:
        return _load_by_id(request, chat["id"])
    except NotFound:
        return _OpenChat(chat, exists=False)


def _load_by_id(request: Request, chat_id: str) -> _OpenChat:
    page = tweets.get_conversation(chat_id, cursor=request.GET.get("cursor"), limit=_PAGE_SIZE)
    return _OpenChat(page["conversation"], page["tweets"], page["next"])


def _mark_read(request: Request, open_chat: _OpenChat) -> None:
    """Marks the chat as read if this is its first page.

    A muted chat is always marked, because its `unread` flag is False even if it has new messages.
    """
    chat, messages = open_chat.chat, open_chat.messages
    if (chat["unread"] or chat["muted"]) and messages and not request.GET.get("cursor"):
        with suppress(TooMany, Unavailable):  # the next visit marks it
            tweets.mark_conversation_read(chat["id"], messages[0]["id"])


def _send_from_page(request: Request, open_chat: _OpenChat) -> HttpResponse:
    """Sends the submitted message, and redirects to its chat. Redisplays the form on an error."""
    member_ids = ",".join(list_member_ids(open_chat.chat))
    recipient_ids = request.POST.get("to", member_ids).split(",")
    attachments: list[Json] = []
    try:
        attachments = uploading.list_attachments(request.POST)
        uploaded = uploading.upload_files(request)
        attachments += uploaded.attachments
        uploaded.raise_first_error()
        tweet = send_message(request.POST, recipient_ids, attachments)
    except ServiceError as error:
        return _render_refusal(request, open_chat, attachments, error)
    return redirect(f"/messages/{tweet['conversation_id']}")


def _display_chat(request: Request, open_chat: _OpenChat) -> HttpResponse:
    """Renders the chat, with the attachments of a saved form or of one from another chat."""
    attachments: list[Json] = []
    try:
        attachments = uploading.list_attachments(submitted_or_saved_form(request))
        if request.method == "POST":
            uploaded = uploading.upload_files(request)
            attachments += uploaded.attachments
            uploaded.raise_first_error()
    except ServiceError as error:
        return _render_refusal(request, open_chat, attachments, error)
    return _render_chat(request, open_chat, attachments)


def _render_refusal(
    request: Request, open_chat: _OpenChat, attachments: list[Json], error: ServiceError
) -> HttpResponse:
    """Renders the chat with the error. Raises it instead for a script or an ended session."""
    if isinstance(error, Unauthenticated) or is_partial(request):
        raise error
    return _render_chat(request, open_chat, attachments, error=first_message(error))


def _render_chat(
    request: Request, open_chat: _OpenChat, attachments: list[Json], *, error: str = ""
) -> HttpResponse:
    chat, form = present_chat(open_chat.chat), submitted_or_saved_form(request)
    add_linked_tweets(open_chat.messages)
    revealed_ids = request.GET.get("reveal", "").split(",")
    context: Json = {
        "chat": chat,
        "chat_messages": present_messages(
            open_chat.chat,
            open_chat.messages,
            viewer_id=str(request.viewer_id),
            revealed_ids=revealed_ids,
        ),
        "cursor": open_chat.next_cursor,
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
