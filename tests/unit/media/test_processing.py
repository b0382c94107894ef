"""Real files through real decoder processes."""

import os
import signal
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import av
import blurhash
import psutil
import pytest
from PIL import Image

from common.limits import media as limits
from media import processing
from media.processing import Busy, Pending, Refused, pool
from tests.support.plugins.programs import need_proc
from tests.support.samples import media as samples
from tests.support.samples.media import COLOURS, card, encoded, half, photo, video

FORMATS = ("JPEG", "PNG", "WEBP", "AVIF", "HEIF")
IMAGES = {
    **{f"orientation {n}": partial(photo, orientation=n) for n in range(1, 9)},
    **{f"upright {name}": partial(photo, orientation=6, format=name) for name in FORMATS[1:]},
    "still GIF": partial(photo, format="GIF"),
    "wide gamut": samples.wide_gamut,
    "wide-gamut HEIC": partial(samples.wide_gamut, "HEIF"),
    "progressive": lambda: encoded(card(), "JPEG", progressive=True),
    "CMYK": samples.cmyk,
    "16 bit": samples.colour_16_bit,
    "transparent": samples.transparent,
    "with a depth map": lambda: encoded(card(), "MPO", append_images=[card((60, 40))]),
    "broken profile": lambda: encoded(card(), "JPEG", icc_profile=b"broken"),
    "broken EXIF": lambda: encoded(card(), "PNG", exif=b"Exif\0\0broken"),
}
# With the kind, the size and the codecs of the result. Each lasts a second.
VIDEOS = {
    "filmed upright": (
        partial(video, (160, 240), orientation=6, format="mov"),
        ("video", 160, 240, ["h264", "aac"]),
    ),
    "mirrored, no sound": (
        partial(video, (1600, 400), orientation=2, sound=False),
        ("video", 1280, 320, ["h264"]),
    ),
    "from a browser": (
        partial(video, format="webm", live="1"),
        ("video", 240, 160, ["h264", "aac"]),
    ),
    "GIF of odd size": (partial(samples.animated_gif, (241, 161)), ("gif", 240, 160, ["h264"])),
}
BAD = {
    "empty": (lambda: b"", "is empty"),
    "text": (lambda: b"The free lunch is over.", "must be a picture"),
    "SVG": (lambda: samples.SVG, "must be a picture"),
    "TIFF": (lambda: encoded(card(), "TIFF"), "must be a picture"),
    "playlist": (lambda: b"ffconcat version 1.0\nfile other.mp4\n", "must be a picture"),
    **{f"half a {f}": (lambda f=f: half(photo(format=f)), "incomplete") for f in FORMATS},
    "half a GIF": (lambda: half(samples.animated_gif(durations=[100] * 11)), "incomplete"),
    "GIF without its end": (lambda: samples.animated_gif()[:-20], "incomplete"),
    "half an MP4": (lambda: half(video()), "incomplete"),
    "half an MP4, index first": (lambda: half(video(moov_size="3000")), "incomplete"),
    "half a WebM": (lambda: half(video(format="webm", frames=30)), "incomplete"),
    "start of a huge JPEG": (samples.start_of_huge_jpeg, "incomplete"),
    "70 megapixels": (partial(samples.claiming_pixels, 7000), "64 megapixels"),
    "100 megapixels": (samples.claiming_pixels, "64 megapixels"),
    "1000 megapixels": (partial(samples.claiming_pixels, 100_000), "64 megapixels"),
    "21 MB": (lambda: photo() + bytes(21 * limits.MEGABYTE), "20 MB"),
    "ten thousand frames": (samples.gif_of_frames, "7,500 frames"),
    "four hours": (samples.four_hours, "140 seconds"),
    "four hours, unstated": (partial(samples.four_hours, format="webm", live="1"), "140 seconds"),
    "33 tracks": (samples.of_many_tracks, "32 tracks"),
    "7K": (partial(video, (7000, 3008), frames=1, sound=False), "20 megapixels"),
}


@pytest.fixture
def source(tmp_path):
    return tmp_path / "upload.png"  # whatever it holds


