"""Reads of follows of users and hashtags."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Literal

import orjson
from django.db import connections
from django.db.models import Q, QuerySet

from accounts import models
from accounts.selectors.people import Person, get_people, without_blocked
from common.database.index_order import newest_of
from common.database.queries import IN_IDS, fetch
from common.database.transactions import alias, execute, execute_with_values
from common.http.pagination import Page, cut_page
from common.ids import MAX_ID
from grpc_services.clients.accounts import MAX_TAGS, Follow

# The column of `Follow` that contains the users to list: the followers or the followed users.
Side = Literal["follower_id", "following_id"]


@dataclass(frozen=True, slots=True, kw_only=True)
class ListedFollow:
    """An item in a list of followers or followed users: the follow, and the listed user."""

    follow: Follow
    person: Person


def as_follow(row: models.Follow) -> Follow:
    return Follow(
        id=row.id,
        follower_id=row.follower_id,
        following_id=row.following_id,
        created_at=row.created_at,
    )


def get_follows(
    user_id: int,
    *,
    side: Side,
    viewer_id: int | None = None,
    cursor: int | None,
    limit: int,
    with_suspended: bool = False,
    only_public: bool = False,
) -> Page[Follow]:
    """Returns a page of the follows to or from the user, newest first.

    Leaves out users who block the viewer or are blocked by the viewer. With `only_public`, it also
    leaves out users who hide their follows, apart from the viewer.
    """
    rows = _select(user_id, side, viewer_id, cursor, with_suspended=with_suspended)
    if only_public:
        is_public = Q((f"{side.removesuffix('_id')}__hides_follows", False))
        rows = rows.filter(is_public | Q((side, viewer_id or 0)))
    values = rows.values("id", "follower_id", "following_id", "created_at")
    return cut_page(
        [Follow(**row) for row in values[: limit + 1]], limit, key=lambda follow: follow.id
    )


def list_ids(user_id: int, *, side: Side, cursor: int | None, limit: int) -> Page[int]:
    """Works like `get_follows`, but returns only the user ids, which is faster."""
    rows = _select(user_id, side, None, cursor).values_list("id", side)
    page = cut_page(list(rows[: limit + 1]), limit, key=lambda row: row[0])
    return Page([id for _, id in page.items], page.next)


def list_follows(
    user_id: int,
    *,
    side: Side,
    viewer_id: int | None,
    cursor: int | None,
    limit: int,
    with_suspended: bool = False,
) -> Page[ListedFollow]:
    """Returns a page of the user's followers or followed users, in at most four queries.

    Skips users who are deleted or suspended after the first query. Only the user's own lists
    include users who hide their follows, because a hidden list could otherwise be reconstructed
    from other users' lists.
    """
    page = get_follows(
        user_id,
        side=side,
        viewer_id=viewer_id,
        cursor=cursor,
        limit=limit,
        with_suspended=with_suspended,
        only_public=viewer_id != user_id,
    )
    ids = [getattr(follow, side) for follow in page.items]
    people = get_people(ids, viewer_id=viewer_id, with_suspended=with_suspended)
    items = [
        ListedFollow(follow=follow, person=people[id])
        for follow, id in zip(page.items, ids, strict=True)
        if id in people
    ]
    return Page(items, page.next)


def _select(
    user_id: int,
    side: Side,
    viewer_id: int | None,
    cursor: int | None,
    *,
    with_suspended: bool = False,
) -> QuerySet[models.Follow]:
    user_side = "following_id" if side == "follower_id" else "follower_id"
    is_active = {} if with_suspended else {f"{side.removesuffix('_id')}__suspended_at": None}
    rows = newest_of(models.Follow.objects.filter(**is_active), user_side, user_id)
    rows = without_blocked(rows, side=side, viewer_id=viewer_id)
    return rows if cursor is None else rows.filter(id__lt=cursor)


def get_follower_ids(
    user_id: int, *, other_ids: Collection[int], after_id: int, limit: int
) -> tuple[Page[int], dict[int, list[int]]]:
    """Returns a page of the user's follower ids, ascending, and the followers of `other_ids`.

    The followers of `other_ids` are returned only with the first page. A single query reads at most
    `limit + 1` follows, so a user in `other_ids` is omitted if their followers do not all fit, or
    if their id is below `user_id`. Suspended followers are included, so that their timelines stay
    up to date.
    """
    user_ids = [user_id] if after_id else [id for id in {user_id, *other_ids} if id >= user_id]
    followers_by_user = _read_follower_ids(user_ids, after_id=after_id, limit=limit + 1)
    is_cut_off = sum(map(len, followers_by_user.values())) > limit
    incomplete_id = max(followers_by_user) if is_cut_off else MAX_ID + 1
    page = cut_page(followers_by_user.get(user_id, []), limit, key=lambda id: id)
    return page, {
        id: followers_by_user.get(id, []) for id in sorted(user_ids) if user_id < id < incomplete_id
    }


def _read_follower_ids(
    user_ids: Collection[int], *, after_id: int, limit: int
) -> dict[int, list[int]]:
    """Returns follower ids by user, from the first `limit` follows in (user, follower) order.

    The database concatenates each user's follower ids into one string, because psycopg2 and Python
    take five times as long to process a separate row for each id.
    """
    connection = connections[alias("accounts")]
    join = "string_agg" if connection.vendor == "postgresql" else "group_concat"
    condition, values = f"following_id IN ({', '.join(['%s'] * len(user_ids))})", [*user_ids]
    if after_id:  # a redundant `follower_id > 0` can make PostgreSQL sort all follows
        condition += " AND follower_id > %s"
        values.append(after_id)
    query = f"""
        SELECT following_id, {join}(CAST(follower_id AS text), ',') FROM (
            SELECT following_id, follower_id FROM accounts_follow WHERE {condition}
            ORDER BY following_id, follower_id LIMIT %s
        ) AS page GROUP BY following_id
    """  # noqa: S608 no user input
    rows = execute("accounts", query, [*values, limit])
    # SQLite does not guarantee the order of the concatenated ids.
    return {user_id: sorted(orjson.loads(f"[{ids}]")) for user_id, ids in rows}


def list_bells(author_ids: Collection[int], *, after_id: int, limit: int) -> list[tuple[int, int]]:
    """Returns the first (author, follower) pairs with the bell, for followers above `after_id`."""
    statement = f"""
        SELECT following_id, follower_id FROM accounts_follow
        WHERE notifies AND following_id {IN_IDS} AND follower_id > %(after_id)s
        ORDER BY following_id, follower_id LIMIT %(limit)s
    """  # noqa: S608 no user input
    rows = fetch("accounts", statement, ids=list(author_ids), after_id=after_id, limit=limit)
    return [(author_id, follower_id) for author_id, follower_id in rows]


def get_tag_follower_ids(
    tags: Collection[str], *, among: Collection[int] | None = None, after_id: int, limit: int
) -> Page[int]:
    """Returns a page of the users who follow any of the hashtags, in ascending order of id.

    Only users whose id is above `after_id` and, if it is given, in `among` are considered.
    """
    valid_tags = [tag for tag in tags if "\0" not in tag]
    rows = models.TagFollow.objects.filter(tag__in=valid_tags, user_id__gt=after_id)
    if among is not None:
        rows = rows.filter(user_id__in=among)
    user_ids = rows.order_by("user_id").values_list("user_id", flat=True).distinct()
    return cut_page(list(user_ids[: limit + 1]), limit, key=lambda id: id)


def find_followed_tags(tags: Collection[str]) -> list[str]:
    """Returns the given hashtags that have at least one follower."""
    valid_tags = [(tag,) for tag in tags if "\0" not in tag]
    statement = """
        WITH asked (tag) AS ({rows}) SELECT tag FROM asked
        WHERE EXISTS (SELECT 1 FROM accounts_tagfollow WHERE accounts_tagfollow.tag = asked.tag)
    """
    return [tag for (tag,) in execute_with_values("accounts", statement, valid_tags)]


def get_followed_tags(user_id: int) -> dict[str, int]:
    """Maps each hashtag that the user follows to the id of the follow, newest first."""
    rows = models.TagFollow.objects.filter(user_id=user_id).order_by("-id")
    return dict(rows.values_list("tag", "id")[:MAX_TAGS])


def get_tag_names(user_id: int) -> dict[str, str]:
    """Returns how the user wrote each followed hashtag, newest first."""
    rows = models.TagFollow.objects.filter(user_id=user_id).order_by("-id")
    return {tag: name or tag for tag, name in rows.values_list("tag", "name")[:MAX_TAGS]}
