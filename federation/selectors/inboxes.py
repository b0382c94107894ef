"""Finds out whom an inbox serves."""

from collections import defaultdict
from collections.abc import Collection

from django.db.models import Exists, OuterRef

from federation.models import Actor, Delivery, FailingInbox, Holder, ReceivedActivity, SentBlock
from federation.protocol import uris
from federation.selectors import policies


def is_personal(inbox: str) -> bool:
    """Returns False for an inbox that is shared by a host's people."""
    actors = Actor.objects.filter(inbox=inbox).values_list("own_inbox", flat=True)
    own_inboxes = list(actors.filter(inbox_host="")[:2]) or list(actors[:2])
    return own_inboxes in ([], [inbox], [""])


def has_working_inbox(host: str) -> bool:
    """Returns whether the site knows a person on the host whose inbox is not failing."""
    failing_urls = FailingInbox.objects.filter(host=host).values("url")
    return (
        Actor.objects.filter(host=host).exclude(handle="").exclude(inbox__in=failing_urls).exists()
    )


def is_only_for_outsiders(delivery: Delivery) -> bool:
    """Returns whether only the people of other hosts name the inbox. They may have made it up."""
    if delivery.actor_uri:
        return uris.host_of(delivery.actor_uri) != uris.host_of_stored(delivery.inbox)
    actors = Actor.objects.filter(inbox=delivery.inbox)
    return actors.filter(inbox_host__gt="").exists() and not actors.filter(inbox_host="").exists()


def find_barred(deliveries: Collection[Delivery]) -> set[int]:
    """Returns the ids of the deliveries to a barred host's people, whose inbox is elsewhere."""
    outsiders = Actor.objects.filter(inbox__in={row.inbox for row in deliveries}, inbox_host__gt="")
    hosts_by_inbox = defaultdict(set)
    for inbox, host in outsiders.values_list("inbox", "host").distinct():
        hosts_by_inbox[inbox].add(host)
    # An actor who has only fetched something is pruned. Then only the holder names their host.
    if holders_rows := [row for row in deliveries if row.is_for_host]:
        holders = Holder.objects.filter(
            user_id__in={row.sender_id for row in holders_rows},
            inbox__in={row.inbox for row in holders_rows},
        )
        for inbox, host in holders.values_list("inbox", "host"):
            hosts_by_inbox[inbox].add(host)
    hosts_by_row = {
        row: hosts
        for row in deliveries
        if (hosts := {uris.host_of(row.actor_uri)} if row.actor_uri else hosts_by_inbox[row.inbox])
        if uris.host_of_stored(row.inbox) not in hosts
    }
    host_policies = policies.get_policies(set().union(*hosts_by_row.values()))
    return {
        row.id
        for row, hosts in hosts_by_row.items()
        if not any(host_policies[host].may_talk for host in hosts)
        and (row.actor_uri or not Actor.objects.filter(inbox=row.inbox, inbox_host="").exists())
    }


def find_neighbour(inbox: str, *, user_id: int, without: Collection[str]) -> Actor | None:
    """Returns somebody on the host of the inbox's owner, with no block to or from the user."""
    owner = Actor.objects.filter(inbox=inbox).order_by("inbox_host").first()
    blocks = ReceivedActivity.objects.filter(type="Block", target_id=user_id, undone_at=None)
    neighbours = Actor.objects.filter(
        ~Exists(blocks.filter(actor=OuterRef("id"))),
        ~Exists(SentBlock.objects.filter(user_id=user_id, actor=OuterRef("id"))),
        host=owner.host if owner else uris.host_of_stored(inbox),
        is_suspended=False,
    ).exclude(inbox__in=without)
    return neighbours.order_by("?").first()  # so each day tries others


def is_blocked_by(actor_uri: str, user_id: int) -> bool:
    return ReceivedActivity.objects.filter(
        actor__uri=actor_uri, type="Block", target_id=user_id, undone_at=None
    ).exists()
