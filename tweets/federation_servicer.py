"""The RPCs of `tweet_service.proto` that federation calls."""

from contextlib import suppress
from typing import cast, get_args

import grpc

from common.errors import Forbidden, Invalid, Malformed, NotFound
from common.ids import MAX_ID, parse_id, require_id
from grpc_services.clients import remote_tweets
from grpc_services.clients.remote_images import WANTED, Outcome
from grpc_services.clients.remote_people import require_remote
from grpc_services.clients.sharing import PAGE_SIZE, CollectionKind
from grpc_services.clients.tweets import ReactionKind
from grpc_services.domain.constants import (
    MAX_POLL_OPTIONS,
    MAX_RECIPIENTS,
    POLICY_CHOICES,
    PUBLIC,
    VISIBILITIES,
)
from grpc_services.domain.full_texts import MAX_WARNING_LENGTH
from grpc_services.generated import tweet_service_pb2 as pb
from grpc_services.requests import check_no_nul, check_size, read_cursor, read_ids, read_option
from messaging import wakeup
from tweets import services
from tweets.rules.polls import check_remote_poll
from tweets.selectors import listings, profiles, remote
from tweets.services.polls import add_remote_vote
from tweets.services.remote import images as remote_images
from tweets.services.remote import quotes as remote_quotes
from tweets.services.remote.pins import replace_pins
from tweets.services.remote.posts import delete_post, save_post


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

    def AddRemoteVote(
        self, request: pb.AddRemoteVoteReq, context: grpc.ServicerContext
    ) -> pb.AddRemoteVoteRes:
        check_size("names", request.names, MAX_POLL_OPTIONS)
        user_id = require_id(request.user_id, "user")
        require_remote(user_id)
        tweet_id = require_id(request.tweet_id, "tweet")
        add_remote_vote(tweet_id=tweet_id, user_id=user_id, names=request.names)
        return pb.AddRemoteVoteRes()

    def SaveRemoteTweet(
        self, request: pb.RemotePostStruct, context: grpc.ServicerContext
    ) -> pb.KnownPostStruct:
        post = remote_tweets.POST.from_proto(request)
        _check_post(post)
        return pb.KnownPostStruct(id=str(save_post(post)))

    def SaveRemoteTweets(
        self, request: pb.SaveRemoteTweetsReq, context: grpc.ServicerContext
    ) -> pb.SaveRemoteTweetsRes:
        check_size("posts", request.posts)
        response = pb.SaveRemoteTweetsRes()
        posts = [*map(remote_tweets.POST.from_proto, request.posts)]
        uris = [post.uri for post in posts if "\0" not in post.uri]
        known_uris = {known_post.uri for known_post in remote.find_by_uris(uris)}
        with wakeup.deferred():
            for position, post in enumerate(posts):
                with suppress(Forbidden, Invalid, Malformed, NotFound):
                    _check_post(post)
                    id = save_post(post, is_probably_new=post.uri not in known_uris)
                    response.ids[position] = str(id)
        return response

    def DeleteRemoteTweet(
        self, request: pb.DeleteRemoteTweetReq, context: grpc.ServicerContext
    ) -> pb.DeleteRemoteTweetRes:
        check_no_nul("uri", [request.uri])
        delete_post(
            request.uri, user_id=parse_id(request.user_id) or 0, frees_uri=request.frees_uri
        )
        return pb.DeleteRemoteTweetRes()

    def SetRemotePins(
        self, request: pb.SetRemotePinsReq, context: grpc.ServicerContext
    ) -> pb.SetRemotePinsRes:
        check_size("tweet_ids", request.tweet_ids, remote_tweets.MAX_PINS)
        user_id = require_id(request.user_id, "user")
        require_remote(user_id)
        tweet_ids = read_ids("tweet_ids", request.tweet_ids)
        return pb.SetRemotePinsRes(has_changed=replace_pins(tweet_ids, user_id=user_id))

    def DetachRemoteQuote(
        self, request: pb.DetachRemoteQuoteReq, context: grpc.ServicerContext
    ) -> pb.DetachRemoteQuoteRes:
        user_id = require_id(request.user_id, "user")
        require_remote(user_id, with_suspended=True)
        remote_quotes.detach(parse_id(request.quote_id) or 0, user_id=user_id)
        return pb.DetachRemoteQuoteRes()

    def FindRemoteTweets(
        self, request: pb.FindRemoteTweetsReq, context: grpc.ServicerContext
    ) -> pb.FindRemoteTweetsRes:
        check_size("uris", request.uris)
        check_no_nul("uris", request.uris)
        posts = [
            *remote.find_by_uris(request.uris),
            *remote.find_by_ids(read_ids("ids", request.ids)),
        ]
        return pb.FindRemoteTweetsRes(posts=map(remote_tweets.KNOWN_POST.to_proto, posts))

    def ListWantedImages(
        self, request: pb.ListWantedImagesReq, context: grpc.ServicerContext
    ) -> pb.ListWantedImagesRes:
        images = remote_images.list_wanted(parse_id(request.tweet_id) or 0)
        return pb.ListWantedImagesRes(images=map(WANTED.to_proto, images))

    def AttachRemoteImage(
        self, request: pb.AttachRemoteImageReq, context: grpc.ServicerContext
    ) -> pb.AttachRemoteImageRes:
        remote_images.attach(
            parse_id(request.tweet_id) or 0,
            key=request.key,
            outcome=cast(Outcome, read_option("outcome", request.outcome, get_args(Outcome))),
            media_id=parse_id(request.media_id) or 0,
        )
        return pb.AttachRemoteImageRes()

    def FindUsersWithContent(
        self, request: pb.FindUsersWithContentReq, context: grpc.ServicerContext
    ) -> pb.AmongIds:
        return pb.AmongIds(
            ids=map(str, remote.find_users_with_content(read_ids("user_ids", request.user_ids)))
        )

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


def _check_post(post: remote_tweets.RemotePost) -> None:
    read_option("visibility", post.visibility, VISIBILITIES)
    read_option("consent", post.consent, get_args(remote_tweets.Consent))
    read_option("quote_policy", post.quote_policy, ("", *POLICY_CHOICES["quote_policy"]))
    check_size("text", post.text, remote_tweets.MAX_TEXT_LENGTH)
    check_size("content_warning", post.content_warning, MAX_WARNING_LENGTH)
    check_size("language", post.language, 3)
    check_size("mentions", post.mentions, MAX_RECIPIENTS)
    check_size("files", post.files, remote_tweets.MAX_FILES)
    check_remote_poll(post.poll)
    check_size("uri", post.uri, remote_tweets.MAX_URL_LENGTH)
    check_size("url", post.url, remote_tweets.MAX_URL_LENGTH)
    urls = [post.uri, post.url, post.parent_url or post.uri, *(file.url for file in post.files)]
    if not all(url.startswith("https://") for url in urls):
        raise Malformed("URLs must begin with https://")
    check_no_nul("texts", (post.text, post.content_warning, post.language, *urls))
    mentioned_ids = (mention.user_id for mention in post.mentions)
    if max(post.user_id, post.parent_id, post.quoted_id, *mentioned_ids) > MAX_ID:
        raise Malformed(f"ids must be at most {MAX_ID}")
