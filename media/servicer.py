"""The gRPC service `Media`: translates between protobuf, and services and selectors."""

import re
from typing import get_args

import grpc

from common.errors import Invalid
from common.ids import parse_id, require_id
from common.limits.media import MAX_ALT_LENGTH, MAX_IMAGE_BYTES
from common.storage import uploads
from grpc_services.clients.imports import FILE, UPLOAD, Upload
from grpc_services.clients.media import dump
from grpc_services.clients.remote_images import RESULT
from grpc_services.clients.remote_people import MAX_AVATAR_BYTES, require_remote
from grpc_services.domain.constants import Visibility
from grpc_services.generated import media_service_pb2 as pb
from grpc_services.generated.media_service_pb2_grpc import MediaServicer as Base
from grpc_services.generated.own_data_pb2 import OwnDataReq, OwnDataRes
from grpc_services.own_data import serve_own_data
from grpc_services.requests import check_size, read_ids, read_option
from media import selectors
from media.models import State
from media.selectors import OWN_DATA
from media.services import bans, claims, evicting, importing, logos, remote_uploads


class MediaServicer(Base):
    def Claim(self, request: pb.ClaimReq, context: grpc.ServicerContext) -> pb.AttachmentsRes:
        check_size("ids", request.ids)
        rows = claims.claim(
            [parse_id(text) or 0 for text in request.ids],
            owner_id=parse_id(request.owner_id) or 0,
            purpose=read_option("purpose", request.purpose, claims.FIELD_BY_PURPOSE),
        )
        return pb.AttachmentsRes(attachments=dump([*map(selectors.attachment_of, rows)]))

    def KeepForHistory(
        self, request: pb.KeepForHistoryReq, context: grpc.ServicerContext
    ) -> pb.KeepForHistoryRes:
        claims.keep_for_history(
            read_ids("ids", request.ids),
            tweet_id=require_id(request.tweet_id, "tweet"),
            visibility=read_option("visibility", request.visibility, get_args(Visibility)),
        )
        return pb.KeepForHistoryRes()

    def ImportUpload(
        self, request: pb.ImportUploadReq, context: grpc.ServicerContext
    ) -> pb.ImportUploadRes:
        if not uploads.KEY_PATTERN.fullmatch(request.upload_key):
            raise Invalid("upload_key: must be the key of an upload")
        check_size("alt", request.alt, MAX_ALT_LENGTH)
        _check_focus(request.focus_x, request.focus_y)
        user_id = require_id(request.owner_id, "user")
        media = importing.import_upload(FILE.from_proto(request), user_id=user_id)
        is_ready = media.state == State.READY
        return UPLOAD.to_proto(Upload(media.id, is_image=media.kind == "image", is_ready=is_ready))

    def GetOwnData(self, request: OwnDataReq, context: grpc.ServicerContext) -> OwnDataRes:
        return serve_own_data(request, OWN_DATA)

    def GetAttachments(
        self, request: pb.GetAttachmentsReq, context: grpc.ServicerContext
    ) -> pb.AttachmentsRes:
        attachments = selectors.get_attachments(read_ids("ids", request.ids))
        return pb.AttachmentsRes(attachments=dump(attachments))

    def GetFileKeys(
        self, request: pb.GetAttachmentsReq, context: grpc.ServicerContext
    ) -> pb.FileKeysRes:
        keys = selectors.find_file_keys(read_ids("ids", request.ids))
        return pb.FileKeysRes(keys={str(id): key for id, key in keys.items()})

    def RemoveMedia(
        self, request: pb.RemoveMediaReq, context: grpc.ServicerContext
    ) -> pb.RemoveMediaRes:
        ids = read_ids("ids", request.ids)
        if request.is_lifted:
            bans.lift(ids)
        else:
            bans.remove_and_ban(ids)
        return pb.RemoveMediaRes()

    def BanLinks(self, request: pb.BanLinksReq, context: grpc.ServicerContext) -> pb.BanLinksRes:
        check_size("keys", request.keys)
        if not all(re.fullmatch("[0-9a-f]{64}", key) for key in request.keys):
            raise Invalid("keys: must be SHA-256 digests in hexadecimal")
        action_id = require_id(request.action_id, "action")
        bans.ban_links(list(request.keys), action_id=action_id, is_lifted=request.is_lifted)
        return pb.BanLinksRes()

    def RenderLogo(
        self, request: pb.RenderLogoReq, context: grpc.ServicerContext
    ) -> pb.RenderLogoRes:
        return pb.RenderLogoRes(pngs=logos.render_logo(request.logo))

    def UploadRemoteAvatar(
        self, request: pb.UploadRemoteAvatarReq, context: grpc.ServicerContext
    ) -> pb.ImportUploadRes:
        check_size("image", request.image, MAX_AVATAR_BYTES)
        user_id = require_id(request.owner_id, "user")
        require_remote(user_id)
        media = remote_uploads.upload_avatar(request.image, user_id=user_id)
        return UPLOAD.to_proto(Upload(media.id, is_image=True, is_ready=True))

    def UploadRemoteImage(
        self, request: pb.UploadRemoteImageReq, context: grpc.ServicerContext
    ) -> pb.UploadRemoteImageRes:
        check_size("image", request.image, MAX_IMAGE_BYTES)
        _check_focus(request.focus_x, request.focus_y)
        user_id = require_id(request.owner_id, "user")
        require_remote(user_id)
        result = remote_uploads.upload_image(
            request.image,
            user_id=user_id,
            key=str(request.key),
            may_be_animated=request.may_be_animated,
        )
        if result.media_id and (request.focus_x or request.focus_y):
            remote_uploads.set_focus(result.media_id, request.focus_x, request.focus_y)
        return RESULT.to_proto(result)

    def EvictRemoteImages(
        self, request: pb.EvictRemoteImagesReq, context: grpc.ServicerContext
    ) -> pb.MediaIds:
        ids = evicting.evict_of_users(read_ids("user_ids", request.user_ids))
        return pb.MediaIds(ids=map(str, ids))

    def FindBannedMedia(
        self, request: pb.GetAttachmentsReq, context: grpc.ServicerContext
    ) -> pb.MediaIds:
        return pb.MediaIds(ids=map(str, bans.find_banned(read_ids("ids", request.ids))))


def _check_focus(x: float, y: float) -> None:
    if not (abs(x) <= 1 and abs(y) <= 1):
        raise Invalid("focus: must be between -1 and 1")
