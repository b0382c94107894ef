"""Runs each job in a child process. A job and its response are one line of JSON each."""

import atexit
import json
import logging
import os
import signal
import subprocess
import sys
import threading
import time
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from common.limits import media as limits

from .results import Busy, Crop, Interrupted, Page, Pending, Processed, Refused, gettext_noop

logger = logging.getLogger(__name__)

# A child needs these variables to start. The others may hold secrets.
_INHERITED_PREFIXES = (
    "PATH",
    "PYTHON",
    "LD_",
    "DYLD_",
    "LANG",
    "LC_",
    "HOME",
    "SYSTEMROOT",
    "COVERAGE_",
)
# A photo fills 100 MB of new memory. With normal memory pages, the page faults take up to a third
# of the time. This setting makes glibc ask for transparent huge pages; other systems ignore it.
_HUGE_PAGES = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"}
# A timeout is blamed on the file only if the job got the CPU for at least this share of the time.
# Otherwise the machine was overloaded.
FILE_FAULT_CPU_SHARE = 0.8
# An out-of-memory kill is blamed on the file only if the child had grown to this many kilobytes.
_FILE_FAULT_KILOBYTES = 300_000
# The time limit for parsing an HTML page. A real page takes some milliseconds, and other previews
# wait while a malicious page is parsed.
_PAGE_SECONDS = 2
_TOO_BUSY_MESSAGE = gettext_noop(
    "the server is too busy to process the file; try again in a moment"
)


def process(
    source: Path,
    folder: Path,
    *,
    purpose: str = "tweet",
    crop: Crop | None = None,
    extension: str | None = None,
    wait_seconds: float | None = None,
) -> Processed | Pending:
    """Converts an image into files in `folder`, or checks another file. Raises Refused or Busy.

    Only a tweet's file may be anything but an image. Only avatars and headers use `crop`.
    `extension` is that of the file's name, and None refuses all documents. `wait_seconds` replaces
    the usual limit on the wait for a free decoder.
    """
    job = {"task": "process", "purpose": purpose, "crop": crop, "extension": extension}
    response = _run_quick_job(job, source, folder, wait_seconds=wait_seconds)
    return Pending(**response) if response.keys() == {"kind"} else _result(response, folder)


def encode_video(
    source: Path, folder: Path, seconds: float | None = None, *, kind: str = "video"
) -> Processed:
    """Makes an MP4 and its poster in `folder`, or an M4A for the kind `audio`.

    This may take minutes. Raises Refused or Busy.
    """
    with closing(_Decoder()) as decoder:
        job = {"task": "encode", "kind": kind}
        response = decoder.run(job, source, folder, seconds or limits.DECODER_VIDEO_SECONDS)
    return _result(response, folder)


def make_preview(source: Path, folder: Path) -> Path:
    """Makes the preview or poster of a processed file in `folder`. Raises Refused or Busy."""
    response = _run_quick_job({"task": "preview"}, source, folder)
    _raise_failure(response)
    return folder / Path(response["preview"]).name


def render_logo(source: Path, folder: Path) -> list[Path]:
    """Makes the site's icons in `folder`, each named after its kind. Raises Refused or Busy."""
    response = _run_quick_job({"task": "logo"}, source, folder)
    _raise_failure(response)
    return [folder / Path(path).name for path in response["images"]]


def read_page(source: Path, folder: Path, *, charset: str, url: str) -> Page:
    """Reads an HTML page for a link preview. Raises Refused or Busy."""
    return _run_page_job({"task": "page", "charset": charset, "url": url}, source, folder)


def read_oembed(source: Path, folder: Path, *, page: Page) -> Page:
    """Reads the title and the image in a page's oEmbed. Raises Refused or Busy."""
    return _run_page_job({"task": "oembed", "site_names": page.site_names}, source, folder)


def stop_idle_decoders() -> None:
    with suppress(IndexError):
        while True:
            _idle_decoders.pop().close()


