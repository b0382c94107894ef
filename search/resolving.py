"""Turns a viewer's text into a query. Only operators with names, and `in:`, ask other services."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from common.errors import Unavailable
from common.times import to_ms
from grpc_services.clients import accounts, tweets
from hydration.read import load_people
from search.operators import Term, find_terms, start_of
from search.query import Filter, Query, parse
from search.traits import trait

_OF_PEOPLE = ("from", "to", "mentions")
_OF_DAYS = ("since", "until")
# A tweet has one value of these, so `from:alice from:bob` means either.
_ALTERNATIVES = ("from", "to", "lang")


def resolve(text: str, *, viewer_id: int, newest: bool = False) -> Query:
    """Raises `Unavailable` if an operator needs a service that is down."""
    terms = list(dict.fromkeys(find_terms(text)))
    if not any(term.operator or term.is_negated for term in terms):
        plain = parse(text)
        return replace(plain, newest=True) if newest else plain

    user_ids = _find_user_ids(terms, viewer_id)
    words = [term for term in terms if _is_words(term, user_ids)]
    operators = [term for term in terms if not _is_words(term, user_ids)]
    wanted = parse(" ".join(term.text for term in words if not term.is_negated))
    unwanted = (parse(term.text) for term in words if term.is_negated)
    return replace(
        wanted,
        without=tuple(filter(None, unwanted)),
        filters=tuple(_filters(operators, user_ids, viewer_id)),
        since_ms=max(_bounds(operators, "since"), default=None),
        until_ms=min(_bounds(operators, "until"), default=None),
        newest=newest or not wanted,  # without words, no tweet is more relevant than another
    )


def _is_words(term: Term, user_ids: Mapping[str, int]) -> bool:
    """`@name` of no account is a word, as it is in a tweet."""
    return not term.operator or (term.operator == "mentions" and term.value not in user_ids)


def _find_user_ids(terms: Sequence[Term], viewer_id: int) -> dict[str, int]:
    """By name, without users whom the viewer may not see: a total would count their tweets."""
    own = {"me": viewer_id}
    naming = [term for term in terms if term.operator in _OF_PEOPLE and term.value not in own]
    if not naming:
        return own
    try:
        named = accounts.get_users_named({term.value for term in naming})
    except Unavailable:
        if all(term.operator == "mentions" for term in naming):
            return own
        raise
    people = load_people({user.id for user in named.values()}, viewer_id=viewer_id)
    return own | {
        name: user.id for name, user in named.items() if people.may_see(None, author_id=user.id)
    }


def _bounds(terms: Sequence[Term], operator: str) -> Iterator[int]:
    """`-since:` means `until:`, and the other way round."""
    for term in terms:
        if term.operator in _OF_DAYS and (term.operator == operator) != term.is_negated:
            yield to_ms(start_of(term.value))


def _filters(
    terms: Sequence[Term], user_ids: Mapping[str, int], viewer_id: int
) -> Iterator[Filter]:
    groups = defaultdict(list)
    for term in terms:
        if term.operator not in _OF_DAYS:
            apart = "" if term.operator in _ALTERNATIVES else term.value
            groups[term.operator, term.is_negated, apart].append(term.value)
    for (operator, is_negated, _), values in groups.items():
        yield replace(_filter(operator, values, user_ids, viewer_id), is_negated=is_negated)


def _filter(
    operator: str, values: Sequence[str], user_ids: Mapping[str, int], viewer_id: int
) -> Filter:
    match operator, values[0]:
        case "in", "bookmarks":
            return Filter(tweet_ids=tuple(tweets.get_bookmarked_ids(viewer_id)))
        case "in", "home":
            return Filter(
                author_ids=(viewer_id, *accounts.iter_following_ids(viewer_id)),
                hashtags=tuple(accounts.get_followed_tags(viewer_id)),
            )
        case "mentions", name:
            return Filter(traits=(trait(operator, user_ids[name]),), foreign_text=name)
        case "from", _:
            return Filter(author_ids=tuple(user_ids[name] for name in values if name in user_ids))
        case "to", _:
            ids = (user_ids[name] for name in values if name in user_ids)
            return Filter(traits=tuple(trait(operator, id) for id in ids))
        case _:
            return Filter(traits=tuple(trait(operator, value) for value in values))
