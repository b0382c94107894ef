"""The queries that merge indexes find the same entries as a plain filter over all rows."""

import random
from collections.abc import Callable
from functools import partial
from itertools import product

import pytest

from common.ids import created_at, new_ids
from grpc_services.domain.constants import FOLLOWERS, MENTIONED, VISIBILITIES
from grpc_services.domain.recipients import dump
from tweets.models import ChatTweet, Tweet
from tweets.rules.recipients import chat_of, recipients_of
from tweets.selectors import listings, profiles, timelines

pytestmark = pytest.mark.embedded

AUTHOR, READER, STRANGER = 11, 12, 13
AUTHORS = [AUTHOR, READER, STRANGER, 14, 15]


@pytest.fixture
def rows(db: None) -> list[Tweet]:
    """Entries of every kind, the newest first. Most are the first author's."""
    draw = random.Random(39)
    made = []
    for id in new_ids(300):
        user_id = draw.choices(AUTHORS, weights=[20, 5, 3, 1, 1])[0]
        row = Tweet(id=id, user_id=user_id, created_at=created_at(id), imported=draw.random() < 0.1)
        other = draw.choice([one for one in AUTHORS[:3] if one != user_id])
        made.append(row)
        if draw.random() < 0.1:
            row.repost_of_id = id - 1
            continue
        row.visibility = draw.choice(VISIBILITIES)
        row.media = draw.choice(["", "", "[]"])
        if row.visibility == MENTIONED and draw.random() < 0.5:
            row.recipients = dump(draw.choice([[other], []]))
        elif draw.random() < 0.3:
            row.parent_id, row.parent_user_id = 1, other
        elif draw.random() < 0.4:
            named = draw.choice([other, user_id])
            row.mentions = f'[{{"user_id":"{named}","username":"a","start":0,"end":2}}]'
    Tweet.objects.bulk_create(made)
    ChatTweet.objects.bulk_create(
        ChatTweet(id=row.id, user_id=row.user_id, chat_id=1) for row in made if chat_of(row)
    )
    return made[::-1]


def read_all(find: Callable[[int | None], list[int]]) -> list[int]:
    found: list[int] = []
    while page := find(found[-1] if found else None):
        found += page
    return found


def concerns(row: Tweet, viewer_id: int | None) -> bool:
    return viewer_id in (row.user_id, *recipients_of(row))


@pytest.mark.parametrize("only", [None, "tweets", "replies", "media"])
def test_a_profile_lists_the_entries_that_the_viewer_may_read(
    rows: list[Tweet], only: profiles.ProfileTab | None
) -> None:
    def is_in_tab(row: Tweet) -> bool:
        tabs = {"tweets": not row.parent_id, "replies": row.parent_id, "media": row.media}
        is_private = row.imported and row.visibility == MENTIONED
        return only is None or bool(tabs[only] and not chat_of(row) and not is_private)

    viewers = [(None, False), (AUTHOR, False), (READER, True), (STRANGER, False)]
    for (viewer_id, follows), is_locked in product(viewers, [False, True]):
        is_close = follows or viewer_id == AUTHOR
        hidden = [MENTIONED] if is_close else [MENTIONED, FOLLOWERS]
        expected = [
            row.id
            for row in rows
            if row.user_id == AUTHOR
            and is_in_tab(row)
            and (row.visibility not in hidden or concerns(row, viewer_id))
            and not (row.repost_of_id and is_locked and not is_close)
        ]
        options = {"viewer_id": viewer_id, "follows": follows, "is_locked": is_locked, "only": only}
        find = partial(profiles.of_author, AUTHOR, limit=17, **options)

        assert expected
        assert read_all(lambda key, find=find: [one.key for one in find(key)]) == expected


@pytest.mark.parametrize("visibility", [FOLLOWERS, MENTIONED])
def test_a_profile_seeks_tweets_to_the_viewer_among_a_bounded_number(
    db: None, visibility: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(profiles, "EXCEPTIONS_DEPTH", 3)
    ids = list(new_ids(5))[::-1]
    Tweet.objects.bulk_create(
        Tweet(
            id=id,
            user_id=AUTHOR,
            visibility=visibility,
            parent_id=1,
            parent_user_id=to,
            created_at=created_at(id),
        )
        for id, to in zip(ids, [STRANGER, STRANGER, READER, READER, STRANGER], strict=True)
    )
    find = partial(profiles.of_author, AUTHOR, limit=10, viewer_id=READER, follows=False)

    assert [one.key for one in find(None)] == [ids[2]]
    assert [one.key for one in find(ids[2])] == [ids[3]]


def test_a_profile_without_replies_steps_over_them_and_keeps_threads(db: None) -> None:
    ids = list(new_ids(6))[::-1]
    answered = [STRANGER, AUTHOR, STRANGER, STRANGER, None, None]
    Tweet.objects.bulk_create(
        Tweet(
            id=id, user_id=AUTHOR, parent_id=to and 1, parent_user_id=to, created_at=created_at(id)
        )
        for id, to in zip(ids, answered, strict=True)
    )

    found = profiles.of_author(AUTHOR, None, 2, viewer_id=None, follows=False, with_replies=False)

    assert [one.key for one in found] == [ids[1], ids[4]]


@pytest.mark.parametrize("limit", [1, 7, 40, 1000])
def test_a_timeline_merges_busy_and_quiet_authors(rows: list[Tweet], limit: int) -> None:
    for authors, viewer_id in (([*AUTHORS, *range(100, 130)], READER), (AUTHORS[1:], None)):
        expected = [
            row.id
            for row in rows
            if row.user_id in authors
            and not row.imported
            and (row.visibility != MENTIONED or concerns(row, viewer_id))
        ][: 6 * limit]
        find = partial(timelines.list_entries, authors, viewer_id=viewer_id, limit=limit)
        for start in range(0, len(expected), limit):
            page = find(before_id=expected[start - 1] if start else None)
            assert [entry.id for entry in page] == expected[start : start + limit]


def test_replies_after_the_ranked_ones_follow_by_time(
    db: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(listings, "MAX_RANKED_REPLIES", 3)
    ids = new_ids(6)
    Tweet.objects.bulk_create(
        Tweet(id=id, user_id=AUTHOR, parent_id=1, num_likes=likes, created_at=created_at(id))
        for likes, id in enumerate(ids)
    )
    found = [row for key in (None, 2, 4, 6) for row in listings.top_replies_to([1], key, 2)]

    assert found == list(enumerate([*reversed(ids[:3]), *ids[3:]], start=1))
