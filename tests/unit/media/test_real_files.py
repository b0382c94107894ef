"""Files that browsers show are accepted, and look the same.

The expected colours are those that Chromium 156 draws.
"""

import io
import struct
import zlib
from fractions import Fraction
from functools import partial

import av
import pillow_heif
import pytest
from PIL import Image, ImageDraw
from PIL.PngImagePlugin import PngInfo

from media import processing
from media.processing import Pending, Refused
from media.processing.pngs import HEADER_END, SIGNATURE, pack
from tests.support.samples import media as samples
from tests.support.samples.media import COLOURS, card, encoded, half, video

pytestmark = pytest.mark.slow

RED, BROWN = (200, 70, 60), (130, 90, 70)
XMP = b'<x:xmpmeta><rdf:Description tiff:Orientation="6"/></x:xmpmeta>'


@pytest.fixture
def convert(tmp_path):
    def run(content):
        source = tmp_path / "upload"
        source.write_bytes(content)
        result = processing.process(source, tmp_path)
        return processing.encode_video(source, tmp_path) if isinstance(result, Pending) else result

    return run


def pixel(path, x, y):
    """At these fractions of the width and the height."""
    with Image.open(path) as image:
        return image.getpixel((int(image.width * x), int(image.height * y)))


def frames_of(result):
    with av.open(result.file) as container:
        return [frame.to_image() for frame in container.decode(video=0)]


def with_chunk(png, chunk):
    return png[:HEADER_END] + chunk + png[HEADER_END:]


def plain_png(colour, name, data):
    return with_chunk(encoded(Image.new("RGB", (16, 16), colour), "PNG"), pack(name, data))


def plain_avif(colour, primaries, curve):
    content = encoded(Image.new("RGB", (16, 16), colour), "AVIF", quality=100)
    start = content.index(b"colrnclx") + 8
    return content[:start] + struct.pack(">HH", primaries, curve) + content[start + 4 :]


def plain_heic(colour, primaries):
    pillow_heif.register_heif_opener()
    tags = {"color_primaries": primaries, "transfer_characteristics": 13, "matrix_coefficients": 6}
    return encoded(Image.new("RGB", (64, 64), colour), "HEIF", quality=95, **tags)


def clip(images, *, rate=10, format="mp4", **tags):
    file = io.BytesIO()
    with av.open(file, "w", format=format) as output:
        options = {"preset": "ultrafast", **tags}
        stream = output.add_stream("libx264", rate, options, width=64, height=48)
        output.mux([packet for one in images for packet in stream.encode(frame_of(one))])
        output.mux(stream.encode(None))
    return file.getvalue()


def frame_of(image):
    return av.VideoFrame.from_image(image)


def animation(format, durations=(100, 200, 700), **options):
    frames = [card() for _ in durations]
    for number, frame in enumerate(frames):
        ImageDraw.Draw(frame).circle((10 + 20 * number, 10), 6, fill="white")
    return encoded(
        frames[0], format, save_all=True, append_images=frames[1:], duration=[*durations], **options
    )


def with_huge_text():
    texts = PngInfo()
    texts.add_text("history", "x" * 20_000_000, zip=True)
    return encoded(card(), "PNG", pnginfo=texts)


def old_avif_with_alpha():
    """Its alpha item names the depth twice, and no size."""
    content = bytearray(encoded(Image.open(io.BytesIO(samples.transparent())), "AVIF", quality=95))
    first_item = content.index(b"ipma") + 12
    properties = first_item + 3 + content[first_item + 2] + 3
    content[properties] = content[properties + 1]
    return bytes(content)


