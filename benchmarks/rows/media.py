"""Measures the speed and the memory use of uploads to one web process."""

import io
import struct
import tempfile
from pathlib import Path

import av
from PIL import ExifTags, Image, ImageOps

from benchmarks.cpu import list_tree
from benchmarks.datasets import token, write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Connection, bearer, request
from benchmarks.samples import CheckFailed, Sample
from benchmarks.server_pids import POSTGRES
from benchmarks.testbed import Testbed
from common.limits.media import MEGABYTE, PREVIEW_SIDE
from media.models import Media
from media.processing.images import PREVIEW_QUALITIES, QUALITY, REDUCING_GAP, fit_size

PHOTO_SIZE = (4032, 3024)
UPLOAD_MEGABYTES = 200
_PHOTOS_PER_ROUND = 3


def prepare_images(testbed: Testbed) -> Comparison:
    [user] = write_users("photographer", 1)
    base_url, pid, folder = _serve(testbed)
    photo = _photo()
    upload = _upload(token(user), photo)

    def ours() -> Sample:
        connection = testbed.connect(base_url)
        watch = testbed.start_stopwatch(POSTGRES)
        for _ in range(_PHOTOS_PER_ROUND):
            media = connection.fetch_json(upload)["media"]
            if (media["height"], media["width"]) != PHOTO_SIZE:
                raise CheckFailed("the photo is not upright")
        return watch.stop(_PHOTOS_PER_ROUND)

    def baseline() -> Sample:
        watch = testbed.start_stopwatch(include_self=True)
        for _ in range(_PHOTOS_PER_ROUND):
            image = ImageOps.exif_transpose(Image.open(io.BytesIO(photo)))
            image.save(folder / "file.jpg", quality=QUALITY)
            small = image.resize(fit_size(image.size, PREVIEW_SIDE), reducing_gap=REDUCING_GAP)
            small.save(folder / "preview.jpg", quality=PREVIEW_QUALITIES[0])
        return watch.stop(_PHOTOS_PER_ROUND)

    return Comparison(ours=ours, baseline=baseline, pid=pid)


def prepare_memory(testbed: Testbed) -> Comparison:
    """Measures the peak memory that a large upload adds to the server and its decoder process.

    A small video is uploaded first, so that both have already loaded their code.
    """
    [user] = write_users("filmer", 1)
    base_url, pid, _ = _serve(testbed)
    _send_video(testbed.connect(base_url), _upload(token(user), _video(0)))
    upload = _upload(token(user), _video(UPLOAD_MEGABYTES * MEGABYTE))

    def ours() -> Sample:
        pids = list_tree(pid)
        for process_id in pids:
            Path(f"/proc/{process_id}/clear_refs").write_text("5")  # resets the peak
        before = sum(map(_peak_megabytes, pids))
        _send_video(testbed.connect(base_url), upload)
        return Sample(sum(map(_peak_megabytes, pids)) - before)

    return Comparison(ours=ours)


def _serve(testbed: Testbed) -> tuple[str, int, Path]:
    """Starts a server, and returns its URL, pid and storage folder."""
    folder = testbed.enter(tempfile.TemporaryDirectory(prefix="bench-media-"))
    testbed.defer(Media.objects.all().delete)
    base_url, process = testbed.web({"MEDIA_DIR": folder, "S3_BUCKET": ""}, threads=4)
    return base_url, process.pid, Path(folder)


def _upload(token: str, file: bytes) -> bytes:
    start = b'--boundary\r\nContent-Disposition: form-data; name="file"; filename="a"\r\n\r\n'
    parts = [start, file, b"\r\n--boundary--\r\n"]
    headers = bearer(token) | {
        "Content-Type": "multipart/form-data; boundary=boundary",
        "Content-Length": str(sum(map(len, parts))),
    }
    return b"".join([request("POST", "/media", headers=headers), *parts])


def _send_video(connection: Connection, upload: bytes) -> None:
    connection.socket.settimeout(60)
    response = connection.fetch(upload)
    if response.status != 202:
        raise CheckFailed(f"status {response.status}: {response.body[:200]!r}")


def _photo() -> bytes:
    """Returns a portrait JPEG. Its noise makes it a few megabytes, like a phone's photo."""
    bands = [Image.effect_noise(fit_size(PHOTO_SIZE, 1000), 30) for _ in "RGB"]
    exif, file = Image.Exif(), io.BytesIO()
    exif[ExifTags.Base.Orientation] = 6
    Image.merge("RGB", bands).resize(PHOTO_SIZE).save(file, "JPEG", quality=85, exif=exif)
    return file.getvalue()


def _video(padding: int) -> bytes:
    """Returns a video with one frame, and an MP4 box of `padding` bytes that players skip."""
    file = io.BytesIO()
    with av.open(file, "w", format="mp4") as output:
        stream = output.add_stream("libx264", 1, width=64, height=64)
        output.mux(stream.encode(av.VideoFrame(64, 64)) + stream.encode(None))
    return file.getvalue() + struct.pack(">I4s", 8 + padding, b"free") + bytes(padding)


def _peak_megabytes(pid: int) -> float:
    status = Path(f"/proc/{pid}/status").read_text().split()
    return int(status[status.index("VmHWM:") + 1]) / 1024


ROWS = [
    Row(
        name="media",
        quantity="POST /media with photos of 12 megapixels, one at a time",
        baseline="Pillow alone: decode, turn, encode, preview",
        unit="images/s",
        criterion=Criterion.MIN_RATIO,
        goal=0.90,
        prepare=prepare_images,
    ),
    Row(
        name="upload",
        quantity=f"peak memory that an upload of {UPLOAD_MEGABYTES} MB adds",
        unit="MB",
        criterion=Criterion.MAX_VALUE,
        goal=16,
        prepare=prepare_memory,
        rounds=1,  # a second round would reuse the memory of the first
        warm_up=False,
    ),
]
