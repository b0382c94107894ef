"""Parses the structure of a query: its terms, `OR` and brackets.

`OR` joins its two neighbours, so `from:bob tea OR coffee` finds only Bob's tweets. An `OR` without
a neighbour is a word. An unmatched bracket, such as in a smiley, is ignored.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from common.errors import Invalid
from search.parsing.operators import Term, read_term, split_terms

# The limits apply only to a query with `OR` or a negated bracket. Other queries are flat lists.
MAX_TERMS = 50
MAX_DEPTH = 5
MAX_IN_TERMS = 4  # `in:` terms, each of which may stand for thousands of ids

_OPENING_PATTERN = re.compile(r"-?\(")
_AFTER_BRACKET_PATTERN = re.compile(r"\)[.,;:!?]{1,9}$")
_UNSPACED_OR_PATTERN = re.compile(r"\)OR(?=-?\()")


@dataclass(frozen=True, slots=True)
class Choice:
    """A tweet must match all nodes of one alternative. A negated choice excludes such tweets."""

    alternatives: tuple[tuple[Node, ...], ...]
    is_negated: bool = False


type Node = Term | Choice
# A term, or the content of a pair of brackets.
type _Item = tuple[Node, ...]
_OR: _Item = (Term("OR", is_negated=False),)


def parse_expression(text: str) -> tuple[Node, ...]:
    """Returns the nodes that a tweet must all match. Raises `Invalid` beyond the limits."""
    levels: list[list[_Item]] = [[]]
    openings: list[str] = []
    num_terms = depth = 0
    for token in _split(text):
        if _OPENING_PATTERN.fullmatch(token):
            openings.append(token)
            levels.append([])
        elif token != ")":  # noqa: S105 not a password
            levels[-1].append((read_term(token),))
            num_terms += token != "OR"  # noqa: S105
        elif openings:
            depth = max(depth, len(openings))
            nodes = _join(levels.pop())
            levels[-1].append((Choice((nodes,), True),) if openings.pop() == "-(" else nodes)
    nodes = _join([item for level in levels for item in level])
    if any(isinstance(node, Choice) for node in nodes):
        _check_limits(nodes, num_terms, depth)
    return nodes


def iter_terms(nodes: Sequence[Node]) -> Iterator[Term]:
    for node in nodes:
        if isinstance(node, Term):
            yield node
        else:
            for alternative in node.alternatives:
                yield from iter_terms(alternative)


def _split(text: str) -> Iterator[str]:
    """Yields terms, and the brackets around them. The brackets of `f(x)` stay in their term."""
    for term in (part for raw_term in split_terms(text) for part in _separate(raw_term)):
        while opening := _OPENING_PATTERN.match(term):
            yield opening[0]
            term = term[opening.end() :]
        core = term.rstrip(")")
        unclosed_count = 0 if core.endswith('"') else max(core.count("(") - core.count(")"), 0)
        if core:
            yield term[: len(core) + unclosed_count]
        yield from term[len(core) + unclosed_count :]


def _separate(term: str) -> list[str]:
    """Drops the punctuation after a closing bracket, and splits `(a)OR(b)`."""
    term = _AFTER_BRACKET_PATTERN.sub(")", term)
    has_spaces = len(term.split()) > 1  # only between quotes
    return [term] if has_spaces else _UNSPACED_OR_PATTERN.sub(") OR ", term).split()


def _join(items: Sequence[_Item]) -> _Item:
    runs: list[list[_Item]] = []
    remaining_items = iter(_drop_empty(items))
    for item in remaining_items:
        if item == _OR and runs and (other := next(remaining_items, None)) is not None:
            runs[-1].append(other)
        else:
            runs.append([item])
    return tuple(node for run in runs for node in (run[0] if len(run) == 1 else [Choice((*run,))]))


def _drop_empty(items: Sequence[_Item]) -> Sequence[_Item]:
    """Drops empty brackets, and each `OR` that is then left without a neighbour."""
    if all(items):
        return items
    kept_items: list[_Item] = []
    for item in filter(None, items):
        if item != _OR or (kept_items and kept_items[-1] != _OR):
            kept_items.append(item)
    return kept_items[:-1] if kept_items[-1:] == [_OR] else kept_items


def _check_limits(nodes: Sequence[Node], num_terms: int, depth: int) -> None:
    if sum(term.operator == "in" for term in iter_terms(nodes)) > MAX_IN_TERMS:
        raise Invalid.of_field(
            "q", _("may have `in:` %(limit)s times at most; remove some") % {"limit": MAX_IN_TERMS}
        )
    if num_terms > MAX_TERMS:
        problem = _("may have %(limit)s terms at most if it has OR or -(…); remove some") % {
            "limit": MAX_TERMS
        }
        raise Invalid.of_field("q", problem)
    if depth > MAX_DEPTH:
        raise Invalid.of_field(
            "q", _("may nest brackets %(limit)s deep at most; remove some") % {"limit": MAX_DEPTH}
        )
