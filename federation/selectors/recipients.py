"""Finds the remote people who cannot get a direct message, before it is written."""

from collections.abc import Collection

from federation.models import Actor
from federation.selectors import policies


def find_undeliverable(user_ids: Collection[int]) -> set[int]:
    """Returns the people with a host that the site may not talk to.

    A dead host is no reason, because a direct message is queued even for that.
    """
    actors = Actor.objects.filter(id__in=user_ids).defer("profile")
    return set(policies.find_barred_actors(actors))
