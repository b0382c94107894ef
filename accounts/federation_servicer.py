"""The RPCs of `user_service.proto` that federation calls."""

from typing import get_args

import grpc

from accounts import selectors
from accounts.models import Move
from accounts.profiles import check_profile
from accounts.selectors.preferences import find_undiscoverable
from accounts.services import moving, remote_people
from common.errors import Malformed
from common.fediverse.handles import is_handle
from common.ids import parse_id, require_id
from grpc_services.clients import sharing
from grpc_services.clients.remote_people import PROFILE, RelationKind
from grpc_services.domain.constants import (
    MAX_DISPLAY_NAME_LENGTH,
    MAX_PROFILE_FIELDS,
    MAX_REMOTE_BIO_LENGTH,
)
from grpc_services.generated import user_service_pb2 as pb
from grpc_services.requests import (
    check_no_nul,
    check_size,
    read_ids,
    read_option,
)


class FederationServicer:
    def GetLocalProfiles(
        self, request: pb.GetLocalProfilesReq, context: grpc.ServicerContext
    ) -> pb.GetLocalProfilesRes:
        ids = read_ids("user_ids", request.user_ids)
        undiscoverable_ids = find_undiscoverable(ids)
        rows = [row for row in selectors.get_accounts(ids) if not row.is_remote]
        moves = Move.objects.in_bulk([row.id for row in rows if row.moved_to_id])
        profiles = (
            sharing.LocalProfile(
                user=selectors.as_public_user(row),
                federates_from=row.sharing_start_id,
                is_suspended=not row.is_active,
                is_discoverable=row.id not in undiscoverable_ids and not row.limited,
                alias_uris=tuple(alias["uri"] for alias in row.aliases or []),
                moved_to_uri=moves[row.id].target_uri if row.id in moves else "",
            )
            for row in rows
        )
        return pb.GetLocalProfilesRes(profiles=map(sharing.PROFILE.to_proto, profiles))

    def SaveRemoteUser(
        self, request: pb.RemoteProfileStruct, context: grpc.ServicerContext
    ) -> pb.RemoteUserRes:
        if not is_handle(request.handle):
            raise Malformed.of_field("handle", "must be name@host")
        if not request.url.startswith("https://"):
            raise Malformed.of_field("url", "must be an https URL")
        profile = PROFILE.from_proto(request)
        check_size("display_name", profile.display_name, MAX_DISPLAY_NAME_LENGTH)
        check_size("bio", profile.bio, MAX_REMOTE_BIO_LENGTH)
        check_size("fields", profile.fields, MAX_PROFILE_FIELDS)
        check_no_nul("url and bio", (profile.url, profile.bio))
        check_profile(display_name=profile.display_name, bio=profile.bio, fields=profile.fields)
        remote_people.save_user(
            profile, user_id=require_id(request.user_id, "user"), handle=request.handle
        )
        return pb.RemoteUserRes()

    def SetRemoteAvatar(
        self, request: pb.SetRemoteAvatarReq, context: grpc.ServicerContext
    ) -> pb.RemoteUserRes:
        remote_people.set_avatar(
            user_id=require_id(request.user_id, "user"), media_id=parse_id(request.media_id)
        )
        return pb.RemoteUserRes()

    def SetRemoteRelation(
        self, request: pb.SetRemoteRelationReq, context: grpc.ServicerContext
    ) -> pb.RemoteUserRes:
        remote_people.set_relation(
            read_option("kind", request.kind, get_args(RelationKind)),
            user_id=require_id(request.user_id, "user"),
            target_id=require_id(request.target_id, "user"),
            is_undone=request.is_undone,
        )
        return pb.RemoteUserRes()

    def MoveRemoteUser(
        self, request: pb.MoveRemoteUserReq, context: grpc.ServicerContext
    ) -> pb.RemoteUserRes:
        user_id = require_id(request.user_id, "user")
        if request.is_notice_only:
            moving.set_remote_notice(user_id=user_id, target_id=parse_id(request.target_id))
        else:
            moving.move_remote(user_id=user_id, target_id=require_id(request.target_id, "user"))
        return pb.RemoteUserRes()

    def DeleteRemoteUser(
        self, request: pb.DeleteRemoteUserReq, context: grpc.ServicerContext
    ) -> pb.RemoteUserRes:
        remote_people.delete(user_id=parse_id(request.user_id) or 0)
        return pb.RemoteUserRes()

    def PruneRemoteUser(
        self, request: pb.DeleteRemoteUserReq, context: grpc.ServicerContext
    ) -> pb.PruneRemoteUserRes:
        is_deleted = remote_people.delete_if_unrelated(user_id=parse_id(request.user_id) or 0)
        return pb.PruneRemoteUserRes(is_deleted=is_deleted)
