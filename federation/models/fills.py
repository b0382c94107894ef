"""The requests to complete a remote profile or thread."""

from django.db import models

from federation.models.work import Waiting


class Fill(Waiting):
    """A request to fetch a remote person's earlier posts, or the replies to a remote post.

    The row stays after the fetch, so that the same subject is not fetched again too soon. It does
    not record which member has caused it.
    """

    NO_LANE = 0  # the `lane_id` of a finished fill

    # the id of a remote person or of a remote post
    subject_id = models.BigIntegerField(unique=True)
    is_post = models.BooleanField()
    # whether the fetch has changed something that the subject's page shows
    has_news = models.BooleanField(default=False)
