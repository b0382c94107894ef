"""Keeps the polls of remote posts as their servers report them.

A *copy* is a poll as it has just arrived. Its `ended` means that its server has closed it.
"""

from dataclasses import replace

from django.utils import timezone

from common.database.transactions import atomic
from grpc_services.clients import polls
from grpc_services.clients.polls import Poll
from grpc_services.clients.remote_tweets import RemotePost
from hydration.invalidate import Change, drop_after_commit
from messaging.events import PollEnded, PollVoted
from messaging.outbox import publish
from tweets.models import RemoteTweet, Tweet, TweetVersion
from tweets.rules.polls import asks_the_same, is_over
from tweets.services.polls import schedule_ends


def read_poll(post: RemotePost) -> Poll | None:
    """Returns the copy. One that is over has ended at once, so its end causes no event."""
    copy = polls.load(post.poll)
    return copy and replace(copy, ended=is_over(copy), is_final=copy.ended)


def update_numbers(tweet_id: int, post: RemotePost) -> None:
    """Applies a copy of the stored version.

    A closed copy is later than every open one. Open copies have no order, but their numbers grow.
    """
    if (copy := polls.load(post.poll)) is None:
        return
    with atomic("tweets"):
        row = Tweet.objects.lock([tweet_id]).get(tweet_id)
        if row is None or not (poll := polls.load(row.poll)) or not asks_the_same(poll, copy):
            return
        if not RemoteTweet.objects.filter(id=tweet_id, version=post.version).exists():
            return
        if copy.ended or (not poll.is_final and sum(copy.votes) >= sum(poll.votes)):
            poll = replace(poll, votes=copy.votes, num_voters=copy.num_voters)
        if copy.ended:
            expires_at = min(poll.expires_at, copy.expires_at)
            poll = replace(poll, ended=True, is_final=True, expires_at=expires_at)
        _save(row, poll)


def apply_version(row: Tweet, copy: Poll | None) -> dict[str, str]:
    """Applies a later version to the locked tweet. Returns the column if the change is an edit."""
    poll = polls.load(row.poll)
    if poll and copy and asks_the_same(poll, copy):
        _save(row, replace(copy, round=poll.round))
        return {}
    if not (poll or copy):
        return {}
    if copy:
        # An earlier version may have had a poll, whose votes must not count again.
        last_round = poll.round if poll else TweetVersion.objects.filter(tweet_id=row.id).count()
        copy = replace(copy, round=last_round + 1)
    schedule_ends([row.id], {row.id: copy} if copy else {})
    return {"poll": polls.dump(copy)}


def _save(row: Tweet, poll: Poll) -> None:
    before, now = polls.load(row.poll), timezone.now()
    if before is None or poll == before:
        return
    Tweet.objects.filter(id=row.id).update(poll=polls.dump(poll))
    if (poll.ended, poll.expires_at) != (before.ended, before.expires_at):
        schedule_ends([row.id], {row.id: poll})
    drop_after_commit("tweets", Change(entries=[row.id]))
    if poll.ended and not before.ended:
        publish(PollEnded(tweet_id=row.id, author_id=row.user_id, at=now), service="tweets")
    else:
        publish(PollVoted(tweet_id=row.id, user_id=row.user_id, at=now), service="tweets")