@pytest.fixture
def process(source, tmp_path):
    def run(data, **options):
        source.write_bytes(data)
        return processing.process(source, tmp_path, **options)

    return run


@pytest.fixture
def new_decoders():
    processing.stop_idle_decoders()
    yield
    processing.stop_idle_decoders()


def decoders():
    running = [child for child in psutil.Process().children() if child.status() != "zombie"]
    return [child for child in running if "media.processing.child" in child.cmdline()]


def assert_shows(path, colours):
    with Image.open(path) as file:
        image = file.convert("RGB")
    places = [(image.width * x // 4, image.height * y // 4) for y in (1, 3) for x in (1, 3)]
    assert [image.getpixel(at) for at in places] == [pytest.approx(c, abs=8) for c in colours]


@pytest.mark.parametrize("name", IMAGES)
def test_an_image_is_upright_in_srgb_and_without_metadata(process, name):
    result = process(IMAGES[name]())

    assert (result.kind, result.width, result.height) == ("image", 240, 160)
    assert blurhash.components(result.blurhash) == (4, 3)
    for path in (result.file, result.preview):
        assert_shows(path, COLOURS)
        assert samples.PLACE.encode() not in path.read_bytes()
        with Image.open(path) as image:
            assert not image.getexif()
            assert image.get_format_mimetype() == processing.CONTENT_TYPES[path.suffix]


def test_grey_of_16_bits_keeps_its_shades(process):
    assert_shows(process(samples.grey_16_bit()).file, [(v, v, v) for v in (94, 120, 83, 194)])


def test_erased_pixels_stay_transparent_and_lose_their_colours(process):
    with Image.open(process(samples.transparent()).file) as image:
        assert image.getpixel((0, 0)) == pytest.approx((0, 0, 0, 0), abs=8)


def test_a_long_screenshot_keeps_its_width(process):
    result = process(samples.screenshot())

    assert (result.width, result.height) == (600, 12_000)
    with Image.open(result.preview) as preview:
        assert preview.size == (64, 1280)


@pytest.mark.parametrize(
    ("purpose", "crop", "size", "colours"),
    [
        ("avatar", None, (400, 400), COLOURS),
        ("header", None, (1500, 500), COLOURS),
        ("avatar", (0.7, 0, 0.3, 0.3), (360, 360), [COLOURS[1]] * 4),
        ("header", (1, 1, 0, 5), (1, 1), [COLOURS[3]] * 4),
    ],
)
def test_a_profile_picture_is_cut_from_the_upright_image(process, purpose, crop, size, colours):
    result = process(photo((1600, 1200), orientation=6), purpose=purpose, crop=crop)

    assert (result.width, result.height) == size
    assert_shows(result.file, colours)


def test_an_avatar_never_moves(process):
    assert process(samples.animated_gif(), purpose="avatar").kind == "image"
    with pytest.raises(Refused, match="not a video"):
        process(video(), purpose="avatar")


@pytest.mark.slow
@pytest.mark.parametrize("name", VIDEOS)
def test_a_video_becomes_an_upright_mp4_with_a_poster(process, source, tmp_path, name):
    make, expected = VIDEOS[name]
    assert process(make()) == Pending(expected[0])

    result = processing.encode_video(source, tmp_path)

    with av.open(result.file) as container:
        codecs = [stream.codec_context.name for stream in container.streams]
        assert not {"title", "location"} & set(container.metadata)
        assert next(container.decode(video=0)).rotation == 0
    assert (result.kind, result.width, result.height, codecs) == expected
    assert result.duration == pytest.approx(1, abs=0.06)
    assert_shows(result.preview, COLOURS)
    data = result.file.read_bytes()
    assert data.index(b"moov") < data.index(b"mdat")


@pytest.mark.slow
@pytest.mark.parametrize(
    "curve", ["arib-std-b67", pytest.param("smpte2084", marks=pytest.mark.long)]
)
def test_the_colours_of_an_hdr_video_are_converted(source, tmp_path, curve):
    source.write_bytes(video(sound=False, hdr_curve=curve))

    with Image.open(processing.encode_video(source, tmp_path).preview) as poster:
        red, green, _ = poster.getpixel((180, 40))

    # The same numbers mean another green in the wide gamut.
    assert red != pytest.approx(COLOURS[1][0], abs=15)
    assert green > red + 50


@pytest.mark.parametrize("name", BAD)
def test_a_bad_file_is_refused_with_its_reason(process, name):
    make, reason = BAD[name]
    with pytest.raises(Refused, match=reason):
        process(make())


@pytest.mark.parametrize("purpose", ["avatar", "header"])
def test_a_bad_profile_image_is_not_told_to_be_a_video(process, purpose):
    with pytest.raises(Refused, match=r"must be a picture \([^)]+\)$"):
        process(b"The free lunch is over.", purpose=purpose)


@pytest.mark.slow
def test_refusals_take_little_time_and_memory(process, new_decoders):
    need_proc()
    process(photo())
    (decoder,) = decoders()
    for name in ("100 megapixels", "start of a huge JPEG", "ten thousand frames", "four hours"):
        before = decoder.cpu_times().user
        with pytest.raises(Refused):
            process(BAD[name][0]())
        assert decoder.cpu_times().user - before < 1

    status = Path(f"/proc/{decoder.pid}/status").read_text().split()
    assert int(status[status.index("VmHWM:") + 1]) < 300 * 1024
    assert decoder.rlimit(psutil.RLIMIT_DATA)[1] == limits.DECODER_BYTES


@pytest.mark.slow
def test_a_decoder_that_gets_no_cpu_is_replaced_and_the_file_not_blamed(
    process, new_decoders, monkeypatch
):
    process(photo())
    (decoder,) = decoders()
    decoder.suspend()

    with monkeypatch.context() as patch:
        patch.setattr(limits, "DECODER_IMAGE_SECONDS", 0.1)
        with pytest.raises(Busy, match="too busy"):
            process(photo())

    assert not decoder.is_running()
    assert process(photo()).kind == "image"


@pytest.mark.slow
def test_a_file_that_uses_up_its_time_is_refused(process, new_decoders, monkeypatch):
    slow = encoded(Image.new("RGB", (7000, 7000)), "JPEG")
    process(photo())
    monkeypatch.setattr(limits, "DECODER_IMAGE_SECONDS", 0.2)
    monkeypatch.setattr(pool, "FILE_FAULT_CPU_SHARE", 0.01)  # other tests share the cores

    with pytest.raises(Refused, match="takes more than"):
        process(slow)


@pytest.mark.slow
def test_a_decoder_that_died_while_idle_costs_no_upload(process, new_decoders):
    process(photo())
    (decoder,) = decoders()
    decoder.send_signal(signal.SIGKILL)
    os.waitpid(decoder.pid, 0)

    assert process(photo()).kind == "image"


@pytest.mark.slow
def test_uploads_share_a_few_decoders_without_secrets(tmp_path, new_decoders, monkeypatch):
    monkeypatch.setenv("SECRET_KEY", "for the server alone")

    def width_of_result(width):
        folder = tmp_path / str(width)
        folder.mkdir()
        (folder / "upload").write_bytes(encoded(Image.new("RGB", (width, 9)), "PNG"))
        return processing.process(folder / "upload", folder).width

    with ThreadPoolExecutor(8) as threads:
        assert list(threads.map(width_of_result, range(1, 17))) == list(range(1, 17))
    assert len(decoders()) <= limits.DECODERS
    assert "SECRET_KEY" not in decoders()[0].environ()


def test_a_fault_of_the_machine_is_not_blamed_on_the_file(source, tmp_path):
    source.write_bytes(photo())
    with pytest.raises(Busy):
        processing.process(source, tmp_path / "missing")


@pytest.mark.slow
def test_pictures_work_without_the_optional_packages(process, new_decoders, tmp_path, monkeypatch):
    hide = "import sys; sys.modules.update(av=None, pillow_heif=None)"
    (tmp_path / "sitecustomize.py").write_text(hide)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))

    assert process(photo()).kind == "image"
    for data in (photo(format="HEIF"), video(), samples.animated_gif()):
        with pytest.raises(Refused, match="this site cannot read"):
            process(data)
