"""Encodes a video or an animated GIF as H.264 and AAC in MP4: upright, and without metadata."""

import struct
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path
from typing import Any

import av
from av.container import OutputContainer
from av.filter import Graph
from av.filter.context import FilterContext
from av.video.frame import PictureType
from av.video.reformatter import ColorPrimaries, ColorRange, Colorspace, ColorTrc
from PIL import Image, ImageStat

from common import media_limits as limits

from . import images
from .results import Processed
from .video_checks import check, check_length, check_size, opened, start_of

_TIME_BASE = Fraction(1, 90_000)
_SAMPLE_RATE = 48_000
_UNSPECIFIED = 2  # FFmpeg's AVCOL_SPC_UNSPECIFIED
_POSTER_CONTRAST = 20  # standard deviation of a channel, of 255
_X264_OPTIONS = {
    "preset": "veryfast",
    "crf": "23",
    "maxrate": str(limits.VIDEO_BITS_PER_SECOND),
    "bufsize": str(2 * limits.VIDEO_BITS_PER_SECOND),
    "bf": "0",  # reordered frames of unequal durations give an MP4 a wrong length
}


def encode(source: Path, folder: Path) -> Processed:
    checked = check(source)
    path = folder / "file.mp4"
    with (
        opened(source) as (container, video, audio),
        # With "faststart" a browser plays the file before all of it has arrived.
        av.open(str(path), "w", container_options={"movflags": "faststart"}) as output,
    ):
        start = start_of(container)
        video.codec_context.thread_type = "AUTO"
        picture = _VideoTrack(output, video, checked.first_frame, start)
        sound = _AudioTrack(output, audio, start) if audio else None
        for frame in container.decode([video, audio] if audio else [video]):
            if isinstance(frame, av.VideoFrame):
                picture.add(frame)
            elif sound and isinstance(frame, av.AudioFrame):
                sound.add(frame)
        picture.finish()
        if sound:
            sound.finish()
    return describe(checked.kind, path, folder)


class _VideoTrack:
    def __init__(
        self, output: OutputContainer, source: av.VideoStream, first: av.VideoFrame, start: float
    ) -> None:
        self._output, self._start = output, start
        self._frames, self._last_pts, self._last_duration = 0, -1, 0

        shown_width = round(first.width * (source.sample_aspect_ratio or 1))
        size = images.fitted((shown_width, first.height), limits.VIDEO_SIDE)
        width, height = (max(2, side - side % 2) for side in size)  # H.264 needs even sides
        turns = _turns(first)
        self._graph = _new_graph()
        _link(
            self._graph,
            self._graph.add_buffer(None, first.width, first.height, first.format, None, _TIME_BASE),
            [*_scaling(first, width, height), *turns, "setsar=1", "sidedata=delete"],
            "buffersink",
        )

        self._stream = output.add_stream("libx264", source.average_rate or 30, _X264_OPTIONS)
        codec = self._stream.codec_context
        codec.width, codec.height = (height, width) if "transpose" in turns else (width, height)
        codec.pix_fmt, codec.time_base = "yuv420p", _TIME_BASE
        codec.colorspace, codec.color_range = Colorspace.ITU709, ColorRange.MPEG
        codec.color_primaries, codec.color_trc = ColorPrimaries.BT709, ColorTrc.BT709
        codec.thread_type, codec.thread_count = "FRAME", limits.DECODER_THREADS

    def add(self, frame: av.VideoFrame) -> None:
        seconds = (frame.time or 0) - self._start
        self._frames += 1
        check_length(self._frames, seconds)
        check_size(frame.width, frame.height)

        # Frames keep their times, which must rise.
        self._last_duration = round(frame.duration * (frame.time_base or 0) / _TIME_BASE)
        self._last_pts = max(round(seconds / _TIME_BASE), self._last_pts + 1)
        frame.pts, frame.time_base = self._last_pts, _TIME_BASE
        frame.pict_type = PictureType.NONE  # the encoder chooses its key frames
        for filtered in _filter(self._graph, frame):
            self._write(filtered)

    def finish(self) -> None:
        self._write(None)

    def _write(self, frame: av.VideoFrame | None) -> None:
        for packet in self._stream.encode(frame):
            if packet.pts == self._last_pts:  # a GIF often rests on its last frame
                packet.duration = self._last_duration
            self._output.mux(packet)


