"""Queues the posts whose images are missing. `downloading` fetches them."""

from collections.abc import Mapping

from django.conf import settings

from federation.models import Actor, Download, Job
from federation.services import lanes


def queue_posts(author_ids: Mapping[int, int]) -> None:
    """Takes the authors by tweet. Replaces earlier rows, whose work may predate an edit."""
    if not settings.FEDERATION_MEDIA_GB:
        return
    hosts = dict(Actor.objects.filter(id__in=author_ids.values()).values_list("id", "host"))
    for tweet_id, author_id in author_ids.items():
        if host := hosts.get(author_id):
            earlier_ids = list(
                Download.objects.filter(tweet_id=tweet_id).values_list("id", flat=True)
            )
            lanes.add(
                Download(actor_id=author_id, tweet_id=tweet_id), lanes.lane_of(Job.IMAGE, host)
            )
            Download.objects.filter(id__in=earlier_ids).delete()
