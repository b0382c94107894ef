"""Reads tweets for many viewers at once. The number of calls does not grow with the viewers.

Raises `Unavailable` if the tweets or accounts service is down. A partial result is not acceptable,
because clients do not reload an event that they have received.
"""

from collections.abc import Callable, Collection, Mapping
from itertools import batched

from grpc_services.clients import accounts, tweets
from grpc_services.clients.accounts import Pair, Relation
from grpc_services.clients.tweets import MarkKey, Marks
from hydration.assembly import HydratedTweet, PageData
from hydration.codec import Entry, mark_of
from hydration.groups import load_for_readers
from hydration.polls import Ballot
from hydration.read import read_shared_data
from hydration.visibility import People

# The fields of a relation that the visibility rules need.
_FACTS = ("following", "blocking", "blocked_by", "muting", "filtering", "on_exclusive_list")
_BLOCK_FACTS = ("blocking", "blocked_by")  # these alone decide who may see a public tweet
_NO_MARKS = Marks()
_UNMARKED = mark_of(_NO_MARKS)
_BATCH_SIZE = 300  # entries that are read at once


type _Viewers = Mapping[int, Collection[int]]  # by entry
type _Results = dict[tuple[int, int], HydratedTweet]  # by entry and viewer
type _ListMarked = Callable[[int, Entry], Collection[int]]  # the viewers whose marks are read


def load_for_viewers(
    viewers: _Viewers, *, marked_for: _Viewers | None = None, for_timelines: bool = True
) -> _Results:
    """Returns the results of `hydration.read.load` for each viewer, by entry and viewer.

    Entries that do not exist are left out. With `marked_for`, the tweets of all other viewers look
    as if these had no marks and no votes. Without `for_timelines`, mutes and lists are not read,
    and follows only where they decide who may see a tweet.
    """
    marked = viewers if marked_for is None else marked_for
    facts = _FACTS if for_timelines else (*_BLOCK_FACTS, "filtering")
    return _load_in_batches(viewers, lambda id, _: marked.get(id, ()), facts)


def load_counts(viewers: _Viewers) -> _Results:
    """Works like `load_for_viewers`, but only `is_visible`, the counts and the poll are right."""
    return _load_in_batches(
        viewers, lambda id, tweet: viewers[id] if tweet.poll else (), _BLOCK_FACTS
    )


def _load_in_batches(
    viewers: _Viewers, list_marked: _ListMarked, facts: Collection[str]
) -> _Results:
    results: _Results = {}
    for entry_ids in batched(viewers, _BATCH_SIZE):
        results |= _load({id: viewers[id] for id in entry_ids}, list_marked, facts)
    return results


def _load(viewers: _Viewers, list_marked: _ListMarked, facts: Collection[str]) -> _Results:
    shared_data = read_shared_data(list(viewers))
    pairs = list(shared_data.pairs(list(viewers)))
    marks = tweets.find_marks(
        {
            MarkKey(tweet_id, viewer_id)
            for id, _, tweet in pairs
            for tweet_id in _with_quoted(tweet)
            for viewer_id in list_marked(id, tweet)
        }
    )
    if any(entry is not tweet or shared_data.depends_on_viewer(tweet) for _, entry, tweet in pairs):
        facts = sorted({*facts, "following"})
    relations = _read_relations(
        {
            (viewer_id, user_id)
            for id, entry, tweet in pairs
            for user_id in shared_data.user_ids_of(entry, tweet)
            for viewer_id in viewers[id]
            if user_id != viewer_id
        },
        facts,
    )
    groups = load_for_readers(
        (viewer_id, tweet.group_id)
        for id, _, tweet in pairs
        if tweet.group_id
        for viewer_id in viewers[id]
    )
    marking_ids = {key.user_id for key in marks}
    results = {}
    for id, entry, tweet in pairs:
        user_ids, is_personal = (
            shared_data.user_ids_of(entry, tweet),
            shared_data.depends_on_viewer(tweet),
        )
        memo: dict[object, HydratedTweet] = {}  # most viewers have the same marks and relations
        for viewer_id in viewers[id]:
            viewer_relations = relations.get(viewer_id, {})
            memo_key: object = viewer_id
            if not is_personal and viewer_id not in user_ids:
                memo_key = None
                if viewer_relations or viewer_id in marking_ids:
                    mark_keys = (MarkKey(tweet_id, viewer_id) for tweet_id in _with_quoted(tweet))
                    memo_key = (*map(marks.get, mark_keys), *map(viewer_relations.get, user_ids))
            if (result := memo.get(memo_key)) is None:
                people = People(
                    viewer_id, shared_data.people.users, viewer_relations, groups.get(viewer_id, {})
                )
                page = PageData(people, shared_data.entries)
                _add_marks(page, tweet, viewer_id, marks)
                result = memo[memo_key] = page.assemble(id, entry, tweet)
            results[id, viewer_id] = result
    return results


def _with_quoted(tweet: Entry) -> tuple[int, ...]:
    return (tweet.tweet_id,) if tweet.quote_of is None else (tweet.tweet_id, tweet.quote_of)


def _add_marks(
    page: PageData, tweet: Entry, viewer_id: int, marks: Mapping[MarkKey, Marks]
) -> None:
    for tweet_id in _with_quoted(tweet):
        viewer_marks = marks.get(MarkKey(tweet_id, viewer_id))
        page.marks[tweet_id] = mark_of(viewer_marks) if viewer_marks else _UNMARKED
    for entry in page.with_polls(tweet):
        assert entry.poll
        choices = marks.get(MarkKey(entry.tweet_id, viewer_id), _NO_MARKS).choices
        page.ballots[entry.tweet_id] = Ballot(entry.poll.round, entry.user_id == viewer_id, choices)


def _read_relations(
    pairs: Collection[Pair], facts: Collection[str]
) -> dict[int, dict[int, Relation]]:
    """Returns the relations by viewer and user."""
    relations: dict[int, dict[int, Relation]] = {}
    for (viewer_id, user_id), relation in accounts.find_relations(pairs, facts=facts).items():
        relations.setdefault(viewer_id, {})[user_id] = relation
    return relations
