"""Runs frames through FFmpeg's filters."""

from collections.abc import Iterable, Iterator
from fractions import Fraction
from typing import Any

import av
from av.filter import Graph
from av.filter.context import FilterContext
from PIL import Image

from common.limits import media as limits

TIME_BASE = Fraction(1, 90_000)


def for_video(frame: av.VideoFrame, filters: Iterable[str]) -> Graph:
    """Returns a filter graph for frames with this frame's size and format."""
    graph = _new_graph()
    source = graph.add_buffer(None, frame.width, frame.height, frame.format, None, TIME_BASE)
    return _link(graph, source, filters, "buffersink")


def for_audio(stream: av.AudioStream, filters: Iterable[str]) -> Graph:
    graph = _new_graph()
    return _link(graph, graph.add_abuffer(template=stream), filters, "abuffersink")


def run(graph: Graph, frame: av.VideoFrame | av.AudioFrame | None) -> Iterator[Any]:
    graph.push(frame)
    while True:
        try:
            yield graph.pull()
        except BlockingIOError, EOFError:
            return


def filter_png(content: bytes, filters: Iterable[str]) -> Image.Image:
    """Filters a PNG that we made ourselves. FFmpeg passes its colour chunks to the filters."""
    [frame] = av.CodecContext.create("png", "r").decode(av.Packet(content))
    [filtered_frame] = run(for_video(frame, [*filters, "format=rgb24"]), frame)
    image: Image.Image = filtered_frame.to_image()
    return image


def _new_graph() -> Graph:
    graph = Graph()
    graph.threads = limits.DECODER_THREADS
    return graph


def _link(graph: Graph, source: FilterContext, filters: Iterable[str], sink: str) -> Graph:
    nodes = [graph.add(*text.split("=", 1)) for text in filters]
    graph.link_nodes(source, *nodes, graph.add(sink)).configure()
    return graph
