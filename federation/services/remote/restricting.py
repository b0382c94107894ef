"""Turns the rules for domains into restrictions of accounts, which can be lifted without loss."""

from collections import defaultdict
from collections.abc import Collection, Mapping

from django.utils import timezone

from common.database.transactions import atomic
from common.ids import new_id
from federation.models import Actor, ActorRestriction, Severity
from federation.selectors import policies
from federation.selectors.policies import Policy
from federation.services import refresh_queue
from grpc_services.clients import emojis, enforcement, remote_images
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
    kinds = {actor.id: _choose_restriction(actor, host_policies) for actor in actors}
    if changed_ids := [id for id, kind in kinds.items() if states[id] != ([kind] if kind else [])]:
        _decide(changed_ids)
        _enforce(changed_ids)
    for actor in actors:
        is_stale = choose_avatar(actor, host_policies) != actor.stored_avatar_url
        if is_stale and kinds[actor.id] != "suspend":
            refresh_queue.queue_avatar(actor)
    _hide_emojis(actors, changed_ids, host_policies)
    remote_images.evict([actor.id for actor in actors if _rejects_media(actor, host_policies)])
    emojis.evict({actor.host for actor in actors if host_policies[actor.host].rejects_media})


def _hide_emojis(
    actors: Collection[Actor], changed_ids: Collection[int], host_policies: Mapping[str, Policy]
) -> None:
    """All people of a host share its emoji, so the rules for their other domains do not count."""
    hosts = {actor.host for actor in actors}
    suspended_hosts = {host for host in hosts if host_policies[host].severity == Severity.SUSPEND}
    emojis.set_hidden(suspended_hosts, is_hidden=True)
    changed_hosts = {actor.host for actor in actors if actor.id in changed_ids}
    emojis.set_hidden(changed_hosts - suspended_hosts, is_hidden=False)


def choose_avatar(actor: Actor, host_policies: Mapping[str, Policy]) -> str:
    return "" if _rejects_media(actor, host_policies) else actor.avatar_url


def _rejects_media(actor: Actor, host_policies: Mapping[str, Policy]) -> bool:
    return any(host_policies[host].rejects_media for host in actor.hosts)


def _choose_restriction(actor: Actor, host_policies: Mapping[str, Policy]) -> str:
    severities = {host_policies[host].severity for host in actor.hosts}
    if actor.is_suspended or Severity.SUSPEND in severities:
        return "suspend"
    return "limit" if Severity.SILENCE in severities else ""


def _decide(actor_ids: Collection[int]) -> None:
    """Reads the rules again under the actors' locks, so that the newest decision wins."""
    with atomic("federation"):
        actors = (
            Actor.objects.select_for_update(no_key=True).filter(id__in=actor_ids).order_by("id")
        )
        host_policies = policies.get_policies({host for actor in actors for host in actor.hosts})
        wanted = {(actor.id, _choose_restriction(actor, host_policies)) for actor in actors}
        rows = ActorRestriction.objects.filter(actor_id__in=actor_ids, is_lifted=False)
        current = {row.id: (row.actor_id, row.kind) for row in rows}
        rows.filter(id__in=[id for id in current if current[id] not in wanted]).update(
            is_lifted=True
        )
        ActorRestriction.objects.bulk_create(
            ActorRestriction(id=new_id(), actor_id=actor_id, kind=kind)
            for actor_id, kind in wanted - set(current.values())
            if kind
        )


def _enforce(actor_ids: Collection[int]) -> None:
    rows = ActorRestriction.objects.filter(actor_id__in=actor_ids).order_by("is_lifted", "actor_id")
    for row in rows:
        enforcement.restrict(
            action_id=row.id, user_id=row.actor_id, kind=row.kind, is_lifted=row.is_lifted
        )
    rows.filter(id__in=[row.id for row in rows if row.is_lifted]).delete()
    rows.filter(id__in=[row.id for row in rows if not row.is_lifted]).update(is_imposed=True)
