"""Generates realistic media files. Each valid file shows the test pattern of `card()`."""

import io
import itertools
import math
import struct
import zlib
from fractions import Fraction

import av
import pillow_heif
from PIL import ExifTags, Image, ImageCms, ImageDraw

# Top left, top right, bottom left, bottom right.
COLOURS = [(220, 40, 40), (40, 170, 70), (40, 80, 210), (240, 200, 40)]
PLACE = "Secret Street 12"
SVG = b'<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><circle r="4"/></svg>'

# How a camera stores the image, by EXIF orientation: mirrored, then turned anticlockwise.
_ROTATIONS = {1: 0, 2: 0, 3: 180, 4: 180, 5: 90, 6: 90, 7: 270, 8: 270}
_MIRRORED = (2, 4, 5, 7)


def card(size=(240, 160)):
    corners = Image.new("RGB", (2, 2))
    corners.putdata(COLOURS)
    image = corners.resize(size, Image.Resampling.NEAREST)
    middle = (size[0] / 2, size[1] / 2)
    ImageDraw.Draw(image).text(middle, "Up", anchor="mm", font_size=max(min(size) / 4, 1))
    return image


def encoded(image, format, **options):
    file = io.BytesIO()
    image.save(file, format, **options)
    return file.getvalue()


def photo(size=(240, 160), *, orientation=1, format="JPEG"):
    """Returns a photo with a location in each kind of metadata."""
    pillow_heif.register_heif_opener()
    image = _as_stored(size, orientation)
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation] = orientation
    exif[ExifTags.Base.ImageDescription] = PLACE
    exif[ExifTags.IFD.GPSInfo] = {ExifTags.GPS.GPSLatitude: (52.0, 31.0, 12.0)}
    return encoded(image, format, exif=exif.tobytes(), comment=PLACE, xmp=PLACE.encode())


def wide_gamut(format="JPEG"):
    """Returns an image in Display P3, whose profile is sRGB's with other primaries."""
    pillow_heif.register_heif_opener()
    srgb = ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB"))
    profile = bytearray(srgb.tobytes())
    primaries = {
        b"rXYZ": (0.5151, 0.2412, -0.0011),
        b"gXYZ": (0.2920, 0.6922, 0.0419),
        b"bXYZ": (0.1571, 0.0666, 0.7841),
    }
    for tag, xyz in primaries.items():
        (offset,) = struct.unpack_from(">I", profile, profile.index(tag) + 4)
        struct.pack_into(">3i", profile, offset + 8, *(round(value * 65536) for value in xyz))
    image = ImageCms.profileToProfile(card(), srgb, io.BytesIO(profile))
    return encoded(image, format, icc_profile=bytes(profile), quality=95)


def cmyk():
    return encoded(card().convert("CMYK"), "JPEG")


def grey_16_bit():
    grey = card().convert("L").convert("I").point(lambda value: value * 257)
    return encoded(grey.convert("I;16"), "PNG")


def colour_16_bit():
    image = card()
    rows = (image.crop((0, y, 240, y + 1)).tobytes() for y in range(160))
    data = b"".join(b"\0" + struct.pack(">720H", *(value * 257 for value in row)) for row in rows)
    return _png(240, 160, 16, data)


def transparent():
    """Returns an oval image with transparent corners."""
    image = card()
    mask = Image.new("L", image.size)
    ImageDraw.Draw(mask).ellipse((0, 0, *image.size), fill=255)
    image.putalpha(mask)
    return encoded(image, "PNG")


def screenshot():
    return encoded(card((600, 12_000)), "PNG", compress_level=1)


def animated_gif(size=(240, 160), durations=(100, 200, 700)):
    frames = [card(size) for _ in durations]
    for number, frame in enumerate(frames):
        ImageDraw.Draw(frame).circle((10 + 20 * number, 10), 6, fill="white")
    return encoded(frames[0], "GIF", append_images=frames[1:], duration=list(durations), loop=0)


