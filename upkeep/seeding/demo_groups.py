"""The demo's two groups. Alice leads the closed one, and is a member of the open one."""

from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from typing import NamedTuple

from accounts.models import MemberGroup, Membership, User
from common.ids import new_id
from grpc_services.clients.tweets import GROUP
from tweets.models import Tweet


class _Group(NamedTuple):
    slug: str
    name: str
    description: str
    is_closed: bool
    members: Sequence[str]  # the first one leads it
    posts: Sequence[tuple[str, str]]  # the authors and texts; the first one is pinned


_GROUPS = (
    _Group(
        "committee",
        "Committee",
        "We plan the summer party and keep the accounts.",
        is_closed=True,
        members=("alice", "erin", "judy", "oskar"),
        posts=(
            ("alice", "We meet on the first Monday of each month, at seven, in the library."),
            ("judy", "The boathouse wants 180 euros for the evening, with tables. I say yes."),
            ("oskar", "My trio would play for the price of dinner. Keep it a surprise, please."),
        ),
    ),
    _Group(
        "sunday-ride",
        "Sunday ride",
        "Forty slow kilometres and one long break. Everybody is welcome.",
        is_closed=False,
        members=("dave", "alice", "bob", "heidi", "mia"),
        posts=(
            ("dave", "We start at ten at the ferry. Bring lights and a spare tube."),
            ("heidi", "Can we take the dyke this time? The geese are back."),
        ),
    ),
)


def add_groups(
    users: Mapping[str, User], write: Callable[[str, str, timedelta], Tweet]
) -> list[Tweet]:
    """Saves the groups, and returns their unsaved posts. `write` takes an author, text and age."""
    tweets = []
    for slug, name, description, is_closed, members, posts in _GROUPS:
        group = MemberGroup.objects.create(
            id=new_id(), slug=slug, name=name, description=description, is_closed=is_closed
        )
        Membership.objects.bulk_create(
            # The bell is off, because the demo has a fixed number of unread notifications.
            Membership(
                id=new_id(),
                group=group,
                user=users[member],
                is_leader=member == members[0],
                notifies=False,
                read_up_to=0,
            )
            for member in members
        )
        for number, (author, content) in enumerate(posts):
            tweet = write(author, content, timedelta(hours=60 - 20 * number + is_closed))
            tweet.visibility, tweet.group_id = GROUP, group.id
            tweet.pinned_in_group_at = None if number else tweet.created_at
            tweets.append(tweet)
    return tweets
