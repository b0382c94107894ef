"""Lists the background jobs of media."""

from django.conf import settings

from common.jobs import Jobs


def list_jobs() -> Jobs:
    jobs = Jobs(
        worker=[
            "media.services.claims.confirm_claims",
            "media.services.encoding.encode_videos",
            "media.services.link_images.complete_uses",
            "media.services.links.prune_previews",
            "media.services.previewing.fetch_previews",
            "media.services.pruning.prune_media",
        ]
    )
    if settings.FEDERATION != "off":
        jobs.relay.append("media.services.evicting.evict_oldest")
    return jobs
