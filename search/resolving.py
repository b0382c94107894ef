"""Turns a viewer's search text into a query.

The viewer's groups, operators with usernames, and `in:` require calls to other services. So do the
excluded authors, unless they are cached.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import UTC, datetime, tzinfo
from functools import cached_property

from common.errors import Unavailable
from common.ids import possible_tweet_ids
from common.times import to_ms
from grpc_services.clients import accounts, tag_follows, tweets
from hydration.read import load_people
from hydration.unsearchable import load_unsearchable_ids
from search.parsing.aliases import expand_aliases
from search.parsing.expressions import Choice, Node, iter_terms, parse_expression
from search.parsing.operators import Term
from search.parsing.query import Condition, Filter, Query, parse
from search.restricted_scope import add_groups, find_group_traits, find_readable_ids
from search.traits import trait

_USER_OPERATORS = ("from", "to", "mentions")
_DATE_OPERATORS = ("since", "until")
# A tweet has only one value for each of these, so `from:alice from:bob` means alice or bob.
_SINGLE_VALUE_OPERATORS = ("from", "to", "lang", "group")


def resolve(text: str, *, viewer_id: int, newest: bool = False, zone: tzinfo = UTC) -> Query:
    """Returns the query for a viewer's text. Days begin at midnight in `zone`.

    It matches no tweet of an author who has a block with the viewer or hides from searches, because
    the number of hits would reveal their words. Raises `Invalid` beyond the limits, and
    `Unavailable` if it needs a service that is down.
    """
    group_traits = find_group_traits(viewer_id)
    query = add_groups(_resolve_text(text, viewer_id, newest, zone, group_traits), group_traits)
    if query and (author_ids := load_unsearchable_ids(viewer_id)):
        exclusion = Filter(author_ids=tuple(sorted(author_ids)), is_negated=True)
        return replace(query, filters=(*query.filters, exclusion))
    return query


def _resolve_text(
    text: str, viewer_id: int, newest: bool, zone: tzinfo, group_traits: dict[str, str]
) -> Query:
    expanded = expand_aliases(text) if ":" in text else text
    nodes = parse_expression(expanded)
    if expanded == text and all(
        isinstance(node, Term) and not (node.operator or node.is_negated) for node in nodes
    ):
        plain = parse(text)
        return replace(plain, newest=True) if newest else plain

    resolver = _Resolver(
        viewer_id, _find_user_ids(iter_terms(nodes), viewer_id), zone, group_traits
    )
    query = replace(resolver.resolve(nodes), restricted=resolver.find_restricted(nodes))
    # Without words, no tweet is more relevant than another.
    return replace(query, newest=newest or not query.has_words)


def find_unknown_operators(text: str) -> list[str]:
    """Returns the terms that look like operators, and are searched for as words."""
    terms = iter_terms(parse_expression(expand_aliases(text))) if ":" in text else ()
    return list(dict.fromkeys(term.text for term in terms if term.is_unknown_operator))


def _find_user_ids(terms: Iterable[Term], viewer_id: int) -> dict[str, int]:
    """Returns the ids that the terms name, by username. Omits users whom the viewer may not see."""
    viewer_alias = {"me": viewer_id}
    user_terms = [
        term
        for term in terms
        if term.operator in _USER_OPERATORS and term.value not in viewer_alias
    ]
    if not user_terms:
        return viewer_alias
    try:
        users = accounts.get_users_named({term.value for term in user_terms})
    except Unavailable:
        if all(term.operator == "mentions" for term in user_terms):
            return viewer_alias
        raise
    people = load_people({user.id for user in users.values()}, viewer_id=viewer_id)
    ids = {name: user.id for name, user in users.items() if people.may_see(None, author_id=user.id)}
    return viewer_alias | ids


class _Resolver:
    """Resolves parsed terms for one viewer. It loads the bookmarks and follows at most once."""

    def __init__(
        self, viewer_id: int, user_ids: dict[str, int], zone: tzinfo, group_traits: dict[str, str]
    ) -> None:
        self._viewer_id, self._user_ids, self._zone = viewer_id, user_ids, zone
        self._group_traits = group_traits

    def resolve(self, nodes: Sequence[Node]) -> Query:
        unique_nodes = list(dict.fromkeys(nodes))
        terms = [node for node in unique_nodes if isinstance(node, Term)]
        words = [term for term in terms if self._is_words(term)]
        operators = [term for term in terms if not self._is_words(term)]
        exclusions = (parse(term.text) for term in words if term.is_negated)
        query = replace(
            parse(" ".join(term.text for term in words if not term.is_negated)),
            without=tuple(filter(None, exclusions)),
            filters=tuple(self._filters(operators)),
            conditions=tuple(_url_condition(term) for term in operators if term.operator == "url"),
            since_ms=max(self._bounds(operators, "since"), default=None),
            until_ms=min(self._bounds(operators, "until"), default=None),
        )
        for node in unique_nodes:
            if isinstance(node, Choice):
                alternatives = tuple(filter(None, map(self.resolve, node.alternatives)))
                query = _add_choice(query, alternatives, is_negated=node.is_negated)
        return query

    def find_restricted(self, nodes: Sequence[Node]) -> Filter | None:
        """Returns the filter for the non-public tweets that the query may match.

        `from:me` allows the viewer's own tweets, and `in:bookmarks` allows bookmarked tweets.
        """
        positive_terms = [term for term in iter_terms(nodes) if not term.is_negated]
        authors = {
            self._user_ids.get(term.value) for term in positive_terms if term.operator == "from"
        }
        author_ids = (self._viewer_id,) if self._viewer_id in authors else ()
        if any((term.operator, term.value) == ("in", "bookmarks") for term in positive_terms):
            readable_ids = find_readable_ids(self._bookmarks.tweet_ids, viewer_id=self._viewer_id)
        else:
            readable_ids = ()
        return (
            Filter(author_ids=author_ids, tweet_ids=readable_ids)
            if author_ids or readable_ids
            else None
        )

    def _is_words(self, term: Term) -> bool:
        """Returns whether the term is plain text. As in a tweet, an unknown `@name` is a word."""
        if term.operator == "mentions":
            return term.value not in self._user_ids
        return not term.operator

    def _bounds(self, terms: Sequence[Term], operator: str) -> Iterator[int]:
        """Yields the operator's bounds in ms. `-since:` means `until:`, and vice versa."""
        for term in terms:
            if term.operator in _DATE_OPERATORS and (term.operator == operator) != term.is_negated:
                yield to_ms(datetime.fromisoformat(term.value).replace(tzinfo=self._zone))

    def _filters(self, terms: Sequence[Term]) -> Iterator[Filter]:
        groups = defaultdict(list)
        for term in terms:
            if term.operator not in (*_DATE_OPERATORS, "url"):
                group_value = "" if term.operator in _SINGLE_VALUE_OPERATORS else term.value
                groups[term.operator, term.is_negated, group_value].append(term.value)
        for (operator, is_negated, _), values in groups.items():
            yield replace(self._filter(operator, values), is_negated=is_negated)

    def _filter(self, operator: str, values: Sequence[str]) -> Filter:
        user_ids = tuple(self._user_ids[name] for name in values if name in self._user_ids)
        match operator, values[0]:
            case "in", "bookmarks":
                return self._bookmarks
            case "in", "home":
                return self._home
            case "mentions", name:
                return Filter(traits=(trait(operator, user_ids[0]),), foreign_text=name)
            case "from", _:
                return Filter(author_ids=user_ids)
            case "group", _:
                return Filter(traits=tuple(filter(None, map(self._group_traits.get, values))))
            case "to", _:
                return Filter(traits=tuple(trait(operator, id) for id in user_ids))
            case _:
                return Filter(traits=tuple(trait(operator, value) for value in values))

    @cached_property
    def _bookmarks(self) -> Filter:
        return Filter(tweet_ids=tuple(tweets.get_bookmarked_ids(self._viewer_id)))

    @cached_property
    def _home(self) -> Filter:
        return Filter(
            author_ids=(self._viewer_id, *accounts.iter_following_ids(self._viewer_id)),
            hashtags=tuple(tag_follows.get_followed_tags(self._viewer_id)),
        )


