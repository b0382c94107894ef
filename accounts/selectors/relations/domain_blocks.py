"""Reads users' own blocks of domains."""

from collections.abc import Collection
from datetime import datetime

from django.conf import settings

from accounts.models import DomainBlock, PersonDomain
from common.database.index_order import newest_of
from common.database.queries import SELECT_IDS, fetch
from common.http.pagination import Page, cut_page
from common.ids import created_at


def has_remote_people() -> bool:
    """Returns whether the site may know remote people. It keeps them if it becomes members-only."""
    return settings.FEDERATION != "off"


def block_id_sql(*, blocker: str, person: str) -> str:
    """Returns a subquery for the id of the blocker's oldest block that covers the person.

    With a join instead, PostgreSQL may read all of the user's blocks for each person.
    """
    return f"""(
        SELECT min((
            SELECT block.id FROM accounts_domainblock AS block
            WHERE block.domain = place.domain AND block.user_id = {blocker}
        )) FROM accounts_persondomain AS place WHERE place.user_id = {person}
    )"""  # noqa: S608 no user input


BLOCKING_SQL = block_id_sql(blocker="%(viewer_id)s", person="person.id")
BLOCKED_BY_SQL = block_id_sql(blocker="person.id", person="%(viewer_id)s")
_BLOCK_IDS_SQL = f"""
WITH person (id) AS ({SELECT_IDS})
SELECT id, coalesce({BLOCKING_SQL}, {BLOCKED_BY_SQL}) FROM person
"""  # noqa: S608 no user input


def get_domain_block_times(viewer_id: int, user_ids: Collection[int]) -> dict[int, datetime]:
    """Returns since when a block of a domain, in either direction, hides each of the users."""
    if not user_ids or not has_remote_people():
        return {}
    rows = fetch("accounts", _BLOCK_IDS_SQL, viewer_id=viewer_id, ids=list(user_ids))
    return {user_id: created_at(block_id) for user_id, block_id in rows if block_id}


def get_domains(person_id: int) -> set[str]:
    return set(PersonDomain.objects.filter(user_id=person_id).values_list("domain", flat=True))


def list_domain_blocks(
    user_id: int, *, cursor: int | None, limit: int, person_id: int | None = None
) -> Page[DomainBlock]:
    """Returns the user's blocks, or those that cover one person, the most recent first."""
    if person_id is None:
        blocks = newest_of(DomainBlock.objects.all(), "user_id", user_id)
    else:
        domains = get_domains(person_id)
        blocks = DomainBlock.objects.filter(user_id=user_id, domain__in=domains).order_by("-id")
    if cursor is not None:
        blocks = blocks.filter(id__lt=cursor)
    return cut_page(list(blocks[: limit + 1]), limit, key=lambda block: block.id)
