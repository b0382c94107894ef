"""Compares the voters of a named poll with the present members who are expected to answer it."""

from typing import NamedTuple

from django.conf import settings
from django.db.models import QuerySet

from accounts import permissions
from accounts.models import Membership, User
from accounts.selectors.broadcasts import select_members
from accounts.selectors.people import without_blocked
from common.errors import no_such
from grpc_services.clients import participants, tweets
from grpc_services.clients.participants import Answer
from grpc_services.clients.polls import Poll
from grpc_services.domain.answers import is_open_and_named


class RollCall(NamedTuple):
    """A named poll as one of its organizers sees it."""

    tweet: tweets.Tweet
    poll: Poll
    answers: list[Answer]
    missing_ids: list[int]  # in ascending order
    may_remind: bool


def get_roll_call(viewer: User, tweet_id: int) -> RollCall:
    tweet = next(iter(tweets.get_readable([tweet_id], viewer_id=viewer.id)), None)
    if not (tweet and tweet.poll and tweet.poll.shows_voters and _has_known_readers(tweet)):
        raise no_such("list of voters")
    is_author, group_id = tweet.user_id == viewer.id, tweet.group_id
    leaders = Membership.objects.filter(group=group_id or 0, is_leader=True)
    may_notify = leaders.filter(user=viewer).exists() if group_id else viewer.is_moderator
    permissions.list_unanswered.check(
        is_in_group=bool(group_id),
        is_leader=may_notify,
        is_author=is_author,
        is_moderator=may_notify,
    )
    answers = participants.list_answers(tweet.id)
    expected_ids = set(select_members(tweet.user_id, group_id).values_list("id", flat=True))
    missing_ids = sorted(expected_ids.difference(answer.user_id for answer in answers))
    is_due = is_open_and_named(tweet.poll) and tweet.parent_id is None and bool(missing_ids)
    may_remind = settings.MEMBERS_ONLY and may_notify and is_author and is_due
    return RollCall(tweet, tweet.poll, answers, missing_ids, may_remind)


def select_named(viewer_id: int, group_id: int | None = None) -> QuerySet[User]:
    """Selects the people whose names the viewer may see, among a group's members if it is given."""
    users = User.objects.active().local()
    if group_id:
        users = users.filter(id__in=Membership.objects.filter(group=group_id).values("user_id"))
    return without_blocked(users, side="id", viewer_id=viewer_id)


def _has_known_readers(tweet: tweets.Tweet) -> bool:
    return bool(tweet.group_id) or (settings.MEMBERS_ONLY and tweet.visibility == tweets.PUBLIC)
