"""Reports, the actions that moderators take, and their log.

Every writer first locks the `Case` of the affected user.
"""

from datetime import datetime
from typing import Final

from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop, pgettext_lazy

from common import ids
from common.fediverse.handles import MAX_HANDLE_LENGTH
from moderation.log_texts import STEP_LABELS

MAX_TEXT_LENGTH = 1000


class Reason(models.TextChoices):
    SPAM = "spam", gettext_noop("Spam or fraud")
    ABUSE = "abuse", gettext_noop("Harassment or hate")
    VIOLENCE = "violence", gettext_noop("Threats or violence")
    SENSITIVE = "sensitive", gettext_noop("Unmarked sexual or graphic content")
    IMPERSONATION = "impersonation", gettext_noop("Pretending to be somebody else")
    ILLEGAL = "illegal", gettext_noop("Illegal content")
    OTHER = "other", gettext_noop("Another breach of the rules")


class Kind(models.TextChoices):
    DISMISS = "dismiss", pgettext_lazy("decision", "Dismiss")
    WARN = "warn", pgettext_lazy("decision", "Warn")
    SENSITIVE = "sensitive", pgettext_lazy("decision", "Mark posts as sensitive")
    LIMIT = "limit", pgettext_lazy("decision", "Hide from search, trends and public lists")
    SUSPEND = "suspend", pgettext_lazy("decision", "Suspend")
    REMOVE = "remove", pgettext_lazy("decision", "Remove posts")
    REMOVE_MEDIA = "remove_media", pgettext_lazy("decision", "Remove attachments")
    REMOVE_PREVIEW = "remove_preview", pgettext_lazy("decision", "Remove link previews")


TWEET_KINDS = (Kind.SENSITIVE, Kind.REMOVE, Kind.REMOVE_PREVIEW)
# Lifting these actions does not bring the removed content back.
REMOVAL_KINDS = (Kind.REMOVE, Kind.REMOVE_MEDIA)
ACCOUNT_KINDS = (Kind.LIMIT, Kind.SUSPEND)  # these can be temporary
# The stored columns call an appeal an answer. Queries use these names, and other code uses the
# properties `Case.num_appeals`, `Action.appeal_text` and `Action.appealed_at`.
NUM_APPEALS_COLUMN: Final = "num_answers"
APPEAL_TEXT_COLUMN: Final = "answer"
APPEALED_AT_COLUMN: Final = "answered_at"
# The cases in which an appeal waits for a moderator.
HAS_OPEN_APPEALS = Q(num_answers__gt=0)
# The actions whose appeal waits for a moderator.
OPEN_APPEAL = Q(answered_at__isnull=False, upheld_at=None, undone_at=None)
_BY_HOST = Q(reporter_host__isnull=False)


class Case(models.Model):
    """A user who was reported or moderated: one row of the queue."""

    # the user's id in the accounts service; no foreign key crosses services
    id = models.BigIntegerField(primary_key=True)
    username = models.CharField(max_length=MAX_HANDLE_LENGTH, db_index=True)
    # the account is deleted; the case is deleted with its last report
    is_deleted = models.BooleanField(default=False)

    # These summarize the open reports and appeals: see
    # `services.cases.recount_open_reports_and_appeals`.
    waiting_since = models.DateTimeField(null=True, db_index=True)
    num_reports = models.IntegerField("reports", default=0)
    num_answers = models.IntegerField("answers", default=0)
    reasons = models.TextField(default="")

    class Meta:
        verbose_name = gettext_lazy("reported account")
        verbose_name_plural = gettext_lazy("reported accounts")

    def __str__(self) -> str:
        return f"@{self.username}"

    @property
    def num_appeals(self) -> int:
        """The number of open appeals."""
        return self.num_answers

    @property
    def main_reason(self) -> str:
        """The most common reason of the open reports, or empty if there are none."""
        return self.reasons.partition(",")[0]


class Dated(models.Model):
    """The base of rows whose id encodes their creation time."""

    id = models.BigIntegerField(primary_key=True)

    class Meta:
        abstract = True

    @property
    def created_at(self) -> datetime:
        return ids.created_at(self.id)


