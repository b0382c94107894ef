"""The mails of *Notify everybody*, *Notify the group* and *Remind them*."""

from collections.abc import Callable, Iterable, Iterator
from datetime import UTC, datetime
from functools import partial

from django.utils import dateformat
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from accounts.mail import texts
from accounts.mail.delivery import Outcome
from accounts.models import MemberGroup, QueuedMail, User
from accounts.selectors.broadcasts import select_mailed
from common.text.cutting import cut
from common.text.invisible import to_line
from common.tokens.unsubscribe_links import BROADCASTS, make_unsubscribe_url
from common.tokens.vote_links import make_vote_url
from grpc_services.clients import tweets
from grpc_services.domain import named_polls

KINDS = FIRST, REMINDER = "broadcast", "reminder"
_SUBJECT_LENGTH = 60  # of the post's words


def prepare(mail: QueuedMail) -> Callable[[], Outcome] | None:
    """Returns a function that sends the mail, or None if the mail is no longer wanted.

    It reads the tweet, its author, the recipient and their membership as they are now, because a
    mail can wait for days.
    """
    tweet = next(iter(tweets.get_readable([mail.tweet_id or 0], viewer_id=mail.user_id)), None)
    author = tweet and User.objects.active().filter(id=tweet.user_id).first()
    if not (tweet and author):
        return None
    is_reminder = mail.kind == REMINDER
    if is_reminder and (tweet.choices or not named_polls.is_open_and_named(tweet.poll)):
        return None
    user = select_mailed(author.id, tweet.group_id).filter(id=mail.user_id or 0).first()
    if user is None:
        return None
    return partial(_send, tweet, author=author, user=user, is_reminder=is_reminder)


def format_text(tweet: tweets.Tweet) -> str:
    """Returns all that a mail quotes of the post."""
    if named_polls.is_behind_warning(tweet):
        return format_warning(tweet.content_warning)
    has_choice = tweet.poll and not named_polls.is_confirmation(tweet.poll)
    options = _format_list(_("Options:"), tweet.poll.options) if tweet.poll and has_choice else ""
    parts = (tweet.content, options, _format_list(_("Files:"), _list_names(tweet)))
    return "\n\n".join(filter(None, parts)) or _("The post has no text.")


def format_warning(content_warning: str) -> str:
    """Takes an empty text for a post that is only marked as sensitive."""
    if not content_warning:
        return _("Content warning: Sensitive")
    return _("Content warning: %(warning)s") % {"warning": content_warning}


def _send(tweet: tweets.Tweet, *, author: User, user: User, is_reminder: bool) -> Outcome:
    group = MemberGroup.objects.get(id=tweet.group_id) if tweet.group_id else None
    with texts.in_language_of(user.id):
        subject = _("%(place)s: %(words)s") % {
            "place": group.name if group else texts.get_site_name(),
            "words": cut(to_line(_find_first_words(tweet)), _SUBJECT_LENGTH),
        }
        return texts.send(
            "group_broadcast" if group else "broadcast",
            email=user.email,
            username=user.username,
            subject=_("Reminder: %(subject)s") % {"subject": subject} if is_reminder else subject,
            text="\n\n".join(_list_paragraphs(tweet, author=author, user=user)),
            tweet_id=str(tweet.id),
            unsubscribe_url=make_unsubscribe_url(user.id, BROADCASTS),
        )


def _list_paragraphs(tweet: tweets.Tweet, *, author: User, user: User) -> Iterator[str]:
    """The first paragraph says who wants what by when."""
    name, poll = to_line(author.display_name) or f"@{author.username}", tweet.poll
    if poll and poll.is_open:
        if named_polls.is_confirmation(poll):
            request = _("%(name)s asks you to confirm this post by %(time)s.")
        else:
            request = _("%(name)s asks for your answer by %(time)s.")
        yield request % {"name": name, "time": _format_time(poll.expires_at)}
    values = {"name": name, "author": author.username, "time": _format_time(tweet.created_at)}
    if name == f"@{author.username}":
        yield _("@%(author)s wrote on %(time)s:") % values
    else:
        yield _("%(name)s (@%(author)s) wrote on %(time)s:") % values
    yield format_text(tweet)
    if named_polls.takes_votes_by_mail(tweet):
        url = make_vote_url(
            user_id=user.id,
            tweet_id=tweet.id,
            epoch=user.session_epoch,
            email=user.email,
            question=named_polls.digest_question(tweet),
        )
        yield _("Answer without logging in:\n%(url)s") % {"url": url}
        yield _("Do not forward this e-mail, because its link answers in your name.")
    elif poll and not poll.is_open:
        yield _("The poll has ended.")
    elif named_polls.is_confirmation(poll):
        yield _("To confirm, open the post and log in.")
    elif poll:
        yield _("To answer, open the post and log in.")


def _find_first_words(tweet: tweets.Tweet) -> str:
    if named_polls.is_behind_warning(tweet):
        return format_warning(tweet.content_warning)
    return tweet.content or ", ".join(_list_names(tweet)) or _("The post has no text.")


def _list_names(tweet: tweets.Tweet) -> list[str]:
    return [] if tweet.sensitive else [item.name for item in tweet.media if item.name]


def _format_list(title: str, items: Iterable[str]) -> str:
    lines = "".join(f"\n- {item}" for item in items)
    return lines and title + lines


def _format_time(time: datetime) -> str:
    """Names the day, because the mail may arrive when "tonight" means another night."""
    return dateformat.format(
        time.astimezone(UTC), pgettext("date format", "l, j F Y, \\a\\t H:i e")
    )
