"""The calls of an export: a user's own rows in each service."""

from collections.abc import Iterable
from typing import Any, TypeAlias

import orjson

from common.http.pagination import Page
from common.ids import parse_id
from grpc_services.clients import accounts, media, moderation, notifications, tweets
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated.media_service_pb2 import GetAttachmentsReq
from grpc_services.generated.own_data_pb2 import OwnDataReq, OwnDataRes
from grpc_services.generated.user_service_pb2 import CheckPasswordReq

# A line of the archive. The service that owns the row decides its fields.
Row: TypeAlias = dict[str, Any]

_CLIENTS = {
    "accounts": accounts,
    "tweets": tweets,
    "media": media,
    "moderation": moderation,
    "notifications": notifications,
}


def check_password(*, user_id: int, password: str, address: str) -> None:
    """Raises `Forbidden` for a wrong one, and `TooMany` after several."""
    request = CheckPasswordReq(user_id=str(user_id), password=password, address=address)
    call(accounts.stub().CheckPassword, request, accounts.SERVICE)


def count(service: str, part: str, *, user_id: int) -> int:
    """Stops counting at 100,000."""
    return _ask(service, OwnDataReq(user_id=str(user_id), part=part, count_only=True)).count


def get_page(service: str, part: str, *, user_id: int, after_id: int | None = None) -> Page[Row]:
    """Oldest first. Any page may be empty, also one that has a next one."""
    request = OwnDataReq(user_id=str(user_id), part=part, after_id=str(after_id or ""))
    answer = _ask(service, request)
    return Page(orjson.loads(answer.rows), parse_id(answer.next))


def find_file_keys(pictures: Iterable[Row]) -> dict[str, str]:
    """The storage keys of results of `show_picture`, by id, without the removed and the hidden."""
    responses = call_batches(
        media.stub().GetFileKeys,
        lambda ids: GetAttachmentsReq(ids=ids),
        [picture["id"] for picture in pictures],
        media.SERVICE,
    )
    return {id: key for response in responses for id, key in response.keys.items()}


def path_of(picture: media.Attachment) -> str:
    """The place of a picture or video in the archive."""
    return f"media/{picture.id}.{picture.url.rpartition('.')[2]}"


def show_picture(picture: media.Attachment) -> Row:
    return {
        "id": str(picture.id),
        "path": path_of(picture),
        "kind": picture.kind,
        "alt": picture.alt,
        "focus": {"x": picture.focus_x, "y": picture.focus_y},
    }


def _ask(service: str, request: OwnDataReq) -> OwnDataRes:
    answer: OwnDataRes = call(_CLIENTS[service].stub().GetOwnData, request, service)
    return answer
