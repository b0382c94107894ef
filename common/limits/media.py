"""The limits on images, videos, sounds, documents and other uploads."""

MEGABYTE = 1024 * 1024

MAX_PER_TWEET = 10
MAX_PER_HISTORY = 20  # in all versions of a tweet
MAX_IMAGE_BYTES = 20 * MEGABYTE
MAX_LOGO_BYTES = MEGABYTE
MAX_ALT_LENGTH = 1500
MAX_VIDEO_BYTES = 250 * MEGABYTE  # animated GIFs and sounds, too
MAX_DOCUMENT_BYTES = 50 * MEGABYTE
MAX_NAME_LENGTH = 120  # of a document or sound, before its extension

# These limits are checked before decoding. Fractions of a megapixel or second are ignored, because
# a "64 megapixel" camera produces 64.2.
MAX_MEGAPIXELS = 64
MAX_VIDEO_MEGAPIXELS = 20  # a 6K screen
MAX_VIDEO_TRACKS = 32
MAX_VIDEO_SECONDS = 140  # as on X
MAX_SOUND_MINUTES = 30
MAX_FRAMES = 7500  # applies to an animation, and to a video that exceeds MAX_FRAME_RATE
MAX_FRAME_RATE = 250
MAX_ANIMATION_MEGAPIXELS = 10_000  # in all frames of a WebP, PNG or AVIF, which decode slowly

MAX_LINK_PIXELS = 4096 * 4096  # for a link preview's image; most JPEGs may have more

# The sizes of processed media, in pixels. Nothing is enlarged.
IMAGE_SIDE = 4096
# A long image, such as a screenshot of a page, is not scaled below this width, unless its area
# would exceed IMAGE_SIDE².
LONG_IMAGE_WIDTH = 2048
PREVIEW_SIDE = 1280
# The previews that older releases made have this size, and so do the images of link previews.
SMALL_PREVIEW_SIDE = 640
VIDEO_SIDE = 1280
PROFILE_SIZES = {"avatar": (400, 400), "header": (1500, 500)}
VIDEO_FRAME_RATE = 60
VIDEO_BITS_PER_SECOND = 4_000_000

# The number of child processes that decode media, in each process that accepts uploads.
DECODERS = 2
DECODER_WAIT_SECONDS = 8  # how long background work waits for a free decoder
# A person's upload waits longer, because apps do not repeat it. With the wait for a thread, that is
# less than the `timeout server` of uploads in deploy/stack/haproxy.cfg.
UPLOAD_WAIT_SECONDS = 60
DECODER_THREADS = 4  # per codec; each thread takes memory
DECODER_BYTES = 1536 * MEGABYTE
DECODER_START_SECONDS = 20
DECODER_IMAGE_SECONDS = 20
DECODER_VIDEO_SECONDS = 1200

# Uploads that one process receives at once, and how many of them may be one person's. Each has a
# thread, which mostly sleeps. Apps send all images of a tweet at once.
MAX_ARRIVING_UPLOADS = 120
MAX_ARRIVING_PER_PERSON = MAX_PER_TWEET
MAX_ARRIVING_BYTES = 3000 * MEGABYTE  # in their temporary files, without archives
MAX_ARRIVING_ARCHIVES = 4  # uploads larger than any video; at most one per person
# After the grace period, an upload must maintain this average speed.
MIN_UPLOAD_BYTES_PER_SECOND = 4 * 1024
UPLOAD_GRACE_SECONDS = 30

# Per-user quotas. They are measured by the stored files.
QUOTA_BYTES = 5000 * MEGABYTE
# This limits the size of a file to import, and the total size of all unfinished imports. It is
# large enough for the export of a user whose quota is full.
MAX_ARCHIVE_BYTES = 2 * QUOTA_BYTES
QUOTA_DAILY_BYTES = 1000 * MEGABYTE
QUOTA_UPLOADS = 20_000
QUOTA_WAITING_VIDEOS = 3  # sounds count as videos
UNUSED_HOURS = 24  # an upload that no tweet, draft or profile uses is deleted after this time