def _url_condition(url: Term) -> Condition:
    """Matches the tweet at this URL, and the tweets that contain the URL."""
    by_id = Query((), (), filters=(Filter(tweet_ids=possible_tweet_ids(int(url.value))),))
    return Condition((by_id, parse(url.text)), is_negated=url.is_negated)


def _add_choice(query: Query, alternatives: tuple[Query, ...], *, is_negated: bool) -> Query:
    """Adds the alternatives to the query in the form that the backends evaluate fastest."""
    if not alternatives:
        return query
    if not any(alternative.has_operators for alternative in alternatives):
        if is_negated:
            return replace(query, without=(*query.without, *alternatives))
        return replace(query, either=(*query.either, alternatives))
    if merged := _merge_filters(alternatives):
        return replace(query, filters=(*query.filters, replace(merged, is_negated=is_negated)))
    return replace(query, conditions=(*query.conditions, Condition(alternatives, is_negated)))


def _merge_filters(alternatives: Sequence[Query]) -> Filter | None:
    """Returns one filter for a choice between authors, or between traits."""
    authors = [
        id for alternative in alternatives for part in alternative.filters for id in part.author_ids
    ]
    traits = [
        name for alternative in alternatives for part in alternative.filters for name in part.traits
    ]
    for merged, parts in (
        (Filter(author_ids=tuple(authors)), [Filter(author_ids=(id,)) for id in authors]),
        (Filter(traits=tuple(traits)), [Filter(traits=(name,)) for name in traits]),
    ):
        if list(alternatives) == [Query((), (), filters=(part,)) for part in parts]:
            return merged
    return None
