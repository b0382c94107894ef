"""Lists the background jobs of federation."""

from django.conf import settings

from common.jobs import Jobs


def list_jobs() -> Jobs:
    if settings.FEDERATION == "off":
        return Jobs()
    return Jobs(
        worker=[
            "federation.services.jobs.send_activities",
            "federation.services.jobs.verify_activities",
            "federation.services.jobs.receive_activities",
            "federation.services.jobs.look_up_people",
            "federation.services.jobs.look_up_for_imports",
            "federation.services.jobs.refresh_people",
            "federation.services.jobs.fetch_images",
            "federation.services.jobs.fill_profiles_and_threads",
            "federation.services.jobs.measure_federation",
            "federation.services.delivery.poll_updates.send_poll_updates",
            "federation.services.remote.unused_people.prune_people",
        ],
        prunes=["federation.services.pruning.prune_federation"],
    )
