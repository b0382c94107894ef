"""Processes that outlive the script that starts them. A PID file lets a later run find them."""

import json
import os
import signal
import subprocess
import time
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from deploy.local.errors import DeployError
from deploy.local.interrupts import delayed_interrupts

PROC = Path("/proc")
ENDED_STATES = ("Z", "X")  # the process states "zombie" and "dead"


@dataclass(frozen=True)
class Process:
    pid: int
    identity: str

    def is_alive(self) -> bool:
        return identify(self.pid) == self.identity

    def send(self, number: signal.Signals) -> None:
        with suppress(ProcessLookupError):
            if self.is_alive():
                os.kill(self.pid, number)

    def kill(self) -> None:
        """Kills its whole process group."""
        with suppress(ProcessLookupError):
            if self.is_alive():
                os.killpg(self.pid, signal.SIGKILL)

    def wait_for_end(self, number: signal.Signals, *, deadline: float) -> bool:
        """Returns whether the process ended before `deadline`, a value of `time.monotonic()`.

        Repeats the signal `number` every 2 s: Erlang loses a signal that arrives while it starts.
        """
        next_signal = time.monotonic() + 2
        while self.is_alive():
            if time.monotonic() > deadline:
                return False
            if time.monotonic() > next_signal:
                self.send(number)
                next_signal += 2
            time.sleep(0.05)
        return True


def identify(pid: int) -> str | None:
    """Returns a start time that distinguishes reused pids, or None if the process has ended."""
    state, start = _read_state_and_start(pid)
    return start if state and state not in ENDED_STATES else None


def is_zombie(pid: int) -> bool:
    return _read_state_and_start(pid)[0] in ENDED_STATES


def _read_state_and_start(pid: int) -> tuple[str, str]:
    """Returns the process's state and start time. Both are empty if it does not exist."""
    if not (PROC / "self/stat").exists():
        return _read_from_ps(pid)
    try:
        fields = (PROC / f"{pid}/stat").read_text().rpartition(")")[2].split()
    except FileNotFoundError, ProcessLookupError:
        return "", ""
    boot = (PROC / "sys/kernel/random/boot_id").read_text().strip()
    started_at_tick = fields[19]
    return fields[0], f"{boot}:{started_at_tick}"


def _read_from_ps(pid: int) -> tuple[str, str]:
    """Reads the state and start time with `ps`, for systems without /proc, such as macOS.

    The locale and time zone are fixed, so that the start time does not depend on the caller's
    shell.
    """
    result = subprocess.run(
        ["ps", "-o", "stat=", "-o", "lstart=", "-p", str(pid)],
        env={**os.environ, "LC_ALL": "C", "TZ": "UTC"},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    state, _, start = " ".join(result.stdout.split()).partition(" ")
    return state[:1], start


def spawn(
    command: list[str],
    *,
    pid_file: Path,
    log: Path,
    folder: Path,
    environment: dict[str, str],
    user: int | None = None,
    group: int | None = None,
) -> Process:
    """Starts `command` and writes its pid to `pid_file`."""
    with delayed_interrupts(), log.open("wb") as output:
        try:
            child = subprocess.Popen(
                command,
                cwd=folder,
                env=environment,
                user=user,
                group=group,
                extra_groups=None if user is None else [],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        except OSError as error:
            raise DeployError(f"cannot run {command[0]}: {error}") from error
        return write_pid_file(child.pid, pid_file)


def write_pid_file(pid: int, pid_file: Path) -> Process:
    process = Process(pid=pid, identity=identify(pid) or "ended")
    pid_file.write_text(json.dumps({"pid": process.pid, "identity": process.identity}))
    return process


def find_by_pid_file(pid_file: Path) -> Process | None:
    """Returns the process in `pid_file`, if it is running."""
    try:
        fields = json.loads(pid_file.read_text())
        process = Process(pid=int(fields["pid"]), identity=str(fields["identity"]))
    except FileNotFoundError, ValueError, KeyError, TypeError:
        return None
    return process if process.is_alive() else None
