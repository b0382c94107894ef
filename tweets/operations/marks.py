"""Likes, reposts, bookmarks, pins, muted threads, and removed link previews."""

from collections.abc import Callable
from typing import Any, Unpack

import orjson

from common.ids import require_id
from grpc_services.clients.tweets import Tweet
from grpc_services.domain.confirmed_email import check_may_post
from hydration.shapes import Json
from operations import responses
from operations.declaring import Declare, Options, SignedIn, operation
from tweets import examples, serializers, services
from tweets.presentation import serialize_tweet_response
from tweets.selectors.listings import find_repost_id


def _sets_mark(
    route: str, example: Json, **options: Unpack[Options]
) -> Declare[responses.TweetResponse]:
    """Declares an operation that marks a tweet."""
    defaults: Options = {
        "scope": "write",
        "response": serializers.TweetAnswer,
        "response_example": example,
    }
    return operation(route, returns=responses.TweetResponse, **(defaults | options))


def _removes_mark(
    route: str, example: Json, **options: Unpack[Options]
) -> Declare[responses.UndoResponse]:
    """Declares an operation that removes a mark, even from a tweet that has become hidden."""
    defaults: Options = {
        "scope": "write",
        "response": serializers.TakenBackAnswer,
        "response_example": example,
    }
    return operation(route, returns=responses.UndoResponse, **(defaults | options))


@_sets_mark("POST /tweet/{tweet_id}/like", examples.tweet_response("tweet liked", liked=True))
def like(caller: SignedIn, tweet_id: str) -> bytes:
    """Like a tweet.

    Liking a tweet twice is the same as liking it once.
    """
    return _write_and_respond(services.like, "tweet liked", caller, tweet_id)


@_removes_mark("DELETE /tweet/{tweet_id}/like", examples.tweet_response("like taken back"))
def unlike(caller: SignedIn, tweet_id: str) -> bytes:
    """Unlike a tweet.

    Unliking a tweet that you have not liked also succeeds.
    """
    return _write_and_respond(services.unlike, "like taken back", caller, tweet_id)


@operation(
    "POST /tweet/{tweet_id}/repost",
    scope="write",
    response_example=examples.tweet_response("tweet reposted", num_reposts=1, reposted=True)
    | {"repost_id": "923456789012345699"},
    body=serializers.RepostBody,
    may_lack_body=True,
    request_example={"private": False},
    response=serializers.RepostAnswer,
    returns=responses.RepostResponse,
    errors=[403],
)
def repost(caller: SignedIn, tweet_id: str, private: bool = False) -> bytes:
    """Repost a tweet.

    Reposting a tweet twice is the same as reposting it once. Only public and unlisted tweets can be
    reposted (otherwise 403), but you may repost your own followers-only tweets.
    """
    check_may_post(caller.viewer_id)
    tweet = services.repost(
        tweet_id=require_id(tweet_id, "tweet"), user_id=caller.viewer_id, is_private=private
    )
    id = find_repost_id(tweet.id, user_id=caller.viewer_id)
    response = serialize_tweet_response("tweet reposted", tweet, viewer_id=caller.viewer_id)
    facts = {"repost_id": id and str(id)} | ({"private": True} if tweet.is_private_repost else {})
    return b"%b,%b" % (response[:-1], orjson.dumps(facts)[1:])


@_removes_mark("DELETE /tweet/{tweet_id}/repost", examples.tweet_response("repost taken back"))
def undo_repost(caller: SignedIn, tweet_id: str) -> bytes:
    """Undo a repost.

    Undoing a repost that does not exist also succeeds.
    """
    return _write_and_respond(services.undo_repost, "repost taken back", caller, tweet_id)


@_sets_mark(
    "POST /tweet/{tweet_id}/bookmark",
    examples.tweet_response("tweet bookmarked", bookmarked=True),
    body=serializers.BookmarkBody,
    may_lack_body=True,
    request_example={"folder": "recipes"},
)
def bookmark(caller: SignedIn, tweet_id: str, folder: str | None = None) -> bytes:
    """Bookmark a tweet.

    Only you can see the bookmark. Bookmarking again moves it to the given `folder`.
    """
    return _write_and_respond(
        services.bookmark, "tweet bookmarked", caller, tweet_id, folder=folder
    )


