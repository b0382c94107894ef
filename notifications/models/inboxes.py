"""Notifications, their groups, and the recipients' counters.

Every writer of a recipient's notifications first locks the recipient's `Inbox`. So counters are
exact, and notifications commit in the order of their ids.
"""

from collections.abc import Collection
from typing import ClassVar, Literal, get_args

from django.db import connections, models
from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from common.database.single_rows import execute_prepared
from grpc_services.domain.constants import NotificationKind as Kind

KINDS: tuple[Kind, ...] = get_args(Kind)
# The kinds of a tweet that addresses the recipient. For a direct message, they also store its chat.
ADDRESSED_KINDS: tuple[Kind, ...] = ("mention", "reply", "quote")
# The kinds whose tweet the actor wrote.
POST_KINDS: tuple[Kind, ...] = (*ADDRESSED_KINDS, "edited", "poll", "post")
NO_CHAT = 0
# The admin shows these for `KINDS`.
_KIND_LABELS = {
    "mention": pgettext_lazy("a notification's code; use words", "mention"),
    "reply": pgettext_lazy("a notification's code; use words", "reply"),
    "quote": pgettext_lazy("a notification's code; use words", "quote"),
    "like": pgettext_lazy("a notification's code; use words", "like"),
    "repost": pgettext_lazy("a notification's code; use words", "repost"),
    "follow": pgettext_lazy("a notification's code; use words", "follow"),
    "follow_request": pgettext_lazy("a notification's code; use words", "follow_request"),
    "follow_accepted": pgettext_lazy("a notification's code; use words", "follow_accepted"),
    "edited": pgettext_lazy("a notification's code; use words", "edited"),
    "moderation": pgettext_lazy("a notification's code; use words", "moderation"),
    "poll": pgettext_lazy("a notification's code; use words", "poll"),
    "draft_failed": pgettext_lazy("a notification's code; use words", "draft_failed"),
    "post": pgettext_lazy("a notification's code; use words", "post"),
    "report": pgettext_lazy("a notification's code; use words", "report"),
}

# The columns of a `Policy`, and their values.
Rule = Literal["not_following", "not_followers", "new_accounts", "messages", "limited_accounts"]
RULES: tuple[Rule, ...] = get_args(Rule)
Verdict = Literal["show", "hold", "drop"]


class InboxQuerySet(models.QuerySet["Inbox"]):
    def lock(self, user_ids: Collection[int]) -> dict[int, Inbox]:
        """Returns the existing inboxes, locked until the transaction ends.

        All callers lock in the same order, so they cannot deadlock. It is raw SQL because it runs
        for every notification, and the ORM takes longer to build it than the database to run it.
        """
        using = self.db
        columns = [field.attname for field in Inbox._meta.concrete_fields]
        lock = "FOR NO KEY UPDATE" if connections[using].vendor == "postgresql" else ""
        statement = (
            f"SELECT {', '.join(columns)} FROM notifications_inbox "  # noqa: S608 no user input
            f"WHERE user_id IN ({{rows}}) ORDER BY user_id {lock}"
        )
        rows = execute_prepared("notifications", statement, [(id,) for id in user_ids])
        inboxes = (Inbox.from_db(using, columns, row) for row in rows)
        return {inbox.user_id: inbox for inbox in inboxes}


class Inbox(models.Model):
    """A recipient's read position and unread count."""

    # the user's id in the accounts service; no foreign key crosses services
    user_id = models.BigIntegerField(primary_key=True)
    # the greatest id of any notification so far; the next notification gets a greater id
    newest_id = models.BigIntegerField(default=0)
    # the recipient has read the notifications up to this id
    read_up_to = models.BigIntegerField(default=0)
    # the number of shown notifications with greater ids that are not `marked_read`
    num_unread = models.BigIntegerField(default=0)
    # the recipient has cleared the notifications up to this id, so no list shows them
    cleared_up_to = models.BigIntegerField(default=0, db_default=0)

    objects = InboxQuerySet.as_manager()

    class Meta:
        verbose_name_plural = "inboxes"

    def __str__(self) -> str:
        return f"{self.user_id}: {self.num_unread} unread"


