"""Finds the remote people who cannot get a direct message, before it is written."""

from collections.abc import Collection

from federation.models import Actor
from federation.selectors import policies


def find_undeliverable(user_ids: Collection[int]) -> list[int]:
    """Returns the people with a host that the site may not talk to.

    A dead host is no reason, because a direct message is queued even for that.
    """
    actors = Actor.objects.filter(id__in=user_ids).defer("profile")
    host_policies = policies.get_policies({host for actor in actors for host in actor.hosts})
    return [
        actor.id
        for actor in actors
        if not all(host_policies[host].may_talk for host in actor.hosts)
    ]
