"""Checks a sound, and encodes it as AAC without tags or cover. It also encodes a video's sound."""

import zipfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import av
from av.container import InputContainer, OutputContainer

from common.limits import media as limits

from . import filtering, formats
from .results import DAMAGED_MESSAGE, Processed, Refused, gettext_noop
from .video_checks import find_audio, is_cover, open_container, start_of

# FFmpeg tells these apart itself. AMR comes from Android's recorders, and AIFF from GarageBand.
_FORMATS = ("mp3", "wav", "ogg", "flac", "aac", "amr", "aiff")
_SAMPLE_RATE = 48_000


def is_sound(source: Path) -> bool:
    """Returns whether the file has sound and no video. Cover art is no video."""
    if zipfile.is_zipfile(source):  # FFmpeg would play the MP3 files in it as one
        return False
    with suppress(av.FFmpegError), _open(source) as container:
        return bool(container.streams.audio) and all(map(is_cover, container.streams.video))
    return False


def check(source: Path) -> None:
    """Checks the codec and the length. It reads all packets, because headers may be wrong."""
    with _open(source) as container:
        audio, start, has_packets = _audio_of(container), start_of(container), False
        for packet in container.demux(audio):
            has_packets = has_packets or bool(packet.size)
            if packet.pts is not None and packet.time_base:
                _check_length(float(packet.pts * packet.time_base) - start)
        if not has_packets:
            raise Refused(DAMAGED_MESSAGE)


def encode(source: Path, folder: Path) -> Processed:
    path = folder / "file.m4a"
    # With "faststart" a browser plays the file before all of it has arrived.
    options = {"movflags": "faststart"}
    with (
        _open(source) as container,
        av.open(str(path), "w", "ipod", container_options=options) as output,
    ):
        audio = _audio_of(container)
        track = AudioTrack(output, audio, start_of(container), _check_length)
        for packet in container.demux(audio):
            # Players skip a bad frame too, such as a tag in the middle or a last frame that is cut.
            with suppress(av.error.InvalidDataError):
                for frame in audio.decode(packet):
                    track.add(frame)
        track.finish()
    if not track.seconds:
        raise Refused(DAMAGED_MESSAGE)
    return Processed("audio", path, duration=round(track.seconds, 2), has_sound=True)


class AudioTrack:
    """Encodes a stream of sound. `check_length` gets the seconds so far, and may refuse them."""

    def __init__(
        self,
        output: OutputContainer,
        source: av.AudioStream,
        start: float,
        check_length: Callable[[float], None],
    ) -> None:
        self._output, self._check_length = output, check_length
        self.seconds = 0.0
        filters = [
            f"asetpts=PTS-({start})/TB",
            f"aresample={_SAMPLE_RATE}:async=1:first_pts=0",  # fills gaps, to stay in sync
            "aformat=sample_fmts=fltp:channel_layouts=stereo",
        ]
        self._graph = filtering.for_audio(source, filters)
        self._stream = output.add_stream("aac", _SAMPLE_RATE, layout="stereo", bit_rate=128_000)

    def add(self, frame: av.AudioFrame | None) -> None:
        for filtered_frame in filtering.run(self._graph, frame):
            self._check_length(self.seconds)
            self.seconds += filtered_frame.samples / _SAMPLE_RATE
            self._output.mux(self._stream.encode(filtered_frame))

    def finish(self) -> None:
        self.add(None)
        self._output.mux(self._stream.encode(None))


@contextmanager
def _open(source: Path) -> Iterator[InputContainer]:
    format = formats.find(source)
    with source.open("rb") as file, open_container(file, format, choices=_FORMATS) as container:
        yield container


def _audio_of(container: InputContainer) -> av.AudioStream:
    if audio := find_audio(container):
        return audio
    raise Refused(gettext_noop("has sound that this site cannot read; send it as MP3 or M4A"))


def _check_length(seconds: float) -> None:
    if int(seconds) > 60 * limits.MAX_SOUND_MINUTES:
        raise Refused(
            gettext_noop("is too long: a sound may have %(limit)s minutes at most"),
            limit=limits.MAX_SOUND_MINUTES,
        )
