"""Following, unfollowing, and the four lists of followers and followed users."""

from contextlib import suppress

from accounts import permissions, selectors, serializers, services
from accounts.examples import PERSON, user_with_relation
from accounts.operations.shared import act_on_user, changes_person, lists_people
from accounts.presentation import serialize_follow, serialize_follows, serialize_users
from common.errors import NotFound
from common.http.pagination import DEFAULT_LIMIT, Page, read_cursor
from common.ids import require_id
from hydration.fields import example
from hydration.shapes import Json
from hydration.shapes.users import USER_EXAMPLE
from operations import responses
from operations.declaring import OptionalAuth, SignedIn, operation

_FOLLOW_EXAMPLE = example(serializers.FOLLOW)


@operation(
    "POST /follow",
    tag="follows",
    scope="follow",
    body=serializers.FollowBody,
    response=serializers.FollowAnswer,
    errors=[403, 404],
    request_example={"following_id": USER_EXAMPLE["id"]},
    response_example={"message": "following", "follow": _FOLLOW_EXAMPLE},
    response_examples={"locked": {"message": "requested", "follow": None}},
)
def follow(caller: SignedIn, following_id: str) -> Json:
    """Follow a user.

    The request is idempotent. If the account is locked, it must approve you first: in that case
    `message` is `requested` and `follow` is null. An account may follow a limited number of users
    (7,500 unless the operator changes it); beyond that, the response is a 422.
    """
    target_id = require_id(following_id, "user")
    row = services.follow(follower_id=caller.viewer_id, following_id=target_id)
    if row is None:
        return {"message": "requested", "follow": None}
    return {"message": "following", "follow": serialize_follow(selectors.as_follow(row))}


@operation("DELETE /follow/{following_id}", tag="follows", scope="follow")
def unfollow(caller: SignedIn, following_id: str) -> None:
    """Unfollow a user.

    This also withdraws a pending follow request.
    """
    target_id = require_id(following_id, "user")
    services.unfollow(follower_id=caller.viewer_id, following_id=target_id)


@changes_person(
    "POST /users/{name}/follow",
    user_with_relation(following=True),
    tag="follows",
    errors=[400, 403, 422],
)
def follow_user(caller: SignedIn, name: str) -> Json:
    """Follow a user, and get the user.

    `name` is an id or a username. For a locked account, `relation.requested` is true until the
    account accepts your request.
    """
    return act_on_user(
        lambda user_id, target_id: services.follow(follower_id=user_id, following_id=target_id),
        caller,
        name,
    )


@changes_person(
    "PATCH /users/{name}/follow",
    user_with_relation(following=True, notifies=True),
    tag="follows",
    body=serializers.FollowChoicesBody,
    request_example={"notifies": True},
)
def change_follow(
    caller: SignedIn, name: str, notifies: bool | None = None, shows_reposts: bool | None = None
) -> Json:
    """Switch the bell for a user, or hide their reposts.

    Only you see these choices, and they end with the follow. The response is a 422 unless you
    follow the user or have asked to.
    """
    return act_on_user(
        services.change_follow, caller, name, notifies=notifies, shows_reposts=shows_reposts
    )


@changes_person("DELETE /users/{name}/follow", user_with_relation(), tag="follows")
def unfollow_user(caller: SignedIn, name: str) -> Json:
    """Unfollow a user, and get the user.

    `name` is an id or a username. This also withdraws a pending follow request. The request is
    idempotent.
    """

    def write(user_id: int, target_id: int) -> None:
        with suppress(NotFound):
            services.unfollow(follower_id=user_id, following_id=target_id)

    return act_on_user(write, caller, name, with_suspended=True)


@operation(
    "GET /follow",
    tag="follows",
    scope="read",
    query=serializers.OwnPeopleQuery,
    response=serializers.FollowsAnswer,
    returns=responses.FollowPage,
    response_example={"result": [_FOLLOW_EXAMPLE | {"user": PERSON}], "next": None},
)
def list_followers(
    caller: SignedIn,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    with_suspended: bool = False,
) -> Json:
    """List my followers.

    The newest follow comes first. Each follow includes its user.
    """
    return _list_own_follows("follower_id", caller, cursor, limit, with_suspended)


@operation(
    "GET /following",
    tag="follows",
    scope="read",
    query=serializers.OwnPeopleQuery,
    response=serializers.FollowsAnswer,
    returns=responses.FollowPage,
    response_example={"result": [_FOLLOW_EXAMPLE | {"user": PERSON}], "next": None},
)
def list_following(
    caller: SignedIn,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    with_suspended: bool = False,
) -> Json:
    """List the users I follow.

    The newest follow comes first. Each follow includes its user.
    """
    return _list_own_follows("following_id", caller, cursor, limit, with_suspended)


def _list_own_follows(
    side: selectors.Side, caller: SignedIn, cursor: str | None, limit: int, with_suspended: bool
) -> Json:
    viewer_id = caller.viewer_id
    before_id = read_cursor(cursor)
    return serialize_follows(
        selectors.list_follows(
            viewer_id,
            side=side,
            viewer_id=viewer_id,
            cursor=before_id,
            limit=limit,
            with_suspended=with_suspended,
        )
    )


@lists_people("GET /users/{name}/followers", PERSON, id="list_followers_of_user", tag="follows")
def list_followers_of(
    caller: OptionalAuth, name: str, cursor: str | None = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """List a user's followers.

    The newest follow comes first. The list is empty if the user hides their follows. Other users
    who hide their follows are left out.
    """
    return _list_follows_of("follower_id", caller, name, cursor, limit)


@lists_people("GET /users/{name}/following", PERSON, id="list_following_of_user", tag="follows")
def list_following_of(
    caller: OptionalAuth, name: str, cursor: str | None = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """List the users that a user follows.

    The newest follow comes first. The list is empty if the user hides their follows. Other users
    who hide their follows are left out.
    """
    return _list_follows_of("following_id", caller, name, cursor, limit)


def _list_follows_of(
    side: selectors.Side, caller: OptionalAuth, name: str, cursor: str | None, limit: int
) -> Json:
    viewer_id = caller.viewer_id
    user = selectors.get_person(name, viewer_id=viewer_id).user
    before_id = read_cursor(cursor)
    if not permissions.see_follows.allows(
        viewer_id=viewer_id, user_id=user.id, hides_follows=user.hides_follows
    ):
        return serialize_users(Page([], None))
    return serialize_users(
        selectors.list_follows(
            user.id, side=side, viewer_id=viewer_id, cursor=before_id, limit=limit
        )
    )
