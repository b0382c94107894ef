"""Other servers, and the moderators' rules for their domains."""

from datetime import timedelta

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy, pgettext_lazy

from federation.models.deliveries import Kind

# A host whose deliveries have failed for this long is dead.
DEAD_AFTER = timedelta(days=7)


class Host(models.Model):
    """A server to which the site delivers."""

    # in lower case and punycode, with its port unless that is 443
    name = models.TextField(unique=True)
    # the time of the first failure since the last success
    failing_since = models.DateTimeField(null=True)
    num_failures = models.IntegerField(default=0)
    paused_until = models.DateTimeField(gettext_lazy("Paused until"), null=True)
    last_error = models.TextField(gettext_lazy("Last error"), default="")
    # the number of personal inboxes that have begun to fail since the last success
    num_failing_inboxes = models.IntegerField(default=0, db_default=0)
    # until this time, a request from the host ends no pause
    firm_until = models.DateTimeField(null=True)

    class Meta:
        verbose_name = gettext_lazy("host")
        verbose_name_plural = gettext_lazy("hosts")

    def __str__(self) -> str:
        return self.name

    @property
    def is_dead(self) -> bool:
        return self.failing_since is not None and self.failing_since < timezone.now() - DEAD_AFTER


class FailingInbox(models.Model):
    """One person's inbox that responds with errors, while the rest of its host may work."""

    url = models.TextField(primary_key=True)
    host = models.TextField(db_index=True)
    num_failures = models.IntegerField(default=0)
    # null once its deliveries are back in their lanes
    paused_until = models.DateTimeField(null=True)
    # until this time, a request from the host does not end the pause
    firm_until = models.DateTimeField()

    def __str__(self) -> str:
        return self.url


class FailedAttempt(models.Model):
    """One of the latest deliveries that a host did not take. It names neither sender nor post."""

    class Outcome(models.TextChoices):
        RETRIED = "retried", gettext_lazy("Queued for another try")
        MOVED = "moved", gettext_lazy("Sent to another person's inbox")
        SET_ASIDE = "kept", gettext_lazy("Kept, and tried once a day")
        REFUSED = "refused", pgettext_lazy("activity", "Dropped")

    host = models.TextField(db_index=True)
    inbox = models.TextField()
    kind = models.CharField(max_length=13, choices=Kind)
    error = models.TextField()
    outcome = models.CharField(max_length=7, choices=Outcome)
    at = models.DateTimeField(default=timezone.now, db_index=True)

    def __str__(self) -> str:
        return f"{self.host}: {self.error}"


class Severity(models.TextChoices):
    """The values are those of Mastodon's lists, the mildest first."""

    NONE = "noop", gettext_lazy("No restriction")
    SILENCE = "silence", pgettext_lazy("severity", "Silence")
    SUSPEND = "suspend", pgettext_lazy("severity", "Suspend")


class RuleImport(models.Model):
    """An imported list of domains. Undoing it lifts its rules."""

    file_name = models.TextField()
    moderator = models.CharField(max_length=30)
    created_at = models.DateTimeField(default=timezone.now)

    def __str__(self) -> str:
        return self.file_name


class DomainRule(models.Model):
    """Applies to a domain, and to its subdomains unless they have their own rule."""

    domain = models.CharField(gettext_lazy("Domain"), max_length=253, unique=True)
    severity = models.CharField(
        gettext_lazy("Severity"), max_length=7, choices=Severity, default=Severity.SUSPEND
    )
    # with FEDERATION=listed, the site talks only to such domains and their subdomains
    is_allowed = models.BooleanField(gettext_lazy("Allowed"), default=False)
    reject_media = models.BooleanField(gettext_lazy("Reject media"), default=False)
    reject_reports = models.BooleanField(gettext_lazy("Reject reports"), default=False)
    # The next two fields are kept for exported lists.
    public_comment = models.TextField(
        gettext_lazy("Public comment"), blank=True, default="", max_length=1000
    )
    obfuscate = models.BooleanField(default=False)
    # null if a moderator has written or changed the rule by hand
    source = models.ForeignKey(
        RuleImport,
        models.SET_NULL,
        null=True,
        related_name="rules",
        verbose_name=gettext_lazy("Source"),
    )

    class Meta:
        verbose_name = gettext_lazy("domain rule")
        verbose_name_plural = gettext_lazy("domain rules")

    def __str__(self) -> str:
        return self.domain


class Refusal(models.Model):
    """Counts the activities from or to a host that the site has dropped for one reason."""

    # usually empty if the site knows no actor of the host, because anybody can make such names up
    host = models.TextField()
    # a key of `federation.errors.REASONS` or of `federation.services.delivery.losses.REASONS`
    reason = models.TextField(gettext_lazy("Reason"))
    count = models.BigIntegerField(pgettext_lazy("noun", "Count"))
    last_at = models.DateTimeField(db_index=True)

    class Meta:
        verbose_name = gettext_lazy("refused activity")
        verbose_name_plural = gettext_lazy("refused activities")
        constraints = (
            models.UniqueConstraint(fields=("host", "reason"), name="federation_refusal_once"),
        )

    def __str__(self) -> str:
        return f"{self.host}: {self.reason}"
