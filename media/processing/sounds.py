"""Checks a sound, and encodes it as AAC without tags or cover."""

import zipfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from fractions import Fraction
from itertools import chain, groupby
from operator import attrgetter
from pathlib import Path

import av
from av.container import InputContainer

from common.limits import media as limits

from . import formats
from .results import DAMAGED_MESSAGE, Processed, Refused, gettext_noop
from .video_checks import find_audio, is_cover, open_container, start_of

# FFmpeg tells these apart itself. AMR comes from Android's recorders, and AIFF from GarageBand.
_FORMATS = ("mp3", "wav", "ogg", "flac", "aac", "amr", "aiff")
SAMPLE_RATE, BITS_PER_SECOND = 48_000, 128_000  # of a video's sound too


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
    """Counts the samples and ignores the timestamps, which begin again in a joined file."""
    path, num_samples = folder / "file.m4a", 0
    # With "faststart" a browser plays the file before all of it has arrived.
    with av.open(str(path), "w", "ipod", container_options={"movflags": "faststart"}) as output:
        stream = output.add_stream("aac", SAMPLE_RATE, layout="stereo", bit_rate=BITS_PER_SECOND)
        for frame in _resample(_decode(source)):
            _check_length(num_samples / SAMPLE_RATE)
            frame.pts, frame.time_base = num_samples, Fraction(1, SAMPLE_RATE)
            num_samples += frame.samples
            output.mux(stream.encode(frame))
        if not num_samples:
            raise Refused(DAMAGED_MESSAGE)
        output.mux(stream.encode(None))
    return Processed("audio", path, duration=round(num_samples / SAMPLE_RATE, 2), has_sound=True)


def _decode(source: Path) -> Iterator[av.AudioFrame]:
    with _open(source) as container:
        audio = _audio_of(container)
        for packet in container.demux(audio):
            # Players skip a bad frame too, such as a tag in the middle or a last frame that is cut.
            with suppress(av.error.InvalidDataError):
                yield from audio.decode(packet)


def _resample(frames: Iterable[av.AudioFrame]) -> Iterator[av.AudioFrame]:
    """The parts of a joined file may differ in their rate and their channels."""
    for _, part in groupby(frames, attrgetter("sample_rate", "layout.name", "format.name")):
        resampler = av.AudioResampler("fltp", "stereo", SAMPLE_RATE)
        for frame in chain(part, [None]):
            yield from resampler.resample(frame)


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
