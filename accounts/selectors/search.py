"""Finds users by a part of their names, for autocompletion, and by the words of their profiles."""

from collections.abc import Iterator
from typing import Any

from django.conf import settings
from django.db.models import OuterRef, QuerySet, Subquery

from accounts.models import Follow, User
from accounts.selectors.directory import load_in_order, select_listed
from accounts.selectors.misspelt import find_misspelt
from accounts.selectors.people import Person, get_people
from accounts.selectors.users import find_user_named
from common.fediverse.handles import is_handle
from hydration.visibility import NO_RELATION, is_listed

# A short prefix matches many users, so each query reads only this many, in the order of an index.
_MAX_CANDIDATES = 50
# This many extra users are read, in case some block the viewer or are blocked.
_EXTRA_CANDIDATES = 10


def find_people(
    text: str, *, viewer_id: int, limit: int, only_followed: bool = False
) -> list[Person]:
    """Finds users with a name, or a word of it, that begins with the text.

    It ignores case and accents. Followed users come first, then an exact username, then names with
    the text's own spelling, then the users with the most followers. Next come followed users who
    have the text inside a word.

    This takes nine queries. If there are fewer than `limit` results, five more queries add names
    that differ by one letter. Users who block the viewer or are blocked are left out. Remote people
    are found by the start of their handle, and come after the local users of the same rank.
    """
    text = text.removeprefix("@")
    if (
        settings.FEDERATES
        and not only_followed
        and is_handle(text)
        and (user := find_user_named(text))
    ):
        person = get_people([user.id], viewer_id=viewer_id).get(user.id)
        return [person] if person and _may_find(person, text) else []
    ranks: dict[int, tuple[bool, bool, bool, bool, int]] = {}
    for is_followed, matches in _select_candidates(text, viewer_id):
        if is_followed or not only_followed:
            rows = matches.values_list("id", "username", "display_name", "handle", "num_followers")
            for id, username, display_name, handle, num_followers in rows:
                is_exact = username.lower() == text.lower()
                is_respelt = not _has_spelling(f"{handle or username} {display_name}", text)
                rank = (not is_followed, not is_exact, bool(handle), is_respelt, -num_followers)
                ranks[id] = min(rank, ranks.get(id, rank))
    best_ids = sorted(ranks, key=lambda id: (ranks[id], id))[: limit + _EXTRA_CANDIDATES]
    followed = User.objects.active().local().filter(id__in=_select_followed_ids(viewer_id))
    infix_matches = followed.containing(text).exclude(id__in=best_ids)
    best_ids += sorted(infix_matches.values_list("id", flat=True)[:limit])
    if len(best_ids) < limit and not only_followed:
        misspelt_ids = [id for id in find_misspelt(text, viewer_id=viewer_id) if id not in best_ids]
        best_ids += misspelt_ids[: limit + _EXTRA_CANDIDATES]
    people = get_people(best_ids, viewer_id=viewer_id)
    results = [people[id] for id in best_ids if id in people and _may_find(people[id], text)]
    return results[:limit]


def find_by_name_or_profile(
    text: str, *, viewer_id: int, limit: int, only_followed: bool = False
) -> list[Person]:
    """Works like `find_people`, and fills the result up with members whose profile has the words.

    A text that begins with `@` is only a name.
    """
    people = find_people(text, viewer_id=viewer_id, limit=limit, only_followed=only_followed)
    if len(people) == limit or text.startswith("@"):
        return people
    named_ids = {person.user.id for person in people}
    ids = [id for id in _match_profiles(text, viewer_id, only_followed) if id not in named_ids]
    return people + load_in_order(ids[: limit - len(people)], viewer_id)


def find_listed(text: str, *, viewer_id: int, limit: int) -> list[Person]:
    """Works like `find_by_name_or_profile`, among the people on the page *Members*."""
    people = find_by_name_or_profile(text, viewer_id=viewer_id, limit=limit)
    listed = select_listed(viewer_id).filter(id__in=[person.user.id for person in people])
    listed_ids = set(listed.values_list("id", flat=True))
    return [person for person in people if person.user.id in listed_ids]


def _match_profiles(text: str, viewer_id: int, only_followed: bool) -> list[int]:
    """Returns the followed members first, and then those with the most followers.

    It leaves out the members who do not want to be discovered, or who hide from searches.
    """
    users = select_listed(viewer_id).filter(hides_from_search=False)
    unindexed_matches = users.with_profile_words(text, uses_index=False)
    if unindexed_matches.query.is_empty():  # PostgreSQL refuses the NULL of such a subquery
        return []
    queries = [_among_followed(unindexed_matches, viewer_id)]
    if not only_followed:
        queries.append(users.with_profile_words(text))
    ids: list[int] = []
    for matches in queries:
        rows = matches.order_by().values_list("num_followers", "id")[: 2 * _MAX_CANDIDATES]
        ids += (id for _, id in sorted(rows, reverse=True))
    return list(dict.fromkeys(ids))


def _has_spelling(names: str, text: str) -> bool:
    return all(word in names.lower() for word in text.lower().split())


def _select_candidates(text: str, viewer_id: int) -> Iterator[tuple[bool, QuerySet[User]]]:
    """Yields limited queries, each with whether it selects only followed users."""
    active = User.objects.active().local()
    by_username = active.with_username_prefix(text)
    by_display_name = active.with_shown_name_prefix(text)
    yield False, by_username.order_by("lower_username")[:_MAX_CANDIDATES]
    yield False, by_display_name.order_by("shown_name")[:_MAX_CANDIDATES]
    yield False, active.with_words(text)[:_MAX_CANDIDATES]

    # The query for followed users avoids the word index. With it, PostgreSQL would find all
    # matching users first and check each against the follows.
    by_words = active.with_words(text, uses_index=False)
    if settings.FEDERATES:
        by_handle = User.objects.active().with_handle_prefix(text)
        yield False, by_handle.order_by("lower_handle")[:_MAX_CANDIDATES]
        by_any_name = by_username | by_display_name | by_words | by_handle
        yield True, _among_followed(by_any_name, viewer_id).order_by()[: 4 * _MAX_CANDIDATES]
    else:
        for matches in (by_username, by_display_name, by_words):
            followed = matches.filter(id__in=_select_followed_ids(viewer_id))
            yield True, followed.order_by()[:_MAX_CANDIDATES]


def _select_followed_ids(viewer_id: int) -> QuerySet[Follow, Any]:
    return Follow.objects.filter(follower_id=viewer_id).values("following_id")


def _among_followed(matches: QuerySet[User], viewer_id: int) -> QuerySet[User]:
    """Looks up each followed user. With a join, PostgreSQL would read all matching handles."""
    match_id = Subquery(matches.filter(id=OuterRef("following_id")).order_by().values("id"))
    follows = Follow.objects.filter(follower_id=viewer_id)
    users: QuerySet[User] = User.objects.filter(id__in=follows.values_list(match_id))
    return users


def _may_find(person: Person, text: str) -> bool:
    """Returns whether the viewer may see this user in the results.

    A block in either direction hides the user. Strangers find an account that a moderator has
    limited only by its exact username.
    """
    user, relation = person.user, person.relation or NO_RELATION
    is_exact_match = user.username.lower() == text.lower()
    return not relation.is_blocked and (is_exact_match or is_listed(user.limited, relation))
