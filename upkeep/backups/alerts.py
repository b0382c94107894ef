"""Mails the administrators once a day while the site has no recent backup."""

import atexit
import threading
from datetime import datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.utils import timezone

from accounts.models import User
from accounts.services.mailing import warn_owner
from common.database.transactions import atomic
from messaging import periodic
from upkeep.backups import receipt
from upkeep.backups.copying import replace_text

_INTERVAL = timedelta(days=1)
# A server that was off gets this long to make up for its missed backups.
_GRACE_PERIOD = timedelta(hours=1)


def start() -> None:
    stop = threading.Event()
    atexit.register(stop.set)
    path = f"{__name__}.{warn_of_old_backup.__name__}"
    threading.Thread(target=periodic.run, args=(path, stop), name=path, daemon=True).start()


@periodic.every(_GRACE_PERIOD.total_seconds())
def warn_of_old_backup() -> None:
    """Keeps the time of the next mail in a file, so that a restart neither repeats nor delays it.

    A site without any backup counts the age from the first call.
    """
    now, newest = timezone.now(), receipt.find()
    file = Path(settings.DATA_DIR, "next-backup-alert")
    if newest and now - datetime.fromisoformat(newest.created_at) <= receipt.MAX_AGE:
        file.unlink(missing_ok=True)
        return
    try:
        due_at = datetime.fromisoformat(file.read_text())
    except FileNotFoundError, ValueError:
        replace_text(file, (now + (_GRACE_PERIOD if newest else receipt.MAX_AGE)).isoformat())
        return
    if due_at <= now:
        with atomic("accounts"):  # no mail is queued if the file cannot be written
            for user in User.objects.members().filter(is_staff=True, is_superuser=True):
                warn_owner("old_backup", user)
            replace_text(file, (now + _INTERVAL).isoformat())
