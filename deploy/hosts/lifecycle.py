"""The commands of `python -m deploy.hosts`: start, stop and run."""

import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from deploy.hosts import configuration, network, topology
from deploy.hosts.filling import TEMPLATE_DIR
from deploy.hosts.network import CLIENT_NAMESPACE, FOLDER, HOSTS, NAMESPACES
from deploy.local.errors import DeployError
from deploy.local.interrupts import Interrupted, delayed_interrupts
from deploy.local.processes import ROOT
from deploy.services import lifecycle as services
from deploy.stack.lifecycle import print_line

# This file is written first and deleted last. It holds the path of the clone that created the
# namespaces. Without it, they may belong to somebody else and must not be removed.
_OWNER_FILE = FOLDER / "clone"
_SAVED_LOGS_DIR = ROOT / ".services/log/hosts"
_FINISH_SECONDS = 60


def start(files: Path | None) -> None:
    """Starts the hosts. A failure leaves nothing behind except a copy of the logs."""
    require_root()
    if FOLDER.exists():
        _require_ownership()
        raise DeployError(f"{FOLDER} exists: remove the hosts with `make hosts-stop`")
    if existing_names := _list_existing():
        raise DeployError(_describe_foreign(existing_names))
    files = files or TEMPLATE_DIR
    if missing := sorted(set(os.listdir(TEMPLATE_DIR)) - set(os.listdir(files))):
        raise DeployError(f"{files} lacks {', '.join(missing)}")
    services.install(topology.REQUIRED_PROGRAMS, optional=())
    started_at = time.monotonic()
    os.umask(0o022)  # PostgreSQL's user must be able to enter the folders
    FOLDER.mkdir()
    try:
        _OWNER_FILE.write_text(str(ROOT))
        configuration.write_all(files)
        network.create()
        if _run_inside([sys.executable, "-m", "deploy.hosts.cluster_setup"]) != 0:
            raise DeployError(
                f"the hosts did not start; a copy of their logs is in {_SAVED_LOGS_DIR}"
            )
        (FOLDER / "ready").touch()
    except BaseException:
        _remove()
        raise
    addresses = ", ".join(f"http://{host.address}" for host in HOSTS)
    print_line(f"ready after {time.monotonic() - started_at:.0f} s: {addresses}")


def stop() -> None:
    require_root()
    if not FOLDER.exists():
        if existing_names := _list_existing():
            raise DeployError(_describe_foreign(existing_names))
        print_line("the hosts are not running")
        return
    _require_ownership()
    _remove()
    print_line(f"removed the hosts; a copy of their logs is in {_SAVED_LOGS_DIR}")


def run(command: Sequence[str], files: Path | None) -> int:
    """Runs the command in the clients' namespace. Starts the hosts temporarily if necessary."""
    require_root()
    if is_running():
        if files:
            raise DeployError("the hosts are running with their files: run `make hosts-stop` first")
        return _run_inside(command)
    start(files)
    try:
        return _run_inside(command)
    finally:
        stop()


def is_running() -> bool:
    if FOLDER.exists():
        _require_ownership()
    return (FOLDER / "ready").exists() and all(namespace.exists for namespace in NAMESPACES)


def require_root() -> None:
    if sys.platform != "linux" or os.geteuid() != 0:
        raise DeployError("the hosts are network namespaces, so they need Linux and root")


def _require_ownership() -> None:
    """Raises unless the hosts belong to this clone, or to a clone that no longer exists."""
    if not _OWNER_FILE.exists():
        if any(FOLDER.iterdir()):
            raise DeployError(f"{FOLDER} was not made by `make hosts`: move it away")
    elif (owner := Path(_OWNER_FILE.read_text())) != ROOT and (owner / "manage.py").exists():
        raise DeployError(f"the hosts belong to the clone in {owner}: use its commands")


def _list_existing() -> list[str]:
    return [namespace.name for namespace in NAMESPACES if namespace.exists]


def _describe_foreign(names: Sequence[str]) -> str:
    return (
        f"the network namespaces {', '.join(names)} exist without {FOLDER}. If `make hosts` left "
        "them, end the processes that `ip netns pids NAME` lists, and run `ip netns delete NAME`"
    )


def _run_inside(command: Sequence[str]) -> int:
    """Runs the command in the clients' namespace.

    After an interrupt, the command gets time to finish, because a test must restore the host that
    it stopped.
    """
    # Drop the proxy variables, because no HTTP proxy is reachable from inside the namespace.
    environment = {
        name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")
    }
    child = subprocess.Popen(CLIENT_NAMESPACE.enter(*command), cwd=ROOT, env=environment)
    try:
        return child.wait()
    except Interrupted as interrupt:
        if interrupt.number != signal.SIGINT:  # the terminal sends Ctrl-C to the child too
            child.send_signal(signal.SIGINT)
        with suppress(subprocess.TimeoutExpired):
            child.wait(_FINISH_SECONDS)
        raise
    finally:
        child.kill()


def _remove() -> None:
    with delayed_interrupts():
        if _OWNER_FILE.exists():
            network.remove()
        shutil.rmtree(_SAVED_LOGS_DIR, ignore_errors=True)
        for logs in (file.parent for file in FOLDER.glob("*/*/log/supervisord.log")):
            shutil.copytree(logs, _SAVED_LOGS_DIR / logs.parent.relative_to(FOLDER))
        for namespace in NAMESPACES:
            shutil.rmtree(namespace.folder, ignore_errors=True)
        shutil.rmtree(FOLDER)
