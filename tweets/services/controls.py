"""Lets authors change who may reply and quote, and take their tweet out of a quote."""

from django.utils import timezone

from common.database.transactions import atomic
from common.errors import no_such
from grpc_services.clients.tweets import GROUP, MENTIONED
from grpc_services.clients.tweets import Tweet as TweetRecord
from hydration.invalidate import Change, drop_after_commit
from messaging.events import PolicyChanged, QuoteDetached
from messaging.outbox import publish
from tweets import permissions, selectors
from tweets.models import Tweet
from tweets.rules.policies import misplaced_reply_policy
from tweets.services.counters import decrement_counter


def change_policies(*, tweet_id: int, user_id: int, **policies: str) -> TweetRecord:
    """Sets the given policies. Existing replies and quotes stay."""
    tweet = get_controlled_tweet(tweet_id, user_id=user_id)
    if tweet.parent_id and "reply_policy" in policies:
        raise misplaced_reply_policy()
    if tweet.visibility in (MENTIONED, GROUP):
        return tweet

    with atomic("tweets"):
        if not Tweet.objects.filter(id=tweet.id).update(**policies):
            raise no_such("tweet")
        drop_after_commit("tweets", Change(entries=[tweet.id]))
        publish(PolicyChanged(tweet_id=tweet.id, at=timezone.now()), service="tweets")
    return selectors.get_tweet(tweet.id, viewer_id=user_id)


def get_controlled_tweet(tweet_id: int, *, user_id: int) -> TweetRecord:
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    permissions.control_tweet.check(user_id=user_id, author_id=tweet.user_id)
    return tweet


def detach_quote(
    *, quote_id: int, user_id: int, tweet_id: int | None = None, by_quoter: bool = False
) -> None:
    """Takes the user's tweet out of the quote for good. The user need not see the quote.

    Raises `NotFound` unless it quotes a tweet of the user, which must be `tweet_id` if that is set.
    """
    quotes = Tweet.objects.filter(id=quote_id, quote_user_id=user_id)
    quote = quotes.first()
    if quote is None or quote.quote_of is None or tweet_id not in (None, quote.quote_of):
        raise no_such("quote")

    with atomic("tweets"):
        Tweet.objects.lock([quote_id, quote.quote_of])
        if not quotes.update(quote_of=None, quote_user_id=None, quote_detached=True):
            raise no_such("quote")
        decrement_counter([quote.quote_of], "num_quotes")
        drop_after_commit("tweets", Change(entries=[quote_id]))
        event = QuoteDetached(
            id=quote_id,
            user_id=quote.user_id,
            quote_of=quote.quote_of,
            quote_user_id=user_id,
            at=timezone.now(),
            by_quoter=by_quoter,
        )
        publish(event, service="tweets")
