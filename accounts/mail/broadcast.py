"""The mail of *Notify everybody*. It is the only one with the text of a tweet."""

from collections.abc import Callable
from functools import partial

from accounts.mail import texts
from accounts.mail.delivery import Outcome
from accounts.models import QueuedMail, User
from accounts.selectors.broadcasts import select_mailed
from common.tokens.unsubscribe_links import BROADCASTS, make_unsubscribe_url
from grpc_services.clients import tweets

KIND = "broadcast"


def format_text(tweet: tweets.Tweet) -> str:
    if tweet.content_warning:
        return f"Content warning: {tweet.content_warning}"
    return tweet.content or "The post has no text."


def prepare(mail: QueuedMail) -> Callable[[], Outcome] | None:
    """Returns a function that sends the mail, or None if the mail is no longer wanted.

    It reads the tweet, its author and the recipient as they are now.
    """
    tweet = next(iter(tweets.get_tweets([mail.tweet_id or 0])), None)
    author = tweet and User.objects.active().filter(id=tweet.user_id).first()
    user = author and select_mailed(author.id).filter(id=mail.user_id or 0).first()
    if not (tweet and author and user):
        return None
    return partial(
        texts.send,
        KIND,
        email=user.email,
        username=user.username,
        author=author.username,
        text=format_text(tweet),
        tweet_id=str(tweet.id),
        unsubscribe_url=make_unsubscribe_url(user.id, BROADCASTS),
    )
