"""Loosens a query that finds nothing, such as a whole question, so that one of its words is enough.

Phrases in quotes, hashtags and operators still apply. The ranking puts the tweets with more and
rarer words first.
"""

from dataclasses import replace

from common.text.folding import fold
from search.parsing.expressions import MAX_TERMS
from search.parsing.query import Phrase, Query

# These English words say nothing about a topic, so a tweet that has only them does not match.
_STOP_WORDS = """
    a about am an and any anybody anyone are as at be been but by can can't cant could did do does
    doesn't don't dont for from get got had has have he her him his how i i'm i've if im in into is
    isn't it it's its just like me my no not of on or our please she should so some that that's the
    their them there these they this those to too up us very was we were what what's whats when
    where where's which who who's why will with would you your
"""
_STOP_WORD_SET = frozenset(_STOP_WORDS.split())


def to_any_word_query(query: Query) -> Query | None:
    """Returns a query for which any one of the words is enough.

    Returns None if the query has fewer than two words outside quotes, or only stop words.
    """
    unquoted_phrases = [phrase for phrase in query.phrases if not phrase.is_quoted]
    keywords = [phrase for phrase in unquoted_phrases if not _is_stop_word(phrase)][:MAX_TERMS]
    if len(unquoted_phrases) < 2 or not keywords:
        return None
    return replace(
        query,
        phrases=tuple(phrase for phrase in query.phrases if phrase.is_quoted),
        either=(*query.either, tuple(Query((phrase,), ()) for phrase in keywords)),
    )


def _is_stop_word(phrase: Phrase) -> bool:
    return fold(phrase.text) in _STOP_WORD_SET
