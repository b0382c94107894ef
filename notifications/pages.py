"""Pages of notifications as their recipient sees them."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import lru_cache

import orjson

from common.errors import Unavailable
from common.http.filtered_pages import Bounds, FindRows, fill_page
from common.http.pagination import Page, serialize_cursors
from common.ids import created_at
from common.times import format_time
from grpc_services.clients import moderation
from hydration.assembly import HydratedTweet
from hydration.audiences import load_for_viewers
from hydration.filters import apply_filters, find_filters
from hydration.people import serialize_authors, serialize_people, serialize_people_for_viewers
from hydration.read import load
from hydration.shapes import Json
from notifications import lists, selectors
from notifications.lists import Item
from notifications.models import ADDRESSED_KINDS
from notifications.services import short_ids
from operations.joined_lists import JoinedList

_MAX_BATCH_SIZE = 300  # items in one query
# The API sends the kind `report` as `moderation`, and tells them apart by `about`.
_REPORT_FIELDS = {"kind": "moderation", "about": "report"}


def read_page(
    user_id: int,
    find: FindRows[Item],
    *,
    bounds: Bounds,
    limit: int,
    with_brief_actors: bool = False,
) -> Page[bytes]:
    """Returns the JSON of the next items. A page is short only at the end of the list.

    Items that have just become invisible are left out, even if the worker has not hidden them yet.
    With `with_brief_actors`, actors have only the fields of an author, which are cached.
    """
    positions = selectors.get_read_positions(user_id)

    def serialize(items: Sequence[Item]) -> Iterator[bytes | None]:
        numbered_items = items
        if not all(item.short_id for item in items):
            numbered_items = [
                item for _, item in _with_short_ids([(user_id, item) for item in items])
            ]
        json_by_id = _serialize_items(
            numbered_items, user_id, positions.read_up_to, with_brief_actors
        )
        yield from [json_by_id.get(item.id) for item in items]

    find_uncleared = Bounds(lowest=positions.cleared_up_to).apply(find)
    return fill_page(
        find_uncleared, serialize, bounds=bounds, limit=limit, max_rows=_MAX_BATCH_SIZE
    )


def serialize_page(page: Page[bytes]) -> bytes:
    return JoinedList("notifications", page.items, orjson.dumps(serialize_cursors(page)))


def serialize_for_recipients(
    ids: Collection[int], *, with_brief_actors: bool = False
) -> dict[int, bytes]:
    """Returns the JSON of these notifications, without those that their recipients may not see.

    The number of calls does not grow with the recipients. With `with_brief_actors`, an actor who
    wrote the tweet has only the fields of an author, which saves reading the profile.
    """
    received = _with_short_ids(lists.find_received(ids))
    readers: dict[int, set[int]] = {}  # by tweet
    for user_id, item in received:
        if item.tweet_id:
            readers.setdefault(item.tweet_id, set()).add(user_id)
    tweets = load_for_viewers(readers)
    filters = find_filters(tweets)
    brief_kinds = ADDRESSED_KINDS if with_brief_actors else ()
    others = [(user_id, item) for user_id, item in received if item.kind not in brief_kinds]
    people = serialize_people_for_viewers(
        {(user_id, id) for user_id, item in others for id in item.actor_ids}
    )
    read_up_to = selectors.find_read_up_to({user_id for user_id, _ in received})
    decisions = _find_decisions(item for _, item in received)
    json_by_id = {}
    for user_id, item in received:
        tweet = tweets.get((item.tweet_id or 0, user_id))
        if tweet and user_id in filters:
            tweet = filters[user_id].fold(tweet, "notifications")
        actors = [people[user_id, id] for id in item.actor_ids if (user_id, id) in people]
        if tweet and tweet.is_visible and item.kind in brief_kinds:
            actors = [orjson.loads(tweet.json)["author"]]
        if json := _serialize_item(item, actors, tweet, read_up_to.get(user_id, 0), decisions):
            json_by_id[item.id] = json
    return json_by_id


def _with_short_ids(received: Sequence[tuple[int, Item]]) -> list[tuple[int, Item]]:
    """Assigns the missing short ids. It takes and returns pairs of a recipient and an item."""
    new_short_ids = short_ids.assign_missing(
        (user_id, item.id) for user_id, item in received if not item.short_id
    )
    return [
        (user_id, item if item.short_id else item._replace(short_id=new_short_ids[item.id]))
        for user_id, item in received
        if item.short_id or item.id in new_short_ids
    ]


def _serialize_items(
    items: Sequence[Item], user_id: int, read_up_to: int, with_brief_actors: bool
) -> dict[int, bytes]:
    """Returns the JSON by id, without items whose tweet or actors the user may not see."""
    tweet_ids = list(dict.fromkeys(item.tweet_id for item in items if item.tweet_id))
    entries = load(tweet_ids, viewer_id=user_id)
    # Muted words only fold tweets here. Hiding is left to the worker, which also updates the unread
    # count, so the list always agrees with that count.
    entries = apply_filters(entries, "notifications", viewer_id=user_id, may_hide=False)
    tweets = {tweet.entry_id: tweet for tweet in entries}
    actor_ids = list(dict.fromkeys(id for item in items for id in item.actor_ids))
    serialize_actors = serialize_authors if with_brief_actors else serialize_people
    users = serialize_actors(actor_ids, viewer_id=user_id)
    people = {int(user["id"]): user for user in users}
    decisions = _find_decisions(items)
    json_by_id = {}
    for item in items:
        actors = [people[id] for id in item.actor_ids if id in people]
        tweet = tweets.get(item.tweet_id or 0)
        if json := _serialize_item(item, actors, tweet, read_up_to, decisions):
            json_by_id[item.id] = json
    return json_by_id


def _find_decisions(items: Iterable[Item]) -> dict[int, str]:
    """Returns the moderators' steps by notification id, or none while moderation is down."""
    entry_ids = {item.id: item.subject_id for item in items if item.kind == "moderation"}
    try:
        steps = moderation.get_steps(set(entry_ids.values())) if entry_ids else {}
    except Unavailable:
        return {}
    return {id: steps[entry_id] for id, entry_id in entry_ids.items() if entry_id in steps}


def _serialize_item(
    item: Item,
    actors: Sequence[Json],
    tweet: HydratedTweet | None,
    read_up_to: int,
    decisions: dict[int, str],
) -> bytes | None:
    """Returns the item's JSON, or None if its tweet or all of its actors are hidden."""
    if not actors or (item.tweet_id and not (tweet and tweet.is_visible)):
        return None
    facts = orjson.dumps(
        {
            "id": str(item.id),
            "app_id": str(item.short_id),
            **(_REPORT_FIELDS if item.kind == "report" else {"kind": item.kind}),
            **({"decision": decisions[item.id]} if item.id in decisions else {}),
            "actors": actors,
            "count": item.num_actors,
            "created_at": _format_created_at(item.id),
            "read": item.marked_read or item.id <= read_up_to,
            **({} if item.held_state is None else {"held": True}),
        }
    )
    return b'%b,"tweet":%b}' % (facts[:-1], tweet.json if tweet else b"null")


@lru_cache(4096)
def _format_created_at(id: int) -> str:
    """Formats the id's time. Memoized, since this takes half the time of serializing an item."""
    return format_time(created_at(id))
