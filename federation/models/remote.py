"""Actors on other servers, and their relations to local users."""

from django.db import models
from django.db.models import Q
from django.db.models.functions import Now
from django.utils import timezone


class Actor(models.Model):
    """A person or a server's own actor. It gets an account when it first concerns a local user."""

    # also the id of its account in the accounts service
    id = models.BigIntegerField(primary_key=True)
    uri = models.TextField(unique=True)
    host = models.TextField(db_index=True)
    # the host's shared inbox if it has one, and else the actor's own
    inbox = models.TextField()
    # the host of that inbox if it is not the actor's, and else empty
    inbox_host = models.TextField(default="", db_default="")
    # its own inbox, which gets our follows; empty if an earlier version has read its document
    own_inbox = models.TextField(default="", db_default="")
    # it is a community, which passes on the activities of its members
    is_group = models.BooleanField(default=False, db_default=False)
    # the collection to which it addresses its posts for followers
    followers_uri = models.TextField(default="", db_default="")
    # its `preferredUsername`
    name = models.TextField()
    # the fields of `grpc_services.clients.remote_people.RemoteProfile`, as plain text
    profile = models.JSONField()
    # the images of the custom emoji in its profile, by short code
    emoji_urls = models.JSONField(null=True)
    # its own server has suspended it
    is_suspended = models.BooleanField(default=False)
    # its `movedTo`, and the ids of our actors in its `alsoKnownAs`, separated by spaces
    moved_to_uri = models.TextField(default="", db_default="")
    local_aliases = models.TextField(default="", db_default="")
    # the avatar that its document names, and the one that was last downloaded
    avatar_url = models.TextField(default="")
    stored_avatar_url = models.TextField(default="")
    # when its document was read; null after a restore
    fetched_at = models.DateTimeField(null=True)
    # the earliest time at which the site reads the document again, unless the actor asks for it
    next_check_at = models.DateTimeField(default=timezone.now)

    # `name@host` as WebFinger confirmed it; empty until the actor has an account
    handle = models.TextField(default="")
    # The next two fields limit the accounts that one domain creates.
    registered_domain = models.TextField()
    admitted_at = models.DateTimeField(null=True)
    # when pruning last found a reason to keep its account
    kept_at = models.DateTimeField(db_default=Now(), default=timezone.now)
    # a local tweet has mentioned or answered it
    is_addressed = models.BooleanField(default=False, db_default=False)

    class Meta:
        indexes = (
            models.Index(
                fields=("registered_domain", "admitted_at"), name="federation_actor_admitted"
            ),
            models.Index(
                fields=("id",), condition=Q(admitted_at=None), name="federation_actor_unadmitted"
            ),
            models.Index(fields=("kept_at",), name="federation_actor_kept"),
            models.Index(fields=("inbox", "inbox_host"), name="federation_actor_inbox"),
        )

    def __str__(self) -> str:
        return self.handle or self.uri

    @property
    def hosts(self) -> set[str]:
        """Its own host, and those of its handle and its inbox. The rules for all of them apply."""
        return {self.host, self.handle.partition("@")[2], self.inbox_host} - {""}


class BarredActor(models.Model):
    """Keeps a person from shedding a block or a suspension by deleting their account here."""

    uri = models.TextField(unique=True)
    created_at = models.DateTimeField(default=timezone.now, db_index=True)

    def __str__(self) -> str:
        return self.uri


class ActorKey(models.Model):
    """A public key that an actor's document lists."""

    uri = models.TextField(unique=True)
    actor = models.ForeignKey(Actor, models.CASCADE, related_name="keys")
    pem = models.TextField()

    def __str__(self) -> str:
        return self.uri


class ActorRestriction(models.Model):
    """A restriction of an actor's account, because of its domain or its own server's suspension."""

    # also the id of the `Restriction` in the accounts service
    id = models.BigIntegerField(primary_key=True)
    actor = models.ForeignKey(Actor, models.CASCADE, related_name="restrictions")
    # limit or suspend
    kind = models.CharField(max_length=7)
    # the accounts service has imposed it
    is_imposed = models.BooleanField(default=False)
    # the row is deleted once the accounts service has lifted it, too
    is_lifted = models.BooleanField(default=False)

    def __str__(self) -> str:
        return f"{self.kind} {self.actor_id}"


