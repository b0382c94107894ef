"""The outcomes of processing."""

from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

# Left, top, width and height, as fractions of the upright image.
Crop = tuple[float, float, float, float]

CONTENT_TYPES = {
    ".jpg": "image/jpeg",
    ".webp": "image/webp",
    ".mp4": "video/mp4",
    ".m4a": "audio/mp4",
}


def gettext_noop(text: str) -> str:
    """Marks a text like Django's function of this name. `media.services.refusals` translates it."""
    return text


UNKNOWN_TYPE_MESSAGE = gettext_noop(
    "must be a picture (JPEG, PNG, GIF, WebP, AVIF, HEIC, BMP), a video (MP4, MOV, WebM, MKV) "
    "or a sound (MP3, M4A, AAC, WAV, Ogg, FLAC)"
)
DAMAGED_MESSAGE = gettext_noop("is damaged or incomplete")


class Refused(Exception):
    """The file is at fault. The message is shown to the user after the words "the file".

    The text and its values stay apart, so that the text can be translated.
    """

    def __init__(self, text: str, **values: int | str) -> None:
        self.text, self.values = text, values
        super().__init__(self.fill_in(text, "{:,}".format))

    def fill_in(self, text: str, format_number: Callable[[int], str]) -> str:
        """Groups the digits of integers, and leaves strings as they are."""
        return text % {
            name: format_number(value) if isinstance(value, int) else value
            for name, value in self.values.items()
        }


class Busy(Exception):
    """No decoder is available: the same file may succeed later."""


class Interrupted(Busy):
    """The decoder ran out of time or was killed, and the file may not be the cause."""


@dataclass(frozen=True)
class Pending:
    """A video, animation or sound that passed the quick checks. It needs `encode_video`."""

    kind: str  # gif, video or audio


@dataclass(frozen=True)
class Processed:
    kind: str  # image, gif, video, audio or file
    file: Path  # its suffix is a key of CONTENT_TYPES, here or in `common.documents`
    preview: Path | None = None  # None for a sound or a document
    width: int = 0
    height: int = 0
    blurhash: str = ""
    duration: float | None = None  # seconds
    has_sound: bool = False


@dataclass(frozen=True)
class Page:
    """A page's metadata. Texts are single lines, URLs may be relative, missing values are empty."""

    title: str = ""
    description: str = ""
    images: list[str] = field(default_factory=list)  # URLs, best first
    site_names: list[str] = field(default_factory=list)
    base: str = ""  # the URL in the page's <base> element
    oembed: str = ""  # the URL of the page's oEmbed document
    refresh: str = ""  # the URL to which a meta tag redirects
    has_password_field: bool = False
