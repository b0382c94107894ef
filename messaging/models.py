from typing import ClassVar

from django.db import models
from django.db.models import F, Func, Q
from django.utils.translation import gettext_lazy

# The body of a `tweet.created` event begins with the tweet's id, as in `{"id":"905226700000000011`.
BODY_START_LENGTH = 25
# The numbers are no parameters, or SQLite would not use the index.
BODY_START = Func(
    "body",
    template=f"substr(%(expressions)s, 1, {BODY_START_LENGTH})",
    output_field=models.TextField(),
)


class OutboxEventQuerySet(models.QuerySet["OutboxEvent"]):
    def pending(self) -> OutboxEventQuerySet:
        """Returns the events that the broker has not confirmed, oldest first."""
        return self.filter(published_at=None).order_by("id")


class OutboxEvent(models.Model):
    """An event that a service's transaction wrote and the relay publishes."""

    # from common.ids; becomes the message's id
    id = models.BigIntegerField(gettext_lazy("Id"), primary_key=True)
    # the event's type, see messaging.events
    routing_key = models.CharField(gettext_lazy("Routing key"), max_length=64)
    # the message body: one JSON object
    body = models.TextField()
    # when the service published it
    created_at = models.DateTimeField(gettext_lazy("Created at"))
    # when the broker confirmed it; null until then
    published_at = models.DateTimeField(gettext_lazy("Published at"), null=True, blank=True)
    # the trace context of the request that caused the event
    traceparent = models.CharField(  # noqa: DJ001 null without tracing
        gettext_lazy("Traceparent"), max_length=55, null=True, blank=True
    )

    objects = OutboxEventQuerySet.as_manager()

    class Meta:
        verbose_name = gettext_lazy("outbox event")
        verbose_name_plural = gettext_lazy("outbox events")
        indexes: ClassVar = [
            models.Index(
                fields=["id"], condition=Q(published_at=None), name="messaging_outbox_pending"
            ),
            models.Index(
                fields=["published_at"],
                condition=~Q(published_at=None),
                name="messaging_outbox_published",
            ),
            models.Index(
                BODY_START, condition=Q(routing_key="tweet.created"), name="messaging_outbox_tweet"
            ),
            # for the other events that `messaging.texts` erases; SQLite would not match an `IN`
            models.Index(
                F("routing_key"),
                BODY_START,
                condition=Q(routing_key="link.previewed")
                | Q(routing_key="staff.acted")
                | Q(routing_key="user.registered")
                | Q(routing_key="user.updated"),
                name="messaging_outbox_words",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.routing_key} {self.id}"


class RefusedMessage(models.Model):
    """A message that a full queue of RabbitMQ refused. The relay publishes it to that queue again.

    Its event is marked as published, and the other queues have received their copies.
    """

    id = models.BigAutoField(primary_key=True)
    queue = models.CharField(max_length=64)
    # the outbox event's id
    message_id = models.CharField(max_length=64)
    routing_key = models.CharField(max_length=64)
    body = models.BinaryField()
    # the outbox event's time in seconds since 1970
    timestamp = models.BigIntegerField()
    traceparent = models.CharField(max_length=55, null=True)  # noqa: DJ001 null without tracing

    class Meta:
        indexes: ClassVar = [models.Index(fields=["queue", "id"], name="messaging_refused_order")]

    def __str__(self) -> str:
        return f"{self.queue}: {self.routing_key} {self.message_id}"


class QueuedMessage(models.Model):
    """A message in a queue of the embedded broker."""

    id = models.BigAutoField(primary_key=True)
    queue = models.CharField(max_length=64)
    # the outbox event's id
    message_id = models.CharField(max_length=64)
    routing_key = models.CharField(max_length=64)
    body = models.BinaryField()
    traceparent = models.CharField(max_length=55, null=True)  # noqa: DJ001 null without tracing
    # when an operator last sent it back from the dead letters
    sent_back_at = models.DateTimeField(null=True)

    class Meta:
        indexes: ClassVar = [models.Index(fields=["queue", "id"], name="messaging_queued_order")]

    def __str__(self) -> str:
        return f"{self.queue}: {self.routing_key} {self.message_id}"


class SiteId(models.Model):
    """The single row with the id of this database's site. See `messaging.pairing`."""

    id = models.SmallIntegerField(primary_key=True, default=1)
    # random; the storage and the search index carry it, too
    value = models.CharField(max_length=32)
    # whether the site had no account, tweet or upload when it got the id
    began_empty = models.BooleanField()

    def __str__(self) -> str:
        return self.value
