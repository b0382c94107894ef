"""Decides whether a `Reject` or a `Block` is still needed when it is first in its lane.

Some servers ignore the `Reject` of an accepted follow, so a *short block* and its `Undo` come after
it. A block also ends the user's own follow there. So a user who has one waits for the server to
confirm the `Reject`, and otherwise follows again after the block.
"""

from datetime import timedelta

from django.db.models import Q
from django.utils import timezone

from common.database.transactions import atomic
from federation.models import Actor, Delivery, Kind, SentBlock, Wait
from federation.services.delivery import following, waiting

# A server that obeys the `Reject` has this long to confirm it with an `Undo` of its `Follow`.
CONFIRMATION_WAIT = timedelta(seconds=30)
# The `version` of a short block's delivery says how far it has come.
_NEW, _HAS_WAITED, _IS_BEGUN = range(3)


def prepare(delivery: Delivery) -> bool:
    """Returns whether to send the delivery now. Otherwise it is deleted or set aside."""
    actor = Actor.objects.filter(uri=delivery.actor_uri).first()
    if actor and delivery.is_short_block:
        return _prepare_short_block(delivery, actor)
    if actor and _has_new_follow(actor, delivery.sender_id):
        Delivery.objects.filter(id=delivery.id).delete()
        return False
    return True


def _has_new_follow(actor: Actor, user_id: int) -> bool:
    """Returns whether the actor has followed again. A late ending would end that follow there."""
    return actor.follows.filter(user_id=user_id).exists() and not _is_blocked(actor, user_id)


def _is_blocked(actor: Actor, user_id: int) -> bool:
    return SentBlock.objects.filter(user_id=user_id, actor=actor, is_withheld=False).exists()


def _prepare_short_block(block: Delivery, actor: Actor) -> bool:
    user_id, stored_block = block.sender_id, Delivery.objects.filter(id=block.id)
    pair = Q(subject_id=block.subject_id, kind__in=(Kind.BLOCK, Kind.UNDO_BLOCK))
    is_confirmed = actor.activities.filter(uri=block.follow_uri, undone_at__isnull=False).exists()
    if is_confirmed or _is_blocked(actor, user_id) or _has_new_follow(actor, user_id):
        # An earlier attempt may have arrived without a response, so then the `Undo` stays.
        (stored_block if block.version == _IS_BEGUN else Delivery.objects.filter(pair)).delete()
        return False
    if block.version == _IS_BEGUN:
        return True
    with atomic("federation"):
        follow = actor.followers.select_for_update().filter(user_id=user_id).first()
        if follow and block.version == _NEW:
            waiting.set_aside(block, pair, Wait.CONFIRMATION, timezone.now() + CONFIRMATION_WAIT)
            stored_block.update(version=_HAS_WAITED)
            return False
        if follow:
            following.renew(actor, follow)
        stored_block.update(version=_IS_BEGUN)
    return True