class Action(Dated):
    """A moderator's decision. The affected user can read it, unless it is a dismissal."""

    case = models.ForeignKey(Case, models.CASCADE, related_name="actions")
    # the moderator's username, shown to staff only
    moderator = models.CharField(max_length=30)
    kind = models.CharField(max_length=16, choices=Kind)
    reason = models.CharField(max_length=16, choices=Reason, default=Reason.OTHER)
    explanation = models.TextField(default="")
    tweet_ids = models.JSONField(default=list)
    # for a removal: the uploads that it bans, and the texts of its first tweets by their ids
    media_ids = models.JSONField(null=True)
    texts = models.JSONField(null=True)
    # the links that a removal of previews bans: see `grpc_services.domain.link_previews.key_of`
    link_keys = models.JSONField(null=True)
    undone_at = models.DateTimeField(null=True)
    # when a suspension or a limit expires, and whether the accounts service has lifted it since
    ends_at = models.DateTimeField(null=True)
    has_ended = models.BooleanField(default=False, db_default=False)
    # set until the other services have applied the action or its reversal: see `services.enforcing`
    due_at = models.DateTimeField(null=True, db_index=True)

    # the affected user's appeal; there is at most one
    answer = models.TextField(default="")
    answered_at = models.DateTimeField(null=True)
    # when a moderator read the appeal and kept the action
    upheld_at = models.DateTimeField(null=True)
    # the moderator's explanation for granting or refusing the appeal
    response = models.TextField(default="", db_default="")

    class Meta:
        indexes = (
            models.Index(
                fields=("ends_at",),
                condition=Q(ends_at__isnull=False, has_ended=False),
                name="moderation_action_ending",
            ),
        )

    def __str__(self) -> str:
        return self.get_kind_display()

    @property
    def is_lifted(self) -> bool:
        return bool(self.undone_at or (self.ends_at and self.ends_at <= timezone.now()))

    @property
    def removed_tweets(self) -> list[tuple[str, str]]:
        """The id and the text of each removed tweet, newest first."""
        return sorted((self.texts or {}).items(), key=lambda pair: -int(pair[0]))

    @property
    def appeal_text(self) -> str:
        return self.answer

    @property
    def appealed_at(self) -> datetime | None:
        return self.answered_at

    @property
    def has_open_appeal(self) -> bool:
        return bool(self.appealed_at and not self.upheld_at and not self.undone_at)

    def save_appeal(self, text: str) -> None:
        self.answer, self.answered_at = text, timezone.now()
        self.save(update_fields=[APPEAL_TEXT_COLUMN, APPEALED_AT_COLUMN])


class Report(Dated):
    case = models.ForeignKey(Case, models.CASCADE, related_name="reports")
    # the reporter's id in the accounts service; null after the deletion of that account
    reporter_id = models.BigIntegerField(null=True)
    # the other server that sent the report, which then has no `reporter_id`
    reporter_host = models.TextField(null=True)  # noqa: DJ001 the indexes leave out null
    # the reporter asked to send a copy to the server of the reported person
    forwarded = models.BooleanField(default=False, db_default=False)
    reason = models.CharField(max_length=16, choices=Reason)
    text = models.TextField(default="")
    closed_at = models.DateTimeField(null=True, db_index=True)
    closed_by = models.ForeignKey(Action, models.SET_NULL, null=True, related_name="reports")

    idempotency_key = models.TextField(default="")
    request_hash = models.TextField(default="")

    class Meta:
        indexes = (
            models.Index(fields=("reporter_id", "id"), name="moderation_of_reporter"),
            models.Index(
                fields=("reporter_host", "id"), condition=_BY_HOST, name="moderation_of_host"
            ),
            models.Index(
                fields=("reporter_host", "idempotency_key"),
                condition=_BY_HOST,
                name="moderation_key_of_host",
            ),
        )
        constraints = (
            models.UniqueConstraint(
                fields=("reporter_id", "idempotency_key"),
                condition=~Q(idempotency_key=""),
                name="moderation_key_once",
            ),
        )

    def __str__(self) -> str:
        return f"report {self.id}"

    @property
    def username(self) -> str:
        return self.case.username


class Snapshot(models.Model):
    """A tweet or a profile as it was reported."""

    report = models.ForeignKey(Report, models.CASCADE, related_name="snapshots")
    # null for the profile
    tweet_id = models.BigIntegerField(null=True)
    text = models.TextField()
    # True for a direct message. Telling its author that it was reported would reveal the reporter.
    is_message = models.BooleanField(default=False, db_default=False)
    # the id, kind and alt text of each attachment
    pictures = models.JSONField(default=list)
    # The next two fields are null for a profile, and in snapshots from data format 3.
    posted_at = models.DateTimeField(null=True)
    # the tweets that it replies to and quotes: see `services.copying`
    context = models.JSONField(null=True)
    # the tweet's preview, as JSON: see `grpc_services.domain.link_previews`
    link_preview = models.TextField(default="", db_default="")

    class Meta:
        indexes = (models.Index(fields=("tweet_id",), name="moderation_reported_tweet"),)

    def __str__(self) -> str:
        return self.text[:50]


class ReportedMedia(models.Model):
    """Records that a report includes an upload, so that the media service keeps its files."""

    report = models.ForeignKey(Report, models.CASCADE, related_name="+")
    media_id = models.BigIntegerField(db_index=True)

    def __str__(self) -> str:
        return f"picture {self.media_id}"


class Note(Dated):
    """A moderator's remark for other moderators."""

    case = models.ForeignKey(Case, models.CASCADE, related_name="notes")
    moderator = models.CharField(max_length=30)
    text = models.TextField()

    def __str__(self) -> str:
        return self.text[:50]


class LogEntry(Dated):
    """A record of something that a moderator did. `moderation.append_only` makes it immutable.

    It outlives accounts and reports, so it must not contain the names or texts of reported or
    reporting users.
    """

    moderator = models.CharField(gettext_lazy("Moderator"), max_length=30, db_index=True)
    # the affected user's id in the accounts service; 0 for a change to the trends or to domains
    user_id = models.BigIntegerField(db_index=True)
    step = models.CharField(gettext_lazy("Step"), max_length=16, choices=STEP_LABELS)
    # a `moderation.log_texts.Facts`, or null if the entry has none
    facts = models.JSONField(null=True)
    # the moderator's own words, ids, or codes
    detail = models.TextField(default="")

    class Meta:
        verbose_name = gettext_lazy("log entry")
        verbose_name_plural = gettext_lazy("log entries")

    def __str__(self) -> str:
        return _("%(step)s by %(name)s") % {"step": self.get_step_display(), "name": self.moderator}