WHOLE = {
    "JPEG without its end mark": lambda: encoded(card(), "JPEG")[:-2],
    "progressive JPEG without it": lambda: encoded(card(), "JPEG", progressive=True)[:-2],
    "JPEG with an orientation in XMP": lambda: encoded(card(), "JPEG", xmp=XMP),
    "PNG without IEND": lambda: encoded(card(), "PNG")[:-12],
    "PNG with a wrong sum in a text": lambda: with_chunk(
        encoded(card(), "PNG"), pack(b"tEXt", b"a\0b")[:-1] + b"?"
    ),
    "PNG with a short chunk": lambda: with_chunk(encoded(card(), "PNG"), pack(b"tRNS", b"\0")),
    "PNG with a huge text": with_huge_text,
    "PNG with the usual gamma": lambda: with_chunk(
        encoded(card(), "PNG"), pack(b"gAMA", struct.pack(">I", 45455))
    ),
    "still GIF without its last byte": lambda: encoded(card(), "GIF")[:-1],
    "BMP": lambda: encoded(card(), "BMP"),
    "old AVIF with alpha": old_avif_with_alpha,
}
# With the colour that a browser shows, and the tolerance.
COLOURED = {
    "P3 PNG": (partial(plain_png, RED, b"cICP", bytes([12, 13, 0, 1])), (217, 56, 51), 4),
    "P3 AVIF": (partial(plain_avif, RED, 12, 13), (217, 56, 51), 4),
    "BT.709 AVIF": (partial(plain_avif, BROWN, 1, 1), BROWN, 3),
    "P3 HEIC": (partial(plain_heic, RED, 12), (217, 56, 51), 4),
    "BT.2020 PNG": (partial(plain_png, BROWN, b"cICP", bytes([9, 14, 0, 1])), (144, 74, 55), 4),
    "linear PNG": (
        partial(plain_png, BROWN, b"gAMA", struct.pack(">I", 10**5)),
        (189, 160, 143),
        3,
    ),
    "P3 video": (
        partial(clip, [Image.new("RGB", (64, 48), RED)] * 3, color_primaries="smpte432"),
        (217, 56, 51),
        5,
    ),
    "PQ PNG": (partial(plain_png, BROWN, b"cICP", bytes([9, 16, 0, 1])), (167, 41, 26), 6),
    "HLG AVIF": (partial(plain_avif, BROWN, 9, 18), (112, 63, 49), 20),
}
# With the seconds that a browser takes.
ANIMATIONS = {
    "WebP": (partial(animation, "WEBP"), 1.0),
    "PNG": (partial(animation, "PNG"), 1.0),
    "PNG with a cover": (partial(animation, "PNG", (200, 700, 100), default_image=True), 0.9),
    "AVIF": (partial(animation, "AVIF"), 1.0),
    "GIF with padding": (lambda: animation("GIF") + b"\0,!junk" * 20, 1.0),
    "GIF without its last byte": (lambda: animation("GIF")[:-1], 1.0),
    "GIF with a stray byte": (lambda: animation("GIF").replace(b"\0!\xf9", b"\0\0!\xf9"), 1.0),
    "GIF with frames of 10 ms": (partial(animation, "GIF", [10] * 6), 0.6),
    "WebP with frames of 10 ms": (partial(animation, "WEBP", [10] * 6), 0.6),
}


@pytest.mark.parametrize("name", WHOLE)
def test_an_image_whose_pixels_are_all_there_is_accepted(convert, name):
    result = convert(WHOLE[name]())

    assert (result.kind, result.width, result.height) == ("image", 240, 160)
    assert pixel(result.file, 0.75, 0.8)[:3] == pytest.approx(COLOURS[3], abs=8)


@pytest.mark.parametrize("format", ["WEBP", "PNG", "AVIF", "GIF"])
def test_half_an_animation_is_refused_at_once(tmp_path, format):
    (tmp_path / "upload").write_bytes(half(animation(format, [100] * 11)))

    with pytest.raises(Refused, match="incomplete"):
        processing.process(tmp_path / "upload", tmp_path)


@pytest.mark.parametrize(
    "make",
    [
        lambda: half(encoded(card(), "JPEG", progressive=True)),
        lambda: encoded(Image.effect_noise((200, 200), 60), "JPEG", progressive=True)[:-200],
        lambda: half(encoded(card(), "BMP")),
        partial(samples.claiming_pixels, 100, 100),
    ],
)
def test_an_image_that_lacks_pixels_is_refused(convert, make):
    with pytest.raises(Refused, match="incomplete"):
        convert(make())


@pytest.mark.parametrize("name", COLOURED)
def test_colours_are_those_of_a_browser(convert, name):
    make, colour, tolerance = COLOURED[name]

    assert pixel(convert(make()).preview, 0.5, 0.5) == pytest.approx(colour, abs=tolerance)


