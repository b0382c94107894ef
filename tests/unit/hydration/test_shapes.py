"""Shapes agree with their examples, and assembled JSON agrees with shapes."""

from typing import Any

import orjson
import pytest

from grpc_services.clients.accounts import Relation, User
from grpc_services.clients.tweets import Tweet
from hydration.assembly import assemble_cached
from hydration.codec import (
    CachedEntry,
    author_json,
    decode_relation,
    encode_entry,
    encode_relation,
    encode_user,
    entry_of,
    mark_of,
    original_of,
)
from hydration.fields import ShapeSerializer, serialize_shape
from hydration.shapes.tweets import MARKS, TWEET_EXAMPLE, TweetSerializer, serialize_facts
from hydration.shapes.users import (
    AUTHOR_EXAMPLE,
    USER_EXAMPLE,
    AuthorSerializer,
    UserSerializer,
    serialize_author,
)
from tests.support.samples.shown_tweets import WHEN, shown_tweet


def user(id: int, username: str) -> User:
    return User(
        id=id, username=username, display_name=username.title(), bio="", num_tweets=1,
        num_followers=2, num_following=3, created_at=WHEN,
    )  # fmt: skip


ALICE, BOB = user(1, "alice"), user(2, "bob")


@pytest.mark.parametrize(
    ("example", "serializer"),
    [
        (AUTHOR_EXAMPLE, AuthorSerializer),
        (USER_EXAMPLE, UserSerializer),
        (TWEET_EXAMPLE, TweetSerializer),
    ],
)
def test_an_example_has_all_required_fields_and_no_unknown_ones(
    example: dict[str, Any], serializer: type[ShapeSerializer]
) -> None:
    fields = serializer().fields
    assert example.keys() <= fields.keys()
    assert {name for name, field in fields.items() if field.required} <= example.keys()


def row_of(shown: Tweet, **changes: bytes) -> CachedEntry:
    """The cached values for a viewer who follows alice."""
    values: dict[str, Any] = {
        "entry": encode_entry(shown.entry_id, entry_of(shown)),
        "original": None,
        "reposter": None,
        "author": encode_user(ALICE.id, author_json(ALICE)),
        "quoted": None,
        "quoted_author": None,
        "mark": mark_of(shown),
        "relations": b"f",
    }
    return CachedEntry(**values | changes)


def assembled(entry_id: int, row: CachedEntry) -> Any:
    found = assemble_cached(entry_id, row)
    assert found is not None
    assert found.is_visible
    return orjson.loads(found.json)


def shown_json(shown: Tweet) -> dict[str, Any]:
    return (
        serialize_facts(shown)
        | {"poll": None, "author": serialize_author(ALICE)}
        | serialize_shape(MARKS, shown)
    )


def test_a_cached_tweet_has_the_json_of_its_shape() -> None:
    shown = shown_tweet(mentioned=[BOB.id], edited_at=WHEN, parent_id=9, parent_deleted=True)
    assert assembled(10, row_of(shown)) == shown_json(shown)


def test_a_cached_repost_has_the_json_of_its_shape() -> None:
    shown = shown_tweet(entry_id=11, reposted_by_id=BOB.id)
    row = row_of(
        shown,
        original=encode_entry(10, original_of(shown)),
        reposter=encode_user(BOB.id, author_json(BOB)),
        relations=b"f|-",
    )
    reposted = {"entry_id": "11", "reposted_by": serialize_author(BOB)}
    assert assembled(11, row) == shown_json(shown) | reposted


def test_a_cached_quote_has_the_json_of_both_tweets() -> None:
    quote, quoted = shown_tweet(quote_of=9), shown_tweet(id=9, entry_id=9, user_id=BOB.id)
    row = row_of(
        quote,
        quoted=encode_entry(9, original_of(quoted)),
        quoted_author=encode_user(BOB.id, author_json(BOB)),
        mark=b"%b|%b" % (mark_of(quote), mark_of(quoted)),
        relations=b"f|-",
    )
    shown_quoted = shown_json(quoted) | {"author": serialize_author(BOB)}
    assert assembled(10, row) == shown_json(quote) | {"quoted": shown_quoted}
    assert assembled(10, row._replace(relations=b"f|b"))["quoted"] is None


def test_a_quote_of_a_deleted_tweet_shows_that_it_is_unavailable() -> None:
    quote = shown_tweet(quote_of=9)
    assert assembled(10, row_of(quote, quoted=encode_entry(9, None)))["quoted"] is None


@pytest.mark.parametrize("missing", ["entry", "author", "mark", "relations"])
def test_a_tweet_is_not_assembled_from_an_incomplete_row(missing: str) -> None:
    row = row_of(shown_tweet())._replace(**{missing: None})
    assert assemble_cached(10, row) is None


@pytest.mark.parametrize(
    "relation",
    [
        Relation(),
        Relation(following=True),
        Relation(blocking=True),
        Relation(following=True, muting=True),
        Relation(muting=True, muted_until=WHEN),
    ],
)
def test_a_cached_relation_says_what_the_rule_needs(relation: Relation) -> None:
    assert decode_relation(encode_relation(relation)) == relation


@pytest.mark.parametrize("junk", [b"", b"L1234", b"junk", b"ff", b"bm", b"m-1"])
def test_a_relation_that_is_a_lease_or_junk_is_not_cached(junk: bytes) -> None:
    assert decode_relation(junk) is None
