"""The look-ups that users' imports have asked for."""

from django.db import models

from federation.models.work import Waiting


class Failure(models.TextChoices):
    """The labels become the problems of an import."""

    BAD_HOST = "bad_host", "this is not the address of another server"
    BARRED = "barred", "this site has suspended that server, or does not federate with it"
    DOWN = "down", "that server does not respond; import the file again in an hour or later"
    NO_PERSON = "no_person", "that server has no such person"
    NO_POST = "no_post", "that server has no such post, or the post is not public"
    PAUSED = "paused", "this site does not talk to other servers at present"
    REFUSED = "refused", "that server refused the request"
    UNUSABLE = "unusable", "that server sent something that this site cannot use"


class ImportLookup(Waiting):
    """A handle or a post's URL in an imported file. When it has a result, it leaves its lane.

    After that, `due_at` is the earliest time for the next look-up in its domain.
    """

    NO_LANE = 0  # the `lane_id` of a finished look-up

    user_id = models.BigIntegerField()
    query = models.TextField()
    host = models.TextField()
    registered_domain = models.TextField(db_index=True)
    # The result is one of these three.
    handle = models.TextField(default="")
    tweet_id = models.BigIntegerField(null=True)
    failure = models.TextField(default="")  # a value of `Failure`

    class Meta(Waiting.Meta):
        constraints = (
            models.UniqueConstraint(fields=("user_id", "query"), name="federation_import_once"),
        )
