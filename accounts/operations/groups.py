"""Operations on groups. The feed service reads their posts, and the tweets service writes them."""

from collections.abc import Mapping
from typing import Unpack

from accounts import selectors
from accounts.examples import user_with_relation
from accounts.mail import lateness, texts
from accounts.models import MemberGroup, Membership
from accounts.presentation import serialize_person
from accounts.selectors import groups as group_selectors
from accounts.selectors.groups import Access, role_of
from accounts.serializers import groups as serializers
from accounts.services import broadcasts, groups, memberships
from common.errors import Unavailable
from common.http.pagination import DEFAULT_LIMIT, PageQuery, format_cursor, read_cursor
from common.idempotency import key_header
from common.ids import parse_id, require_id
from common.text.folding import fold
from grpc_services.clients.groups import find_unread
from hydration.fields import example, serialize_shape
from hydration.people import serialize_authors
from hydration.shapes import Json
from hydration.shapes.tweets import GROUP_SUMMARY
from operations import responses
from operations.declaring import Declare, Options, SignedIn, operation

_EXAMPLE = example(serializers.GROUP)


def _returns_group(route: str, **options: Unpack[Options]) -> Declare[responses.GroupResponse]:
    defaults: Options = {
        "tag": "groups",
        "scope": "write",
        "response": serializers.GroupAnswer,
        "response_example": {"group": _EXAMPLE | {"leaders": [], "may_manage": False}},
    }
    return operation(route, returns=responses.GroupResponse, **(defaults | options))


@operation(
    "GET /users/me/groups",
    tag="groups",
    scope="read",
    response=serializers.GroupsAnswer,
    returns=responses.GroupList,
    response_example={"groups": [_EXAMPLE | {"has_unread": False}]},
)
def list_groups(caller: SignedIn) -> Json:
    """All groups of the site, by name.

    Your own groups have a `role`. A site has up to 200 groups.
    """
    rows = sorted(MemberGroup.objects.all(), key=lambda group: fold(group.name))
    own = {row.group_id: row for row in Membership.objects.filter(user_id=caller.viewer_id)}
    counts = group_selectors.count_members([group.id for group in rows])
    unread_ids = _find_unread({id: row.read_up_to for id, row in own.items()}, caller)
    return {
        "groups": [
            _serialize(group, own.get(group.id), counts) | {"has_unread": group.id in unread_ids}
            for group in rows
        ]
    }


@operation("GET", internal=True, scope="read", is_counted=False, returns=responses.OwnGroupList)
def list_own_groups(caller: SignedIn) -> Json:
    """Returns the caller's groups by name, with the few fields that Home and the composer show."""
    positions = group_selectors.list_own(caller.viewer_id)
    unread_ids = _find_unread({group.id: id for group, id in positions.items()}, caller)
    return {
        "groups": [
            serialize_shape(GROUP_SUMMARY, group)
            | {"is_archived": group.is_archived, "has_unread": group.id in unread_ids}
            for group in sorted(positions, key=lambda group: fold(group.name))
        ]
    }


@_returns_group(
    "POST /users/me/groups",
    body=serializers.GroupBody,
    headers=[key_header("A request repeated with the same key responds with the same group.")],
    errors=[403, 409],
    request_example={"name": _EXAMPLE["name"]},
)
def create_group(
    caller: SignedIn,
    name: str,
    slug: str = "",
    description: str = "",
    is_closed: bool = True,
    idempotency_key: str | None = None,
) -> Json:
    """Create a group.

    Only moderators may, and become its first leader. Every account sees the name, the description
    and the leaders, also of a closed group.
    """
    group = groups.create_group(
        user_id=caller.viewer_id,
        name=name,
        slug=slug,
        description=description,
        is_closed=is_closed,
        key=idempotency_key,
    )
    return _respond(group.id, caller)


