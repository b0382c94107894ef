"""Describes remote actors to the accounts service, which decides on aliases and moves."""

from collections.abc import Collection
from datetime import timedelta

from django.utils import timezone

from federation.models import Actor
from federation.selectors import policies
from grpc_services.clients.federation import RemoteActor

FRESH_DURATION = timedelta(minutes=10)


def describe_actors(user_ids: Collection[int]) -> list[RemoteActor]:
    actors = list(Actor.objects.filter(id__in=user_ids).exclude(handle=""))
    barred_ids, earliest = policies.find_barred_actors(actors), timezone.now() - FRESH_DURATION
    return [
        RemoteActor(
            id=actor.id,
            uri=actor.uri,
            local_aliases=tuple(actor.local_aliases.split()),
            has_moved=bool(actor.moved_to_uri),
            is_fresh=actor.fetched_at is not None and actor.fetched_at > earliest,
            is_reachable=actor.id not in barred_ids and not actor.is_suspended,
        )
        for actor in actors
    ]