@_removes_mark("DELETE /tweet/{tweet_id}/bookmark", examples.tweet_response("bookmark removed"))
def remove_bookmark(caller: SignedIn, tweet_id: str) -> bytes:
    """Remove a bookmark."""
    return _write_and_respond(services.remove_bookmark, "bookmark removed", caller, tweet_id)


@_sets_mark(
    "POST /tweet/{tweet_id}/pin",
    examples.tweet_response("tweet pinned", pinned=True),
    errors=[403, 422],
)
def pin(caller: SignedIn, tweet_id: str) -> bytes:
    """Pin one's tweet.

    The tweet is shown at the top of your profile. Up to five tweets can be pinned.
    """
    return _write_and_respond(services.pin, "tweet pinned", caller, tweet_id)


@_removes_mark("DELETE /tweet/{tweet_id}/pin", examples.tweet_response("tweet unpinned"))
def unpin(caller: SignedIn, tweet_id: str) -> bytes:
    """Unpin one's tweet."""
    return _write_and_respond(services.unpin, "tweet unpinned", caller, tweet_id)


@_sets_mark(
    "POST /groups/{group_id}/pins/{tweet_id}",
    examples.tweet_response("tweet pinned"),
    tag="groups",
    errors=[403, 422],
)
def pin_in_group(caller: SignedIn, group_id: str, tweet_id: str) -> bytes:
    """Pin a tweet in its group.

    Only the group's leaders may. A group has up to five pins. If it has five, a pin that you cannot
    see makes room.
    """
    id = require_id(group_id, "group")
    return _write_and_respond(services.pin_in_group, "tweet pinned", caller, tweet_id, group_id=id)


@_sets_mark(
    "DELETE /groups/{group_id}/pins/{tweet_id}",
    examples.tweet_response("tweet unpinned"),
    tag="groups",
    errors=[403],
)
def unpin_in_group(caller: SignedIn, group_id: str, tweet_id: str) -> bytes:
    """Unpin a tweet in its group."""
    id = require_id(group_id, "group")
    return _write_and_respond(
        services.unpin_in_group, "tweet unpinned", caller, tweet_id, group_id=id
    )


@_sets_mark("POST /tweet/{tweet_id}/mute", examples.tweet_response("thread muted", muted=True))
def mute_thread(caller: SignedIn, tweet_id: str) -> bytes:
    """Mute a thread.

    You get no more notifications from the tweet's whole thread.
    """
    return _write_and_respond(services.mute_thread, "thread muted", caller, tweet_id)


@_removes_mark("DELETE /tweet/{tweet_id}/mute", examples.tweet_response("thread unmuted"))
def unmute_thread(caller: SignedIn, tweet_id: str) -> bytes:
    """Unmute a thread."""
    return _write_and_respond(services.unmute_thread, "thread unmuted", caller, tweet_id)


@operation(
    "DELETE /tweet/{tweet_id}/link-preview",
    scope="write",
    response=serializers.TweetAnswer,
    returns=responses.TweetResponse,
    errors=[403],
    response_example=examples.tweet_response("link preview removed"),
)
def remove_link_preview(caller: SignedIn, tweet_id: str) -> bytes:
    """Remove the link preview of one's tweet.

    The link remains in the text. The tweet never gets another preview, even after an edit.
    """
    return _write_and_respond(services.remove_own_preview, "link preview removed", caller, tweet_id)


def _write_and_respond(
    write: Callable[..., Tweet | None],
    message: str,
    caller: SignedIn,
    tweet_id: str,
    **options: Any,
) -> bytes:
    """Calls `write` and responds with the tweet.

    Users can remove their marks from any tweet. If they may not see it, the response reveals
    nothing about it, not even whether it exists.
    """
    viewer_id = caller.viewer_id
    tweet = write(tweet_id=require_id(tweet_id, "tweet"), user_id=viewer_id, **options)
    return serialize_tweet_response(message, tweet, viewer_id=viewer_id)
