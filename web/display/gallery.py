"""Template filters for a tweet's attachments."""

import math
from string import ascii_lowercase, ascii_uppercase, digits

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from common.file_urls import KINDS_WITHOUT_PREVIEW
from operations.json_types import Attachment, Tweet
from web.display.sizes import format_size

_NOUNS = {
    "image": gettext_lazy("Picture"),
    "gif": gettext_lazy("GIF"),
    "video": gettext_lazy("Video"),
    "audio": gettext_lazy("Sound"),
    "file": gettext_lazy("Document"),
}
_REVEAL_LABELS = {
    "image": gettext_lazy("Show picture"),
    "gif": gettext_lazy("Show gif"),
    "video": gettext_lazy("Show video"),
    "audio": gettext_lazy("Show sound"),
    "file": gettext_lazy("Show document"),
}
_UNDESCRIBED_LABELS = {
    "image": gettext_lazy("Picture without a description"),
    "gif": gettext_lazy("GIF without a description"),
    "video": gettext_lazy("Video without a description"),
}
# https://github.com/woltapp/blurhash/blob/master/Algorithm.md
_BASE83 = f"{digits}{ascii_uppercase}{ascii_lowercase}#$%*+,-.:;=?@[]^_{{|}}~"
# A single attachment is cropped if its ratio of width to height is outside this range.
_MIN_ASPECT_RATIO, _MAX_ASPECT_RATIO = 0.75, 3.0
# If an image's long side exceeds its short side by more than this factor, its preview has too few
# pixels for a card, so the full image is used.
_MAX_PREVIEW_RATIO = 2


def visual_media(attachments: list[Attachment]) -> list[Attachment]:
    """Returns the pictures, videos and GIFs, which are shown as tiles."""
    return [
        attachment for attachment in attachments if attachment["kind"] not in KINDS_WITHOUT_PREVIEW
    ]


def listed_media(attachments: list[Attachment]) -> list[Attachment]:
    """Returns the documents and sounds, which are shown as rows."""
    return [attachment for attachment in attachments if attachment["kind"] in KINDS_WITHOUT_PREVIEW]


def facts_label(document: Attachment) -> str:
    """Returns a document's type and size, such as "PDF · 1.2 MB"."""
    return f"{document['name'].rpartition('.')[2].upper()} · {format_size(document['size'] or 0)}"


def sound_title(sound: Attachment) -> str:
    """Sounds from apps and other servers have no name, but may have a description."""
    return sound["name"].removesuffix(".m4a") or sound["alt"] or kind_label(sound)


def kind_label(attachment: Attachment) -> str:
    return str(_NOUNS[attachment["kind"]])


def undescribed_label(attachment: Attachment) -> str:
    return str(_UNDESCRIBED_LABELS[attachment["kind"]])


def reveal_label(attachments: list[Attachment]) -> str:
    """Returns the label of the button that reveals the attachments."""
    if (num := len(attachments)) == 1:
        return str(_REVEAL_LABELS[attachments[0]["kind"]])
    if listed_media(attachments):
        return ngettext("Show %(num)s attachment", "Show %(num)s attachments", num) % {"num": num}
    return ngettext("Show %(num)s picture", "Show %(num)s pictures", num) % {"num": num}


def length_label(attachment: Attachment) -> str:
    """Returns the duration of a video or sound, such as "1:05", or "GIF"."""
    minutes, seconds = divmod(math.ceil(attachment["duration"] or 0), 60)
    return _("GIF") if attachment["kind"] == "gif" else f"{minutes}:{seconds:02}"


def describe_media(tweet: Tweet) -> str:
    """Summarizes the attachments as text. A sensitive tweet gets no name or alt text."""
    attachments = tweet["media"]
    if not attachments:
        return ""
    if (num := len(attachments)) == 1:
        name = kind_label(attachments[0])
    elif listed_media(attachments):
        name = ngettext("%(num)s attachment", "%(num)s attachments", num) % {"num": num}
    else:
        name = ngettext("%(num)s picture", "%(num)s pictures", num) % {"num": num}
    alt = attachments[0]["name"] or attachments[0]["alt"]
    return f"{name}: {alt}" if alt and not tweet["sensitive"] else name


def embeddable_media(tweet: Tweet) -> list[Attachment]:
    """Returns the pictures and videos that other sites may show without a warning."""
    return [] if tweet["sensitive"] or tweet["content_warning"] else visual_media(tweet["media"])


def card_source(attachment: Attachment, is_large: bool = False) -> str:
    """Returns the URL of the image in a card."""
    short, long = sorted((attachment["width"], attachment["height"]))
    return str(
        attachment["url" if is_large or long > _MAX_PREVIEW_RATIO * short else "preview_url"]
    )


def frame_ratio(attachment: Attachment) -> float:
    ratio: float = attachment["width"] / attachment["height"]
    return round(min(max(ratio, _MIN_ASPECT_RATIO), _MAX_ASPECT_RATIO), 3)


def focus_classes(attachment: Attachment) -> str:
    """Returns CSS classes for the image's focal point, in tenths from the left and the top.

    Classes are needed because the Content-Security-Policy forbids inline styles.
    """
    focus = attachment["focus"]
    return f"x{round(5 + 5 * focus['x'])} y{round(5 - 5 * focus['y'])}"


def average_colour(attachment: Attachment) -> str:
    """Decodes the colour from characters 3 to 6 of the blurhash."""
    value = 0
    for character in attachment["blurhash"][2:6]:
        value = value * len(_BASE83) + _BASE83.find(character)
    return f"#{value:06x}"