class Arrival(models.IntegerChoices):
    """How often an activity has arrived. Requests with the same signed time count as one."""

    NEVER = 0  # only its `Undo` has arrived
    ONCE = 1
    REPEATEDLY = 2


class ReceivedActivity(models.Model):
    """A `Follow`, `Like`, `Announce` or `Block`. An `Undo` may name only its id."""

    # This type records that a community passes on the posts of the target's thread.
    THREAD = "Thread"

    actor = models.ForeignKey(Actor, models.CASCADE, related_name="activities", db_index=False)
    uri = models.TextField()
    # The type is empty, and the target 0, if only an `Undo` with its id has arrived.
    type = models.CharField(max_length=8)
    # a local user, or a tweet
    target_id = models.BigIntegerField()
    # It is set while the activity is not in force. The row then stays for a week, so that a late
    # copy has no effect.
    undone_at = models.DateTimeField(null=True, db_index=True)
    # `federation.services.inbox.signed_times` explains the next three fields.
    # the latest signed time of the activity, and that of its `Undo`; null if it is unknown
    signed_at = models.DateTimeField(null=True)
    undo_signed_at = models.DateTimeField(null=True)
    arrival = models.SmallIntegerField(choices=Arrival, default=Arrival.ONCE, db_default=1)
    # it is an `Announce` for the actor's followers only
    is_restricted = models.BooleanField(default=False, db_default=False)

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("actor", "uri"), name="federation_activity_once"),
        )
        indexes = (models.Index(fields=("target_id", "actor"), name="federation_activity_target"),)

    def __str__(self) -> str:
        return self.uri


class Withdrawal(models.Model):
    """Keeps a late copy of a post from being stored, after its deletion or an unwanted edit.

    The row of a community that has removed the post keeps it from reposting the post.
    """

    actor = models.ForeignKey(Actor, models.CASCADE, related_name="withdrawals", db_index=False)
    uri = models.TextField()
    # a copy of the actor's host, whose rows are limited
    host = models.TextField(db_index=True)
    # copies with a lower version are dropped
    version = models.BigIntegerField()
    created_at = models.DateTimeField(default=timezone.now, db_index=True)

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("actor", "uri"), name="federation_withdrawal_once"),
        )

    def __str__(self) -> str:
        return self.uri


class Follower(models.Model):
    """A copy of a remote follow or request, so that fan-out never reads local followers."""

    # a repeated `Follow` replaces the row, and so gets a new id
    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField()
    actor = models.ForeignKey(Actor, models.CASCADE, related_name="follows")
    # a copy of the actor's inbox
    inbox = models.TextField()
    # the id of the `Follow`, which `Accept` and `Reject` repeat
    follow_uri = models.TextField()
    is_accepted = models.BooleanField(default=False)

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("user_id", "actor"), name="federation_follower_once"),
        )
        indexes = (
            models.Index(fields=("user_id", "inbox", "actor"), name="federation_follower_inbox"),
        )

    def __str__(self) -> str:
        return f"{self.actor_id} follows {self.user_id}"


class SentBlock(models.Model):
    """A local user's `Block`, whose `Undo` repeats its id."""

    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField()
    actor = models.ForeignKey(Actor, models.CASCADE, related_name="+")
    # it is not sent yet, because the user does not share with other servers
    is_withheld = models.BooleanField(default=False, db_default=False)

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("user_id", "actor"), name="federation_block_once"),
        )

    def __str__(self) -> str:
        return f"{self.user_id} blocks {self.actor_id}"


class SentFollow(models.Model):
    """A local user's `Follow`, whose `Accept`, `Reject` and `Undo` repeat its id."""

    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField()
    actor = models.ForeignKey(Actor, models.CASCADE, related_name="followers")
    is_accepted = models.BooleanField(default=False)

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("user_id", "actor"), name="federation_follow_once"),
        )

    def __str__(self) -> str:
        return f"{self.user_id} follows {self.actor_id}"


class SentLike(models.Model):
    """A local user's `Like`, whose `Undo` repeats its id."""

    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField(db_index=True)
    tweet_id = models.BigIntegerField()

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("tweet_id", "user_id"), name="federation_like_once"),
        )

    def __str__(self) -> str:
        return f"{self.user_id} likes {self.tweet_id}"
