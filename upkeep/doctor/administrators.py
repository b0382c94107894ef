"""Checks that somebody can administer a site that has members, and each of its groups."""

from collections.abc import Iterator
from contextlib import suppress

from django.db import Error

from accounts.models import MemberGroup, Membership, User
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


def check_group_leaders() -> Iterator[Finding]:
    with suppress(Error):  # the check of the database reports it
        leaders = Membership.objects.filter(is_leader=True, user__suspended_at=None)
        groups = MemberGroup.objects.filter(archived_at=None).exclude(
            id__in=leaders.values("group_id")
        )
        if slugs := sorted(groups.values_list("slug", flat=True)):
            text = f"these groups have no leader: {', '.join(slugs)}"
            remedy = "let an administrator make a leader under Members on each group's page"
            yield Finding("groups", text, remedy, is_warning=True)