class _Decoder:
    def __init__(self) -> None:
        variables = os.environ.items()  # noqa: TID251 - passed on, not read
        environment = {
            name: value for name, value in variables if name.startswith(_INHERITED_PREFIXES)
        }
        self.child = subprocess.Popen(
            [sys.executable, "-m", "media.processing.child"],
            cwd=Path(__file__).parents[2],
            env=environment | _HUGE_PAGES,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
        )
        self._cpu_seconds = 0.0  # the child's total CPU time at the end of its last job
        if not self._exchange(b"", limits.DECODER_START_SECONDS):
            self.close()
            logger.error("a decoder did not start: exit code %s", self.child.returncode)
            raise Busy(gettext_noop("pictures cannot be processed right now"))

    def run(
        self, job: dict[str, Any], source: Path, folder: Path, seconds: float
    ) -> dict[str, Any]:
        deadline = time.monotonic() + seconds
        job = {**job, "source": str(source.absolute()), "folder": str(folder.absolute())}
        line = self._exchange(json.dumps(job).encode() + b"\n", seconds)
        if line.endswith(b"\n"):
            response = dict(json.loads(line))
            self._cpu_seconds = response.pop("cpu_seconds")
            return response

        cpu_seconds, kilobytes = self._reap()
        if time.monotonic() >= deadline:
            if cpu_seconds - self._cpu_seconds < FILE_FAULT_CPU_SHARE * seconds:
                raise Interrupted(_TOO_BUSY_MESSAGE)
            raise Refused(
                gettext_noop("takes more than %(limit)s seconds to process; try a smaller one"),
                limit=str(seconds),
            )
        if self.child.returncode == -signal.SIGKILL and kilobytes < _FILE_FAULT_KILOBYTES:
            raise Interrupted(_TOO_BUSY_MESSAGE)
        if self.child.returncode == -signal.SIGTERM:
            raise Busy(gettext_noop("the server is restarting; try again in a moment"))
        logger.warning("a decoder ended with exit code %s", self.child.returncode)
        raise Refused(gettext_noop("is damaged, or too large to process"))

    def close(self) -> None:
        with self.child:
            self.child.kill()

    def _reap(self) -> tuple[float, int]:
        """Closes the child. Returns its CPU time and its peak memory in kilobytes."""
        usage_totals = 0.0, 0
        self._kill()
        with suppress(ChildProcessError):
            _, status, usage = os.wait4(self.child.pid, 0)
            self.child.returncode = os.waitstatus_to_exitcode(status)
            kilobytes = usage.ru_maxrss // (1024 if sys.platform == "darwin" else 1)
            usage_totals = usage.ru_utime + usage.ru_stime, kilobytes
        self.close()
        return usage_totals

    def _kill(self) -> None:
        """Kills the child. `Popen.kill` might also reap it, and so lose its resource usage."""
        if self.child.returncode is None:
            with suppress(ProcessLookupError):
                os.kill(self.child.pid, signal.SIGKILL)

    def _exchange(self, request: bytes, seconds: float) -> bytes:
        """Sends a request and returns the response, which is empty if the child ends.

        A timer kills a child that takes too long.
        """
        assert self.child.stdin
        assert self.child.stdout
        timer = threading.Timer(seconds, self._kill)
        timer.daemon = True
        timer.start()
        try:
            os.write(self.child.stdin.fileno(), request)
            return bytes(self.child.stdout.readline(4096))
        except OSError:
            return b""
        finally:
            timer.cancel()


def _run_page_job(job: dict[str, Any], source: Path, folder: Path) -> Page:
    response = _run_quick_job(job, source, folder, _PAGE_SECONDS)
    _raise_failure(response)
    return Page(**json.loads((folder / Path(response["page"]).name).read_text()))


def _run_quick_job(
    job: dict[str, Any],
    source: Path,
    folder: Path,
    seconds: float | None = None,
    *,
    wait_seconds: float | None = None,
) -> dict[str, Any]:
    if not _slots.acquire(timeout=wait_seconds or limits.DECODER_WAIT_SECONDS):
        raise Busy(gettext_noop("too many pictures are being processed; try again in a moment"))
    try:
        decoder = _take_decoder()
        try:
            response = decoder.run(job, source, folder, seconds or limits.DECODER_IMAGE_SECONDS)
        except BaseException:
            decoder.close()
            raise
        _idle_decoders.append(decoder)
    finally:
        _slots.release()
    return response


def _take_decoder() -> _Decoder:
    with suppress(IndexError):
        while (decoder := _idle_decoders.pop()).child.poll() is not None:
            decoder.close()
        return decoder
    return _Decoder()


def _raise_failure(response: dict[str, Any]) -> None:
    if "refused" in response:
        raise Refused(response["refused"], **response.get("values", {}))
    if "outage" in response:
        logger.error("a decoder cannot use its files: %s", response["outage"])
        raise Busy(gettext_noop("pictures cannot be processed right now"))


def _result(response: dict[str, Any], folder: Path) -> Processed:
    _raise_failure(response)
    for name in ("file", "preview"):
        response[name] = response[name] and folder / Path(response[name]).name
    return Processed(**response)


_idle_decoders: list[_Decoder] = []
_slots = threading.Semaphore(limits.DECODERS)

atexit.register(stop_idle_decoders)
os.register_at_fork(before=stop_idle_decoders)  # two processes must not share a child
