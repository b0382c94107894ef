"""The problems that the admin's first page names, in words for people who do not run a server."""

from enum import Enum

from django.utils.translation import gettext_noop


class Symptom(Enum):
    """Each member has a title, and a text with the consequence and the remedy.

    The page translates both.
    """

    LATE_MAILS = (
        gettext_noop("E-mails are late."),
        gettext_noop(
            "A member may be waiting, for example for a link to a new password. Check at your mail "
            "provider that the account works and that its quota is not used up. If both are fine, "
            "ask your operator to check the mail settings."
        ),
    )
    DROPPED_MAILS = (
        gettext_noop("Some e-mails were never sent."),
        gettext_noop(
            "Check the account and its quota at your mail provider. Then ask members who are "
            "waiting for a link to request a new one. This notice goes away three days after the "
            "last loss."
        ),
    )
    STALLED_WORK = (
        gettext_noop("Work in the background stands still."),
        gettext_noop(
            "New posts may be missing from Home, the search or notifications, and videos or "
            "exports may wait. Nothing is lost. If this lasts, ask your operator to read the log "
            "and restart the site."
        ),
    )
    FAILED_WORK = (
        gettext_noop("Some work in the background has failed."),
        gettext_noop(
            "A few posts may be missing from Home, the search or notifications. The site has kept "
            "that work. Ask your operator to fix the cause and to let the site try again."
        ),
    )
    LOW_SPACE = (
        gettext_noop("The server has little free space."),
        gettext_noop(
            "On a full disk, nobody can post or upload. Ask your operator to delete files that are "
            "not needed, or to get a larger disk."
        ),
    )
    UNWRITABLE_DISK = (
        gettext_noop("The server cannot store files."),
        gettext_noop("Uploads fail. Ask your operator to check the disk."),
    )
    BROKEN_SEARCH = (
        gettext_noop("The search does not work properly."),
        gettext_noop("No post is lost. Ask your operator to repair the search."),
    )
    NO_BACKUP = (
        gettext_noop("The site knows of no backup."),
        gettext_noop(
            "Without one, everything is lost if the server breaks. After an installation, an "
            "upgrade or a move, this notice goes away with the next nightly backup. If it stays, "
            "ask your operator to set up backups."
        ),
    )
    OLD_BACKUP = (
        gettext_noop("The newest backup is more than two days old."),
        gettext_noop(
            "If the server breaks, everything since then is lost. Ask your operator to make a "
            "backup now, and to find out why the nightly one fails."
        ),
    )
    FAULTY_BACKUP = (
        gettext_noop("Something is wrong with the backups."),
        gettext_noop(
            "They may not be enough to restore the site. Ask your operator to check them."
        ),
    )
    FAILED_CHECK = (
        gettext_noop("A part of the site could not be checked."),
        gettext_noop(
            "A database or a disk may be out of order. If this lasts, tell your operator."
        ),
    )

    def __init__(self, title: str, advice: str) -> None:
        self.title = title
        self.advice = advice
