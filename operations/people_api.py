"""Implements the released `people_api.proto` with operations. Do not add methods to it."""

from collections.abc import Callable, Mapping
from functools import cache
from typing import Any

from grpc_services.generated import people_api_pb2 as pb
from grpc_services.generated import people_api_pb2_grpc as people_api
from grpc_services.requests import read_fields, read_option
from operations.declaring import Operation, operations_of
from operations.serving import respond

# Returns the name of the operation that handles a request.
type _ChooseOperation = Callable[[Any], str]


def _by_field(field: str, names: Mapping[str, str]) -> _ChooseOperation:
    """Returns a function that chooses the operation by a field of the request."""
    return lambda request: names[read_option(field, getattr(request, field), names)]


def _by_name(field: str, *names: str) -> _ChooseOperation:
    return _by_field(field, {name: name for name in names})


# Maps each service's RPC methods to the operations that handle them.
_METHODS: Mapping[str, Mapping[str, str | _ChooseOperation]] = {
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
        "Act": _by_field(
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
        "ListPeople": _by_field(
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
        "ActOnTag": _by_field("action", {"follow": "follow_tag", "unfollow": "unfollow_tag"}),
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
        "List": _by_field(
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
        "ListPeople": _by_field("list", {"likes": "list_likes", "reposts": "list_reposts"}),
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
# The field that holds the path parameter, for requests in which their names differ.
_PATH_FIELDS = {"PostReq": "parent_id", "ListReq": "of", "ListUsersReq": "of"}


def _make_servicer(service: str, base: type) -> type:
    methods = {name: _make_method(service, choose) for name, choose in _METHODS[service].items()}
    return type(base.__name__, (base,), methods)


def _make_method(
    service: str, choose: str | _ChooseOperation
) -> Callable[[Any, Any, Any], pb.Answer]:
    def method(self: Any, request: Any, context: Any) -> pb.Answer:
        operation = _operations(service)[choose if isinstance(choose, str) else choose(request)]
        field = _PATH_FIELDS.get(type(request).__name__)
        arguments = {name: getattr(request, field or name) for name in operation.path_parameters}
        arguments |= read_fields(operation.accepted_arguments, request)
        return pb.Answer(json=respond(operation, arguments, context))

    return method


@cache
def _operations(service: str) -> Mapping[str, Operation[Any, Any]]:
    return {operation.name: operation for operation in operations_of(service)}


AccountsServicer = _make_servicer("accounts", people_api.AccountsServicer)
TweetsServicer = _make_servicer("tweets", people_api.TweetsServicer)
FeedServicer = _make_servicer("feed", people_api.FeedServicer)
SearchServicer = _make_servicer("search", people_api.SearchServicer)
NotificationsServicer = _make_servicer("notifications", people_api.NotificationsServicer)
