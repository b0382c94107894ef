"""Template filters for a tweet's attachments."""

import math
from string import ascii_lowercase, ascii_uppercase, digits

from operations.json_types import Attachment, Tweet

_NOUNS = {"gif": "GIF", "video": "Video"}
# https://github.com/woltapp/blurhash/blob/master/Algorithm.md
_BASE83 = f"{digits}{ascii_uppercase}{ascii_lowercase}#$%*+,-.:;=?@[]^_{{|}}~"
# A single attachment is cropped if its ratio of width to height is outside this range.
_MIN_ASPECT_RATIO, _MAX_ASPECT_RATIO = 0.75, 3.0
# If an image's long side exceeds its short side by more than this factor, its preview has too few
# pixels for a card, so the full image is used.
_MAX_PREVIEW_RATIO = 2


def kind_label(attachment: Attachment) -> str:
    return _NOUNS.get(attachment["kind"], "Picture")


def length_label(attachment: Attachment) -> str:
    """Returns a video's duration, such as "1:05", or "GIF"."""
    minutes, seconds = divmod(math.ceil(attachment["duration"] or 0), 60)
    return "GIF" if attachment["kind"] == "gif" else f"{minutes}:{seconds:02}"


def describe_media(tweet: Tweet) -> str:
    """Summarizes the attachments as text. Omits the alt text if the tweet is sensitive."""
    attachments = tweet["media"]
    if not attachments:
        return ""
    name = f"{len(attachments)} pictures" if len(attachments) > 1 else kind_label(attachments[0])
    alt = attachments[0]["alt"]
    return f"{name}: {alt}" if alt and not tweet["sensitive"] else name


def embeddable_media(tweet: Tweet) -> list[Attachment]:
    """Returns the attachments that other sites may show without a warning."""
    return [] if tweet["sensitive"] or tweet["content_warning"] else tweet["media"]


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