class Group(models.Model):
    """The notifications of one kind about one subject, such as all likes of a tweet."""

    id = models.BigAutoField(primary_key=True)
    # the recipient
    user_id = models.BigIntegerField()
    kind = models.CharField(max_length=15)  # one of KINDS
    # The tweet's id, or the other user's id for a follow request and its acceptance. It is 0 for
    # follows, which all form one group.
    subject_id = models.BigIntegerField()
    # the number of shown notifications
    num_shown = models.BigIntegerField(default=0)
    # the newest shown notification; null if none is shown
    newest_id = models.BigIntegerField(null=True)

    class Meta:
        constraints: ClassVar = [
            # its index is also used to find the groups about a tweet
            models.UniqueConstraint(
                fields=["subject_id", "user_id", "kind"], name="notifications_group_once"
            ),
        ]
        indexes: ClassVar = [
            models.Index(
                fields=["user_id", "kind", "-newest_id"], name="notifications_group_newest"
            )
        ]

    def __str__(self) -> str:
        kind = _KIND_LABELS.get(self.kind, self.kind)
        values = {"kind": kind, "subject": self.subject_id, "user": self.user_id}
        return _("%(kind)s of %(subject)s, to %(user)s") % values


class State(models.IntegerChoices):
    SHOWN = 0, pgettext_lazy("notification", "Shown")
    # The recipient mutes the actor or a word of the tweet, or may not see the actor or the tweet.
    # It may be shown again.
    HIDDEN = 1, pgettext_lazy("notification", "Hidden")
    # The recipient deleted it, muted the thread, accepted the actor's follow request, or has a
    # policy that holds or drops it. The row remains, so that a repeated event does not notify
    # again. Only a row with a `held_state` can leave this state.
    DROPPED = 2, pgettext_lazy("notification", "Dropped")


class Notification(models.Model):
    """One actor's action that concerns the recipient, such as a like or a mention."""

    id = models.BigIntegerField(gettext_lazy("Id"), primary_key=True)
    # The lock of the inbox keeps rows and groups consistent, without a constraint in the database.
    group = models.ForeignKey(
        Group,
        on_delete=models.DO_NOTHING,
        db_constraint=False,
        db_index=False,
        related_name="+",
        verbose_name=pgettext_lazy("of notifications", "Group"),
    )
    # the acting user's id in the accounts service
    actor_id = models.BigIntegerField(gettext_lazy("Actor id"))
    # copied from the group, for the indexes
    user_id = models.BigIntegerField(gettext_lazy("User id"))
    kind = models.CharField(gettext_lazy("Kind"), max_length=15, choices=_KIND_LABELS)
    state = models.SmallIntegerField(
        gettext_lazy("State"), choices=State.choices, default=State.SHOWN
    )
    # marked as read individually; notifications up to `Inbox.read_up_to` are read regardless
    marked_read = models.BooleanField(gettext_lazy("Marked read"), default=False, db_default=False)
    # For the kinds `ADDRESSED_KINDS`, the chat of a direct message, or `NO_CHAT`. Older versions
    # stored null, which `services.file_in_chats` replaces. Other kinds keep null.
    chat_id = models.BigIntegerField(gettext_lazy("Chat id"), null=True)
    # The short id, for Mastodon's API. Older versions stored null: see `services.short_ids`.
    app_id = models.BigIntegerField(gettext_lazy("App id"), null=True)
    # Set while the recipient's policy holds the notification: the state, shown or hidden, that it
    # gets if it is accepted. Until then `state` is DROPPED, so that lists and counters skip it
    # without knowing about policies.
    held_state = models.SmallIntegerField(
        gettext_lazy("Held state"), choices=State.choices, null=True
    )

    class Meta:
        verbose_name = gettext_lazy("notification")
        verbose_name_plural = gettext_lazy("notifications")
        constraints: ClassVar = [
            # one for each recipient, kind, subject and actor
            models.UniqueConstraint(fields=["group", "actor_id"], name="notifications_once"),
        ]
        indexes: ClassVar = [
            models.Index(
                fields=["user_id", "kind", "-id"],
                condition=Q(state=State.SHOWN),
                name="notifications_newest",
            ),
            models.Index(
                fields=["group", "-id"],
                condition=Q(state=State.SHOWN),
                name="notifications_newest_of_group",
            ),
            models.Index(fields=["actor_id", "user_id", "id"], name="notifications_by_actor"),
            models.Index(
                fields=["user_id", "chat_id", "id"],
                condition=Q(state=State.SHOWN, marked_read=False, chat_id__gt=NO_CHAT),
                name="notifications_unread_messages",
            ),
            # lets a list that excludes direct messages avoid scanning them
            models.Index(
                fields=["user_id", "kind", "-id"],
                condition=Q(state=State.SHOWN, kind__in=ADDRESSED_KINDS)
                & (Q(chat_id=NO_CHAT) | Q(chat_id__isnull=True)),
                name="notifications_outside_chats",
            ),
            # for Mastodon apps, which list direct messages with a quote among the mentions
            models.Index(
                fields=["user_id", "-id"],
                condition=Q(state=State.SHOWN, kind="quote", chat_id__gt=NO_CHAT),
                name="notifications_quotes_in_chats",
            ),
            models.Index(
                fields=["user_id", "-id"],
                condition=Q(kind__in=ADDRESSED_KINDS, chat_id__isnull=True),
                name="notifications_unfiled",
            ),
            # includes hidden rows, which must be rechecked when muted words change
            models.Index(
                fields=["user_id", "-id"],
                condition=Q(kind__in=POST_KINDS),
                name="notifications_of_tweets",
            ),
            # Only the list queries filter on `state`. Without that condition, PostgreSQL would also
            # choose this index for one actor's rows, and read all of a flooded recipient's held
            # rows for each actor.
            models.Index(
                fields=["user_id", "kind", "-id"],
                condition=Q(held_state=State.SHOWN, state=State.DROPPED),
                name="notifications_held",
            ),
            models.Index(
                fields=["user_id", "actor_id", "held_state", "-id"],
                condition=Q(held_state__isnull=False),
                name="notifications_held_by_actor",
            ),
        ]

    def __str__(self) -> str:
        values = {"kind": self.get_kind_display(), "actor": self.actor_id, "user": self.user_id}
        return _("%(kind)s by %(actor)s, to %(user)s") % values