class _AudioTrack:
    def __init__(self, output: OutputContainer, source: av.AudioStream, start: float) -> None:
        self._output = output
        self._graph = _new_graph()
        filters = [
            f"asetpts=PTS-({start})/TB",
            f"aresample={_SAMPLE_RATE}:async=1:first_pts=0",  # fills gaps, to stay in sync
            "aformat=sample_fmts=fltp:channel_layouts=stereo",
        ]
        _link(self._graph, self._graph.add_abuffer(template=source), filters, "abuffersink")
        self._stream = output.add_stream("aac", _SAMPLE_RATE, layout="stereo", bit_rate=128_000)

    def add(self, frame: av.AudioFrame | None) -> None:
        for filtered in _filter(self._graph, frame):
            check_length(0, filtered.time or 0)
            self._output.mux(self._stream.encode(filtered))

    def finish(self) -> None:
        self.add(None)
        self._output.mux(self._stream.encode(None))


def _scaling(frame: av.VideoFrame, width: int, height: int) -> list[str]:
    """Filters to the given size and the colours of BT.709."""
    scale, colours = f"scale={width}:{height}", "out_color_matrix=bt709:out_range=tv"
    if frame.color_trc == ColorTrc.ARIB_STD_B67:
        # HLG, the HDR of most phones. Its curve suits ordinary screens; its gamut looks pale there.
        return [scale, "colorspace=iall=bt2020:all=bt709:range=tv:format=yuv420p"]
    if frame.color_trc == ColorTrc.SMPTE2084:
        # HDR10 needs tone mapping. That is slow, so it gets the smaller frames.
        mapping = "out_primaries=bt709:out_transfer=bt709:intent=perceptual"
        return [scale, f"scale={colours}:{mapping}", "format=yuv420p"]
    if frame.colorspace == _UNSPECIFIED and min(frame.width, frame.height) >= 720:
        colours += ":in_color_matrix=bt709"  # players assume this for HD; FFmpeg does not
    return [f"{scale}:{colours}", "format=yuv420p"]


def _turns(frame: av.VideoFrame) -> list[str]:
    """Filters that apply the display matrix, which moves (x, y) to (ax + cy, bx + dy)."""
    matrix = frame.side_data.get("DISPLAYMATRIX")
    if matrix is None:
        return []
    a, b, _, c, d = struct.unpack_from("5i", bytes(matrix))
    needed = {"transpose": abs(b) > abs(a), "hflip": a + c < 0, "vflip": b + d < 0}
    return [name for name, is_needed in needed.items() if is_needed]


def _new_graph() -> Graph:
    graph = Graph()
    graph.threads = limits.DECODER_THREADS
    return graph


def _link(graph: Graph, source: FilterContext, filters: list[str], sink: str) -> None:
    nodes = [graph.add(*text.split("=", 1)) for text in filters]
    graph.link_nodes(source, *nodes, graph.add(sink)).configure()


def _filter(graph: Graph, frame: av.VideoFrame | av.AudioFrame | None) -> Iterator[Any]:
    graph.push(frame)
    while True:
        try:
            yield graph.pull()
        except (BlockingIOError, EOFError):
            return


def describe(kind: str, path: Path, folder: Path) -> Processed:
    """Saves the poster of an encoded video in `folder`."""
    with opened(path) as (container, video, _):
        size = images.fitted((video.width, video.height), limits.PREVIEW_SIDE)
        poster = _poster(container.decode(video), size)
        return Processed(
            kind=kind,
            file=path,
            preview=images.save(poster, folder / "preview"),
            width=video.width,
            height=video.height,
            blurhash=images.blurhash_of(poster),
            duration=round((container.duration or 0) / av.time_base, 2),
        )


def _poster(frames: Iterator[av.VideoFrame], size: images.Size) -> Image.Image:
    """Many videos fade in, so blank frames of the first two seconds are skipped."""
    for frame in frames:
        image: Image.Image = frame.to_image(threads=1).resize(size)  # type: ignore[no-untyped-call]
        if frame.time >= 2 or max(ImageStat.Stat(image).stddev) > _POSTER_CONTRAST:
            break
    return image
