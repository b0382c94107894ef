"""The functions behind the calls of other services: see `grpc_services.rpcs`."""

import re
from collections.abc import Collection, Sequence
from typing import get_args

from common.errors import Invalid
from common.limits.media import MAX_ALT_LENGTH, MAX_IMAGE_BYTES
from common.storage import uploads
from grpc_services.clients import (
    emojis,
    enforcement,
    imports,
    media,
    own_data,
    remote_images,
    remote_people,
)
from grpc_services.clients.media import Attachment, Purpose
from grpc_services.clients.remote_images import UploadResult, WantedImage
from grpc_services.clients.remote_people import MAX_AVATAR_BYTES, require_remote
from grpc_services.domain.constants import StoredVisibility
from grpc_services.own_data import serve_own_data
from grpc_services.requests import check_no_nul, check_option, check_size
from media import selectors
from media.models import State
from media.services import bans, claims, evicting, importing, logos, remote_uploads
from media.services import emojis as emoji_images

media.render_logo.implement(logos.render_logo)
own_data.get_file_keys.implement(selectors.find_file_keys)
remote_images.evict_some.implement(evicting.evict_of_users)
remote_images.find_banned.implement(bans.find_banned)
serve_own_data("media", selectors.OWN_DATA)


@media.claim.implement
def claim(ids: Sequence[int], *, owner_id: int, purpose: Purpose) -> tuple[Attachment, ...]:
    check_option("purpose", purpose, claims.FIELD_BY_PURPOSE)
    rows = claims.claim(ids, owner_id=owner_id, purpose=purpose)
    return tuple(map(selectors.attachment_of, rows))


@media.keep_for_history.implement
def keep_for_history(ids: Collection[int], *, tweet_id: int, visibility: str) -> None:
    check_option("visibility", visibility, get_args(StoredVisibility))
    claims.keep_for_history(ids, tweet_id=tweet_id, visibility=visibility)


@media.get_attachments.implement
def get_attachments(ids: Collection[int]) -> dict[int, Attachment | None]:
    attachments = {attachment.id: attachment for attachment in selectors.get_attachments(ids)}
    return {id: attachments.get(id) for id in ids}


@enforcement.remove_media.implement
def remove_media(media_ids: Collection[int], *, is_lifted: bool) -> None:
    if is_lifted:
        bans.lift(media_ids)
    else:
        bans.remove_and_ban(media_ids)


@enforcement.ban_links.implement
def ban_links(keys: Collection[str], *, action_id: int, is_lifted: bool) -> None:
    if not all(re.fullmatch("[0-9a-f]{64}", key) for key in keys):
        raise Invalid("keys: must be SHA-256 digests in hexadecimal")
    bans.ban_links(keys, action_id=action_id, is_lifted=is_lifted)


@imports.add_upload.implement
def add_upload(file: imports.ArchivedFile, *, user_id: int) -> imports.Upload:
    if not uploads.KEY_PATTERN.fullmatch(file.upload_key):
        raise Invalid("upload_key: must be the key of an upload")
    check_size("alt", file.alt, MAX_ALT_LENGTH)
    _check_focus(file.focus_x, file.focus_y)
    row = importing.import_upload(file, user_id=user_id)
    return imports.Upload(row.id, kind=row.kind, is_ready=row.state == State.READY)


@remote_people.upload_avatar.implement
def upload_avatar(image: bytes, *, user_id: int) -> int:
    check_size("image", image, MAX_AVATAR_BYTES)
    require_remote(user_id)
    return remote_uploads.upload_avatar(image, user_id=user_id).id


@remote_images.upload.implement
def upload_image(wanted_image: WantedImage, image: bytes = b"", *, user_id: int) -> UploadResult:
    check_size("image", image, MAX_IMAGE_BYTES)
    _check_focus(*wanted_image.focus)
    require_remote(user_id)
    result = remote_uploads.upload_image(
        image,
        user_id=user_id,
        key=str(wanted_image.key),
        may_be_animated=wanted_image.may_be_animated,
    )
    if result.media_id and any(wanted_image.focus):
        remote_uploads.set_focus(result.media_id, *wanted_image.focus)
    return result


@emojis.renew.implement
def renew_emojis(keys: Collection[str]) -> set[str]:
    check_no_nul("keys", keys)
    return emoji_images.renew(keys)


@emojis.set_hidden.implement
def set_emojis_hidden(hosts: Collection[str], *, is_hidden: bool) -> None:
    check_no_nul("hosts", hosts)
    emoji_images.set_hidden(hosts, is_hidden=is_hidden)


@emojis.evict_some.implement
def evict_emojis(hosts: Collection[str]) -> list[int]:
    check_no_nul("hosts", hosts)
    return emoji_images.evict_some(hosts)


@emojis.upload.implement
def upload_emoji(image: bytes, *, key: str, host: str) -> None:
    check_size("image", image, emojis.MAX_IMAGE_BYTES)
    check_no_nul("host", [host])
    if not emojis.KEY.fullmatch(key):
        raise Invalid("key: must be 32 hexadecimal digits")
    emoji_images.upload(image, key=key, host=host)


def _check_focus(x: float, y: float) -> None:
    if not (abs(x) <= 1 and abs(y) <= 1):
        raise Invalid("focus: must be between -1 and 1")
