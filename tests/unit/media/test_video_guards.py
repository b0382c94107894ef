"""FFmpeg applies our limits. PyAV ignores an option that FFmpeg does not use, without an error."""

import io

import av
import pytest

from media.processing import Refused, video_checks
from tests.support.samples.media import video


@pytest.fixture
def source(tmp_path):
    return tmp_path / "upload"


def matroska(*codecs):
    """Returns a file with one video stream of 64 by 48 pixels for each codec."""
    file = io.BytesIO()
    with av.open(file, "w", format="matroska") as output:
        streams = [output.add_stream(codec, 10, width=64, height=48) for codec in codecs]
        for stream in streams:
            output.mux(stream.encode(av.VideoFrame(64, 48)) + stream.encode(None))
    return file.getvalue()


def test_a_video_in_an_unlisted_codec_is_refused(source):
    source.write_bytes(matroska("ffv1"))

    with pytest.raises(Refused, match="no video that this site can read"):
        video_checks.check(source)


def test_an_unlisted_codec_is_not_decoded_while_the_file_is_opened(source):
    source.write_bytes(matroska("mpeg4", "ffv1"))

    # Only the decoder of FFV1 can find its pixel format.
    with av.open(source) as unguarded, video_checks.open_video(source) as (guarded, _, _):
        assert unguarded.streams[1].cctx.pix_fmt == "yuv420p"
        assert guarded.streams[1].cctx.pix_fmt is None


def test_only_32_streams_of_a_video_are_opened(source):
    source.write_bytes(matroska(*["mpeg4"] * 33))

    with video_checks.open_video(source) as (container, _, _):
        assert len(container.streams) == 32


def test_the_decoder_refuses_a_frame_with_too_many_pixels(source, monkeypatch):
    source.write_bytes(video(sound=False))
    monkeypatch.setitem(video_checks._DECODER_OPTIONS, "max_pixels", "1000")

    with pytest.raises(av.ArgumentError):
        video_checks.check(source)
