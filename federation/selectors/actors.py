"""Finds remote actors, and describes them to the accounts service for aliases and moves."""

from collections.abc import Collection
from datetime import timedelta

from django.utils import timezone

from federation.models import Actor, Stamp
from federation.selectors import policies
from grpc_services.clients import remote_tweets
from grpc_services.clients.federation import RemoteActor

FRESH_DURATION = timedelta(minutes=10)
_MAX_NEIGHBOURS = 3


def list_author_uris(uri: str) -> list[str]:
    """Returns the author of the stored post or `QuoteAuthorization` with this id, or nobody."""
    if known_post := remote_tweets.find_post(uri):
        authors = Actor.objects.filter(id=known_post.user_id)
    else:
        authors = Actor.objects.filter(id__in=Stamp.objects.filter(uri=uri).values("actor_id"))
    return list(authors.values_list("uri", flat=True)[:1])


def list_neighbour_uris(actor: Actor) -> list[str]:
    """Returns a few other actors of the same host, the most recently read first."""
    others = Actor.objects.filter(host=actor.host).exclude(id=actor.id).exclude(fetched_at=None)
    return list(others.order_by("-fetched_at").values_list("uri", flat=True)[:_MAX_NEIGHBOURS])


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
