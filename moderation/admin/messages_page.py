"""The only page that shows unreported direct messages. It asks a superuser for a reason."""

from datetime import datetime, time
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.translation import gettext as _

from common.admin import sign_file_token
from common.ids import MAX_ID, first_id_at, parse_id
from common.times import parse_time
from grpc_services.clients import enforcement
from grpc_services.clients.own_data import Row
from moderation.admin.forms import OpenMessagesForm, moderator_of
from moderation.services.direct_messages import open_messages


def respond(request: HttpRequest, object_id: str, context: dict[str, Any]) -> HttpResponse:
    """Shows messages only after a POST, so no link, bookmark or history entry reopens them."""
    user_id = parse_id(object_id) or 0
    account_status = enforcement.get_standings([user_id]).get(user_id)
    if account_status is None:
        raise Http404
    form = OpenMessagesForm(request.POST if request.method == "POST" else None)
    context |= {
        "title": _("Messages of @%(name)s") % {"name": account_status.username},
        "user_id": user_id,
        "form": form,
    }
    if form.is_valid():
        since, after_id = form.cleaned_data["since"], form.cleaned_data["after_id"]
        if since and not after_id:
            midnight = datetime.combine(since, time(), timezone.get_current_timezone())
            after_id = min(first_id_at(midnight), MAX_ID)
        page = open_messages(
            moderator_of(request),
            user_id=user_id,
            username=account_status.username,
            reason=form.cleaned_data["reason"],
            after_id=after_id,
        )
        context |= {"page": page, "sent": [_to_context(request, row) for row in page.items]}
    return render(request, "moderation/messages.html", context)


def _to_context(request: HttpRequest, message: Row) -> Row:
    return message | {
        "created_at": parse_time(message["created_at"]),
        "recipient_names": " ".join(map(_format_recipient, message["recipients"])),
        "media": [
            attachment | {"grant": sign_file_token(request, int(attachment["id"]))}
            for attachment in message["media"]
        ],
    }


def _format_recipient(recipient: Row) -> str:
    if username := recipient.get("username"):
        return f"@{username}"
    return _("user %(id)s") % {"id": recipient["id"]}
