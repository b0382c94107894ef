"""Turns the rules for domains into restrictions of accounts, which can be lifted without loss."""

from collections import defaultdict
from collections.abc import Collection, Mapping

from django.utils import timezone

from common.database.transactions import atomic
from common.ids import new_id
from federation.models import Actor, ActorRestriction, Severity
from federation.selectors import policies
from federation.selectors.policies import Policy
from federation.services import refreshes
from grpc_services.clients import enforcement, remote_images
from messaging import outbox
from messaging.events import RulesSliced

SLICE_SIZE = 200  # in people


def apply_rules_after(after_id: int) -> None:
    """Applies the rules to a slice of all remote people, and publishes an event for the next."""
    people = Actor.objects.exclude(handle="").filter(id__gt=after_id).order_by("id")
    actors = list(people.defer("profile")[:SLICE_SIZE])
    apply_rules(actors)
    if len(actors) == SLICE_SIZE:
        outbox.publish_alone(
            RulesSliced(after_id=actors[-1].id, at=timezone.now()), service="federation"
        )


def apply_rules(actors: Collection[Actor]) -> None:
    host_policies = policies.get_policies({host for actor in actors for host in actor.hosts})
    states = defaultdict(list)
    for row in ActorRestriction.objects.filter(actor__in=actors):
        states[row.actor_id].append(row.kind if row.is_imposed and not row.is_lifted else "pending")
    for actor in actors:
        kind = _choose_restriction(actor, host_policies)
        if states[actor.id] != ([kind] if kind else []):
            _decide(actor.id)
            _enforce(actor)
        if kind != "suspend" and choose_avatar(actor, host_policies) != actor.stored_avatar_url:
            refreshes.queue_avatar(actor)
    remote_images.evict([actor.id for actor in actors if _rejects_media(actor, host_policies)])


def choose_avatar(actor: Actor, host_policies: Mapping[str, Policy]) -> str:
    return "" if _rejects_media(actor, host_policies) else actor.avatar_url


def _rejects_media(actor: Actor, host_policies: Mapping[str, Policy]) -> bool:
    return any(host_policies[host].rejects_media for host in actor.hosts)


def _choose_restriction(actor: Actor, host_policies: Mapping[str, Policy]) -> str:
    severities = {host_policies[host].severity for host in actor.hosts}
    if actor.is_suspended or Severity.SUSPEND in severities:
        return "suspend"
    return "limit" if Severity.SILENCE in severities else ""


def _decide(actor_id: int) -> None:
    """Reads the rules again under the actor's lock, so that the newest decision wins."""
    with atomic("federation"):
        actor = Actor.objects.select_for_update(no_key=True).filter(id=actor_id).first()
        if actor is None:
            return
        kind = _choose_restriction(actor, policies.get_policies(actor.hosts))
        actor.restrictions.exclude(kind=kind).update(is_lifted=True)
        if kind:
            actor.restrictions.get_or_create(kind=kind, is_lifted=False, defaults={"id": new_id()})


def _enforce(actor: Actor) -> None:
    for row in actor.restrictions.order_by("is_lifted"):
        enforcement.restrict(
            action_id=row.id, user_id=actor.id, kind=row.kind, is_lifted=row.is_lifted
        )
        if row.is_lifted:
            row.delete()
        else:
            actor.restrictions.filter(id=row.id).update(is_imposed=True)
