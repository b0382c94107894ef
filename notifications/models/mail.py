from django.db import models


class MailSetting(models.Model):
    """A user wants mail about unread notifications. A user who wants none has no row."""

    user_id = models.BigIntegerField(primary_key=True)
    # includes replies and quotes
    mentions = models.BooleanField(default=False)
    messages = models.BooleanField(default=False)

    # when to look for unread notifications, or the end of a relay's lease; null if none is new
    due_at = models.DateTimeField(null=True, db_index=True)
    # notifications up to this id were mailed or skipped
    done_up_to = models.BigIntegerField(default=0)
    # the time of the last mail, its oldest notification, and `Inbox.read_up_to` at that time
    mailed_at = models.DateTimeField(null=True)
    mailed_id = models.BigIntegerField(default=0)
    read_up_to = models.BigIntegerField(default=0)

    def __str__(self) -> str:
        return f"the mail setting of {self.user_id}"

    @property
    def choices(self) -> dict[str, bool]:
        return {"mentions": self.mentions, "messages": self.messages}
