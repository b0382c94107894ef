"""Checks that somebody can administer a site that has members."""

from collections.abc import Iterator
from contextlib import suppress

from django.db import Error

from accounts.models import User
from accounts.selectors.roles import select_administrators
from upkeep.doctor.findings import Finding
from upkeep.program import PROGRAM


def check_administrators() -> Iterator[Finding]:
    with suppress(Error):  # the check of the database reports it
        if not select_administrators().exists() and User.objects.members().exists():
            text = "the site has members, but no administrator who can open the admin"
            remedy = (
                f"run {PROGRAM} enrol_staff USERNAME, "
                f"after {PROGRAM} createsuperuser if there is none"
            )
            yield Finding("administrator", text, remedy, is_warning=True)
