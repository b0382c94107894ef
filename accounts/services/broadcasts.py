"""Notifies all members of a members-only site, or of one of its groups, of a tweet, in slices.

A reminder does the same for those who have not answered the tweet's poll.
"""

from collections.abc import Sequence
from datetime import timedelta

from django.db.models import Exists, Max, OuterRef, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions
from accounts.mail.broadcast import FIRST, KINDS, REMINDER
from accounts.mail.pacing import get_gap
from accounts.models import Broadcast, Preferences, QueuedMail, User
from accounts.selectors.broadcasts import REMINDER_GAP, select_mailed, select_notified
from accounts.selectors.groups import get_access
from accounts.services.moderation_log import publish_log_entry
from common.database.transactions import atomic, lock
from common.errors import Conflict, Invalid, no_such
from common.limits.counts import MAX_BROADCASTS_PER_DAY, MAX_REMINDERS
from common.site.members_only import require_members_only
from grpc_services.clients import participants, tweets
from grpc_services.domain.group_writers import check_may_write
from grpc_services.domain.named_polls import is_open_and_named
from messaging import outbox, periodic
from messaging.events import BroadcastSliced

SLICE_SIZE = 500


def get_tweet_to_broadcast(user: User, tweet_id: int, *, is_reminder: bool) -> tweets.Tweet:
    """Returns the tweet, or raises the reason why the user cannot notify everybody of it."""
    require_members_only()
    tweet = next(iter(tweets.get_tweets([tweet_id])), None)
    permissions.notify_everybody.check(
        is_moderator=user.is_moderator, is_author=tweet is None or tweet.user_id == user.id
    )
    if tweet is None:
        raise no_such("post")
    if tweet.visibility != tweets.PUBLIC:
        raise Invalid(_("this post is not for all members"))
    if tweet.parent_id is not None:
        raise Invalid(_("this post is a reply"))
    if tweet.imported:
        raise Invalid(_("this post was imported"))
    _require_room(tweet, is_reminder=is_reminder)
    if is_reminder:
        _require_somebody_missing(tweet)
    return tweet


def get_group_post_to_broadcast(user_id: int, tweet_id: int, *, is_reminder: bool) -> tweets.Tweet:
    """Returns the tweet, or raises the reason why the user cannot notify its group of it."""
    require_members_only()
    tweet = next(iter(tweets.get_readable([tweet_id], viewer_id=user_id)), None)
    if tweet is None or tweet.group_id is None:
        raise no_such("post")
    permissions.notify_group.check(
        is_leader=get_access(tweet.group_id, user_id=user_id).is_leader,
        is_author=tweet.user_id == user_id,
    )
    check_may_write(tweet.group_id, user_id=user_id)
    if tweet.parent_id is not None:
        raise Invalid(_("this post is a reply"))
    _require_room(tweet, is_reminder=is_reminder)
    if is_reminder:
        _require_somebody_missing(tweet)
    return tweet


def count_reach(tweet: tweets.Tweet, *, is_reminder: bool) -> dict[str, int]:
    """Counts the members who would get a notification, and those who would also get a mail."""
    voter_ids = _find_voter_ids(tweet.id) if is_reminder else set()
    return {
        name: len(
            set(select(tweet.user_id, tweet.group_id).values_list("id", flat=True)) - voter_ids
        )
        for name, select in (("num_notified", select_notified), ("num_mailed", select_mailed))
    }


def _require_somebody_missing(tweet: tweets.Tweet) -> None:
    ids = select_notified(tweet.user_id, tweet.group_id).values_list("id", flat=True)
    if set(ids) <= _find_voter_ids(tweet.id):
        raise Conflict(_("everybody whom a reminder would reach has answered"))


def start_broadcast(user: User, tweet_id: int, *, is_reminder: bool = False) -> None:
    tweet = get_tweet_to_broadcast(user, tweet_id, is_reminder=is_reminder)
    with atomic("accounts"):
        _create(tweet, is_reminder=is_reminder)
        kind = "remind" if is_reminder else "notify_everybody"
        publish_log_entry(kind, user_id=None, moderator=user.username, tweet_id=tweet.id)


def start_group_broadcast(user_id: int, tweet_id: int, *, is_reminder: bool = False) -> None:
    tweet = get_group_post_to_broadcast(user_id, tweet_id, is_reminder=is_reminder)
    with atomic("accounts"):
        _create(tweet, is_reminder=is_reminder)


def _create(tweet: tweets.Tweet, *, is_reminder: bool) -> None:
    lock("accounts", "broadcasts")
    _require_room(tweet, is_reminder=is_reminder)
    Broadcast.objects.create(
        tweet_id=tweet.id, user_id=tweet.user_id, group_id=tweet.group_id, is_reminder=is_reminder
    )


