"""Checks and decodes animated GIF, WebP, PNG and AVIF files, with the frame timing of browsers."""

from collections.abc import Iterator
from contextlib import suppress
from fractions import Fraction
from itertools import islice
from pathlib import Path

import av
from PIL import Image, ImageSequence

from common.limits import media as limits

from . import truncation
from .colours import in_srgb
from .opening import in_plain_mode, open_image
from .results import Refused, gettext_noop
from .video_checks import check_length, check_size, open_video

_MILLISECOND = Fraction(1, 1000)
# Browsers show a frame of this many milliseconds or fewer for a tenth of a second.
_SHORT_FRAME_MS = 10


def check(source: Path, format: str) -> None:
    """Refuses an oversized animation. Only a GIF's duration is known before it is decoded."""
    image = open_image(source, format).image
    check_size(*image.size)
    if format == "gif":
        durations = truncation.read_gif_frames(source)
        _check_length(len(durations), sum(map(_display_ms, durations)))
    else:
        frames = getattr(image, "n_frames", 1)
        _check_length(frames, 0)
        if frames * image.width * image.height > limits.MAX_ANIMATION_MEGAPIXELS * 1_000_000:
            raise Refused(
                gettext_noop(
                    "is too large: all frames together may have %(limit)s megapixels at most; "
                    "send it as a video"
                ),
                limit=limits.MAX_ANIMATION_MEGAPIXELS,
            )
    image.load()


def decode(source: Path, format: str) -> Iterator[av.VideoFrame]:
    """Yields the frames, in which transparent pixels become white."""
    start = 0
    frames = _decode_gif(source) if format == "gif" else _decode_with_pillow(source, format)
    for number, (frame, milliseconds) in enumerate(frames, 1):
        frame.pts, frame.duration, frame.time_base = start, _display_ms(milliseconds), _MILLISECOND
        start += frame.duration
        _check_length(number, start)
        yield frame


def _check_length(frames: int, milliseconds: int) -> None:
    check_length(frames, milliseconds / 1000, max_frames=limits.MAX_FRAMES)


def _display_ms(milliseconds: int) -> int:
    return 100 if milliseconds <= _SHORT_FRAME_MS else milliseconds


def _decode_gif(source: Path) -> Iterator[tuple[av.VideoFrame, int]]:
    """Decodes with FFmpeg, which is much faster. If it stops early, Pillow decodes the rest."""
    durations, decoded_count = truncation.read_gif_frames(source), 0
    with open_video(source) as (container, video, _), suppress(av.InvalidDataError):
        # The padding after the last frame is never decoded.
        for milliseconds, frame in zip(durations, container.decode(video), strict=False):
            yield frame, milliseconds
            decoded_count += 1
    if decoded_count < len(durations):
        yield from islice(_decode_with_pillow(source, "gif"), decoded_count, len(durations))


def _decode_with_pillow(source: Path, format: str) -> Iterator[tuple[av.VideoFrame, int]]:
    animation, colours, rotation = open_image(source, format)
    has_cover = bool(animation.info.get("default_image"))  # a still fallback, not a frame
    for step in islice(ImageSequence.Iterator(animation), int(has_cover), None):
        step.load()
        image = in_srgb(in_plain_mode(step), colours)
        if image.mode == "RGBA":
            image = Image.alpha_composite(Image.new("RGBA", image.size, "white"), image)
        if rotation is not None:
            image = image.transpose(rotation)
        frame = av.VideoFrame.from_image(image)
        yield frame, round(step.info.get("duration", 0))