@pytest.mark.parametrize(
    ("bits", "row", "transparent"), [(4, b"\x77\xff", 7), (16, b"\0\7" * 2 + b"\0\0" * 2, 7)]
)
def test_a_grey_png_keeps_its_transparent_colour(convert, bits, row, transparent):
    chunks = [
        pack(b"IHDR", struct.pack(">IIBBBBB", 4, 4, bits, 0, 0, 0, 0)),
        pack(b"tRNS", struct.pack(">H", transparent)),
        pack(b"IDAT", zlib.compress((b"\0" + row) * 4)),
    ]

    result = convert(SIGNATURE + b"".join(chunks))

    assert [pixel(result.file, x, 0)[3] for x in (0, 0.9)] == [0, 255]


@pytest.mark.parametrize(
    ("size", "mode", "expected"),
    [
        ((100, 70_000), "L", (94, 65_500)),
        ((100, 20_000), "LA", (82, 16_383)),
        pytest.param((2000, 16_000), "L", (1448, 11_585), marks=pytest.mark.long),
        pytest.param((6000, 4500), "L", (4096, 3072), marks=pytest.mark.long),
    ],
)
def test_a_long_image_is_limited_by_its_area_and_its_format(convert, size, mode, expected):
    result = convert(encoded(Image.new(mode, size), "PNG", compress_level=1))

    assert (result.width, result.height) == expected


@pytest.mark.parametrize("name", ANIMATIONS)
def test_an_animation_becomes_a_gif_that_lasts_as_long(convert, name):
    make, seconds = ANIMATIONS[name]

    result = convert(make())

    assert (result.kind, result.duration) == ("gif", pytest.approx(seconds, abs=0.02))
    assert pixel(result.preview, 0.75, 0.8) == pytest.approx(COLOURS[3], abs=8)


@pytest.mark.parametrize(("rate", "kept"), [(120, 60), (60, 60), (Fraction(60000, 1001), 60)])
def test_a_recording_keeps_sixty_frames_a_second_and_its_last_one(convert, rate, kept):
    images = [Image.new("RGB", (64, 48))] * (round(rate) - 1) + [card((64, 48))]

    result = convert(clip(images, rate=rate, format="matroska"))

    frames = frames_of(result)
    assert (len(frames), result.duration) == (kept, pytest.approx(1, abs=0.02))
    assert frames[-1].getpixel((4, 4)) == pytest.approx(COLOURS[0], abs=25)


@pytest.mark.long
def test_a_video_may_have_140_seconds_at_120_frames_a_second(convert):
    assert convert(clip([Image.new("RGB", (64, 48))] * 140 * 120, rate=120)).duration == 140


def test_a_recording_that_changes_its_size_gets_bars(convert):
    file = io.BytesIO()
    with av.open(file, "w", format="webm") as output:
        stream = output.add_stream("libvpx", 10, width=160, height=80)
        output.mux(stream.encode(frame_of(card((160, 80)))) + stream.encode(None))
        square = av.CodecContext.create("libvpx", "w")
        square.width, square.height, square.pix_fmt = 60, 60, "yuv420p"
        square.time_base = Fraction(1, 10)
        for packet in square.encode(frame_of(card((60, 60)))) + square.encode(None):
            packet.stream, packet.pts, packet.dts = stream, 1, 1
            output.mux(packet)

    last = frames_of(convert(file.getvalue()))[-1]

    assert last.size == (160, 80)
    shown = [last.getpixel((x, 10)) for x in (30, 50, 110, 130)]
    assert shown == [pytest.approx(one, abs=20) for one in ((0, 0, 0), *COLOURS[:2], (0, 0, 0))]


@pytest.mark.parametrize("format", ["mp4", "webm"])
def test_a_video_may_have_invalid_utf8_in_its_metadata(convert, format):
    content, title = video(format=format), samples.PLACE.encode()
    assert title in content

    assert convert(content.replace(title, b"\xff" * len(title))).kind == "video"


def test_a_trimmed_video_may_state_its_former_length(convert):
    content = bytearray(video(frames=30, sound=False))
    struct.pack_into(">I", content, content.index(b"elst") + 12, 2000)  # milliseconds

    assert convert(bytes(content)).duration == pytest.approx(2, abs=0.11)


@pytest.mark.parametrize("codec", ["pcm_alaw", "pcm_mulaw", "pcm_u8", "pcm_s32le"])
def test_uncompressed_sound_is_kept(convert, codec):
    with av.open(convert(video(format="mov", sound_codec=codec)).file) as container:
        assert container.streams.audio
