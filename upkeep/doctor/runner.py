"""Runs all checks. It imports the clients of all servers, so the running site does not use it."""

from collections.abc import Callable, Iterator
from functools import partial

from django.db import connections

from upkeep.doctor.administrators import check_administrators, check_group_leaders
from upkeep.doctor.backups import check_backups
from upkeep.doctor.clock import check_future_posts
from upkeep.doctor.configuration import check_restore, check_secrets, check_settings, check_workers
from upkeep.doctor.databases import check_database
from upkeep.doctor.demo import check_demo_accounts
from upkeep.doctor.factors import check_factors
from upkeep.doctor.failures import describe_failure, is_database_outage
from upkeep.doctor.federation import check_federation
from upkeep.doctor.findings import Finding
from upkeep.doctor.hosts import check_processes, check_queue_members
from upkeep.doctor.live import check_live
from upkeep.doctor.mail import check_mail
from upkeep.doctor.members_only import check_members_only
from upkeep.doctor.outgoing import check_link_previews, check_push
from upkeep.doctor.pairing import check_pairing
from upkeep.doctor.rabbitmq import check_rabbitmq
from upkeep.doctor.redis import check_redis
from upkeep.doctor.search_index import check_search_index
from upkeep.doctor.servers import check_elasticsearch, check_grpc, check_server
from upkeep.doctor.single_sign_on import check_single_sign_on
from upkeep.doctor.site_url import check_site_url
from upkeep.doctor.storage import check_storage
from upkeep.version import describe_version

Check = Callable[[], Iterator[Finding]]


def run_checks() -> Iterator[Finding]:
    yield Finding("version", describe_version())
    has_database_problem = False
    for using in connections:
        for finding in run_check(f"{using} database", partial(check_database, using)):
            has_database_problem |= finding.is_problem
            yield finding
    checks: dict[str, Check] = {
        "redis": check_redis,
        "live updates": check_live,
        "rabbitmq": check_rabbitmq,
        "rabbitmq management": check_queue_members,
        "elasticsearch": check_elasticsearch,
        "search index": check_search_index,
        "storage": check_storage,
        "site id": check_pairing,
        "grpc": check_grpc,
        "hosts": check_processes,
        "server": check_server,
        "workers": check_workers,
        "site url": check_site_url,
        "clock": check_future_posts,
        "members only": check_members_only,
        "administrator": check_administrators,
        "groups": check_group_leaders,
        "second factor": check_factors,
        "single sign-on": check_single_sign_on,
        "mail": check_mail,
        "push": check_push,
        "link previews": check_link_previews,
        "federation": check_federation,
        "backup": check_backups,
        "restore": check_restore,
        "demo": check_demo_accounts,
        "secrets": check_secrets,
        "settings": check_settings,
    }
    for name, check in checks.items():
        yield from run_check(name, check, has_database_problem=has_database_problem)


def run_check(
    component: str, check: Check, *, has_database_problem: bool = False
) -> Iterator[Finding]:
    """Yields the check's findings. An exception becomes a finding, so other checks still run."""
    try:
        yield from check()
    except Exception as error:
        if not (has_database_problem and is_database_outage(error)):  # it was reported once
            yield describe_failure(component, error)
