"""The checks that the running site makes of itself. They only read the databases and the disk."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial

from django.db import connections

from accounts.mail import texts
from upkeep.doctor.backups import check_backups_from_site
from upkeep.doctor.failures import describe_failure
from upkeep.doctor.findings import Finding
from upkeep.doctor.mail import check_mail_queue
from upkeep.doctor.search_index import check_search_index
from upkeep.doctor.storage import check_media_folder, check_media_work
from upkeep.doctor.waiting_work import check_waiting_work
from upkeep.symptoms import Symptom


def find_problems() -> Iterator[Finding]:
    """Yields the findings that have a remedy, each with a symptom.

    The disk comes first, so that a hanging database does not hide a full disk.
    """
    checks: list[tuple[str, Callable[[], Iterator[Finding]], Symptom]] = [
        ("storage", check_media_folder, Symptom.UNWRITABLE_DISK),
        ("search index", partial(check_search_index, max_scan_bytes=0), Symptom.BROKEN_SEARCH),
        ("backup", check_backups_from_site, Symptom.FAULTY_BACKUP),
        ("mail", _check_mail, Symptom.LATE_MAILS),
        *(
            (f"{using} database", partial(check_waiting_work, using), Symptom.STALLED_WORK)
            for using in connections
        ),
        ("videos and jobs", check_media_work, Symptom.STALLED_WORK),
    ]
    for component, check, default_symptom in checks:
        try:
            for finding in check():
                if finding.remedy:
                    yield replace(finding, symptom=finding.symptom or default_symptom)
        except Exception as error:
            yield replace(describe_failure(component, error), symptom=Symptom.FAILED_CHECK)


def _check_mail() -> Iterator[Finding]:
    if texts.can_send():
        yield from check_mail_queue()
