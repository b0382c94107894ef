"""Opens a video with FFmpeg, and checks it quickly enough for a request."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO

import av
import av.logging
from av.container import InputContainer

from common.limits import media as limits

from . import formats, truncation
from .results import DAMAGED_MESSAGE, UNKNOWN_TYPE_MESSAGE, Refused, gettext_noop

# FFmpeg has hundreds of decoders. Only these are allowed, which cover cameras, browsers and
# editors.
_VIDEO_DECODERS = (
    *("h264", "hevc", "vp8", "vp9", "libdav1d", "prores"),
    *("mpeg4", "h263", "mjpeg", "gif"),
)
_AUDIO_DECODERS = (
    *("aac", "mp3float", "opus", "vorbis", "flac", "alac", "ac3", "eac3", "amrnb", "amrwb"),
    *("adpcm_ima_wav", "adpcm_ms"),  # dictaphones
    *("pcm_s16le", "pcm_s16be", "pcm_s24le", "pcm_s24be", "pcm_s32le", "pcm_s32be"),
    *("pcm_f32le", "pcm_f32be", "pcm_u8", "pcm_s8", "pcm_alaw", "pcm_mulaw"),
)
# A frame may be larger than its header says, so the decoder has a limit, too. It is twice ours, so
# that an 8K video still opens and `check` can refuse it with a clear message.
_DECODER_OPTIONS = {"max_pixels": str(2 * limits.MAX_VIDEO_MEGAPIXELS * 1_000_000)}
_MAX_PACKETS = 2 * limits.MAX_FRAME_RATE * limits.MAX_VIDEO_SECONDS
_CONTAINER_OPTIONS = {
    "protocol_whitelist": "none",  # no file or URL that the video refers to is opened
    "codec_whitelist": ",".join(_VIDEO_DECODERS + _AUDIO_DECODERS),
    "max_streams": str(limits.MAX_VIDEO_TRACKS),
}


def check(source: Path) -> av.VideoFrame:
    """Checks the video's size, length and integrity. Returns its first frame.

    It reads all packets, because headers may be missing or wrong.
    """
    with open_video(source) as (container, video, _):
        check_size(video.cctx.width, video.cctx.height)
        start = start_of(container)
        first_frames: list[av.VideoFrame] = []
        frames, visible_frames, end = 0, 0, 0.0
        for packet in container.demux():
            if packet.is_corrupt:
                raise Refused(DAMAGED_MESSAGE)
            if packet.stream_index == video.index:
                frames += bool(packet.size)
                visible_frames += bool(packet.size) and not packet.is_discard
                first_frames = first_frames or video.decode(packet)
            # A trimmed video keeps packets that it does not show.
            if packet.pts is not None and packet.time_base and not packet.is_discard:
                end = max(end, float((packet.pts + (packet.duration or 0)) * packet.time_base))
            check_length(frames, end - start, max_frames=_MAX_PACKETS)
        check_length(visible_frames, end - start)

        # Headers are not exact, and the last frame may have no duration. Some programs leave the
        # former length in the header of a trimmed video.
        is_short = end < 0.9 * (container.duration or 0) / av.time_base - 0.2
        if (is_short and not truncation.has_all_boxes(source)) or not first_frames:
            raise Refused(DAMAGED_MESSAGE)
        return first_frames[0]


@contextmanager
def open_video(
    source: Path,
) -> Iterator[tuple[InputContainer, av.VideoStream, av.AudioStream | None]]:
    """Opens a video. FFmpeg gets an open file and its format, so it never follows a playlist."""
    format = formats.detect(source)
    if format not in (*formats.VIDEO_FORMATS, "gif"):
        raise Refused(UNKNOWN_TYPE_MESSAGE)
    with source.open("rb") as file:
        try:
            container = open_container(file, format)
        except av.error.MemoryError:
            _check_tracks(file, format)
            raise
        with container:
            yield container, _video_of(container), _audio_of(container)


def open_container(
    file: BinaryIO, format: str | None, *, choices: Sequence[str] = ()
) -> InputContainer:
    """Opens a file of this format. Without a format, FFmpeg may choose one of the `choices`."""
    options = _CONTAINER_OPTIONS | {"format_whitelist": format or ",".join(choices)}
    return av.open(file, "r", format=format, options=_DECODER_OPTIONS, container_options=options)


def _check_tracks(file: BinaryIO, format: str) -> None:
    """FFmpeg reports too many tracks as a lack of memory. Only its log tells them apart."""
    file.seek(0)
    av.logging.set_level(av.logging.ERROR)
    try:
        with av.logging.Capture() as log, suppress(av.error.MemoryError):
            open_container(file, format).close()
    finally:
        av.logging.set_level(None)
    if any("max_streams" in message for _level, _name, message in log):
        raise Refused(
            gettext_noop("has too many tracks: a video may have %(limit)s tracks at most"),
            limit=limits.MAX_VIDEO_TRACKS,
        )


def start_of(container: InputContainer) -> float:
    return (container.start_time or 0) / av.time_base


def check_length(frames: int, seconds: float, *, max_frames: int | None = None) -> None:
    """Refuses too many seconds or frames. By default, the frame rate limits the frames."""
    if frames > (max_frames or max(limits.MAX_FRAMES, limits.MAX_FRAME_RATE * (seconds + 1))):
        raise Refused(
            gettext_noop(
                "has too many frames: an animation may have %(limit)s frames, "
                "and a video %(rate)s a second"
            ),
            limit=limits.MAX_FRAMES,
            rate=limits.MAX_FRAME_RATE,
        )
    if int(seconds) > limits.MAX_VIDEO_SECONDS:
        raise Refused(
            gettext_noop("is too long: a video or an animation may have %(limit)s seconds at most"),
            limit=limits.MAX_VIDEO_SECONDS,
        )


def check_size(width: int, height: int) -> None:
    if width * height // 1_000_000 > limits.MAX_VIDEO_MEGAPIXELS:
        raise Refused(
            gettext_noop("is too large: a video may have %(limit)s megapixels (6K) at most"),
            limit=limits.MAX_VIDEO_MEGAPIXELS,
        )


def is_cover(stream: av.VideoStream) -> bool:
    return bool(stream.disposition & av.stream.Disposition.attached_pic)


def find_audio(container: InputContainer) -> av.AudioStream | None:
    """Returns the first stream of sound whose decoder is allowed."""
    for stream in container.streams.audio:
        if stream.cctx and stream.cctx.name in _AUDIO_DECODERS:
            return stream
    return None


def _video_of(container: InputContainer) -> av.VideoStream:
    for stream in container.streams.video:
        if stream.cctx and stream.cctx.name in _VIDEO_DECODERS and not is_cover(stream):
            stream.cctx.options = dict(_DECODER_OPTIONS)
            stream.cctx.thread_count = limits.DECODER_THREADS
            return stream
    raise Refused(gettext_noop("has no video that this site can read; send it as MP4 with H.264"))


def _audio_of(container: InputContainer) -> av.AudioStream | None:
    audio = find_audio(container)
    if container.streams.audio and not audio:
        raise Refused(gettext_noop("has sound that this site cannot read; send it as MP4 with AAC"))
    return audio
