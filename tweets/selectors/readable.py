"""Reads that also give a viewer the messages from before a block.

Chats, a message by its id, reports and exports use them. Everything else asks whether the viewer
may see a tweet, because that also permits replies, likes and votes.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace

from common.errors import no_such
from grpc_services.clients.contacts import get_contacts
from grpc_services.clients.tweets import Tweet
from hydration.assembly import HydratedTweet
from hydration.messages import is_message
from hydration.read import load_people, show
from hydration.visibility import audience_of
from tweets.selectors.reading import get_tweets
from tweets.selectors.versions import turn_back


def get_readable(entry_ids: Collection[int], *, viewer_id: int | None) -> list[Tweet]:
    """In the order of the ids. Under a block, a message is as it was before the block."""
    found = get_tweets(entry_ids, viewer_id=viewer_id)
    user_ids = {id for one in found for id in (one.user_id, one.reposted_by_id) if id}
    people = load_people(user_ids, viewer_id=viewer_id)
    readable, kept = {}, []
    for one in found:
        audience = audience_of(one)
        if people.may_see(audience, author_id=one.user_id, reposter_id=one.reposted_by_id):
            readable[one.entry_id] = one
        elif people.may_still_read(audience, author_id=one.user_id):
            kept.append(one)
    if kept and viewer_id:
        readable |= {one.id: one for one in _as_before_blocks(kept, viewer_id)}
    return [readable[id] for id in entry_ids if id in readable]


def get_readable_tweet(entry_id: int, *, viewer_id: int | None) -> Tweet:
    for tweet in get_readable([entry_id], viewer_id=viewer_id):
        return tweet
    raise no_such("tweet")


def reveal_kept(shown: Sequence[HydratedTweet], viewer_id: int | None) -> list[HydratedTweet]:
    """Makes visible the messages that the viewer may still read. Costs nothing for other tweets."""
    ids = [one.entry_id for one in shown if not one.is_visible and is_message(one)]
    if not ids or viewer_id is None:
        return list(shown)
    found = show(get_readable(ids, viewer_id=viewer_id), viewer_id=viewer_id, get_tweets=get_tweets)
    kept = {one.entry_id: one._replace(is_visible=True) for one in found}
    return [kept.get(one.entry_id, one) for one in shown]


def _as_before_blocks(messages: Sequence[Tweet], viewer_id: int) -> list[Tweet]:
    """Processes of format 3 allow edits under a block, and an edit may race with one."""
    contacts = get_contacts({one.user_id for one in messages if one.edited_at}, viewer_id=viewer_id)
    unchanged, times = [], {}
    for one in messages:
        if one.edited_at and (at := contacts[one.user_id].blocked_at) and at < one.edited_at:
            # An earlier version may mention others, but it stays in today's chat.
            times[replace(one, addressed_ids=one.recipient_ids)] = at
        else:
            unchanged.append(one)
    return unchanged + turn_back(times, viewer_id)
