"""The lifetimes, pauses and retention periods that the help also names."""

from datetime import timedelta

# A repeated log-in confirms a session for this long.
CONFIRMATION_LIFETIME = timedelta(minutes=10)
# A link by which an administrator lets a member choose a password expires after this time.
PASSWORD_LINK_LIFETIME = timedelta(hours=24)
# A replaced e-mail address can take its account back for this long.
FORMER_EMAIL_RETENTION = timedelta(days=14)
# Reset links expire after this time, and so do requests that could not be mailed.
RESET_LINK_LIFETIME = timedelta(hours=1)
# A deletion, or another durable delivery to a server, is retried for this long.
DURABLE_DELIVERY_LIFETIME = timedelta(days=90)

# The time between two changes of a username. The profile shows a change for as long.
RENAMING_PAUSE = timedelta(days=30)
# The time between two moves of a local account.
LOCAL_MOVE_PAUSE = timedelta(days=30)
# Automatic deletion starts this long after the user has changed its settings.
AUTO_DELETION_DELAY = timedelta(hours=24)
# A notification causes a mail when it has been unread for this long.
UNREAD_DELAY = timedelta(minutes=15)

# An export or import that has ended, or has made no progress, is deleted after this time.
JOB_RETENTION = timedelta(days=7)
NOTIFICATION_RETENTION = timedelta(days=180)
# Pruning first looks at a remote post this long after its arrival.
REMOTE_POST_RETENTION = timedelta(days=30)
# A closed report is kept this long, with its copies of texts and its media.
REPORT_RETENTION = timedelta(days=30)
