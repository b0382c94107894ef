"""Sends the votes of members in remote polls, each choice to the poll's author alone."""

from collections import defaultdict
from collections.abc import Collection
from hashlib import sha256

from common.fediverse.ids import user_uri
from federation import permissions
from federation.models import Actor, Delivery, Kind
from federation.protocol.polls import serialize_vote
from federation.services.delivery import holders, queueing
from grpc_services.clients import remote_tweets, sharing, tweets
from grpc_services.clients.tweets import Reaction
from hydration.shapes import Json


def send(votes: Collection[Reaction]) -> None:
    """Queues the present choices. A repeated event gives them the same ids."""
    remote_uris = remote_tweets.get_uris({tweet_id for tweet_id, _ in votes})
    tweet_ids = defaultdict(set)  # by voter
    for tweet_id, user_id in votes:
        if tweet_id in remote_uris:
            tweet_ids[user_id].add(tweet_id)
    voted_tweets = [
        (user_id, tweet)
        for user_id, profile in sharing.get_profiles(tweet_ids).items()
        if permissions.share_profile.allows(profile)
        for tweet in tweets.get_tweets(tweet_ids[user_id], viewer_id=user_id)
    ]
    authors = Actor.objects.in_bulk({tweet.user_id for _, tweet in voted_tweets})
    for user_id, tweet in voted_tweets:
        if not (tweet.poll and tweet.choices and (author := authors.get(tweet.user_id))):
            continue
        holders.add_host(user_id, author)
        ballot_id = _derive_ballot_id(user_id, tweet.id, tweet.poll.round)
        columns = {"sender_id": user_id, "subject_id": ballot_id, "object_id": tweet.id}
        for choice in tweet.choices:
            queueing.queue_for_actor(author, Kind.VOTE, version=choice, **columns)


def serialize(row: Delivery) -> Json | None:
    """Returns None if the poll is deleted, or has other options by now."""
    for tweet in tweets.get_tweets([row.object_id]):
        poll = tweet.poll
        if poll and row.subject_id == _derive_ballot_id(row.sender_id, tweet.id, poll.round):
            return serialize_vote(
                f"{user_uri(row.sender_id)}#votes/{row.subject_id}/{row.version}",
                voter_uri=user_uri(row.sender_id),
                author_uri=row.actor_uri,
                poll_uri=tweet.uri,
                name=(poll.exact_names or poll.options)[row.version],
            )
    return None


def _derive_ballot_id(user_id: int, tweet_id: int, round: int) -> int:
    """A vote in a remote poll never changes, so its id needs no table."""
    return int.from_bytes(sha256(f"{user_id} {tweet_id} {round}".encode()).digest()[:8]) >> 1
