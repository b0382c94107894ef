"""The RPCs of `tweet_service.proto` that federation calls."""

from typing import get_args

import grpc

from common.ids import parse_id, require_id
from grpc_services.clients.remote_people import require_remote
from grpc_services.clients.sharing import PAGE_SIZE, CollectionKind
from grpc_services.clients.tweets import ReactionKind
from grpc_services.constants import PUBLIC
from grpc_services.generated import tweet_service_pb2 as pb
from grpc_services.requests import read_cursor, read_option
from tweets import services
from tweets.selectors import listings, profiles


class FederationServicer:
    def SetRemoteReaction(
        self, request: pb.SetRemoteReactionReq, context: grpc.ServicerContext
    ) -> pb.SetRemoteReactionRes:
        if read_option("kind", request.kind, get_args(ReactionKind)) == "like":
            write = services.unlike if request.is_undone else services.like
        else:
            write = services.undo_repost if request.is_undone else services.repost
        user_id = require_id(request.user_id, "user")
        require_remote(user_id, with_suspended=request.is_undone)
        write(tweet_id=require_id(request.tweet_id, "tweet"), user_id=user_id)
        return pb.SetRemoteReactionRes()

    def ListCollection(
        self, request: pb.ListCollectionReq, context: grpc.ServicerContext
    ) -> pb.AmongIds:
        kind = read_option("kind", request.kind, get_args(CollectionKind))
        owner_id, cursor = parse_id(request.owner_id) or 0, read_cursor("cursor", request.cursor)
        if kind == "pinned":
            ids = listings.pinned_by(owner_id)
        elif kind == "public":
            ids = [id for id, *_ in profiles.public_of_author(owner_id, cursor, PAGE_SIZE)]
        else:
            replies = listings.select_replies(owner_id).filter(
                id__gt=cursor or 0, visibility=PUBLIC
            )
            ids = list(replies.values_list("id", flat=True)[:PAGE_SIZE])
        return pb.AmongIds(ids=map(str, ids))