class Policy(models.Model):
    """A recipient's `Verdict` for each `Rule`. A recipient who sees everything has no row."""

    user_id = models.BigIntegerField(primary_key=True)
    not_following = models.CharField(max_length=4, default="show")
    not_followers = models.CharField(max_length=4, default="show")
    new_accounts = models.CharField(max_length=4, default="show")
    messages = models.CharField(max_length=4, default="show")
    limited_accounts = models.CharField(max_length=4, default="show")

    class Meta:
        verbose_name_plural = "policies"

    def __str__(self) -> str:
        return f"the policy of {self.user_id}"

    @property
    def verdicts(self) -> dict[str, str]:
        return {rule: getattr(self, rule) for rule in RULES}


class Request(models.Model):
    """A notification request, which exists while an actor has held notifications.

    Held notifications that are also hidden do not cause a request.
    """

    # the id of the first of these notifications
    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField()
    actor_id = models.BigIntegerField()
    # The recipient's decision, `accept` or `dismiss`, while it is being applied to the
    # notifications. `all` dismisses this request and all older requests. Empty if undecided.
    answer = models.CharField(max_length=7, blank=True, db_default="")

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(
                fields=["user_id", "actor_id"], name="notifications_request_once"
            ),
        ]
        indexes: ClassVar = [
            models.Index(
                fields=["user_id", "-id"], condition=Q(answer=""), name="notifications_unanswered"
            ),
            models.Index(
                fields=["user_id", "id"], condition=Q(answer__gt=""), name="notifications_answered"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.actor_id} to {self.user_id}"


class AcceptedSender(models.Model):
    """The recipient has accepted the actor's request, so the policy does not apply to the actor."""

    id = models.BigAutoField(primary_key=True)
    user_id = models.BigIntegerField()
    actor_id = models.BigIntegerField(db_index=True)

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(
                fields=["user_id", "actor_id"], name="notifications_sender_once"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} accepts {self.actor_id}"


class ReadChat(models.Model):
    """A recipient's read position in a chat.

    It is stored because a direct message may be read before its notification is written.
    """

    id = models.BigAutoField(primary_key=True)
    user_id = models.BigIntegerField()
    chat_id = models.BigIntegerField()
    # the newest message that is read
    up_to = models.BigIntegerField(db_index=True)

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(
                fields=["user_id", "chat_id"], name="notifications_readchat_once"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} has read {self.chat_id} up to {self.up_to}"
