import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.parsing.query import parse


@pytest.mark.parametrize(
    ("text", "phrases", "hashtags"),
    [
        ("two words", ["two", "words"], []),
        ("two two", ["two"], []),
        ('a "b c" d', ["a", "b c", "d"], []),
        ("a “b c” d", ["a", "b c", "d"], []),
        ('a "b c', ["a", "b", "c"], []),
        ('צה"ל', ['צה"ל'], []),
        ("#Tag word #Tag", ["word"], ["tag"]),
        ("#foo-bar", ["bar"], ["foo"]),
        ('"#tag in quotes"', ["tag in quotes"], []),
        ("a AND (b OR NOT c)", ["a", "AND", "b", "OR", "NOT", "c"], []),
        ("wild*", ["wild"], []),
        ("state-of-the-art", ["state-of-the-art"], []),
        ("#Arsenal's win", ["Arsenal's", "win"], ["arsenal"]),
        ("#v1.5", ["v1.5"], ["v1"]),
        ("*** () !", [], []),
        ("", [], []),
    ],
)
def test_a_query_has_phrases_and_hashtags(
    text: str, phrases: list[str], hashtags: list[str]
) -> None:
    query = parse(text)

    assert [phrase.text for phrase in query.phrases] == phrases
    assert query.hashtags == tuple(hashtags)


@pytest.mark.parametrize(
    ("text", "tokens", "typed"),
    [
        ("https://example.com", ("exampl", "com"), "example.com"),
        ("www.example.com/a", ("exampl", "com", "a"), "www.example.com/a"),
        ("http://www.example.com", ("exampl", "com"), "www.example.com"),
        ("www.com", ("www", "com"), "www.com"),
        ("www-example-com", ("www", "exampl", "com"), "www-example-com"),
        ("http", ("http",), "http"),
    ],
)
def test_a_link_is_looked_for_without_scheme_and_www(
    text: str, tokens: tuple[str, ...], typed: str
) -> None:
    assert [(phrase.tokens, phrase.text) for phrase in parse(text).phrases] == [(tokens, typed)]


@given(st.text(max_size=500))
def test_any_text_can_be_parsed(text: str) -> None:
    parse(text)
