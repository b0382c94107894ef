"""Users' own blocks of domains. All of these writes are idempotent.

A block applies as soon as it is stored, because each read of a relation looks it up. Its
transaction also stores a `DomainChange`, from which the follows are ended in slices.
"""

import time
from collections.abc import Collection, Sequence
from itertools import product

from django.conf import settings
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.models import DomainBlock, DomainChange, ListMember, PersonDomain, User
from accounts.selectors.relations.domain_blocks import get_domains
from accounts.services.owned import locked_owner
from accounts.services.relations.follows import end_follow, end_request
from common.database.index_order import by_index
from common.database.transactions import atomic, with_new_id
from common.errors import Invalid
from common.fediverse.domains import MAX_LABELS, extract_domain, list_blockable_domains
from common.fediverse.handles import is_own_host
from common.limits.counts import MAX_DOMAIN_BLOCKS
from grpc_services.clients.accounts import Pair
from hydration.invalidate import Change, drop, drop_after_commit
from messaging import outbox, periodic
from messaging.events import DomainBlockChanged

# One slice examines this many pairs of users, and ends the follows of `MAX_ENDED_PAIRS` of them.
SLICE_SIZE = 1000
MAX_ENDED_PAIRS = 50
# The job pauses after this time, because other events wait behind those of the ended follows.
_WORK_SECONDS = 0.5
_FOLLOW_FACTS = ("following", "followed_by", "requested", "requested_by")


def block_domain(*, user_id: int, domain: str) -> str:
    """Blocks the domain in a host, URL or handle. Returns it as it is stored."""
    if not settings.FEDERATES:
        raise Invalid(_("this site talks to no other server"))
    domain = _parse(domain)
    if is_own_host(domain):
        raise Invalid.of_field("domain", _("is this site's own domain; name another server"))

    def write(id: int) -> None:
        with locked_owner(user_id):
            blocks = DomainBlock.objects.filter(user_id=user_id)
            if not blocks.filter(domain=domain).exists():
                permissions.block_one_more_domain.check(
                    num_blocked=blocks.count(), limit=MAX_DOMAIN_BLOCKS
                )
                DomainBlock.objects.create(id=id, user_id=user_id, domain=domain)
                _queue_changes(user_id, [domain], is_remote=False)
            drop_after_commit("accounts", Change(relations_of=[user_id]), is_required=True)

    with_new_id(write, model=DomainBlock)
    return domain


def unblock_domain(*, user_id: int, domain: str) -> str:
    """Removes the block, and returns its domain. It does not restore the ended follows."""
    domain = _parse(domain)
    with locked_owner(user_id):
        if DomainBlock.objects.filter(user_id=user_id, domain=domain).delete()[0]:
            _queue_changes(user_id, [domain], is_remote=False)
        drop_after_commit("accounts", Change(relations_of=[user_id]))
    return domain


def _parse(text: str) -> str:
    domain = extract_domain(text)
    if domain is None:
        raise Invalid.of_field("domain", _("must be a domain, such as example.org"))
    if domain.count(".") >= MAX_LABELS:
        raise Invalid.of_field(
            "domain", _("has over %(limit)s parts; name a parent domain") % {"limit": MAX_LABELS}
        )
    return domain


def save_domains(person: User) -> None:
    """Stores the domains of a remote person's handle and URL. The caller must lock the person."""
    old_domains = get_domains(person.id)
    domains = {*list_blockable_domains(person.public_name), *list_blockable_domains(person.url)}
    if domains == old_domains:
        return
    PersonDomain.objects.filter(user_id=person.id, domain__in=old_domains - domains).delete()
    PersonDomain.objects.bulk_create(
        PersonDomain(user_id=person.id, domain=domain) for domain in domains - old_domains
    )
    if old_domains:  # a new person has no relations yet
        _queue_changes(person.id, domains ^ old_domains, is_remote=True)
        # The slices invalidate the relations of any further blockers.
        blocks = DomainBlock.objects.filter(domain__in=domains ^ old_domains)
        blocker_ids = set(blocks.values_list("user_id", flat=True)[:SLICE_SIZE])
        drop_after_commit("accounts", Change(relations_of=blocker_ids))


