"""Reads that also return the direct messages that a viewer received before a block.

They are used for chats, lookups of a direct message by id, reports and exports. All other code uses
the stricter visibility check, because a visible tweet can also be replied to, liked and voted on.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace

from common.errors import no_such
from grpc_services.clients.contacts import get_contacts
from grpc_services.clients.tweets import Tweet
from hydration.assembly import HydratedTweet
from hydration.groups import load_groups
from hydration.messages import is_message
from hydration.read import hydrate_tweets, load_people
from hydration.visibility import audience_of
from tweets.selectors.reading import get_tweets
from tweets.selectors.versions import get_versions_at


def get_readable(entry_ids: Collection[int], *, viewer_id: int | None) -> list[Tweet]:
    """Returns the readable tweets in the order of the ids.

    If there is a block between the viewer and the author, a direct message is returned as it was
    before the block.
    """
    tweets = get_tweets(entry_ids, viewer_id=viewer_id)
    user_ids = {id for tweet in tweets for id in (tweet.user_id, tweet.reposted_by_id) if id}
    people = load_people(user_ids, viewer_id=viewer_id)
    people.groups = load_groups((tweet.group_id for tweet in tweets), viewer_id=viewer_id)
    readable, blocked_messages = {}, []
    for tweet in tweets:
        audience = audience_of(tweet)
        if people.may_see(
            audience,
            author_id=tweet.user_id,
            reposter_id=tweet.reposted_by_id,
            is_private_repost=tweet.is_private_repost,
        ):
            readable[tweet.entry_id] = tweet
        elif people.may_still_read(audience, author_id=tweet.user_id):
            blocked_messages.append(tweet)
    if blocked_messages and viewer_id:
        readable |= {tweet.id: tweet for tweet in _as_before_blocks(blocked_messages, viewer_id)}
    return [readable[id] for id in entry_ids if id in readable]


def get_readable_tweet(entry_id: int, *, viewer_id: int | None) -> Tweet:
    for tweet in get_readable([entry_id], viewer_id=viewer_id):
        return tweet
    raise no_such("tweet")


def reveal_blocked_messages(
    tweets: Sequence[HydratedTweet], viewer_id: int | None
) -> list[HydratedTweet]:
    """Marks as visible the direct messages that the viewer may still read despite a block.

    It does not run any queries unless there are hidden direct messages.
    """
    ids = [tweet.entry_id for tweet in tweets if not tweet.is_visible and is_message(tweet)]
    if not ids or viewer_id is None:
        return list(tweets)
    messages = hydrate_tweets(
        get_readable(ids, viewer_id=viewer_id), viewer_id=viewer_id, get_tweets=get_tweets
    )
    messages_by_id = {tweet.entry_id: tweet._replace(is_visible=True) for tweet in messages}
    return [messages_by_id.get(tweet.entry_id, tweet) for tweet in tweets]


def _as_before_blocks(messages: Sequence[Tweet], viewer_id: int) -> list[Tweet]:
    """Reverts the edits that were made after a block.

    Data format 3 stored such edits, and an edit may race with a block.
    """
    contacts = get_contacts(
        {tweet.user_id for tweet in messages if tweet.edited_at}, viewer_id=viewer_id
    )
    unchanged, times = [], {}
    for tweet in messages:
        if (
            tweet.edited_at
            and (blocked_at := contacts[tweet.user_id].blocked_at)
            and blocked_at < tweet.edited_at
        ):
            # An earlier version may mention other users, but must still appear in the current chat.
            times[replace(tweet, addressed_ids=tweet.recipient_ids)] = blocked_at
        else:
            unchanged.append(tweet)
    return unchanged + get_versions_at(times, viewer_id)
