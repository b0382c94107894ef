"""Counts the votes of remote people in the polls of this site."""

from common.errors import Conflict, Invalid
from common.fediverse.ids import user_uri
from federation import permissions
from federation.errors import REFUSALS, Dropped
from federation.models import Actor, Incoming
from federation.protocol import uris
from federation.protocol.incoming import SAVE_POST, VOTE, Activity
from federation.selectors import entries
from federation.services.delivery import holders, queueing
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors
from grpc_services.clients import remote_tweets, tweets


def apply(voter: Actor, vote: Activity, fetcher: Fetcher) -> Task[None]:
    entry = entries.find_entry(vote.target_id)
    if entry is None or entry.tweet.reposted_by_id or entry.tweet.poll is None:
        raise Dropped("unknown_object")
    if not permissions.share_poll.allows(entry.tweet.poll):
        raise Dropped("not_permitted")
    yield from actors.prepare(voter, fetcher)
    if not entries.find_readers(entry, [voter]):
        raise Dropped("not_permitted")
    # These rows come first, because the vote's event sends the new numbers to the holders.
    queueing.mark_shared([entry])
    holders.add_host(entry.sender_id, voter)
    try:
        remote_tweets.add_vote(entry.tweet.id, user_id=voter.id, names=vote.choices)
    except Conflict, Invalid:
        raise Dropped("invalid_vote") from None
    except REFUSALS:
        raise Dropped("not_permitted") from None


def recognize(row: Incoming, activity: Activity) -> Activity:
    """Returns the activity, or the vote that an inbox of release 0.5.0 has stored as a message."""
    post = activity.post
    if row.signed_at or activity.type != SAVE_POST or not post or post["mentions"]:
        return activity
    tweet_id = uris.find_tweet_id(post["parent_uri"])
    for tweet in tweets.get_tweets([tweet_id] if tweet_id else []):
        is_for_author = [*post["to"], *post["cc"]] == [user_uri(tweet.user_id)]
        if is_for_author and tweet.poll and post["text"] in tweet.poll.options:
            return Activity(VOTE, activity.actor_uri, target_id=tweet.id, choices=[post["text"]])
    return activity
