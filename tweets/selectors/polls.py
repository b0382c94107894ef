"""Reads of votes. Only the votes of a poll's current round are valid."""

from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import replace

from django.conf import settings
from django.db.models import Count, Q

from common.http.pagination import Page, cut_page
from grpc_services.clients import enforcement, polls
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.participants import CastVote
from grpc_services.clients.polls import Poll
from grpc_services.clients.tweets import MarkKey
from tweets.models import Tweet, Vote
from tweets.models.polls import WITHDRAWN_ROUND
from tweets.rules.polls import is_over


def list_voters(
    tweet_id: int, after_id: int | None, limit: int | None, *, round: int
) -> list[CastVote]:
    """Returns the round's voters in order of id. The caller checks that the poll shows them."""
    votes = Vote.objects.filter(tweet_id=tweet_id, round=round, user_id__gt=after_id or 0)
    rows = votes.order_by("user_id").values_list(*CastVote._fields)[:limit]
    return [CastVote(id, tuple(map(int, choices)), *details) for id, choices, *details in rows]


def list_votes(tweet_id: int) -> list[CastVote]:
    poll = _find_poll(tweet_id)
    return list_voters(tweet_id, None, None, round=poll.round) if poll and poll.shows_voters else []


def has_remote_voter(tweet_id: int, poll: Poll) -> bool:
    """Asks the accounts service about the round's voters, until it finds a remote person."""
    if settings.FEDERATION == "off" or poll.shows_voters:
        return False
    after_id = 0
    while voters := list_voters(tweet_id, after_id, MAX_IDS, round=poll.round):
        if enforcement.find_remote_ids([voter.user_id for voter in voters]):
            return True
        after_id = voters[-1].user_id
    return False


def find_choices(
    polls_by_tweet: Mapping[int, Poll], user_ids: Collection[int]
) -> dict[MarkKey, tuple[int, ...]]:
    """Returns the options that these users chose in the polls."""
    votes = Vote.objects.filter(tweet_id__in=list(polls_by_tweet), user_id__in=user_ids)
    return {
        MarkKey(vote.tweet_id, vote.user_id): tuple(map(int, vote.choices))
        for vote in votes
        if vote.round == polls_by_tweet[vote.tweet_id].round
    }


def list_voter_ids(
    tweet_id: int, *, after_id: int | None, limit: int, were_reset: bool = False
) -> Page[int]:
    """Returns a page of voters by id. `were_reset` lists the voters of earlier rounds instead."""
    poll = _find_poll(tweet_id)
    if poll is None:
        return Page([], None)
    of_round = (
        Q(round__gt=WITHDRAWN_ROUND, round__lt=poll.round) if were_reset else Q(round=poll.round)
    )
    votes = Vote.objects.filter(of_round, tweet_id=tweet_id, user_id__gt=after_id or 0)
    ids = votes.order_by("user_id").values_list("user_id", flat=True)
    return cut_page(list(ids[: limit + 1]), limit, key=lambda id: id)


def find_voters_of_any_round(tweet_id: int, *, among: Collection[int]) -> list[int]:
    votes = Vote.objects.filter(tweet_id=tweet_id, user_id__in=among)
    return list(votes.values_list("user_id", flat=True))


def _find_poll(tweet_id: int) -> Poll | None:
    return polls.load(Tweet.objects.filter(id=tweet_id).values_list("poll", flat=True).first())


def recount(polls_by_tweet: Mapping[int, Poll]) -> dict[int, Poll]:
    """Returns the polls by tweet, with their numbers recounted from the rows of votes.

    The counts of a finished poll are never lowered, because they include deleted accounts' votes.
    A remote poll keeps its numbers, because only its own server has all votes.
    """
    local_tweets = Tweet.objects.filter(id__in=list(polls_by_tweet), url="")
    local_ids = set(local_tweets.values_list("id", flat=True))
    voters: Counter[int] = Counter()
    votes: Counter[tuple[int, int]] = Counter()  # by tweet and option
    rows = Vote.objects.filter(tweet_id__in=list(polls_by_tweet)).values_list(
        "tweet_id", "round", "choices"
    )
    for id, round, choices, number in rows.annotate(number=Count("id")):
        if round == polls_by_tweet[id].round:
            voters[id] += number
            votes.update({(id, int(choice)): number for choice in choices})
    for id, poll in polls_by_tweet.items():
        if is_over(poll):
            voters |= Counter({id: poll.num_voters})
            votes |= Counter({(id, option): number for option, number in enumerate(poll.votes)})
    return {
        id: replace(
            poll,
            num_voters=voters[id],
            votes=tuple(votes[id, option] for option in range(len(poll.options))),
        )
        if id in local_ids
        else poll
        for id, poll in polls_by_tweet.items()
    }
