"""Lists of people as one viewer sees them."""

from collections.abc import Collection, Sequence

import orjson

from grpc_services.clients import accounts
from grpc_services.clients.accounts import Pair
from hydration.read import load_people
from hydration.shapes import Json
from hydration.shapes.users import serialize_user
from hydration.visibility import NO_RELATION


def serialize_people(user_ids: Sequence[int], *, viewer_id: int | None) -> list[Json]:
    """Returns the users' JSON in order. Omits users who are gone or are hidden by a block.

    Calls the accounts service, and raises `Unavailable` if it is down.
    """
    users = accounts.get_users(user_ids)
    if viewer_id is None:
        return [serialize_user(users[id]) for id in user_ids if id in users]
    relations = accounts.get_relations(viewer_id=viewer_id, user_ids=users.keys())
    return [
        serialize_user(users[id], relation=relations[id])
        for id in user_ids
        if id in users and not relations[id].is_blocked
    ]


def serialize_authors(user_ids: Sequence[int], *, viewer_id: int | None) -> list[Json]:
    """Works like `serialize_people`, but returns the short form of an author, from the cache."""
    people = load_people(user_ids, viewer_id=viewer_id)
    return [
        orjson.loads(people.json_of(id)) for id in user_ids if people.may_see(None, author_id=id)
    ]


def serialize_people_for_viewers(pairs: Collection[Pair]) -> dict[Pair, Json]:
    """Works like `serialize_people` for (viewer, user) pairs, without a call for each viewer."""
    users = accounts.get_users({id for _, id in pairs})
    relations = accounts.find_relations(pairs)
    return {
        pair: serialize_user(users[pair[1]], relation=relation)
        for pair in pairs
        if pair[1] in users and not (relation := relations.get(pair, NO_RELATION)).is_blocked
    }
