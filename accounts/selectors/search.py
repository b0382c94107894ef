"""Finds users by a part of their names, while a name is being typed."""

from accounts.models import Follow, User
from accounts.selectors.misspelt import find_misspelt
from accounts.selectors.people import Person, get_people
from hydration.visibility import NO_RELATION, is_listed

# Short beginnings fit many users: so many of each kind are compared, in the order of an index.
_CANDIDATES = 50
# More are read than shown, in case some block the viewer or are blocked.
_SPARE = 10


def find_people(
    text: str, *, viewer_id: int, limit: int, only_followed: bool = False
) -> list[Person]:
    """Users whose names, or words of them, begin with the text, in any case, in nine queries.

    Whom the viewer follows comes first, then a username that is the text, then who has the most
    followers. Followed users who have the text inside a word follow. Names with one letter wrong
    fill the page, in five more queries. Leaves out who blocks the viewer or is blocked.
    """
    text = text.removeprefix("@")
    active = User.objects.active()
    by_username = active.beginning_with(text).order_by("lower_username")
    by_display_name = active.shown_as(text).order_by("lower_display_name")
    followed = Follow.objects.filter(follower_id=viewer_id).values("following_id")
    ranks: dict[int, tuple[bool, bool, int]] = {}
    # PostgreSQL would look up every match of the words' index among the follows.
    by_words = (active.with_words(text), active.with_words(text, uses_index=False))
    for users, among in ((by_username, by_username), (by_display_name, by_display_name), by_words):
        for is_followed, kind in ((True, among.filter(id__in=followed).order_by()), (False, users)):
            if only_followed and not is_followed:
                continue
            rows = kind.values_list("id", "username", "num_followers")[:_CANDIDATES]
            for id, username, num_followers in rows:
                rank = (not is_followed, username.lower() != text.lower(), -num_followers)
                ranks[id] = min(rank, ranks.get(id, rank))
    best = sorted(ranks, key=lambda id: (ranks[id], id))[: limit + _SPARE]
    inside = active.filter(id__in=followed).containing(text).exclude(id__in=best)
    best += sorted(inside.values_list("id", flat=True)[:limit])
    if len(best) < limit and not only_followed:
        near = [id for id in find_misspelt(text, viewer_id=viewer_id) if id not in best]
        best += near[: limit + _SPARE]
    people = get_people(best, viewer_id=viewer_id)
    met = [people[id] for id in best if id in people and _is_found(people[id], text)]
    return met[:limit]


def _is_found(person: Person, text: str) -> bool:
    """Strangers find a limited account by its whole username only."""
    user, relation = person.user, person.relation or NO_RELATION
    is_named = user.username.lower() == text.lower()
    return not relation.is_blocked and (is_named or is_listed(user.limited, relation))
