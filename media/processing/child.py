"""The process that decodes: it runs the jobs of `pool.py` until its input closes."""

import errno
import json
import os
import resource
import signal
import sys
import threading
import time
import traceback
from contextlib import suppress
from dataclasses import asdict
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from common.limits import media as limits

from . import formats, images, logos, opening, truncation
from .results import DAMAGED_MESSAGE, Crop, Pending, Processed, Refused, gettext_noop

_MACHINE_FAULTS = (errno.ENOSPC, errno.EDQUOT, errno.EROFS, errno.EMFILE, errno.EACCES)
_OUT_OF_MEMORY_MESSAGE = gettext_noop("needs more than %(limit)s MB of memory; try a smaller one")
_TOO_LARGE_MESSAGES = {
    "logo": gettext_noop("is too large: a logo may have %(limit)s MB at most"),
    "picture": gettext_noop("is too large: a picture may have %(limit)s MB at most"),
    "animation": gettext_noop("is too large: an animation may have %(limit)s MB at most"),
    "video": gettext_noop("is too large: a video may have %(limit)s MB at most"),
    "sound": gettext_noop("is too large: a sound may have %(limit)s MB at most"),
    "document": gettext_noop("is too large: a document may have %(limit)s MB at most"),
}

_is_working = threading.Event()


def main() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent handles Ctrl-C
    response_pipe = os.dup(1)
    os.dup2(2, 1)  # a library that prints must not disturb the responses
    _limit_resources()
    os.write(response_pipe, b"ready\n")
    for line in sys.stdin:
        _is_working.set()
        response = _run_job(json.loads(line)) | {"cpu_seconds": time.process_time()}
        _is_working.clear()
        os.write(response_pipe, json.dumps(response, default=str).encode() + b"\n")


