"""The site id in the databases. All databases of a site get the same id when they are migrated."""

import secrets
from collections.abc import Collection
from contextlib import ExitStack, suppress

from django.conf import settings
from django.db import IntegrityError, connections, transaction

from common.database.transactions import alias, aliases
from messaging.models import SiteId
from messaging.pairing.rules import Mismatch, Site


def get_site(service: str) -> Site:
    """Returns the site id in the service's database, and creates the id if it is missing."""
    return _get(alias(service))


def assign_id(databases: Collection[str], *, began_empty: bool) -> None:
    """Assigns the same new id to each database that has none.

    A database that joins a site later gets a different id, because it may be the wrong database.
    """
    unpaired_databases = sorted(
        using for using in databases if not SiteId.objects.using(using).exists()
    )
    value = secrets.token_hex(16)
    # An IntegrityError means that another process has assigned an id first. The transactions are
    # nested, so that the databases commit one right after the other.
    with suppress(IntegrityError), ExitStack() as transactions:
        for using in unpaired_databases:
            transactions.enter_context(transaction.atomic(using))  # noqa: TID251 takes a database, not a service
            SiteId.objects.using(using).create(value=value, began_empty=began_empty)


def require_one_site(databases: Collection[str]) -> None:
    """Raises `Mismatch` unless the databases have the same id."""
    first_database, *other_databases = databases
    site_id = _get(first_database).id
    for using in other_databases:
        if _get(using).id != site_id:
            raise Mismatch(
                f"{describe(using)} and {describe(first_database)} belong to different sites",
                backend="databases",
                variables="each service's …_DATABASE_URL",
            )


def adopt() -> None:
    """Gives all databases the site id of the accounts service's database."""
    site = get_site("accounts")
    for using in connections:
        values = {"value": site.id, "began_empty": site.began_empty}
        SiteId.objects.using(using).update_or_create(defaults=values)


def describe(using: str) -> str:
    return f"the database {settings.DATABASES[using]['NAME']}"


def _get(using: str) -> Site:
    rows = SiteId.objects.using(using)
    if (row := rows.first()) is None:
        # `began_empty=True` selects the stricter rule in `belongs_to_site`.
        assign_id({using, *aliases()}, began_empty=True)
        row = rows.get()
    return Site(row.value, row.began_empty)
