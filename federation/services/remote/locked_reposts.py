"""Keeps the reposts that a person has made for followers from everybody else.

A remote repost is stored without an audience. `People.may_list_reposts` hides it while its account
is locked.
"""

from contextlib import suppress

from django.utils import timezone

from federation.errors import REFUSALS, Dropped
from federation.models import Actor
from federation.protocol.incoming import Activity
from grpc_services.clients import accounts, remote_people


def require_locked(actor: Actor, announce: Activity) -> None:
    """Asks the account, too, because it gets a new profile only after WebFinger has responded."""
    addressees = announce.post["to"] if announce.post else ()
    if actor.followers_uri not in addressees or not actor.profile["locked"]:
        raise Dropped("not_public")
    if (account := accounts.find_user(user_id=actor.id)) and not account.locked:
        raise Dropped("not_public")


def end_if_unlocked(actor: Actor) -> None:
    """Reads the stored profile, which may be newer than that of `actor`."""
    announces = actor.activities.filter(type="Announce", undone_at=None)
    for row in announces.filter(is_restricted=True, actor__profile__locked=False):
        if not announces.filter(target_id=row.target_id, is_restricted=False).exists():
            with suppress(*REFUSALS):
                remote_people.set_reaction(
                    "repost", user_id=actor.id, tweet_id=row.target_id, is_undone=True
                )
        announces.filter(id=row.id).update(undone_at=timezone.now())