def _queue_changes(user_id: int, domains: Collection[str], *, is_remote: bool) -> None:
    """Replaces unfinished changes with new rows, which a running slice cannot advance."""
    DomainChange.objects.filter(user_id=user_id, domain__in=domains).delete()
    DomainChange.objects.bulk_create(
        DomainChange(user_id=user_id, domain=domain, is_remote=is_remote) for domain in domains
    )


def begin_domain_change(*, user_id: int, domain: str) -> None:
    """Applies one slice while the user waits. For most domains, that is all of the work."""
    for change in DomainChange.objects.filter(user_id=user_id, domain=domain):
        _apply_slice(change)


@periodic.when(lambda now: DomainChange.objects.order_by("id"))
def apply_domain_changes() -> None:
    """Applies slices of the oldest changes. The relay calls it."""
    deadline = time.monotonic() + _WORK_SECONDS
    while time.monotonic() < deadline and (change := DomainChange.objects.order_by("id").first()):
        _apply_slice(change)


def _apply_slice(change: DomainChange) -> None:
    rows = (DomainBlock if change.is_remote else PersonDomain).objects.values_list(
        "user_id", flat=True
    )
    rows = by_index(rows, "domain", change.domain, ("domain", "user_id"))
    other_ids = list(rows.filter(user_id__gt=change.after_id)[:SLICE_SIZE])
    related_ids = _find_related(change, other_ids)[:MAX_ENDED_PAIRS]
    has_more = len(other_ids) == SLICE_SIZE
    if len(related_ids) == MAX_ENDED_PAIRS:
        other_ids, has_more = [id for id in other_ids if id <= related_ids[-1]], True

    user_ids, person_ids = _split_sides(change, other_ids)
    drop(Change(relations_of=user_ids))  # in case the writer died before it could
    with atomic("accounts"):
        _end_blocked_relations(list(product(*_split_sides(change, related_ids))))
        if other_ids:
            event = DomainBlockChanged(
                user_ids=user_ids,
                person_ids=person_ids,
                is_continued=change.after_id > 0 and not change.is_remote,
                at=timezone.now(),
            )
            outbox.publish(event, service="accounts")
        stored_change = DomainChange.objects.filter(id=change.id, after_id=change.after_id)
        if has_more:
            stored_change.update(after_id=other_ids[-1])
        else:
            stored_change.delete()


def _split_sides(
    change: DomainChange, other_ids: Sequence[int]
) -> tuple[tuple[int, ...], tuple[int, ...]]:
    """Returns the ids of the local users, and those of the remote people."""
    if change.is_remote:
        return tuple(other_ids), (change.user_id,)
    return (change.user_id,), tuple(other_ids)


def _find_related(change: DomainChange, other_ids: Sequence[int]) -> list[int]:
    """Returns the sorted ids that a follow, a request or a list connects with the change's user."""
    user_ids, person_ids = _split_sides(change, other_ids)
    follows = selectors.find_relations(list(product(user_ids, person_ids)), facts=_FOLLOW_FACTS)
    members = ListMember.objects.filter(user_id__in=user_ids, target_id__in=person_ids)
    pairs = [*follows, *members.values_list("user_id", "target_id")]
    return sorted({id for pair in pairs for id in pair} - {change.user_id})


def _end_blocked_relations(pairs: Collection[Pair]) -> None:
    """Separates each local user from the remote person, if a block covers that person now."""
    User.objects.only("id").lock(*{id for pair in pairs for id in pair})
    blocked_pairs = list(selectors.find_relations(pairs, facts=["domain_blocking"]))
    for user_id, person_id in blocked_pairs:
        for ids in ((user_id, person_id), (person_id, user_id)):
            if not end_follow(*ids):
                end_request(*ids)
        ListMember.objects.filter(user_id=user_id, target_id=person_id).delete()
    drop_after_commit("accounts", Change(relations=blocked_pairs))
