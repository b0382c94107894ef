"""Follows and unfollows hashtags. Public tweets with a followed hashtag appear in the feed."""

from django.utils import timezone

from accounts import permissions
from accounts.models import TagFollow, User
from common.database.transactions import atomic, with_new_id
from grpc_services.clients.accounts import MAX_TAGS
from messaging import outbox
from messaging.events import TagFollowed


def follow_tag(*, user_id: int, tag: str, name: str = "") -> None:
    """Follows a hashtag. Idempotent.

    `tag` is the name with case and accents folded. Raises `Invalid` if the user already follows
    `MAX_TAGS` hashtags.
    """

    def write(id: int) -> None:
        with atomic("accounts"):
            permissions.use_account.check(User.objects.lock(user_id).get(user_id))
            follows = TagFollow.objects.filter(user_id=user_id)
            if follows.filter(tag=tag).exists():
                return
            permissions.follow_one_more_tag.check(num_followed=follows.count(), limit=MAX_TAGS)
            TagFollow(id=id, user_id=user_id, tag=tag, name=name).save(force_insert=True)
            _publish(user_id, tag)

    with_new_id(write, model=TagFollow)


def unfollow_tag(*, user_id: int, tag: str) -> None:
    """Stops following a hashtag. Idempotent."""
    with atomic("accounts"):
        permissions.use_account.check(User.objects.lock(user_id).get(user_id))
        if TagFollow.objects.filter(user_id=user_id, tag=tag).delete()[0]:
            _publish(user_id, tag)


def _publish(user_id: int, tag: str) -> None:
    outbox.publish(TagFollowed(user_id=user_id, tag=tag, at=timezone.now()), service="accounts")