def video(
    size=(240, 160),
    *,
    frames=10,
    rate=10,
    sound=True,
    orientation=1,
    format="mp4",
    hdr_curve="",
    sound_codec="",
    **options,
):
    """Returns a video of the test pattern. `options` are passed to FFmpeg's muxer."""
    image = _as_stored(size, orientation)
    codecs = ("libvpx", "libopus") if format == "webm" else ("libx264", "aac")

    file = io.BytesIO()
    with av.open(file, "w", format=format, container_options=options) as output:
        output.metadata.update(title=PLACE, location="+52.5200+013.4050/")
        stream = output.add_stream(codecs[0], rate, width=image.width, height=image.height)
        if hdr_curve:
            stream.cctx.options = {"color_trc": hdr_curve, "color_primaries": "bt2020"}
        if orientation != 1:
            stream.set_display_rotation(-_ROTATIONS[orientation], hflip=orientation in _MIRRORED)
        if sound:
            audio = output.add_stream(sound_codec or codecs[1], 48_000, layout="mono")
            output.mux(audio.encode(_tone(frames / rate)) + audio.encode(None))
        frame = av.VideoFrame.from_image(image).reformat(format="yuv420p")
        for number in range(frames):
            frame.pts = number
            output.mux(stream.encode(frame))
        output.mux(stream.encode(None))
    return file.getvalue()


def sound(format="mp3", codec="libmp3lame", *, seconds=1, rate=48_000, has_cover=False):
    """Returns a tone with tags. `format` is the name of FFmpeg's muxer."""
    file = io.BytesIO()
    with av.open(file, "w", format=format) as output:
        output.metadata.update(title=PLACE, artist=PLACE)
        audio = output.add_stream(codec, rate, layout="mono")
        if has_cover:
            cover = output.add_stream("mjpeg", width=48, height=32, pix_fmt="yuvj420p")
            cover.disposition = av.stream.Disposition.attached_pic
            output.mux(cover.encode(av.VideoFrame.from_image(card((48, 32)))) + cover.encode(None))
        tone = _tone(seconds * rate / 48_000)
        tone.sample_rate = rate
        output.mux(audio.encode(tone) + audio.encode(None))
    return file.getvalue()


def half(data):
    return data[: len(data) // 2]


def claiming_pixels(width=10_000, height=10_000):
    return _png(width, height, 8, bytes(100))


def start_of_huge_jpeg():
    data = bytearray(encoded(card(), "JPEG", progressive=True, subsampling=0))
    struct.pack_into(">HH", data, data.index(b"\xff\xc2") + 5, 8000, 8000)
    return half(bytes(data))


def gif_of_frames(count=10_000):
    header = b"GIF89a\1\0\1\0\x80\0\0" + b"\0\0\0\xff\xff\xff"
    frame = b"!\xf9\4\0\2\0\0\0" + b",\0\0\0\0\1\0\1\0\0" + b"\2\2D\1\0"
    return header + frame * count + b";"


def four_hours(**options):
    return video((32, 32), frames=240, rate=Fraction(1, 60), sound=False, **options)


def _as_stored(size, orientation):
    image = card(size)
    if orientation in _MIRRORED:
        image = image.transpose(Image.Transpose.FLIP_LEFT_RIGHT)
    return image.rotate(_ROTATIONS[orientation], expand=True)


def _tone(seconds):
    wave = [struct.pack("h", round(8000 * math.sin(math.tau * step / 100))) for step in range(100)]
    frame = av.AudioFrame("s16", "mono", round(48_000 * seconds))
    frame.planes[0].update(b"".join(itertools.islice(itertools.cycle(wave), frame.samples)))
    frame.sample_rate, frame.pts = 48_000, 0
    return frame


def _png(width, height, bits, data):
    header = struct.pack(">IIBBBBB", width, height, bits, 2, 0, 0, 0)
    chunks = [b"IHDR" + header, b"IDAT" + zlib.compress(data), b"IEND"]
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk))
        for chunk in chunks
    )


def of_many_tracks():
    output = io.BytesIO()
    with av.open(output, "w", format="mp4") as container:
        streams = [container.add_stream("mpeg4", 10, width=16, height=16) for _ in range(33)]
        for stream in streams:
            container.mux(stream.encode(av.VideoFrame(16, 16, "yuv420p")) + stream.encode())
    return output.getvalue()
