"""Finds the rules that apply to hosts."""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from itertools import batched, chain
from typing import NamedTuple

from django.conf import settings
from django.db.models import Count, Value
from django.db.models.functions import StrIndex, Substr

from federation import permissions
from federation.models import Actor, DomainRule, Follower, SentFollow, Severity
from federation.protocol import uris

_BATCH_SIZE = 5000  # SQLite limits the values in a statement


class Policy(NamedTuple):
    may_talk: bool
    severity: str
    rejects_media: bool
    rejects_reports: bool


class _Rule(NamedTuple):
    severity: str = Severity.NONE
    is_allowed: bool = False
    reject_media: bool = False
    reject_reports: bool = False


def get_policies(hosts: Iterable[str]) -> dict[str, Policy]:
    domains_by_host = {host: uris.list_domains(host) for host in hosts}
    all_domains = {domain for domains in domains_by_host.values() for domain in domains}
    rows = DomainRule.objects.values_list("domain", *_Rule._fields)
    rules = {
        domain: _Rule(*columns)
        for batch in batched(all_domains, _BATCH_SIZE)
        for domain, *columns in rows.filter(domain__in=batch)
    }
    return {
        host: _combine([rules[domain] for domain in domains if domain in rules])
        for host, domains in domains_by_host.items()
    }


def may_talk_to(*hosts: str) -> bool:
    return all(policy.may_talk for policy in get_policies(hosts).values())


def find_barred_actors(actors: Collection[Actor]) -> set[int]:
    """Returns the ids of the actors who have a host that the site may not talk to."""
    host_policies = get_policies({host for actor in actors for host in actor.hosts})
    return {
        actor.id
        for actor in actors
        if not all(host_policies[host].may_talk for host in actor.hosts)
    }


def accepts_media(*hosts: str) -> bool:
    return all(
        policy.may_talk and not policy.rejects_media for policy in get_policies(hosts).values()
    )


def _combine(rules: Sequence[_Rule]) -> Policy:
    """Lets the most specific rule decide, which is the first. Any rule can allow the host."""
    severity, _, reject_media, reject_reports = rules[0] if rules else _Rule()
    may_talk = permissions.talk_to_host.allows(
        mode=settings.FEDERATION if settings.FEDERATES else "off",
        is_allowed=any(rule.is_allowed for rule in rules),
        is_suspended=severity == Severity.SUSPEND,
    )
    return Policy(may_talk, severity, reject_media, reject_reports)


def count_follows(domains: Collection[str]) -> dict[str, int]:
    """Counts the follows and requests that new rules for these domains would affect, by domain."""
    ruled_domains = {*domains, *DomainRule.objects.values_list("domain", flat=True)}
    handle_host = Substr("actor__handle", StrIndex("actor__handle", Value("@")) + 1)
    rows = chain.from_iterable(
        model.objects.values_list("actor__host", handle_host).annotate(count=Count("id"))
        for model in (Follower, SentFollow)
    )
    counts: Counter[str] = Counter()
    for *hosts, count in rows:
        nearest_domains = {
            next((domain for domain in uris.list_domains(host) if domain in ruled_domains), "")
            for host in hosts
        }
        counts.update(dict.fromkeys(nearest_domains, count))
    return {domain: counts[domain] for domain in domains if counts[domain]}
