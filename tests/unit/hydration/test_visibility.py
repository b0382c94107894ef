"""The rule of who may see a tweet, for every visibility and relation."""

import math
from datetime import UTC, datetime

import pytest

from grpc_services.clients.accounts import Relation
from grpc_services.clients.tweets import Visibility
from hydration.visibility import Audience, People, audience_of
from tests.support.samples.shown_tweets import shown_tweet

ALICE, BOB, CAROL = 1, 2, 3
LATER = datetime(2099, 1, 1, tzinfo=UTC)

# By visibility: may bob see alice's tweet? The columns are bob's relation to alice.
TABLE = """
            stranger  follower  mentioned  blocked  blocking  muting
public      yes       yes       yes        no       no        yes
unlisted    yes       yes       yes        no       no        yes
followers   no        yes       yes        no       no        no
mentioned   no        no        yes        no       no        no
"""
RELATIONS = {
    "follower": Relation(following=True),
    "blocked": Relation(following=True, blocked_by=True),
    "blocking": Relation(blocking=True),
    "muting": Relation(muting=True),
}


def cells() -> dict[tuple[str, str], bool]:
    head, *lines = (line.split() for line in TABLE.splitlines() if line)
    return {
        (visibility, relation): answer == "yes"
        for visibility, *answers in lines
        for relation, answer in zip(head, answers, strict=True)
    }


def audience(visibility: str, relation: str) -> Audience | None:
    mentioned = {BOB} if relation == "mentioned" else set()
    return audience_of(shown_tweet(visibility=visibility, mentioned=mentioned))


def may_bob_see(visibility: str, relation: str) -> bool:
    people = People(BOB, {ALICE: b"{}"}, {ALICE: RELATIONS.get(relation, Relation())})
    return people.may_see(audience(visibility, relation), author_id=ALICE)


@pytest.mark.core
def test_who_may_see_a_tweet() -> None:
    expected = cells()

    assert {cell: may_bob_see(*cell) for cell in expected} == expected


@pytest.mark.parametrize("visibility", ["public", "unlisted", "followers", "mentioned"])
def test_an_author_sees_every_tweet_of_their_own(visibility: Visibility) -> None:
    people = People(ALICE, {ALICE: b"{}"})
    assert people.may_see(audience(visibility, "stranger"), author_id=ALICE)


@pytest.mark.core
def test_an_anonymous_viewer_sees_tweets_for_everyone_only() -> None:
    people = People(None, {ALICE: b"{}"})
    assert people.may_see(None, author_id=ALICE)
    assert not people.may_see(audience("followers", "stranger"), author_id=ALICE)


@pytest.mark.core
def test_nobody_sees_tweets_of_a_suspended_author_or_reposter() -> None:
    people = People(BOB, {ALICE: None, CAROL: b"{}"})
    assert not people.may_see(None, author_id=ALICE)
    assert not people.may_see(None, author_id=CAROL, reposter_id=ALICE)


@pytest.mark.core
def test_while_accounts_is_down_only_tweets_for_everyone_are_shown() -> None:
    unknown = People(BOB)
    assert unknown.may_see(None, author_id=ALICE)
    assert unknown.may_see(audience("followers", "mentioned"), author_id=ALICE)
    assert not unknown.may_see(audience("followers", "stranger"), author_id=ALICE)


@pytest.mark.core
def test_timelines_leave_out_the_muted_and_the_blocked() -> None:
    relations = {
        ALICE: Relation(following=True),
        BOB: Relation(muting=True, muted_until=LATER),
        CAROL: Relation(blocking=True),
    }
    people = People(4, relations=relations)
    assert people.left_out_until([ALICE]) == 0
    assert people.left_out_until([ALICE, BOB]) == LATER.timestamp()
    assert people.left_out_until([BOB, CAROL]) == math.inf
