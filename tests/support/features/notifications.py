"""Stores notifications without checking whether their recipient may see the tweet."""

from common.ids import new_id
from notifications.models import Group, Notification, Request, State
from tests.support.factories import UserFactory
from tweets.models import Tweet


def add_mention(user_id: int, tweet: Tweet) -> None:
    """Stores a mention notification, with the same id as the tweet."""
    ids = {"user_id": user_id, "kind": "mention"}
    group = Group.objects.create(**ids, subject_id=tweet.id, num_shown=1, newest_id=tweet.id)
    Notification.objects.create(**ids, id=tweet.id, group=group, actor_id=tweet.user_id)


def add_request(user_id: int, tweet_id: int) -> int:
    """Stores a held mention by a new user, and returns the id of its notification request."""
    id, actor_id = new_id(), UserFactory.create().id
    group, _ = Group.objects.get_or_create(user_id=user_id, kind="mention", subject_id=tweet_id)
    Notification.objects.create(
        id=id,
        group=group,
        user_id=user_id,
        actor_id=actor_id,
        kind="mention",
        state=State.DROPPED,
        held_state=State.SHOWN,
    )
    return Request.objects.create(id=id, user_id=user_id, actor_id=actor_id).id
