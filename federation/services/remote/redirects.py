"""Turns an actor's `movedTo` into the notice on its profile. Only a `Move` moves followers."""

from contextlib import suppress

from django.utils import timezone

from federation.errors import REFUSALS, Dropped
from federation.models import Actor
from federation.protocol import uris
from federation.services import refresh_queue
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors
from grpc_services.clients import remote_people, sharing


def update_notice(actor: Actor, fetcher: Fetcher) -> Task[None]:
    """Does not follow the target's own `movedTo`, so a chain of redirects costs one account."""
    if not actor.handle:
        return
    target_id = None
    if user_id := uris.find_user_id(actor.moved_to_uri):
        # Nobody may pose as a member's former account.
        profile = sharing.find_profile(user_id)
        target_id = user_id if profile and actor.uri in profile.alias_uris else None
    elif actor.moved_to_uri:
        with suppress(Dropped):
            target_id = (yield from actors.resolve(actor.moved_to_uri, fetcher)).id
    elif (due_at := refresh_queue.find_second_fetch(actor)) and due_at > timezone.now():
        return  # a cached copy may be older than the move, so the second fetch decides
    with suppress(*REFUSALS):  # the account was deleted meanwhile
        remote_people.set_move_notice(user_id=actor.id, target_id=target_id)
