"""Operations that list the members of a members-only site."""

from accounts.examples import user_with_relation
from accounts.operations.shared import lists_people
from accounts.presentation import serialize_person
from accounts.selectors import directory, groups
from accounts.selectors.search import find_listed
from accounts.serializers.directory import (
    CandidatesQuery,
    DirectoryQuery,
    DirectorySearchQuery,
    NamedDirectoryQuery,
    OrderedDirectoryQuery,
)
from common.http.pagination import DEFAULT_LIMIT, MAX_LIMIT
from common.site.members_only import require_members_only
from hydration.shapes import Json
from operations import responses
from operations.declaring import SignedIn, operation


@lists_people("GET /directory", user_with_relation(), query=DirectoryQuery, errors=[404])
def list_directory(caller: SignedIn, cursor: str | None = None, limit: int = DEFAULT_LIMIT) -> Json:
    """List the members of a members-only site.

    Other sites respond with 404. The order is by username. It leaves out accounts that are
    suspended, hidden or have left, blocks in either direction, and people who do not want to be
    discovered.
    """
    require_members_only()
    people, next_cursor = directory.list_by_username(caller.viewer_id, cursor=cursor, limit=limit)
    return {"users": list(map(serialize_person, people)), "next": next_cursor}


@operation(
    "GET", internal=True, scope="read", query=NamedDirectoryQuery, returns=responses.UserPage
)
def list_directory_by_name(caller: SignedIn, limit: int, cursor: str | None = None) -> Json:
    """Serves the page *Members*, which sorts by the names that it shows."""
    require_members_only()
    people, next_cursor = directory.list_by_shown_name(caller.viewer_id, cursor=cursor, limit=limit)
    return {"users": list(map(serialize_person, people)), "next": next_cursor}


@operation(
    "GET", internal=True, scope="read", query=DirectorySearchQuery, returns=responses.UserPage
)
def search_directory(caller: SignedIn, q: str) -> Json:
    """Serves the search on the page *Members*, whose results have one page."""
    require_members_only()
    people = find_listed(q, viewer_id=caller.viewer_id, limit=MAX_LIMIT)
    return {"users": list(map(serialize_person, people)), "next": None}


@operation(
    "GET",
    internal=True,
    scope="read",
    query=CandidatesQuery,
    returns=responses.UserPage,
)
def list_group_candidates(
    caller: SignedIn, group_id: str, limit: int, cursor: str | None = None
) -> Json:
    """Returns a page of *Members* without the people who are in the group. It may be empty."""
    require_members_only()
    id = int(group_id)
    groups.get_access(id, user_id=caller.viewer_id).check_may_manage()
    member_ids = set(groups.get_member_ids([id]).get(id, ()))
    people, next_cursor = directory.list_by_shown_name(caller.viewer_id, cursor=cursor, limit=limit)
    users = [serialize_person(person) for person in people if person.user.id not in member_ids]
    return {"users": users, "next": next_cursor}


@operation(
    "GET", internal=True, scope="read", query=OrderedDirectoryQuery, returns=responses.UserList
)
def list_directory_in_order(caller: SignedIn, order: str, offset: int, limit: int) -> Json:
    """Serves apps, which page by offset. `active` puts the most recent authors first."""
    require_members_only()
    people = directory.list_in_order(caller.viewer_id, order=order, offset=offset, limit=limit)
    return {"users": list(map(serialize_person, people))}
