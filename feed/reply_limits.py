"""Limits the replies of one conversation on a page, so that other tweets keep their place."""

from collections.abc import Collection, Sequence
from contextlib import suppress

from common.errors import Unavailable
from grpc_services.clients import tweets
from hydration.assembly import HydratedTweet
from hydration.replies import find_reply

# A page takes replies of a conversation until it has this many. An author's own thread does not
# count, because `feed.reading_order` shortens it. It is left out like any other reply once the
# conversation is crowded.
MAX_REPLIES = 4


class ReplyLimit:
    """Counts a page's replies by their *root*, which is the first tweet of their conversation."""

    def __init__(self) -> None:
        self.crowded_ids: set[int] = set()  # the roots of which the page leaves replies out
        self._root_ids: dict[int, int] = {}  # by reply
        self._noted_ids: set[int] = set()
        self._counted_replies: list[HydratedTweet] = []
        self._continued_ids: set[int] = set()  # the tweets whose thread goes on within the page

    def note(self, candidates: Collection[HydratedTweet]) -> None:
        """Reads the roots of tweets that the page may take, unless they have too few replies."""
        self._noted_ids.update(tweet.tweet_id for tweet in candidates if find_reply(tweet))
        if len(self._noted_ids) > MAX_REPLIES:
            self._read_roots(self._noted_ids)

    def drop_crowded(self, entry_ids: Sequence[int]) -> list[int]:
        """Returns the entries that the page may still take, so that no other is hydrated."""
        self._read_roots(entry_ids)
        return [id for id in entry_ids if self._root_ids.get(id) not in self.crowded_ids]

    def admit(self, entry: HydratedTweet, new_tweets: Collection[HydratedTweet]) -> bool:
        """Returns whether the page may take the entry, which adds `new_tweets` to it."""
        if entry.entry_id != entry.tweet_id or not find_reply(entry):
            return True
        root_id = self.root_of(entry)
        count = sum(self.root_of(reply) == root_id for reply in self._counted_replies)
        if count >= MAX_REPLIES and any(map(self._is_counted, new_tweets)):
            self.crowded_ids.add(root_id)
        return root_id not in self.crowded_ids

    def count(self, new_tweets: Collection[HydratedTweet]) -> None:
        self._counted_replies += filter(self._is_counted, new_tweets)
        replies = filter(None, map(find_reply, new_tweets))
        self._continued_ids.update(reply.parent_id for reply in replies if reply.continues_thread)

    def root_of(self, tweet: HydratedTweet) -> int:
        """Returns the tweet's root. Its parent stands in for a root that was not read."""
        reply = find_reply(tweet)
        return self._root_ids.get(tweet.tweet_id, reply.parent_id) if reply else tweet.tweet_id

    def _is_counted(self, tweet: HydratedTweet) -> bool:
        reply = find_reply(tweet)
        if reply is None:
            return False
        return not reply.continues_thread or reply.parent_id in self._continued_ids

    def _read_roots(self, ids: Collection[int]) -> None:
        if unknown_ids := set(ids) - self._root_ids.keys():
            with suppress(Unavailable):  # a cached feed stays readable
                self._root_ids |= tweets.find_root_ids(unknown_ids)
