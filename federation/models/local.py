"""The rows about this site, its users and their tweets."""

from django.db import models

# The site's own actor has this id in place of a user's.
SITE_ID = 0


class SiteState(models.Model):
    """The only row exists from the first start with federation."""

    ID = 1

    id = models.SmallIntegerField(primary_key=True)
    # `SITE_URL` at that start. Other servers know all our ids by it.
    url = models.TextField()
    # true from a restore until `manage.py resume_federation`
    is_paused = models.BooleanField(default=False)

    def __str__(self) -> str:
        return self.url


class Key(models.Model):
    """The RSA key with which a local actor signs."""

    # accounts' id, or SITE_ID; no foreign key crosses services
    user_id = models.BigIntegerField(primary_key=True)
    private_pem = models.TextField()
    # the user has stopped sharing, and the empty profile was queued for all holders
    is_profile_withdrawn = models.BooleanField(default=False, db_default=False)
    # when the account's deletion was queued for all holders
    deleted_at = models.DateTimeField(null=True, db_index=True)

    def __str__(self) -> str:
        return f"key of {self.user_id}"


class Holder(models.Model):
    """An inbox whose server got or fetched something of a user, and must learn of changes."""

    user_id = models.BigIntegerField()
    inbox = models.TextField()
    # the host of the people who use the inbox, which is not always the inbox's own
    host = models.TextField()

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("user_id", "inbox"), name="federation_holder_once"),
        )
        indexes = (models.Index(fields=("user_id", "host"), name="federation_holder_host"),)

    def __str__(self) -> str:
        return f"{self.host} holds {self.user_id}"


class Exclusion(models.Model):
    """Records that a user has refused, removed or blocked somebody whose inbox is on the host.

    The row outlasts the block and the person, because the host may still count their follow.
    """

    user_id = models.BigIntegerField()
    host = models.TextField()

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("user_id", "host"), name="federation_exclusion_once"),
        )

    def __str__(self) -> str:
        return f"{self.user_id} excludes somebody on {self.host}"


class SharedTweet(models.Model):
    """A tweet or repost that may have left the site. Others cause no `Update` or `Delete`."""

    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField(db_index=True)
    # it went only to the servers of followers and recipients
    is_restricted = models.BooleanField()
    # it went only to the servers of its recipients
    is_direct = models.BooleanField(default=False, db_default=False)
    # when it last changed without an edit, for example because a moderator removed an image
    amended_at = models.DateTimeField(null=True)

    def __str__(self) -> str:
        return f"tweet {self.id}"


class Addressee(models.Model):
    """An inbox that got an entry because of a recipient there, or of the reposted post's author."""

    entry_id = models.BigIntegerField()
    # the entry's author or reposter
    user_id = models.BigIntegerField(db_index=True)
    inbox = models.TextField()

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("entry_id", "inbox"), name="federation_addressee_once"),
        )

    def __str__(self) -> str:
        return f"{self.inbox} got {self.entry_id}"
