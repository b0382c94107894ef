"""Opens a video or an animated GIF, and checks it quickly enough for a request."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import av
from av.container import InputContainer

from common import media_limits as limits

from . import formats
from .results import DAMAGED, UNKNOWN_TYPE, Refused

# FFmpeg has hundreds of decoders. Cameras, browsers and editors need these.
_VIDEO_DECODERS = ("h264", "hevc", "vp8", "vp9", "libdav1d", "mpeg4", "prores", "mjpeg", "gif")
_AUDIO_DECODERS = (
    *("aac", "mp3float", "opus", "vorbis", "flac", "alac", "ac3", "eac3"),
    *("pcm_s16le", "pcm_s16be", "pcm_s24le", "pcm_s24be", "pcm_f32le"),
)
# A frame may be larger than its header says. The margin lets `check` name the limit for 8K.
_DECODER_OPTIONS = {"max_pixels": str(4 * limits.MAX_VIDEO_MEGAPIXELS * 1_000_000)}
_CONTAINER_OPTIONS = {
    "protocol_whitelist": "none",  # no file or address that the video names is opened
    "codec_whitelist": ",".join(_VIDEO_DECODERS + _AUDIO_DECODERS),
    "max_streams": "32",
}


@dataclass(frozen=True)
class Checked:
    kind: str
    first_frame: av.VideoFrame


def check(source: Path) -> Checked:
    """Reads all packets, because headers may be missing or wrong. Decodes one frame."""
    with opened(source) as (container, video, _):
        claimed_seconds = (container.duration or 0) / av.time_base
        check_length(video.frames, claimed_seconds)
        check_size(video.width, video.height)
        kind = "gif" if container.format.name == "gif" else "video"
        if kind == "gif" and not _has_gif_trailer(source):
            raise Refused(DAMAGED)

        start = start_of(container)
        first_frames: list[av.VideoFrame] = []
        frames, end = 0, 0.0
        for packet in container.demux():
            if packet.is_corrupt:
                raise Refused(DAMAGED)
            if packet.stream.index == video.index:
                frames += bool(packet.size)
                first_frames = first_frames or video.decode(packet)
            # A trimmed video keeps packets that it does not show.
            if packet.pts is not None and packet.time_base and not packet.is_discard:
                end = max(end, float((packet.pts + (packet.duration or 0)) * packet.time_base))
            check_length(frames, end - start)

        # Headers are not exact, and the last frame may have no duration.
        ends_early = kind == "video" and end < 0.9 * claimed_seconds - 0.2
        if ends_early or not first_frames:
            raise Refused(DAMAGED)
        return Checked(kind, first_frames[0])


@contextmanager
def opened(source: Path) -> Iterator[tuple[InputContainer, av.VideoStream, av.AudioStream | None]]:
    """FFmpeg gets an open file and its format, so it never follows a playlist."""
    format = formats.detect(source)
    if format not in (*formats.VIDEOS, "gif"):
        raise Refused(UNKNOWN_TYPE)
    with (
        source.open("rb") as file,
        av.open(
            file,
            "r",
            format=format,
            options=_DECODER_OPTIONS,
            container_options=_CONTAINER_OPTIONS,
            metadata_errors="ignore",
        ) as container,
    ):
        yield container, _video_of(container), _audio_of(container)


def start_of(container: InputContainer) -> float:
    return (container.start_time or 0) / av.time_base


def check_length(frames: int, seconds: float) -> None:
    if int(seconds) > limits.MAX_VIDEO_SECONDS or frames > limits.MAX_FRAMES:
        raise Refused(
            f"is too long: a video or an animation may have {limits.MAX_VIDEO_SECONDS} seconds "
            f"and {limits.MAX_FRAMES:,} frames at most"
        )


def check_size(width: int, height: int) -> None:
    if width * height // 1_000_000 > limits.MAX_VIDEO_MEGAPIXELS:
        raise Refused(
            f"is too large: a video may have {limits.MAX_VIDEO_MEGAPIXELS} megapixels (4K) at most"
        )


def _video_of(container: InputContainer) -> av.VideoStream:
    for stream in container.streams.video:
        is_cover = stream.disposition & av.stream.Disposition.attached_pic
        if stream.codec_context and stream.codec_context.name in _VIDEO_DECODERS and not is_cover:
            stream.codec_context.options = dict(_DECODER_OPTIONS)
            stream.codec_context.thread_count = limits.DECODER_THREADS
            return stream
    raise Refused("has no video that this site can read; send it as MP4 with H.264")


def _audio_of(container: InputContainer) -> av.AudioStream | None:
    for stream in container.streams.audio:
        if stream.codec_context and stream.codec_context.name in _AUDIO_DECODERS:
            return stream
    if container.streams.audio:
        raise Refused("has sound that this site cannot read; send it as MP4 with AAC")
    return None


def _has_gif_trailer(source: Path) -> bool:
    """A GIF does not state its length. Some programs write a few bytes after its end."""
    with source.open("rb") as file:
        file.seek(-16, os.SEEK_END)
        return b"\0;" in file.read()
