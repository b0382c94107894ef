"""Marks announcements as read or unread, and deletes them with their marks."""

from accounts import permissions
from accounts.models import Announcement, AnnouncementRead, User
from common.database.transactions import atomic
from common.errors import no_such


def mark_announcement_read(*, user_id: int, announcement_id: int) -> None:
    """Stores the mark once. The announcement may have ended, as an open page still shows it."""
    with atomic("accounts"):
        # The locks keep the mark from outliving a user or an announcement that is being deleted.
        permissions.use_account.check(User.objects.lock(user_id).get(user_id))
        announcements = Announcement.objects.started().select_for_update()
        if not announcements.filter(id=announcement_id).first():
            raise no_such("announcement")
        mark = AnnouncementRead(user_id=user_id, announcement_id=announcement_id)
        AnnouncementRead.objects.bulk_create([mark], ignore_conflicts=True)


def mark_announcement_unread(announcement_id: int) -> None:
    AnnouncementRead.objects.filter(announcement_id=announcement_id).delete()


def delete_announcement(announcement_id: int) -> None:
    with atomic("accounts"):
        if (
            announcement := Announcement.objects.select_for_update()
            .filter(id=announcement_id)
            .first()
        ):
            announcement.delete()
