"""The mail of *Notify everybody* and *Notify the group*. No other has the text of a tweet."""

from collections.abc import Callable
from datetime import UTC
from functools import partial

from django.utils import dateformat
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from accounts.mail import texts
from accounts.mail.delivery import Outcome
from accounts.models import MemberGroup, QueuedMail, User
from accounts.selectors.broadcasts import select_mailed
from common.tokens.unsubscribe_links import BROADCASTS, make_unsubscribe_url
from grpc_services.clients import tweets

KIND = "broadcast"


def format_text(tweet: tweets.Tweet) -> str:
    if tweet.content_warning:
        return _("Content warning: %(warning)s") % {"warning": tweet.content_warning}
    return tweet.content or _("The post has no text.")


def prepare(mail: QueuedMail) -> Callable[[], Outcome] | None:
    """Returns a function that sends the mail, or None if the mail is no longer wanted.

    It reads the tweet, its author, the recipient and their membership as they are now, because a
    mail can wait for days.
    """
    tweet = next(iter(tweets.get_tweets([mail.tweet_id or 0])), None)
    author = tweet and User.objects.active().filter(id=tweet.user_id).first()
    if not (tweet and author):
        return None
    user = select_mailed(author.id, tweet.group_id).filter(id=mail.user_id or 0).first()
    if user is None:
        return None
    group = MemberGroup.objects.get(id=tweet.group_id) if tweet.group_id else None
    return partial(_send, tweet, author=author, user=user, group_name=group.name if group else "")


def _send(tweet: tweets.Tweet, *, author: User, user: User, group_name: str) -> Outcome:
    with texts.in_language_of(user.id):
        # The mail may arrive days later, when "tonight" means another night.
        time_format = pgettext("date format", "l, j F Y, \\a\\t H:i e")
        return texts.send(
            "group_broadcast" if group_name else KIND,
            group=group_name,
            email=user.email,
            username=user.username,
            author=author.username,
            time=dateformat.format(tweet.created_at.astimezone(UTC), time_format),
            text=format_text(tweet),
            tweet_id=str(tweet.id),
            unsubscribe_url=make_unsubscribe_url(user.id, BROADCASTS),
        )
