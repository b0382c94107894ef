from typing import Any

from django.core.management.base import BaseCommand

from federation.services import refresh_queue, site
from upkeep import data_lock
from upkeep.backups.reporting import describe_count


class Command(BaseCommand):
    help = (
        "Ends the pause of federation after a restore. Run it only on the real site, with the "
        "variables of its processes, and when no other copy of the site runs."
    )

    def handle(self, *args: Any, **options: Any) -> None:
        data_lock.refuse_unfinished_restore()
        state = site.find_state()
        if not (state and state.is_paused):
            self.stdout.write("Federation is not paused, so nothing changes.")
            return
        site.check_settings(state)
        count = refresh_queue.resume()
        self.stdout.write(
            f"Federation has resumed as {state.url}. "
            f"The site reads {describe_count(count, 'remote profile')} again.\n"
            "Restart any process that runs with another FEDERATION or SITE_URL."
        )
