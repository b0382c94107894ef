"""Reads a user's own rows from each service, for a data export."""

from collections.abc import Iterable
from typing import Any

import orjson
from django.conf import settings

from common.http.pagination import Page
from common.ids import parse_id
from grpc_services.clients import accounts, media, moderation, notifications, tweets
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated.media_service_pb2 import GetAttachmentsReq
from grpc_services.generated.own_data_pb2 import OwnDataReq, OwnDataRes
from grpc_services.generated.user_service_pb2 import CheckPasswordReq, GetSiteNameReq

# A line of the archive. The service that owns the row decides its fields.
type Row = dict[str, Any]

_CLIENTS = {
    "accounts": accounts,
    "tweets": tweets,
    "media": media,
    "moderation": moderation,
    "notifications": notifications,
}


def check_password(
    *, user_id: int, password: str | None, ip_address: str, family: str | None = None
) -> None:
    """Raises `Forbidden` for a wrong password, and `TooMany` after several failures.

    An account without a password omits it, and the session `family` must be confirmed instead.
    """
    request = CheckPasswordReq(
        user_id=str(user_id),
        password=password or "",
        address=ip_address,
        omits_password=password is None,
        family=family or "",
    )
    call(accounts.stub().CheckPassword, request, accounts.SERVICE)


def get_site_name() -> str:
    return (
        call(accounts.stub().GetSiteName, GetSiteNameReq(), accounts.SERVICE).name
        or settings.SITE_NAME
    )


def count(service: str, section: str, *, user_id: int) -> int:
    """Counts the user's rows in a section, up to 100,000."""
    return _get_own_data(
        service, OwnDataReq(user_id=str(user_id), part=section, count_only=True)
    ).count


def get_page(service: str, section: str, *, user_id: int, after_id: int | None = None) -> Page[Row]:
    """Returns a page of rows, oldest first. A page may be empty even if more pages follow."""
    request = OwnDataReq(user_id=str(user_id), part=section, after_id=str(after_id or ""))
    response = _get_own_data(service, request)
    return Page(orjson.loads(response.rows), parse_id(response.next))


def find_file_keys(attachments: Iterable[Row]) -> dict[str, str]:
    """Returns the storage keys by id for results of `serialize_attachment`.

    Removed and hidden uploads are left out.
    """
    responses = call_batches(
        media.stub().GetFileKeys,
        lambda ids: GetAttachmentsReq(ids=ids),
        [attachment["id"] for attachment in attachments],
        media.SERVICE,
    )
    return {id: key for response in responses for id, key in response.keys.items()}


def path_of(attachment: media.Attachment) -> str:
    """Returns the path of an image or video in the archive."""
    return f"media/{attachment.id}.{attachment.url.rpartition('.')[2]}"


def serialize_attachment(attachment: media.Attachment) -> Row:
    return {
        "id": str(attachment.id),
        "path": path_of(attachment),
        "kind": attachment.kind,
        "alt": attachment.alt,
        "focus": {"x": attachment.focus_x, "y": attachment.focus_y},
    }


def _get_own_data(service: str, request: OwnDataReq) -> OwnDataRes:
    response: OwnDataRes = call(_CLIENTS[service].stub().GetOwnData, request, service)
    return response