@_returns_group("GET /groups/{group_id}", scope="read")
def get_group(caller: SignedIn, group_id: str) -> Json:
    """A group, with up to 50 of its leaders."""
    return _respond(require_id(group_id, "group"), caller)


@operation(
    "GET", internal=True, scope="read", query=serializers.SlugQuery, returns=responses.GroupResponse
)
def get_group_by_slug(caller: SignedIn, slug: str) -> Json:
    return _serialize_alone(group_selectors.get_access_by_slug(slug, user_id=caller.viewer_id))


@_returns_group(
    "PATCH /groups/{group_id}",
    body=serializers.GroupChangesBody,
    errors=[403, 409],
    request_example={"description": _EXAMPLE["description"]},
)
def update_group(
    caller: SignedIn,
    group_id: str,
    name: str | None = None,
    description: str | None = None,
    is_closed: bool | None = None,
    is_archived: bool | None = None,
    claim: str | None = None,
) -> Json:
    """Change, close or archive a group.

    Its leaders and administrators may. Only administrators set the `claim`.
    """
    id = require_id(group_id, "group")
    groups.update_group(
        group_id=id,
        user_id=caller.viewer_id,
        name=name,
        description=description,
        is_closed=is_closed,
        is_archived=is_archived,
        claim=claim,
    )
    return _respond(id, caller)


@operation("DELETE /groups/{group_id}", tag="groups", scope="write", errors=[403, 409])
def delete_group(caller: SignedIn, group_id: str) -> None:
    """Delete a group that has no posts.

    Only administrators may.
    """
    groups.delete_group(group_id=require_id(group_id, "group"), user_id=caller.viewer_id)


