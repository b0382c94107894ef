"""Follows, and requests to follow locked accounts.

One transaction writes the rows, the counters and the events.
"""

from collections.abc import Sequence

from django.conf import settings
from django.db.models import F
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.models import Follow, FollowRequest, User
from accounts.services.relations.pairs import locked_pair
from common.database.transactions import atomic, with_new_id
from common.errors import Invalid, NotFound
from common.ids import created_at, new_ids
from grpc_services.permissions import reach_other_servers
from hydration.invalidate import Change, drop_after_commit
from messaging import outbox
from messaging.events import (
    FollowAccepted,
    FollowChanged,
    FollowRefused,
    FollowRequested,
    UserFollowed,
    UserUnfollowed,
)


def follow(*, follower_id: int, following_id: int) -> Follow | None:
    """Follows the user, or asks a locked or remote account and returns None. Idempotent.

    Raises `Invalid` if the follow would exceed `settings.MAX_FOLLOWING`.
    """
    permissions.follow_another.check(follower_id=follower_id, following_id=following_id)
    return with_new_id(
        lambda id: _follow(id, follower_id, following_id), model=(Follow, FollowRequest)
    )


def _follow(id: int, follower_id: int, following_id: int) -> Follow | None:
    with locked_pair(follower_id, following_id) as pair:
        permissions.follow.check(blocking=pair.relation.blocking)
        permissions.follow_across_servers.check(
            is_remote=pair.user.is_remote,
            target_federates=pair.target.is_sharing,
        )
        if pair.target.is_remote:
            reach_other_servers.check(federates=pair.user.is_sharing)
        # Only a remote person's own server accepts a request, whatever their profile says.
        needs_approval = pair.target.locked or pair.target.is_remote
        if pair.relation.following:
            return Follow.objects.get(follower_id=follower_id, following_id=following_id)
        permissions.follow_anew.check(pair.target)
        if pair.target.moved_to_id:
            successor = selectors.find_user(pair.target.moved_to_id)
            permissions.follow_unmoved.check(new_name=successor.username if successor else "")
        if pair.relation.requested:
            if needs_approval:
                return None
            return accept(id, [follower_id], following_id)[0]  # unlocked since the request

        # Pending requests count towards the limit, so that accepting one can never exceed it.
        num_requests = FollowRequest.objects.filter(user_id=follower_id).count()
        permissions.follow_one_more.check(
            num_following=pair.user.num_following + num_requests, limit=settings.MAX_FOLLOWING
        )
        if not needs_approval:
            return create_follows(id, [Follow(follower_id=follower_id)], following_id)[0]
        FollowRequest(id=id, user_id=follower_id, target_id=following_id).save(force_insert=True)
        outbox.publish(
            FollowRequested(follower_id=follower_id, following_id=following_id, at=timezone.now()),
            service="accounts",
        )
        return None


def accept(id: int, follower_ids: Sequence[int], following_id: int) -> list[Follow]:
    """Replaces pending follow requests with follows. `id` becomes the id of the first follow.

    The caller's transaction must hold the locks of all these users. `FollowAccepted` is published
    before `UserFollowed`, so that users are not notified of a follower whom they have just
    accepted.
    """
    requests = FollowRequest.objects.filter(target_id=following_id, user_id__in=follower_ids)
    follows = [
        Follow(
            follower_id=request.user_id,
            notifies=request.notifies,
            shows_reposts=request.shows_reposts,
        )
        for request in sorted(requests, key=lambda request: request.id)
    ]
    requests.delete()
    now = timezone.now()
    events = [
        FollowAccepted(follower_id=follower_id, following_id=following_id, at=now)
        for follower_id in follower_ids
    ]
    outbox.publish(*events, service="accounts")
    return create_follows(id, follows, following_id)


def create_follows(first_id: int, follows: list[Follow], following_id: int) -> list[Follow]:
    """Completes and saves follows that have only their follower and their choices."""
    for follow, id in zip(follows, [first_id, *new_ids(len(follows) - 1)], strict=True):
        follow.id, follow.following_id, follow.created_at = id, following_id, created_at(id)
    Follow.objects.bulk_create(follows)
    update_counters([follow.follower_id for follow in follows], following_id, 1)
    outbox.publish(*map(user_followed, follows), service="accounts")
    return follows


def user_followed(follow: Follow) -> UserFollowed:
    """Builds a follow's event. The demo data and `manage.py audit --repair` publish it, too."""
    return UserFollowed(
        follower_id=follow.follower_id, following_id=follow.following_id, at=follow.created_at
    )


def change_follow(
    *, user_id: int, target_id: int, notifies: bool | None = None, shows_reposts: bool | None = None
) -> None:
    """Sets the choices of a follow or a request. None leaves a choice as it is."""
    choices = {"notifies": notifies, "shows_reposts": shows_reposts}
    changes = {name: value for name, value in choices.items() if value is not None}
    if not changes:
        return

    with locked_pair(user_id, target_id) as pair:
        if pair.relation.following:
            Follow.objects.filter(follower_id=user_id, following_id=target_id).update(**changes)
        elif pair.relation.requested:
            FollowRequest.objects.filter(user_id=user_id, target_id=target_id).update(**changes)
        else:
            raise Invalid.of_field(
                next(iter(changes)), _("can be set only for a user whom you follow")
            )
        event = FollowChanged(follower_id=user_id, following_id=target_id, at=timezone.now())
        outbox.publish(event, service="accounts")


def unfollow(*, follower_id: int, following_id: int) -> None:
    """Ends a follow or a request. Raises `NotFound` if there is neither, or no such user."""
    with atomic("accounts"):
        users = User.objects.lock(follower_id, following_id)
        permissions.use_account.check(users.get(follower_id))
        if not end_follow(follower_id, following_id) and not end_request(follower_id, following_id):
            raise NotFound(_("you do not follow %(id)s") % {"id": following_id})
        drop_after_commit("accounts", Change(relations=[(follower_id, following_id)]))


def remove_follower(*, user_id: int, target_id: int) -> None:
    """Makes the target stop following the user. Idempotent."""
    with locked_pair(user_id, target_id, is_protective=True, revokes_access=True):
        end_follow(target_id, user_id)


def end_follow(follower_id: int, following_id: int) -> bool:
    """Deletes the follow and returns whether it existed. The caller must lock both users."""
    rows = Follow.objects.filter(follower_id=follower_id, following_id=following_id)
    if not rows.delete()[0]:
        return False
    update_counters([follower_id], following_id, -1)
    outbox.publish(
        UserUnfollowed(follower_id=follower_id, following_id=following_id, at=timezone.now()),
        service="accounts",
    )
    return True


def end_request(follower_id: int, following_id: int) -> bool:
    """Deletes the request and returns whether it existed. The caller must lock both users."""
    if not FollowRequest.objects.filter(user_id=follower_id, target_id=following_id).delete()[0]:
        return False
    outbox.publish(
        FollowRefused(follower_id=follower_id, following_id=following_id, at=timezone.now()),
        service="accounts",
    )
    return True


def update_counters(follower_ids: Sequence[int], following_id: int, change: int) -> None:
    User.objects.filter(id__in=follower_ids).update(
        num_following=F("num_following") + change, follows_version=F("follows_version") + 1
    )
    User.objects.filter(id=following_id).update(
        num_followers=F("num_followers") + change * len(follower_ids)
    )
