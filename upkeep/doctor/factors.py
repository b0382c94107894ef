"""Checks that the stored passkeys fit `SITE_URL`."""

from collections.abc import Iterator
from contextlib import suppress

from django.conf import settings
from django.db import Error
from django.db.models import Count

from accounts.models import Passkey
from common.site.relying_party import find_relying_party
from upkeep.doctor.findings import Finding

_COMPONENT = "second factor"


def check_factors() -> Iterator[Finding]:
    with suppress(Error):  # the check of the database reports it
        yield from _check_passkeys()


def _check_passkeys() -> Iterator[Finding]:
    party = find_relying_party()
    counts = Passkey.objects.values_list("host").annotate(Count("user_id", distinct=True))
    for host, num_owners in counts.order_by("host"):
        subject = f"the passkeys of {num_owners:,} account{'s' if num_owners > 1 else ''}"
        if party and party.host == host:
            yield Finding(_COMPONENT, f"{subject} work at {host}")
            continue
        text = f"{subject} work only at {host}, but SITE_URL is {settings.SITE_URL or 'not set'}"
        remedy = "set SITE_URL back, or ask the owners to log in with a code and replace them"
        yield Finding(_COMPONENT, text, remedy, is_warning=True)