@operation(
    "GET /groups/{group_id}/members",
    tag="groups",
    scope="read",
    query=PageQuery,
    response=serializers.GroupMembersAnswer,
    returns=responses.GroupMemberPage,
    errors=[403],
    response_example={
        "users": [user_with_relation() | {"is_leader": True, "is_from_claim": False}],
        "next": None,
    },
)
def list_group_members(
    caller: SignedIn, group_id: str, cursor: str | None = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """The members of a group.

    The newest comes first. The group's readers and administrators see the list, which includes
    suspended and blocked people.
    """
    page = group_selectors.list_members(
        require_id(group_id, "group"),
        user_id=caller.viewer_id,
        cursor=read_cursor(cursor),
        limit=limit,
    )
    users = [
        serialize_person(person) | {"is_leader": row.is_leader, "is_from_claim": row.is_from_claim}
        for person, row in page.items
    ]
    return {"users": users, "next": format_cursor(page.next)}


@operation(
    "POST /groups/{group_id}/members",
    tag="groups",
    scope="write",
    body=serializers.GroupMembersBody,
    response=serializers.AddedMembersAnswer,
    errors=[403],
    request_example={"usernames": ["bob", "carol"]},
    response_example={"num_added": 2},
)
def add_group_members(caller: SignedIn, group_id: str, usernames: list[str]) -> Json:
    """Add up to 500 people to a group: all, or none.

    The error names each person who is unknown, on another server, suspended, has left or blocks
    you. New members can read all earlier posts. The moderators' log shows whom an administrator
    adds to a group that they do not lead.
    """
    id = require_id(group_id, "group")
    count = memberships.add_members(group_id=id, user_id=caller.viewer_id, usernames=usernames)
    return {"num_added": count}


@operation(
    "PATCH /groups/{group_id}/members/{name}",
    tag="groups",
    scope="write",
    body=serializers.LeaderBody,
    errors=[403],
    request_example={"is_leader": True},
)
def set_group_leader(
    caller: SignedIn, group_id: str, name: str, is_leader: bool | None = None
) -> None:
    """Make a member a leader, or an ordinary member again."""
    memberships.set_leader(
        group_id=require_id(group_id, "group"),
        user_id=caller.viewer_id,
        target_id=selectors.get_id(name, with_suspended=True),
        is_leader=is_leader,
    )


@operation("DELETE /groups/{group_id}/members/{name}", tag="groups", scope="write", errors=[403])
def remove_group_member(caller: SignedIn, group_id: str, name: str) -> None:
    """Remove somebody from a group.

    Their posts stay. The request also succeeds if they are no member.
    """
    memberships.remove_member(
        group_id=require_id(group_id, "group"),
        user_id=caller.viewer_id,
        target_id=selectors.get_id(name, with_suspended=True),
    )


@_returns_group("POST /groups/{group_id}/membership", errors=[403, 422])
def join_group(caller: SignedIn, group_id: str) -> Json:
    """Join an open group."""
    id = require_id(group_id, "group")
    memberships.join(group_id=id, user_id=caller.viewer_id)
    return _respond(id, caller)


@operation(
    "PATCH /groups/{group_id}/membership",
    tag="groups",
    scope="write",
    body=serializers.MembershipBody,
    request_example={"notifies": False},
)
def change_membership(
    caller: SignedIn, group_id: str, notifies: bool | None = None, read_up_to: str | None = None
) -> None:
    """Switch the bell of one of my groups, or mark its posts as read."""
    memberships.change_membership(
        group_id=require_id(group_id, "group"),
        user_id=caller.viewer_id,
        notifies=notifies,
        read_up_to=parse_id(read_up_to or ""),
    )


@_returns_group("DELETE /groups/{group_id}/membership")
def leave_group(caller: SignedIn, group_id: str) -> Json:
    """Leave a group.

    Your posts stay. In a closed group you can no longer read them, but can delete them by id.
    """
    id = require_id(group_id, "group")
    memberships.leave(group_id=id, user_id=caller.viewer_id)
    return _respond(id, caller)


@operation("GET", internal=True, query=serializers.BroadcastQuery)
def preview_group_broadcast(caller: SignedIn, tweet_id: str, is_reminder: bool = False) -> Json:
    """Returns whom `notify_group` would reach, or raises the reason why it would refuse."""
    tweet = broadcasts.get_group_post_to_broadcast(
        caller.viewer_id, int(tweet_id), is_reminder=is_reminder
    )
    return {
        **broadcasts.count_reach(tweet, is_reminder=is_reminder),
        "are_mails_late": texts.can_send() and bool(lateness.count_late()),
    }


@operation("POST", internal=True, body=serializers.BroadcastBody)
def notify_group(caller: SignedIn, tweet_id: str, is_reminder: bool = False) -> None:
    broadcasts.start_group_broadcast(caller.viewer_id, int(tweet_id), is_reminder=is_reminder)


def _find_unread(positions: dict[int, int], caller: SignedIn) -> set[int]:
    """Finds nothing while the tweets service is down."""
    try:
        return find_unread(positions, user_id=caller.viewer_id) if positions else set()
    except Unavailable:
        return set()


def _respond(group_id: int, caller: SignedIn) -> Json:
    return _serialize_alone(group_selectors.get_access(group_id, user_id=caller.viewer_id))


def _serialize_alone(access: Access) -> Json:
    group, viewer_id = access.group, access.user.id
    data = _serialize(group, access.membership, group_selectors.count_members([group.id]))
    data["leaders"] = serialize_authors(
        group_selectors.list_leader_ids(group.id), viewer_id=viewer_id
    )
    data["may_manage"] = access.may_manage
    return {"group": data | {"claim": group.claim} if access.user.is_administrator else data}


def _serialize(
    group: MemberGroup, membership: Membership | None, member_counts: Mapping[int, int]
) -> Json:
    return {
        "id": str(group.id),
        "slug": group.slug,
        "name": group.name,
        "is_closed": group.is_closed,
        "role": role_of(membership.is_leader if membership else None),
        "description": group.description,
        "is_archived": bool(group.archived_at),
        "num_members": member_counts.get(group.id, 0),
        "notifies": bool(membership and membership.notifies),
        "read_up_to": str(membership.read_up_to) if membership else None,
    }
