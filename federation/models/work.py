"""The waiting work. Each row belongs to a lane, and workers lease lanes instead of rows."""

from django.db import models
from django.db.models import Q
from django.utils import timezone

from federation.models.remote import Actor


class Job(models.TextChoices):
    SEND = "send"
    VERIFY = "verify"
    RECEIVE = "receive"
    REFRESH = "refresh"
    LOOK_UP = "look_up"
    IMAGE = "image"
    IMPORT = "import"
    FILL = "fill"


class Lane(models.Model):
    """A sequence of rows for one host, which are handled one at a time. It ends with its rows."""

    # see `federation.services.lanes.lane_of`
    id = models.BigIntegerField(primary_key=True)
    job = models.CharField(max_length=7, choices=Job)
    host = models.TextField(db_index=True)
    due_at = models.DateTimeField()
    # the worker that leases the lane, and until when
    owner = models.BigIntegerField(null=True)
    leased_until = models.DateTimeField(null=True)

    class Meta:
        indexes = (models.Index(fields=("job", "due_at"), name="federation_lane_due"),)

    def __str__(self) -> str:
        return f"{self.job} {self.host}"


class Waiting(models.Model):
    """The base of the rows that `federation.services.runner` handles."""

    id = models.BigIntegerField(primary_key=True)
    lane_id = models.BigIntegerField()
    due_at = models.DateTimeField(default=timezone.now)
    num_failures = models.SmallIntegerField(default=0)

    class Meta:
        abstract = True
        indexes = (models.Index(fields=("lane_id", "id"), name="federation_%(class)s_lane"),)

    def __str__(self) -> str:
        return f"{self._meta.verbose_name} {self.id}"


class Unverified(Waiting):
    """A signed request that waits for its key. These rows are *the pool*."""

    # identifies a repeated request
    fingerprint = models.TextField(unique=True)
    key_uri = models.TextField()
    signed_text = models.BinaryField()
    signature = models.BinaryField()
    # see `Incoming.signed_at`
    signed_at = models.DateTimeField(null=True)
    # see `Incoming.activity`; null for a GET
    activity = models.JSONField(null=True)
    # for a GET: the user whose profile or tweet it has fetched
    fetched_user_id = models.BigIntegerField(null=True)
    # for a GET: the fields of `federation.services.inbox.catching_up.Fetched`
    fetched = models.JSONField(null=True)
    # its size; see `federation.services.inbox.pool.PLACE_BYTES`
    num_places = models.SmallIntegerField(default=1, db_default=1)

    class Meta(Waiting.Meta):
        indexes = (  # type: ignore[assignment]
            *Waiting.Meta.indexes,
            models.Index(
                fields=("num_places",),
                condition=Q(num_places__gt=1),
                name="federation_unverified_large",
            ),
        )


class KeyFetch(models.Model):
    """Keeps strangers from making the site request a key again and again."""

    # the key's id without its fragment
    url = models.TextField(primary_key=True)
    expires_at = models.DateTimeField(db_index=True)
    # its host did not respond
    has_failed = models.BooleanField()
    # how often in a row it did not; each failure lengthens the next pause
    num_failures = models.IntegerField(default=0, db_default=0)

    def __str__(self) -> str:
        return self.url


class Incoming(Waiting):
    """An activity whose signature is verified."""

    fingerprint = models.TextField(unique=True)
    signer = models.ForeignKey(Actor, models.CASCADE, related_name="incoming")
    # the time that the signature covers, by the sender's clock; null in rows of version 0.5.0
    signed_at = models.DateTimeField(null=True)
    # the fields of `federation.protocol.incoming.Activity`; the rest of the body is not stored
    activity = models.JSONField()
    # a post for which the activity waits; the signer's later activities pass it meanwhile
    awaited_uri = models.TextField(default="", db_default="")
    # the signed header `Collection-Synchronization`, until it has been checked
    synchronization = models.TextField(default="", db_default="")
    # see `Unverified.num_places`
    num_places = models.SmallIntegerField(default=1, db_default=1)

    class Meta(Waiting.Meta):
        indexes = (  # type: ignore[assignment]
            *Waiting.Meta.indexes,
            models.Index(
                fields=("lane_id", "num_places"),
                condition=Q(num_places__gt=1),
                name="federation_incoming_large",
            ),
        )


class Refresh(Waiting):
    """A request to read something of an actor again."""

    class Subject(models.TextChoices):
        PROFILE = "profile"
        AVATAR = "avatar"
        DELETION = "deletion"  # somebody else claims that the actor is deleted
        AGAIN = "again"  # the first fetch after a change may have got a cached copy

    actor = models.ForeignKey(Actor, models.CASCADE, related_name="refreshes")
    subject = models.CharField(max_length=8, choices=Subject)
    # with `AGAIN`: the post that is read in place of the actor
    post_uri = models.TextField(default="", db_default="")


class Download(Waiting):
    """A request to fetch the missing images of an actor's post, or some custom emoji."""

    actor = models.ForeignKey(Actor, models.CASCADE, related_name="downloads")
    # 0 in a request for emoji
    tweet_id = models.BigIntegerField(db_index=True)
    emoji_urls = models.JSONField(null=True)


class Lookup(Waiting):
    """A user's search for a remote person or post. The row stays to hold the result."""

    NO_LANE = 0  # the `lane_id` of a search that has succeeded

    user_id = models.BigIntegerField()
    # a handle or a URL
    query = models.TextField()
    # the person, or the post's author
    result_id = models.BigIntegerField(null=True)
    tweet_id = models.BigIntegerField(null=True)
