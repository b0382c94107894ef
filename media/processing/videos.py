"""Encodes a video or an animation as H.264 and AAC in MP4: upright, and without metadata."""

import struct
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path

import av
from av.container import OutputContainer
from av.filter import Graph
from av.video.frame import PictureType
from av.video.reformatter import ColorPrimaries, ColorRange, Colorspace, ColorTrc
from PIL import Image, ImageStat

from common.limits import media as limits

from . import animations, filtering, formats, images
from .filtering import TIME_BASE
from .results import DAMAGED_MESSAGE, Processed, Refused
from .sounds import BITS_PER_SECOND, SAMPLE_RATE
from .video_checks import check, check_length, check_size, open_video, start_of

# BT.2020 and the two kinds of P3, by their code points.
_WIDE_PRIMARIES = (9, 11, 12)
_UNSPECIFIED = 2  # FFmpeg's AVCOL_SPC_UNSPECIFIED
_POSTER_CONTRAST = 20  # standard deviation of a channel's values (0 to 255)
_X264_OPTIONS = {
    "preset": "veryfast",
    "crf": "23",
    "maxrate": str(limits.VIDEO_BITS_PER_SECOND),
    "bufsize": str(2 * limits.VIDEO_BITS_PER_SECOND),
    "bf": "0",  # no B-frames: with variable frame durations, they make the MP4's length wrong
}


def encode(source: Path, folder: Path) -> Processed:
    format, path = formats.detect(source), folder / "file.mp4"
    # With "faststart" a browser plays the file before all of it has arrived.
    with av.open(str(path), "w", container_options={"movflags": "faststart"}) as output:
        if format in formats.VIDEO_FORMATS:
            _encode_video(source, output)
        else:
            _encode_animation(source, format, output)
    return describe("video" if format in formats.VIDEO_FORMATS else "gif", path, folder)


def _encode_video(source: Path, output: OutputContainer) -> None:
    first_frame = check(source)
    with open_video(source) as (container, video, audio):
        start = start_of(container)
        video.cctx.thread_type = "AUTO"
        video_track = _VideoTrack(
            output, first_frame, start, video.average_rate, video.sample_aspect_ratio
        )
        audio_track = _AudioTrack(output, audio, start) if audio else None
        for frame in container.decode([video, audio] if audio else [video]):
            if isinstance(frame, av.VideoFrame):
                video_track.add(frame)
            elif audio_track and isinstance(frame, av.AudioFrame):
                audio_track.add(frame)
        video_track.finish()
        if audio_track:
            audio_track.finish()


def _encode_animation(source: Path, format: str, output: OutputContainer) -> None:
    animations.check(source, format)
    frames = animations.decode(source, format)
    if (first_frame := next(frames, None)) is None:
        raise Refused(DAMAGED_MESSAGE)
    video_track = _VideoTrack(output, first_frame)
    video_track.add(first_frame)
    for frame in frames:
        video_track.add(frame)
    video_track.finish()


class _VideoTrack:
    """Encodes the video stream. The first frame sets the size; other shapes get black bars."""

    def __init__(
        self,
        output: OutputContainer,
        first_frame: av.VideoFrame,
        start: float = 0.0,
        rate: av.AVRational | None = None,
        pixel_shape: av.AVRational | None = None,
    ) -> None:
        self._output, self._start, self._pixel_shape = output, start, pixel_shape or 1
        self._frames, self._last_pts, self._last_duration = 0, -1, 0
        self._pending_frame: av.VideoFrame | None = None  # the last frame of the current 1/60 s
        self._first_shape, self._rotations = (
            (first_frame.width, first_frame.height),
            _rotation_filters(first_frame),
        )
        self._size = _even(images.fit_size(self._display_size(first_frame), limits.VIDEO_SIDE))
        self._graphs: dict[object, Graph] = {}  # one graph, for the last frame's size and format

        # An AVRational is false if it is unknown (0/1), undefined (0/0) or infinite (1/0).
        rate = min(rate or av.AVRational(30), av.AVRational(limits.VIDEO_FRAME_RATE))
        self._stream = output.add_stream("libx264", rate, _X264_OPTIONS)
        codec = self._stream.cctx
        codec.width, codec.height = (
            self._size[::-1] if "transpose" in self._rotations else self._size
        )
        codec.pix_fmt, codec.time_base = "yuv420p", TIME_BASE
        codec.colorspace, codec.color_range = Colorspace.ITU709, ColorRange.MPEG
        codec.color_primaries, codec.color_trc = ColorPrimaries.BT709, ColorTrc.BT709
        codec.thread_type, codec.thread_count = "FRAME", limits.DECODER_THREADS

    def add(self, frame: av.VideoFrame) -> None:
        """Adds a frame. Of several frames within 1/60 of a second, only the last is kept.

        The last frame matters because a screen recording may stay on it for a long time.
        """
        seconds = (frame.time or 0) - self._start
        self._frames += 1
        check_length(self._frames, seconds)
        check_size(frame.width, frame.height)

        # Frames keep their timestamps, which must strictly increase.
        pts = max(round(seconds / TIME_BASE), self._last_pts + 1)
        end = pts + round(frame.duration * (frame.time_base or 0) / TIME_BASE)
        if self._pending_frame is None or _tick_of(pts) > _tick_of(self._last_pts):
            self._flush()
            self._last_pts = pts
        self._pending_frame, self._last_duration = frame, end - self._last_pts

    def finish(self) -> None:
        self._flush()
        self._write(None)

    def _flush(self) -> None:
        if frame := self._pending_frame:
            frame.pts, frame.time_base = self._last_pts, TIME_BASE
            frame.pict_type = PictureType.NONE  # the encoder chooses its key frames
            for filtered_frame in filtering.run(self._graph_for(frame), frame):
                self._write(filtered_frame)

    def _graph_for(self, frame: av.VideoFrame) -> Graph:
        shape = (frame.width, frame.height, frame.format.name)
        if shape not in self._graphs:
            width, height = self._size
            size = self._size
            if shape[:2] != self._first_shape:
                display_size = self._display_size(frame)
                scale = min(width / display_size[0], height / display_size[1])
                size = _even((round(display_size[0] * scale), round(display_size[1] * scale)))
            bars = [f"pad={width}:{height}:-1:-1"] if size != self._size else []
            filters = [
                *_scaling_filters(frame, *size),
                *bars,
                *self._rotations,
                "setsar=1",
                "sidedata=delete",
            ]
            self._graphs = {shape: filtering.for_video(frame, filters)}
        return self._graphs[shape]

    def _display_size(self, frame: av.VideoFrame) -> images.Size:
        return max(round(frame.width * self._pixel_shape), 1), frame.height

    def _write(self, frame: av.VideoFrame | None) -> None:
        for packet in self._stream.encode(frame):
            if packet.pts == self._last_pts:  # a GIF often pauses on its last frame
                packet.duration = self._last_duration
            self._output.mux(packet)


