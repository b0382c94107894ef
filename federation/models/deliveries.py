"""The activities that wait to be sent."""

from django.db import models
from django.utils.translation import pgettext_lazy


class Kind(models.TextChoices):
    """The activities that the site sends."""

    CREATE = "create", pgettext_lazy("activity", "Create")
    UPDATE = "update", pgettext_lazy("activity", "Update")
    DELETE = "delete", pgettext_lazy("activity", "Delete")
    ANNOUNCE = "announce", pgettext_lazy("activity", "Announce")
    UNDO_ANNOUNCE = "undo_announce", pgettext_lazy("activity", "Undo Announce")
    UPDATE_ACTOR = "update_actor", pgettext_lazy("activity", "Update Actor")
    DELETE_ACTOR = "delete_actor", pgettext_lazy("activity", "Delete Actor")
    MOVE = "move", pgettext_lazy("activity", "Move")
    ACCEPT = "accept", pgettext_lazy("activity", "Accept")
    REJECT = "reject", pgettext_lazy("activity", "Reject")
    BLOCK = "block", pgettext_lazy("activity", "Block")
    UNDO_BLOCK = "undo_block", pgettext_lazy("activity", "Undo Block")
    FOLLOW = "follow", pgettext_lazy("activity", "Follow")
    UNDO_FOLLOW = "undo_follow", pgettext_lazy("activity", "Undo Follow")
    LIKE = "like", pgettext_lazy("activity", "Like")
    UNDO_LIKE = "undo_like", pgettext_lazy("activity", "Undo Like")
    FLAG = "flag", pgettext_lazy("activity", "Flag")
    VOTE = "vote", pgettext_lazy("activity", "Vote")
    QUOTE_REQUEST = "quote_request", pgettext_lazy("activity", "Quote Request")
    # the `Accept` or the `Reject` of such a request
    QUOTE_VERDICT = "quote_verdict", pgettext_lazy("activity", "Quote Verdict")
    DELETE_STAMP = "delete_stamp", pgettext_lazy("activity", "Delete Stamp")


# Without these activities a host keeps a wrong state, so they wait even if it is dead or suspended.
DURABLE_KINDS = frozenset(Kind) - {
    Kind.CREATE,
    Kind.ANNOUNCE,
    Kind.LIKE,
    Kind.FLAG,
    Kind.VOTE,
    Kind.QUOTE_REQUEST,
}
# These take a person out of the readers of their sender's posts for followers.
REMOVAL_KINDS = (Kind.REJECT, Kind.BLOCK)


class Wait(models.TextChoices):
    """The reasons for which a delivery leaves its lane for a while."""

    PAUSE = "pause"  # its inbox is failing
    REFUSAL = "refusal"  # one person's inbox has refused what their server must learn
    RULE = "rule"  # the people behind its inbox are on a suspended host
    CONFIRMATION = "confirmation"  # it is a short block, which may turn out to be needless
    SPACING = "spacing"  # its host may still be applying an activity that it builds on
    CONSENT = "consent"  # it repeats a request to quote, which may get its response meanwhile
    REMOVAL = "removal"  # it is for followers, and its host could show it to a removed one


class Delivery(models.Model):
    """An activity for one inbox. Its body is written when it is sent, from the present state."""

    lane_id = models.BigIntegerField()
    inbox = models.TextField()
    kind = models.CharField(max_length=13, choices=Kind)
    sender_id = models.BigIntegerField(db_index=True)
    # the id of a tweet, a repost, the sender, a follow, a like, a block, a report, a response or
    # a ballot
    subject_id = models.BigIntegerField()
    # distinguishes the updates of one subject, the stages of a short block, the repeats of a
    # request to quote, or a ballot's choices
    version = models.BigIntegerField(default=0)
    # the tweet of a like, a vote or an undone repost, or the quoted tweet
    object_id = models.BigIntegerField(default=0)
    # the remote person whom the activity concerns or who reads this copy of a restricted post, and
    # the id of their `Follow` or `QuoteRequest`
    actor_uri = models.TextField(default="")
    follow_uri = models.TextField(default="")
    # how often the inbox has responded with 401, and with 500
    num_refusals = models.SmallIntegerField(default=0)
    num_errors = models.SmallIntegerField(default=0, db_default=0)
    expires_at = models.DateTimeField(db_index=True)
    # Any inbox of the host will do, because the activity concerns its copy and not one person.
    is_for_host = models.BooleanField(default=False, db_default=False)
    # the inboxes that have refused it since it last waited, separated by spaces
    refused_inboxes = models.TextField(default="", db_default="")
    # how often it has waited for an earlier activity
    num_waits = models.SmallIntegerField(default=0, db_default=0)
    # The next two fields are set while it waits in its host's side lane.
    waits_for = models.CharField(max_length=12, choices=Wait, default="", db_default="")
    waits_until = models.DateTimeField(null=True)

    class Meta:
        constraints = (
            models.UniqueConstraint(
                fields=("subject_id", "kind", "version", "inbox"), name="federation_delivery_once"
            ),
        )
        indexes = (
            models.Index(fields=("lane_id", "id"), name="federation_delivery_lane"),
            models.Index(
                fields=("sender_id",),
                condition=models.Q(kind__in=REMOVAL_KINDS),
                name="federation_delivery_removal",
            ),
        )

    def __str__(self) -> str:
        return f"{self.kind} {self.subject_id}"

    @property
    def is_short_block(self) -> bool:
        """Whether this is a `Block` that only removes a follower, and whose `Undo` follows."""
        return self.kind == Kind.BLOCK and bool(self.follow_uri)


class Hold(models.Model):
    """Makes later deliveries wait. `federation.services.delivery.spacing` explains it."""

    topic = models.TextField()
    # the delivery that the host has accepted, or that waits itself; only later ones wait for it
    delivery_id = models.BigIntegerField()
    # its kind, subject and version; the same activity for another inbox does not wait
    activity = models.TextField()
    until = models.DateTimeField(db_index=True)

    class Meta:
        indexes = (models.Index(fields=("topic",), name="federation_hold_topic"),)

    def __str__(self) -> str:
        return self.topic
