"""Warns of demo accounts on a production site."""

from collections.abc import Iterator

from django.conf import settings

from accounts.demo import list_with_public_password
from upkeep.doctor.findings import Finding
from upkeep.program import PROGRAM

_MAX_NAMES = 20


def check_demo_accounts() -> Iterator[Finding]:
    if not settings.IS_PRODUCTION:
        return
    if settings.DEMO_LOGINS:
        text = "DEMO_LOGINS is on, so anybody can log in to a demo account"
        yield Finding(
            "demo", text, "remove DEMO_LOGINS unless this is a test site", is_warning=True
        )
    elif users := list_with_public_password():
        names = ", ".join(user.username for user in users[:_MAX_NAMES])
        if len(users) > _MAX_NAMES:
            names += f", and {len(users) - _MAX_NAMES:,} more"
        text = f"these accounts cannot log in, because they have the demo's password: {names}"
        remedy = (
            f"run {PROGRAM} changepassword USERNAME, "
            f"or suspend it and run {PROGRAM} delete_account USERNAME --yes"
        )
        yield Finding("demo", text, remedy, is_warning=True)
