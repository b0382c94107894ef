"""Reads tweets as many viewers see them. The number of calls does not grow with the viewers.

Raises `Unavailable` if tweets or accounts is down, because nobody asks again for an event.
"""

from collections.abc import Collection, Mapping

from common.batches import batched
from grpc_services.clients import accounts, tweets
from grpc_services.clients.accounts import Pair, Relation
from grpc_services.clients.tweets import Marked, Marks
from hydration.assembly import HydratedTweet, Parts
from hydration.codec import Entry, mark_of
from hydration.polls import Ballot
from hydration.read import read_parts
from hydration.visibility import People

# The facts that the rule needs.
_FACTS = ("following", "blocking", "blocked_by", "muting", "filtering")
_NO_MARKS = Marks()
_UNMARKED = mark_of(_NO_MARKS)
_BATCH = 300  # entries that are read at once


def load_for_viewers(
    viewers: Mapping[int, Collection[int]],
) -> dict[tuple[int, int], HydratedTweet]:
    """The results of `hydration.read.load` for each viewer, by entry and viewer.

    `viewers` has the viewers of each entry. Entries that do not exist are left out.
    """
    loaded: dict[tuple[int, int], HydratedTweet] = {}
    for entry_ids in batched(viewers, _BATCH):
        loaded |= _load({id: viewers[id] for id in entry_ids})
    return loaded


def _load(viewers: Mapping[int, Collection[int]]) -> dict[tuple[int, int], HydratedTweet]:
    shared = read_parts(list(viewers))
    pairs = list(shared.pairs(list(viewers)))
    marks = tweets.find_marks(
        {
            Marked(tweet_id, viewer_id)
            for id, _, tweet in pairs
            for tweet_id in _with_quoted(tweet)
            for viewer_id in viewers[id]
        }
    )
    relations = _read_relations(
        {
            (viewer_id, person)
            for id, entry, tweet in pairs
            for person in shared.people_of(entry, tweet)
            for viewer_id in viewers[id]
            if person != viewer_id
        }
    )
    loaded = {}
    for id, entry, tweet in pairs:
        people, is_personal = shared.people_of(entry, tweet), shared.is_personal(tweet)
        alike: dict[object, HydratedTweet] = {}  # most viewers have the same marks and relations
        for viewer_id in viewers[id]:
            own = relations.get(viewer_id, {})
            kind: object = viewer_id
            if not is_personal and viewer_id not in people:
                marked = (Marked(tweet_id, viewer_id) for tweet_id in _with_quoted(tweet))
                kind = (*map(marks.get, marked), *map(own.get, people))
            if (shown := alike.get(kind)) is None:
                parts = Parts(People(viewer_id, shared.people.users, own), shared.entries)
                _add_marks(parts, tweet, viewer_id, marks)
                shown = alike[kind] = parts.assemble(id, entry, tweet)
            loaded[id, viewer_id] = shown
    return loaded


def _with_quoted(tweet: Entry) -> tuple[int, ...]:
    return (tweet.tweet_id,) if tweet.quote_of is None else (tweet.tweet_id, tweet.quote_of)


def _add_marks(parts: Parts, tweet: Entry, viewer_id: int, marks: Mapping[Marked, Marks]) -> None:
    for tweet_id in _with_quoted(tweet):
        found = marks.get(Marked(tweet_id, viewer_id))
        parts.marks[tweet_id] = mark_of(found) if found else _UNMARKED
    for one in parts.with_polls(tweet):
        assert one.poll
        choices = marks.get(Marked(one.tweet_id, viewer_id), _NO_MARKS).choices
        parts.ballots[one.tweet_id] = Ballot(one.poll.round, one.user_id == viewer_id, choices)


def _read_relations(pairs: Collection[Pair]) -> dict[int, dict[int, Relation]]:
    """By viewer and person."""
    relations: dict[int, dict[int, Relation]] = {}
    for (viewer_id, person), relation in accounts.find_relations(pairs, facts=_FACTS).items():
        relations.setdefault(viewer_id, {})[person] = relation
    return relations