def _run_job(job: dict[str, Any]) -> dict[str, Any]:
    source, folder = Path(job["source"]), Path(job["folder"])
    if not source.is_file() or not folder.is_dir():
        return {"outage": f"{source} or {folder} is missing"}
    try:
        if job["task"] == "encode":
            return asdict(_encode(source, folder, job["kind"]))
        if job["task"] in ("page", "oembed"):
            return {"page": _read_page(source, folder, job)}
        if job["task"] == "preview":
            return {"preview": _preview(source, folder)}
        if job["task"] == "logo":
            _check_bytes(source, limits.MAX_LOGO_BYTES, "logo")
            return {"images": logos.render(source, folder)}
        if job["purpose"] == "tweet" and (other := _find_other(source, folder, job["extension"])):
            return asdict(other)
        return asdict(_process(source, folder, job["purpose"], job["crop"]))
    except Refused as refusal:
        return {"refused": refusal.text, "values": refusal.values}
    except MemoryError:
        megabytes = str(limits.DECODER_BYTES // limits.MEGABYTE)
        return {"refused": _OUT_OF_MEMORY_MESSAGE, "values": {"limit": megabytes}}
    except Exception as error:  # decoders raise errors of all types for a bad file
        if isinstance(error, OSError) and error.errno in _MACHINE_FAULTS:
            return {"outage": str(error)}
        if not isinstance(error, OSError | ValueError | SyntaxError | EOFError | LookupError):
            traceback.print_exc()  # an unusual error type may be a bug in our code
        return {"refused": DAMAGED_MESSAGE}


def _find_other(
    source: Path, folder: Path, claimed_extension: str | None
) -> Processed | Pending | None:
    """Accepts a document or a sound. Returns None if `_process` decides about the file.

    `claimed_extension` is None if the caller takes no documents.
    """
    format = formats.find(source)
    if format and format not in formats.VIDEO_FORMATS:
        return None
    if format or claimed_extension is None:
        return _find_sound(source)
    from . import documents

    if extension := documents.find_extension(source, claimed_extension):
        _check_bytes(source, limits.MAX_DOCUMENT_BYTES, "document")
        (link := folder / f"file{extension}").symlink_to(source)
        return Processed("file", link)
    if sound := _find_sound(source):
        return sound
    raise documents.explain_refusal(claimed_extension)


def _find_sound(source: Path) -> Pending | None:
    if not find_spec("av"):
        return None
    from . import sounds

    if not sounds.is_sound(source):
        return None
    _check_bytes(source, limits.MAX_VIDEO_BYTES, "sound")
    sounds.check(source)
    return Pending("audio")


def _process(source: Path, folder: Path, purpose: str, crop: Crop | None) -> Processed | Pending:
    profile_size = limits.PROFILE_SIZES.get(purpose)
    format = formats.detect(source, takes_videos=not profile_size)
    if format in formats.VIDEO_FORMATS:
        if profile_size or purpose in ("link", "emoji"):
            raise Refused(gettext_noop("must be a picture, not a video"))
        _check_bytes(source, limits.MAX_VIDEO_BYTES, "video")
        _require_ffmpeg()
        from . import video_checks

        video_checks.check(source)
        return Pending("video")

    if purpose == "link":
        return images.convert_for_link(source, format, folder)
    if purpose == "emoji":
        return images.convert_for_emoji(source, format, folder)
    if not profile_size and _is_animation(source, format):
        _require_ffmpeg()
        from . import animations

        animations.check(source, format)
        return Pending("gif")
    _check_bytes(source, limits.MAX_IMAGE_BYTES, "picture")
    return images.convert(source, format, folder, profile_size, crop)


def _is_animation(source: Path, format: str) -> bool:
    """Returns whether the file is animated.

    Without FFmpeg, only a GIF is treated as animated. The other formats are then converted as a
    still image of their first frame.
    """
    if format == "gif":
        _check_bytes(source, limits.MAX_VIDEO_BYTES, "animation")
        return len(truncation.read_gif_frames(source)) > 1
    if format not in ("png", "webp", "avif") or not find_spec("av"):
        return False
    _check_bytes(source, limits.MAX_IMAGE_BYTES, "picture")  # Pillow holds all of it in memory
    return getattr(opening.open_image(source, format).image, "n_frames", 1) > 1


def _encode(source: Path, folder: Path, kind: str) -> Processed:
    _require_ffmpeg()
    from . import sounds, videos

    os.nice(5)  # gives requests and images priority over encoding
    encode = sounds.encode if kind == "audio" else videos.encode
    return encode(source, folder)


def _preview(source: Path, folder: Path) -> Path | None:
    format = formats.detect(source)
    if format not in formats.VIDEO_FORMATS:
        return images.convert(source, format, folder, None, None).preview
    _require_ffmpeg()
    from . import videos

    return videos.describe("video", source, folder).preview


def _read_page(source: Path, folder: Path, job: dict[str, Any]) -> Path:
    """Writes the page's data to a file, because it may be too long for a response."""
    from .pages import reading

    if job["task"] == "oembed":
        page = reading.read_oembed(source, job["site_names"])
    else:
        page = reading.read(source, job["charset"], job["url"])
    result = folder / "page.json"
    result.write_text(json.dumps(asdict(page)))
    return result


def _require_ffmpeg() -> None:
    if not find_spec("av"):
        raise Refused(
            gettext_noop("is a video or an animation, which this site cannot read; send a picture")
        )


def _check_bytes(source: Path, limit: int, kind: str) -> None:
    if source.stat().st_size > limit:
        raise Refused(_TOO_LARGE_MESSAGES[kind], limit=limit // limits.MEGABYTE)


def _limit_resources() -> None:
    def watch(parent: int) -> None:
        # An idle decoder needs no watching, because its input closes when its parent ends.
        while _is_working.wait() and os.getppid() == parent:
            # macOS does not enforce RLIMIT_DATA, so poll the peak there. Its ru_maxrss is in bytes.
            peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
            if sys.platform == "darwin" and peak > limits.DECODER_BYTES:
                break
            time.sleep(0.25)
        os._exit(1)

    threading.Thread(target=watch, args=[os.getppid()], daemon=True).start()
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # a core dump would contain the upload
    if sys.platform == "linux":
        with suppress(ValueError):  # a lower limit is set already
            resource.setrlimit(resource.RLIMIT_DATA, (limits.DECODER_BYTES, limits.DECODER_BYTES))
        with suppress(OSError):  # makes the OOM killer choose this process first
            Path("/proc/self/oom_score_adj").write_text("1000")


if __name__ == "__main__":
    main()
