# ruff: noqa: RUF001
import pytest
from hypothesis import given
from hypothesis import strategies as st
from pytest_django import Settings

from accounts.usernames import is_username
from common.fediverse.handles import drop_own_host, find_mentioned_names
from common.text.mentions import find_mentions
from tests.support.linear import assert_linear
from tests.support.samples.public_data import read_conformance


def mentions(text: str) -> list[str]:
    return [text[start + 1 : end] for start, end in find_mentions(text)]


def test_mentions_are_those_of_twitter_text() -> None:
    cases = {case["text"]: case["expected"] for case in read_conformance("mentions")}

    assert {text: mentions(text) for text in cases} == cases


def test_mentions_are_found_where_twitter_text_finds_them() -> None:
    cases = read_conformance("mentions_with_indices")

    found = [find_mentions(case["text"]) for case in cases]

    assert found == [[tuple(name["indices"]) for name in case["expected"]] for case in cases]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("@alice, @bob: (@carol) ＠dora", ["alice", "bob", "carol", "dora"]),
        ("@alice.b. @alice-b- @_", ["alice.b", "alice-b", "_"]),
        ("@alice's @bobです の@carolに", ["alice", "bob", "carol"]),
        ("@ @. @é alice@example.com @alice@example.com @@alice", []),
        ("RT@alice rt @bob art@carol", ["alice", "bob"]),
        ("@" + "a" * 31, []),
        ("@anna.b@other.example @anna-x@other.example @http://x", []),
        ("@anna.Él @bob.@carol", ["anna", "bob", "carol"]),
        ("x.com/@alice http://x.com/@bob @carol", ["carol"]),
    ],
)
def test_a_mention_is_a_sign_and_a_username(text: str, names: list[str]) -> None:
    assert mentions(text) == names


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("@Anna.B. (@anna-b) ＠anna, @anna's .@bob", ["anna.b", "anna-b", "anna", "anna", "bob"]),
        ("@anna.bé @anna.б @annaです @annaि", ["anna.bé", "anna.б", "annaです", "annaि"]),
        ("@anna\u2013b @anna\u2014and so", ["anna\u2013b", "anna"]),
        ("@anna\u2011b @anna\u200bb @anna+b", ["anna\u2011b", "anna\u200bb", "anna+b"]),
        ("@anna👋 @bob、@carol\u200e の@dora", ["anna", "bob", "carol", "dora"]),
        ("@anna.b@other.example. @anna-@x @anna@", ["anna.b@other.example", "anna-@x", "anna@"]),
        ("@anna@Our.Example. @bob＠our.example:8443", ["anna", "bob"]),
        ("@anna@our.example.org @bob@our.example:1", ["anna@our.example.org", "bob@our.example:1"]),
        ("@o'b@x @anna%b@x @anna＿b", ["o'b@x", "anna%b@x", "anna＿b"]),
        ("@anna@our.example:8443.b", ["anna@our.example:8443.b"]),
        ("@\u212aate @@bob", ["\u212aate", "@bob"]),
        ("@anna." + "b" * 30, ["anna." + "b" * 30]),
        ("anna@bob josé@bob иван@bob x.com/@bob @ @.", []),
    ],
)
def test_a_word_of_a_restricted_text_counts_whole(
    text: str, names: list[str], settings: Settings
) -> None:
    settings.SITE_URL = "https://our.example:8443"

    assert find_mentioned_names(text) == names


@pytest.mark.parametrize(
    ("site", "host", "is_ours"),
    [
        ("https://xn--bcher-kva.example", "bücher.example", True),
        ("https://our.example", "www.our.example", False),
        ("", "our.example:8000", True),
        ("", "social.our.example", False),
        ("", ".our.example", False),
    ],
)
def test_only_the_sites_own_host_is_dropped(
    site: str, host: str, is_ours: bool, settings: Settings
) -> None:
    settings.SITE_URL, settings.ALLOWED_HOSTS = site, ["our.example", ".our.example"]

    assert drop_own_host(f"@bob@{host}!") == ("@bob!" if is_ours else f"@bob@{host}!")


@given(st.from_regex("[A-Za-z0-9_.-]{1,30}", fullmatch=True).filter(is_username))
def test_each_username_can_be_mentioned(username: str) -> None:
    assert mentions(f"hello @{username}!") == [username]
    assert find_mentioned_names(f"hello @{username}!") == [username.lower()]


@given(st.text(max_size=300))
def test_any_text_is_taken(text: str) -> None:
    assert find_mentions(text) == sorted(find_mentions(text))


@pytest.mark.slow
@pytest.mark.parametrize("unit", ["@", "@a", "@a ", "@a.", "RT@", "a@", "x.com/@a ", "@" * 3 + "é"])
def test_time_is_linear_in_the_length(unit: str) -> None:
    assert_linear(find_mentions, lambda length: (unit * length)[:length])
    assert_linear(find_mentioned_names, lambda length: (unit * length)[:length])
