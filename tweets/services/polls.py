"""Votes, and the ends of polls.

Each writer holds the tweet's lock. So the numbers are exact, and no vote follows the end.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace

from django.utils import timezone

from common.db import atomic, execute_with_values
from common.errors import Conflict, no_such
from common.observability.metrics import POLL_END_LAG
from grpc_services.clients import polls
from grpc_services.clients.polls import Poll
from grpc_services.clients.tweets import Tweet as TweetRecord
from hydration.invalidate import Change, drop_after_commit
from messaging import periodic
from messaging.events import PollEnded, PollVoted
from messaging.outbox import publish
from tweets import permissions, selectors
from tweets.models import OpenPoll, Tweet, Vote
from tweets.polls import check_vote, count_vote, is_over
from tweets.selectors.polls import recount

# The polls that one transaction ends.
BATCH = 200

_UPDATE = """
WITH change (id, poll) AS ({rows})
UPDATE tweets_tweet SET poll = change.poll FROM change WHERE tweets_tweet.id = change.id
"""


def vote(
    *, tweet_id: int, user_id: int, choices: Collection[int], round: int | None = None
) -> TweetRecord:
    """Returns the tweet as it is afterwards. The same vote again is no error; another one is.

    `round` is the one whose options the voter has read. A repost's id means its original.
    """
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    if tweet.poll is None:
        raise no_such("poll")
    permissions.vote.check(user_id=user_id, author_id=tweet.user_id)
    chosen = tuple(sorted(set(choices)))
    digits = "".join(map(str, chosen))

    with atomic("tweets"):
        poll = _polls_of(Tweet.objects.lock([tweet.id])).get(tweet.id)
        if poll is None:
            raise no_such("tweet")
        if poll.round != (tweet.poll.round if round is None else round):
            raise Conflict("the author has changed the poll; read it and vote again")
        row = Vote.objects.filter(tweet_id=tweet.id, user_id=user_id).first()
        if row is None or row.round != poll.round:
            check_vote(poll, chosen)
            row = row or Vote(tweet_id=tweet.id, user_id=user_id)
            row.choices, row.round = digits, poll.round
            row.save()
            poll = count_vote(poll, chosen, +1)
            _save_votes({tweet.id: poll}, user_id)
        elif row.choices != digits:
            raise Conflict("you have already voted in this poll")
    return replace(tweet, poll=poll, choices=chosen)


def remove_votes(user_id: int, tweet_ids: Collection[int]) -> None:
    """Deletes the votes of a deleted account, and uncounts them in open polls.

    A poll that is over keeps its result, since a change would also reveal the vote.
    """
    with atomic("tweets"):
        found = _polls_of(Tweet.objects.lock(tweet_ids))
        changed = {
            id: count_vote(found[id], choices, -1)
            for (id, _), choices in selectors.find_choices(found, [user_id]).items()
            if not is_over(found[id])
        }
        Vote.objects.filter(user_id=user_id, tweet_id__in=tweet_ids).delete()
        _save_votes(changed, user_id)


@periodic.punctual
@periodic.when(lambda now: OpenPoll.objects.filter(expires_at__lte=now).order_by("expires_at"))
def end_polls() -> None:
    """Ends the polls whose time has come. Any number of relays may call it: each ends once."""
    due = OpenPoll.objects.filter(expires_at__lte=timezone.now()).order_by("expires_at")
    while ids := list(due.values_list("tweet_id", flat=True)[:BATCH]):
        _end(ids)


def repair_polls(tweet_ids: Collection[int]) -> None:
    """Sets the polls' numbers to those of their votes, and schedules the ends of open ones."""
    with atomic("tweets"):
        found = recount(_polls_of(Tweet.objects.lock(tweet_ids)))
        _save(found)
        schedule_ends(tweet_ids, found)


def schedule_ends(tweet_ids: Collection[int], found: Mapping[int, Poll]) -> None:
    """Makes `OpenPoll` agree with the polls of these tweets, which the caller has locked."""
    OpenPoll.objects.filter(tweet_id__in=tweet_ids).delete()
    OpenPoll.objects.bulk_create(
        OpenPoll(tweet_id=id, expires_at=poll.expires_at)
        for id, poll in found.items()
        if not poll.ended
    )


def _end(tweet_ids: Collection[int]) -> None:
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids)
        found = _polls_of(tweets)
        # Another relay may have ended a poll, or its author may have prolonged it.
        ended = {
            id: replace(poll, ended=True)
            for id, poll in found.items()
            if is_over(poll) and not poll.ended
        }
        _save(ended)
        schedule_ends(tweet_ids, found | ended)
        now = timezone.now()
        events = (PollEnded(tweet_id=id, author_id=tweets[id].user_id, at=now) for id in ended)
        publish(*events, service="tweets")
    for poll in ended.values():
        POLL_END_LAG.observe((now - poll.expires_at).total_seconds())


def _polls_of(tweets: Mapping[int, Tweet]) -> dict[int, Poll]:
    return {id: poll for id, tweet in tweets.items() if (poll := polls.load(tweet.poll))}


def _save_votes(changed: Mapping[int, Poll], user_id: int) -> None:
    _save(changed, voter_id=user_id)
    now = timezone.now()
    publish(*(PollVoted(tweet_id=id, user_id=user_id, at=now) for id in changed), service="tweets")


def _save(changed: Mapping[int, Poll], *, voter_id: int | None = None) -> None:
    execute_with_values("tweets", _UPDATE, [(id, polls.dump(one)) for id, one in changed.items()])
    drop_after_commit("tweets", Change(entries=list(changed), viewer=voter_id))
