"""Serves the released `people_api.proto` by operations. New ones are not added to it."""

from collections.abc import Callable, Mapping
from functools import cache
from typing import Any, TypeAlias

from grpc_services.generated import people_api_pb2 as pb
from grpc_services.generated import people_api_pb2_grpc as people_api
from grpc_services.requests import read_fields, read_option
from operations.declaring import Operation, operations_of
from operations.serving import respond

# The name of the operation that answers a request.
_Find: TypeAlias = Callable[[Any], str]


def _by(field: str, names: Mapping[str, str]) -> _Find:
    """The request's field chooses the operation."""
    return lambda request: names[read_option(field, getattr(request, field), names)]


def _by_name(field: str, *names: str) -> _Find:
    return _by(field, {name: name for name in names})


# For each service its methods, each with the operation that answers it.
_METHODS: Mapping[str, Mapping[str, str | _Find]] = {
    "accounts": {
        "Register": "register",
        "LogIn": "log_in",
        "Refresh": "refresh_session",
        "LogOut": "log_out",
        "ChangePassword": "change_password",
        "EndSessions": "end_sessions",
        "ForgotPassword": "forgot_password",
        "ResetPassword": "reset_password",
        "DeleteAccount": "delete_account",
        "GetProfile": lambda request: "get_user" if request.name else "get_account",
        "UpdateProfile": "update_profile",
        "Act": _by(
            "action",
            {
                "follow": "follow_user",
                "unfollow": "unfollow_user",
                **{
                    name: name
                    for name in (
                        *("block", "unblock", "mute", "unmute", "write_note"),
                        *("remove_follower", "accept_request", "refuse_request"),
                    )
                },
            },
        ),
        "ListPeople": _by(
            "list",
            {
                "followers": "list_followers_of",
                "following": "list_following_of",
                "blocks": "list_blocks",
                "mutes": "list_mutes",
                "follow_requests": "list_follow_requests",
            },
        ),
        "GetSuggestions": "suggest",
        "SearchPeople": "search_people",
        "ActOnTag": _by("action", {"follow": "follow_tag", "unfollow": "unfollow_tag"}),
        "ListTags": "list_tags",
    },
    "tweets": {
        "Post": lambda request: "reply" if request.parent_id else "post",
        "Edit": "edit",
        "Delete": "delete",
        "Act": _by_name(
            "action",
            *("like", "unlike", "repost", "undo_repost", "bookmark", "remove_bookmark"),
            *("pin", "unpin", "mute_thread", "unmute_thread"),
        ),
        "GetThread": "get_thread",
        "GetHistory": "get_history",
        "List": _by(
            "list",
            {
                "public": "list_public",
                "bookmarks": "list_bookmarks",
                "own": "list_own",
                "liked": "list_liked",
                "user": "list_of_user",
                "hashtag": "list_of_hashtag",
                "quotes": "list_quotes",
            },
        ),
        "ListPeople": _by("list", {"likes": "list_likes", "reposts": "list_reposts"}),
        "GetTrends": "list_trends",
        "SearchTags": "search_tags",
    },
    "feed": {"GetFeed": "read_feed"},
    "search": {"Search": "search"},
    "notifications": {
        "List": "list_notifications",
        "CountUnread": "count_unread",
        "MarkRead": "mark_read",
        "Delete": "delete",
    },
}
# Fields whose argument has another name.
_IN_PATH = {"PostReq": "parent_id", "ListReq": "of", "ListUsersReq": "of"}


def _make_servicer(service: str, base: type) -> type:
    methods = {name: _answer(service, find) for name, find in _METHODS[service].items()}
    return type(base.__name__, (base,), methods)


def _answer(service: str, find: str | _Find) -> Callable[[Any, Any, Any], pb.Answer]:
    def answer(self: Any, request: Any, context: Any) -> pb.Answer:
        one = _operations(service)[find if isinstance(find, str) else find(request)]
        field = _IN_PATH.get(type(request).__name__)
        arguments = {name: getattr(request, field or name) for name in one.in_path}
        arguments |= read_fields(one.accepted, request)
        return pb.Answer(json=respond(one, arguments, context))

    return answer


@cache
def _operations(service: str) -> Mapping[str, Operation[Any]]:
    return {one.name: one for one in operations_of(service)}


AccountsServicer = _make_servicer("accounts", people_api.AccountsServicer)
TweetsServicer = _make_servicer("tweets", people_api.TweetsServicer)
FeedServicer = _make_servicer("feed", people_api.FeedServicer)
SearchServicer = _make_servicer("search", people_api.SearchServicer)
NotificationsServicer = _make_servicer("notifications", people_api.NotificationsServicer)
