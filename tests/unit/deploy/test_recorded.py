import os
import signal
import subprocess
import time
from pathlib import Path

import pytest

from deploy.local import daemons
from tests.support.plugins.programs import require_program


@pytest.mark.parametrize("has_proc", [True, False])
def test_a_recorded_process_is_found_until_it_ends(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, has_proc: bool
) -> None:
    if not has_proc:
        monkeypatch.setenv("PATH", str(require_program("ps").parent), prepend=":")
        monkeypatch.setattr(daemons, "PROC", tmp_path / "missing")
    record = tmp_path / "record.json"

    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as child:
        process = daemons.write_pid_file(child.pid, record)
        assert daemons.find_by_pid_file(record) == process
        assert not daemons.Process(child.pid, "an earlier process").is_alive()
        assert not daemons.is_zombie(os.getpid())

        process.send(signal.SIGTERM)

        assert process.wait_for_end(signal.SIGTERM, deadline=time.monotonic() + 30)
        assert daemons.is_zombie(child.pid)
    assert daemons.find_by_pid_file(record) is None
