"""The requests to complete a remote profile or thread."""

from django.db import models

from federation.models.work import Waiting


class Fill(Waiting):
    """When it ends, the row leaves its lane. It then keeps the next fill from coming too soon.

    It does not record who has caused it.
    """

    NO_LANE = 0

    # the id of a remote person or of a remote post
    subject_id = models.BigIntegerField(unique=True)
    is_post = models.BooleanField()
    # it has stored or changed something that the subject's page shows
    has_news = models.BooleanField(default=False)
