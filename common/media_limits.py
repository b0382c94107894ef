"""The limits on pictures and videos."""

MEGABYTE = 1024 * 1024

MAX_PER_TWEET = 4
MAX_VIDEO_BYTES = 250 * MEGABYTE

# Uploads that one process receives at once, and how many of them may be one person's.
MAX_ARRIVING = 12
MAX_ARRIVING_PER_PERSON = MAX_PER_TWEET
# After its first seconds an upload must keep up this average.
MIN_UPLOAD_BYTES_PER_SECOND = 4 * 1024
UPLOAD_GRACE_SECONDS = 30
