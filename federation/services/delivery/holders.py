"""Records the inboxes through which other servers learn of a user's changes and deletions."""

from collections.abc import Collection

from django.db.models import Exists, OuterRef, QuerySet

from federation.models import Actor, Follower, Holder, Host
from federation.protocol import uris


def add_host(user_id: int, actor: Actor) -> None:
    """Records that the actor's host has something of the user. One of its inboxes is enough."""
    if not Holder.objects.filter(user_id=user_id, host=actor.host).exists():
        _add(user_id, {actor.inbox: actor.host})


def add_follower(user_id: int, actor: Actor) -> None:
    """Makes a follower's inbox a holder. It replaces its host's holders that have no follower."""
    _add(user_id, {actor.inbox: actor.host})
    # Those on other hosts stay, because anybody can name a third party's inbox as theirs.
    rows = Holder.objects.filter(user_id=user_id, host=actor.host)
    _delete_unfollowed(user_id, rows.filter(inbox__startswith=f"https://{actor.host}/"))


def replace(user_id: int, refusing_inboxes: Collection[str], inbox: str) -> None:
    """Makes the inbox a holder, in place of those that have refused what it has taken."""
    add_inboxes(user_id, [inbox])
    rows = Holder.objects.filter(user_id=user_id, inbox__in=refusing_inboxes).exclude(inbox=inbox)
    _delete_unfollowed(user_id, rows)


def add_inboxes(user_id: int, inboxes: Collection[str]) -> None:
    outsiders = Actor.objects.filter(inbox__in=inboxes, inbox_host__gt="")
    hosts = {inbox: uris.host_of_stored(inbox) for inbox in inboxes}
    _add(user_id, hosts | dict(outsiders.values_list("inbox", "host")))


def _add(user_id: int, hosts_by_inbox: dict[str, str]) -> None:
    names = sorted({*map(uris.host_of_stored, hosts_by_inbox), *hosts_by_inbox.values()})
    Host.objects.bulk_create([Host(name=name) for name in names], ignore_conflicts=True)
    rows = [Holder(user_id=user_id, inbox=url, host=host) for url, host in hosts_by_inbox.items()]
    Holder.objects.bulk_create(rows, ignore_conflicts=True)


def _delete_unfollowed(user_id: int, rows: QuerySet[Holder]) -> None:
    rows.exclude(Exists(Follower.objects.filter(user_id=user_id, inbox=OuterRef("inbox")))).delete()
