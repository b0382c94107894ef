"""Accepts and refuses requests to follow locked accounts."""

from functools import partial

from django.utils.translation import gettext as _

from accounts.models import Follow, FollowRequest, User
from accounts.services.relations.follows import accept, end_request
from accounts.services.relations.pairs import locked_pair
from common.database.transactions import atomic, with_new_id
from common.errors import NotFound
from hydration.invalidate import Change, drop_after_commit
from messaging import periodic

# One transaction accepts this many requests, and so locks this many users.
BATCH_SIZE = 200
# The number of batches per call of `accept_open_requests`. It is small because all other events
# have to wait behind the events of the new follows.
_MAX_BATCHES = 2


def accept_request(*, user_id: int, target_id: int) -> None:
    """Accepts the target's request to follow the user. Idempotent."""

    def write(id: int) -> None:
        with locked_pair(user_id, target_id) as pair:
            if pair.relation.requested_by:
                accept(id, [target_id], user_id)
            elif not pair.relation.followed_by:
                raise NotFound(_("this user does not ask to follow you"))

    with_new_id(write, model=Follow)


def refuse_request(*, user_id: int, target_id: int) -> None:
    """Refuses the target's request. The target may ask again. Idempotent."""
    with locked_pair(user_id, target_id, is_protective=True):
        end_request(target_id, user_id)


@periodic.when(lambda now: User.objects.filter(unlocking=True).order_by("id"))
def accept_open_requests() -> None:
    """Accepts the requests to accounts that were unlocked, in batches. The relay calls it."""
    for _batch in range(_MAX_BATCHES):
        user_id = User.objects.filter(unlocking=True).values_list("id", flat=True).first()
        if user_id is None:
            return
        with_new_id(partial(_accept_batch, user_id), model=Follow)


def _accept_batch(user_id: int, id: int) -> None:
    requests = FollowRequest.objects.filter(target_id=user_id)
    with atomic("accounts"):
        requester_ids = list(requests.order_by("id").values_list("user_id", flat=True)[:BATCH_SIZE])
        users = User.objects.lock(user_id, *requester_ids)
        user = users.pop(user_id, None)
        if user is None or not user.unlocking:
            return  # the account was deleted, or its owner has locked it again
        # Some requests may have been withdrawn before this transaction got the locks.
        rows = requests.filter(user_id__in=users).values_list("user_id", flat=True)
        if follower_ids := list(rows):
            accept(id, follower_ids, user_id)
            relations = [(follower_id, user_id) for follower_id in follower_ids]
            drop_after_commit("accounts", Change(relations=relations))
        # The remaining requests of this batch are from deleted accounts.
        requests.filter(user_id__in=set(requester_ids) - users.keys()).delete()
        if not requests.exists():
            User.objects.filter(id=user_id).update(unlocking=False)