class _AudioTrack:
    def __init__(self, output: OutputContainer, source: av.AudioStream, start: float) -> None:
        self._output = output
        filters = [
            f"asetpts=PTS-({start})/TB",
            f"aresample={SAMPLE_RATE}:async=1:first_pts=0",  # fills gaps, to stay in sync
            "aformat=sample_fmts=fltp:channel_layouts=stereo",
        ]
        self._graph = filtering.for_audio(source, filters)
        self._stream = output.add_stream(
            "aac", SAMPLE_RATE, layout="stereo", bit_rate=BITS_PER_SECOND
        )

    def add(self, frame: av.AudioFrame | None) -> None:
        for filtered_frame in filtering.run(self._graph, frame):
            check_length(0, filtered_frame.time or 0)
            self._output.mux(self._stream.encode(filtered_frame))

    def finish(self) -> None:
        self.add(None)
        self._output.mux(self._stream.encode(None))


def _even(size: images.Size) -> images.Size:
    """Rounds the sides down to even numbers, which H.264 needs."""
    return max(2, size[0] - size[0] % 2), max(2, size[1] - size[1] % 2)


def _tick_of(pts: int) -> int:
    """Returns the frame's slot at the maximum frame rate. A margin tolerates rounded times."""
    return int(pts * TIME_BASE * limits.VIDEO_FRAME_RATE + Fraction(1, 4))


def _scaling_filters(frame: av.VideoFrame, width: int, height: int) -> list[str]:
    """Returns the filters that convert to the given size and the colours of BT.709."""
    scale, colours = f"scale={width}:{height}", "out_color_matrix=bt709:out_range=tv"
    if frame.color_trc == ColorTrc.ARIB_STD_B67:
        # HLG, the HDR of most phones. Its curve suits ordinary screens; its gamut looks pale there.
        return [scale, "colorspace=iall=bt2020:all=bt709:range=tv:format=yuv420p"]
    if frame.color_trc == ColorTrc.SMPTE2084:
        # HDR10 needs tone mapping. That is slow, so it runs after the frames are scaled down.
        mapping = "out_primaries=bt709:out_transfer=bt709:intent=perceptual"
        return [scale, f"scale={colours}:{mapping}", "format=yuv420p"]
    if frame.colorspace == _UNSPECIFIED and min(frame.width, frame.height) >= 720:
        colours += ":in_color_matrix=bt709"  # players assume this for HD; FFmpeg does not
    filters = [f"{scale}:{colours}", "format=yuv420p"]
    if frame.color_primaries in _WIDE_PRIMARIES:
        # Browsers treat the transfer curves of ordinary video as the sRGB curve.
        filters.append("colorspace=itrc=srgb:all=bt709:trc=srgb:range=tv")
    return filters


def _rotation_filters(frame: av.VideoFrame) -> list[str]:
    """Returns filters that apply the display matrix, which moves (x, y) to (ax + cy, bx + dy)."""
    matrix = frame.side_data.get("DISPLAYMATRIX")
    if matrix is None:
        return []
    a, b, _, c, d = struct.unpack_from("5i", bytes(matrix))
    is_needed_by_filter = {"transpose": abs(b) > abs(a), "hflip": a + c < 0, "vflip": b + d < 0}
    return [name for name, is_needed in is_needed_by_filter.items() if is_needed]


def describe(kind: str, path: Path, folder: Path) -> Processed:
    """Saves an encoded video's poster in `folder`, and returns the video's metadata."""
    with open_video(path) as (container, video, audio):
        size = images.fit_size((video.cctx.width, video.cctx.height), limits.PREVIEW_SIDE)
        poster = _poster(container.decode(video), size)
        return Processed(
            kind=kind,
            file=path,
            preview=images.save_preview(poster, folder),
            width=video.cctx.width,
            height=video.cctx.height,
            blurhash=images.blurhash_of(poster),
            duration=round((container.duration or 0) / av.time_base, 2),
            has_sound=audio is not None,
        )


def _poster(frames: Iterator[av.VideoFrame], size: images.Size) -> Image.Image:
    """Picks the poster, skipping blank frames in the first two seconds, as many videos fade in."""
    for frame in frames:
        image = frame.to_image(threads=1).resize(size)
        if (frame.time or 0) >= 2 or max(ImageStat.Stat(image).stddev) > _POSTER_CONTRAST:
            break
    return image