def _require_room(tweet: tweets.Tweet, *, is_reminder: bool) -> None:
    earlier = Broadcast.objects.filter(tweet_id=tweet.id)
    recent = Broadcast.objects.filter(created_at__gt=timezone.now() - timedelta(days=1))
    if not is_reminder:
        if earlier.exists():
            raise Conflict(_("everybody has already been notified of this post"))
    elif not is_open_and_named(tweet.poll):
        raise Conflict(_("this post has no open poll that shows who voted"))
    elif not earlier.exists():
        raise Conflict(_("nobody has been notified of this post yet"))
    elif earlier.filter(is_reminder=True).count() >= MAX_REMINDERS:
        raise Conflict(_("a poll gets %(limit)s reminders at most") % {"limit": MAX_REMINDERS})
    elif earlier.filter(created_at__gt=timezone.now() - REMINDER_GAP).exists():
        raise Conflict(_("the last notification of this post was less than 24 hours ago"))
    if recent.filter(group_id=tweet.group_id).count() >= MAX_BROADCASTS_PER_DAY:
        if tweet.group_id:
            problem = _("a group is notified of %(limit)s posts in 24 hours at most")
        else:
            problem = _("the site notifies everybody of %(limit)s posts in 24 hours at most")
        raise Conflict(problem % {"limit": MAX_BROADCASTS_PER_DAY})


def _select_unfinished() -> QuerySet[Broadcast]:
    return Broadcast.objects.filter(cursor__isnull=False).order_by("id")


@periodic.when(lambda now: _select_unfinished())
def send_broadcasts() -> None:
    """Handles one slice of members. Its mails, its event and the cursor commit together."""
    broadcast = _select_unfinished().first()
    if broadcast is None:
        return
    voter_ids = _find_voter_ids(broadcast.tweet_id) if broadcast.is_reminder else set()
    with atomic("accounts"):
        lock("accounts", "broadcasts")
        unchanged_row = Broadcast.objects.filter(id=broadcast.id, cursor=broadcast.cursor)
        if not unchanged_row.exists():  # another relay has handled this slice
            return
        members = select_notified(broadcast.user_id, broadcast.group_id)
        members = members.filter(id__gt=broadcast.cursor or 0)
        ids = list(members.order_by("id").values_list("id", flat=True)[:SLICE_SIZE])
        if notified_ids := tuple(id for id in ids if id not in voter_ids):
            _queue_mails(broadcast, notified_ids)
            event = BroadcastSliced(
                tweet_id=broadcast.tweet_id,
                author_id=broadcast.user_id,
                user_ids=notified_ids,
                is_reminder=broadcast.is_reminder,
                at=timezone.now(),
            )
            outbox.publish(event, service="accounts")
        unchanged_row.update(cursor=ids[-1] if len(ids) == SLICE_SIZE else None)


def _find_voter_ids(tweet_id: int) -> set[int]:
    return {vote.user_id for vote in participants.list_votes(tweet_id)}


def _queue_mails(broadcast: Broadcast, user_ids: Sequence[int]) -> None:
    """Schedules the mails behind those of earlier posts.

    `try_at` ignores the other posts, so that these mails move up if one of them is deleted.
    Somebody whose earlier mail of this post still waits gets no second one.
    """
    now, gap = timezone.now(), get_gap()
    all_mails = QueuedMail.objects.filter(kind__in=KINDS)
    last_due_at = max(all_mails.aggregate(last=Max("created_at", default=now))["last"], now)
    earlier_mails = QueuedMail.objects.filter(tweet_id=broadcast.tweet_id)
    start = max(earlier_mails.aggregate(last=Max("try_at", default=now))["last"], now)
    recipients = select_mailed(broadcast.user_id).filter(id__in=user_ids).order_by("id")
    recipients = recipients.filter(~Exists(earlier_mails.filter(user_id=OuterRef("id"))))
    QueuedMail.objects.bulk_create(
        QueuedMail(
            kind=REMINDER if broadcast.is_reminder else FIRST,
            email=user.email,
            username=user.username,
            user_id=user.id,
            tweet_id=broadcast.tweet_id,
            created_at=last_due_at + number * gap,
            try_at=start + number * gap,
        )
        for number, user in enumerate(recipients.only("email", "username"), start=1)
    )


def stop_mail(preference: str, *, user_id: int) -> None:
    """Also works for somebody who cannot log in at present."""
    with atomic("accounts"):
        if User.objects.lock(user_id):
            Preferences.objects.update_or_create(user_id=user_id, defaults={preference: False})
