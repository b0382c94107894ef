"""Compares the voters of a named poll with the present members who are expected to answer it."""

from typing import Literal, NamedTuple

from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone

from accounts import permissions
from accounts.models import Broadcast, Membership, User
from accounts.selectors.broadcasts import REMINDER_GAP, narrow_to_group, select_members
from accounts.selectors.people import without_blocked
from common.errors import no_such
from common.limits.counts import MAX_REMINDERS
from grpc_services.clients import participants, tweets
from grpc_services.clients.participants import CastVote
from grpc_services.clients.polls import Poll


class RollCall(NamedTuple):
    """A named poll as one of its organizers sees it."""

    tweet: tweets.Tweet
    poll: Poll
    votes: list[CastVote]
    missing_ids: list[int]  # in ascending order
    member_ids: set[int]  # those who are expected to answer
    may_notify: bool  # the viewer has the right to mail this post


def get_roll_call(viewer: User, tweet_id: int) -> RollCall:
    tweet = next(iter(tweets.get_readable([tweet_id], viewer_id=viewer.id)), None)
    if not (tweet and tweet.poll and tweet.poll.shows_voters and _has_known_readers(tweet)):
        raise no_such("list of voters")
    is_author, group_id = tweet.user_id == viewer.id, tweet.group_id
    is_leader = Membership.objects.filter(group=group_id or 0, user=viewer, is_leader=True).exists()
    is_moderator = viewer.is_moderator
    permissions.list_unanswered.check(
        is_in_group=bool(group_id),
        is_leader=is_leader,
        is_author=is_author,
        is_moderator=is_moderator,
    )
    votes = participants.list_votes(tweet.id)
    member_ids = set(select_members(tweet.user_id, group_id).values_list("id", flat=True))
    missing_ids = sorted(member_ids.difference(vote.user_id for vote in votes))
    may_notify = settings.MEMBERS_ONLY and is_author and (is_leader if group_id else is_moderator)
    return RollCall(tweet, tweet.poll, votes, missing_ids, member_ids, may_notify)


def find_next_step(call: RollCall) -> Literal["notify", "wait", "remind"] | None:
    """Returns what the viewer can do about the missing answers."""
    if not (call.may_notify and call.missing_ids and call.poll.is_open) or call.tweet.parent_id:
        return None
    times = Broadcast.objects.filter(tweet_id=call.tweet.id).values_list("created_at", flat=True)
    if not times:
        return "notify"
    if len(times) > MAX_REMINDERS:
        return None
    return "wait" if max(times) > timezone.now() - REMINDER_GAP else "remind"


def select_named(viewer_id: int, group_id: int | None = None) -> QuerySet[User]:
    """Selects the people whose names the viewer may see, among a group's members if it is given."""
    users = narrow_to_group(User.objects.active().local(), group_id)
    return without_blocked(users, side="id", viewer_id=viewer_id)


def _has_known_readers(tweet: tweets.Tweet) -> bool:
    return bool(tweet.group_id) or (settings.MEMBERS_ONLY and tweet.visibility == tweets.PUBLIC)
