"""Removes a remote person whom moderators have suspended as a follower of every member.

Their server would otherwise go on showing them the posts for followers that it gets for others.
"""

from accounts.models import Follow, FollowRequest, SuspendedFollower, User
from accounts.services.relations.follows import end_follow, end_request
from common.database.transactions import atomic
from hydration.invalidate import Change, drop_after_commit
from messaging import periodic

# One transaction ends this many follows and as many requests. Other events wait behind theirs.
BATCH_SIZE = 50


@periodic.when(lambda now: SuspendedFollower.objects.order_by("user_id"))
def remove_suspended_followers() -> None:
    """Ends one batch, even if the suspension has been lifted since. The relay calls it."""
    if (person := SuspendedFollower.objects.first()) is None:
        return
    user_id = person.user_id
    follows = Follow.objects.filter(follower_id=user_id).values_list("following_id", flat=True)
    requests = FollowRequest.objects.filter(user_id=user_id).values_list("target_id", flat=True)
    member_ids = {*follows[:BATCH_SIZE], *requests[:BATCH_SIZE]}
    with atomic("accounts"):
        User.objects.lock(user_id, *member_ids)
        for id in member_ids:
            if not end_follow(user_id, id):
                end_request(user_id, id)
        drop_after_commit("accounts", Change(relations=[(user_id, id) for id in member_ids]))
        if not (follows.exists() or requests.exists()):
            person.delete()
