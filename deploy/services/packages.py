"""Installs the programs that tests start: Debian packages, and Elasticsearch from Maven Central."""

from __future__ import annotations

import hashlib
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path

from deploy.local.errors import DeployError

SOURCES = Path(__file__).parent / "elasticsearch"
LOG = Path(__file__).resolve().parents[2] / ".services/log/install.log"
# The script in /usr/sbin would switch to RabbitMQ's own user.
RABBITMQ = Path("/usr/lib/rabbitmq/bin/rabbitmq-server")
JDK_VERSIONS = range(17, 22)  # Elasticsearch 8.11 supports these

# Debian starts installed servers on their default ports unless policy-rc.d exits with 101.
INSTALL_SCRIPT = """
set -e
policy=/usr/sbin/policy-rc.d
if [ ! -e "$policy" ]; then
    trap 'rm -f "$policy"' EXIT
    trap 'exit 1' INT TERM HUP
    printf '#!/bin/sh\\nexit 101\\n' > "$policy"
    chmod 755 "$policy"
fi
export DEBIAN_FRONTEND=noninteractive
apt-get -q -o DPkg::Lock::Timeout=300 install -y --no-install-recommends "$@"
"""


def find_postgres_tools() -> Path | None:
    """The folder with the programs of the newest PostgreSQL."""
    found = [tool.parent for tool in Path("/usr/lib/postgresql").glob("*/bin/initdb")]
    return max(found, key=lambda folder: int(folder.parent.name), default=None)


def find_jdk() -> Path | None:
    """The home of the oldest supported JDK that has a compiler."""
    candidates = [Path(home) for home in (os.environ.get("JAVA_HOME"),) if home]
    candidates += [
        Path(javac).resolve().parent.parent for javac in (shutil.which("javac"),) if javac
    ]
    candidates += sorted(Path("/usr/lib/jvm").glob("*"))
    versions = {home: _jdk_version(home) for home in candidates}
    fitting = [
        home
        for home, version in versions.items()
        if version in JDK_VERSIONS and (home / "bin/javac").exists()
    ]
    return min(fitting, key=lambda home: versions[home], default=None)


def _jdk_version(home: Path) -> int:
    try:
        release = (home / "release").read_text()
    except OSError:
        return 0
    version = re.search(r'^JAVA_VERSION="(\d+)', release, re.MULTILINE)
    return int(version[1]) if version else 0


def _at(path: Path | str) -> Callable[[], Path | None]:
    return lambda: Path(path) if Path(path).exists() else None


def _in_path(*names: str) -> Callable[[], Path | None]:
    return lambda: next((Path(found) for name in names if (found := shutil.which(name))), None)


# All programs that tests, benchmarks and `make stack` start: how to find each, by Debian package.
# Those of the servers are not needed where Docker runs these, except in tests/chaos.
OF_SERVERS: dict[str, Callable[[], Path | None]] = {
    "postgresql": find_postgres_tools,
    "redis-server": _in_path("redis-server"),
    "rabbitmq-server": _at(RABBITMQ),
    "openjdk-17-jdk-headless": find_jdk,
    "maven": lambda: _at(get_elasticsearch_home())() or _in_path("mvn")(),
}
PROGRAMS = {
    **OF_SERVERS,
    "haproxy": _at("/usr/sbin/haproxy"),
    "pgbouncer": _at("/usr/sbin/pgbouncer"),
    "prometheus": _in_path("promtool"),  # its server is not started
    # opens a page in a third of the time that the whole browser takes
    "chromium-headless-shell": _in_path("chromium-headless-shell", "chromium", "google-chrome"),
    "fonts-dejavu-core": _at("/usr/share/fonts/truetype/dejavu"),
    "fonts-noto-color-emoji": _at("/usr/share/fonts/truetype/noto/NotoColorEmoji.ttf"),
    "curl": _in_path("curl"),
    "openssl": _in_path("openssl"),
}
OF_TESTS = [name for name in PROGRAMS if name not in OF_SERVERS or name == "redis-server"]


def require(package: str) -> Path:
    """The program of one of PROGRAMS. Installs it if it is missing."""
    install([package])
    found = PROGRAMS[package]()
    assert found is not None
    return found


def install(packages: Iterable[str]) -> None:
    """Installs those of PROGRAMS that are missing."""
    missing = [name for name in packages if PROGRAMS[name]() is None]
    if not missing:
        return
    as_root = _get_root_command()
    print(f"installing {' '.join(missing)} ...", flush=True)
    with suppress(DeployError):  # outdated package lists may suffice
        _run([*as_root, "apt-get", "-q", "update"])
    offered = [name for name in map(_choose, missing) if _is_offered(name)]
    _run([*as_root, "sh", "-c", INSTALL_SCRIPT, "install", *offered])
    if lacking := [name for name in missing if PROGRAMS[name]() is None]:
        raise DeployError(f"no package brings {' '.join(lacking)}: install it by other means")


def _choose(package: str) -> str:
    """Newer releases have another JDK."""
    newer = package.replace("-17-", "-21-")
    return newer if _is_offered(newer) and not _is_offered(package) else package


def _is_offered(package: str) -> bool:
    return _succeeds(["apt-cache", "show", package])


def _get_root_command() -> list[str]:
    """The prefix that runs a command as root: empty for root, else `sudo`."""
    missing = " ".join(name for name, find in PROGRAMS.items() if find() is None)
    if shutil.which("apt-get") is None:
        raise DeployError(
            "this is not Debian; Docker can run the servers, but you must install the equivalents "
            f"of these packages: {missing}"
        )
    if os.geteuid() == 0:
        return []
    if shutil.which("sudo") and _succeeds(["sudo", "-n", "true"]):
        return ["sudo", "-n"]
    raise DeployError(
        f"not root and no sudo; run as root: apt-get install -y --no-install-recommends {missing}"
    )


def _succeeds(command: list[str]) -> bool:
    answer = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    return answer.returncode == 0


def get_elasticsearch_home() -> Path:
    """The folder of Elasticsearch built from SOURCES. All clones of a user share it."""
    digest = hashlib.sha256()
    for source in sorted(path for path in SOURCES.rglob("*") if path.is_file()):
        digest.update(source.relative_to(SOURCES).as_posix().encode())
        digest.update(source.read_bytes())
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    return cache / "microblog-services" / f"elasticsearch-8.11.0-{digest.hexdigest()[:12]}"


def make_elasticsearch() -> None:
    """Arranges the jars as the distribution does, and compiles the launcher and the plugin."""
    home, jdk, mvn = get_elasticsearch_home(), find_jdk(), shutil.which("mvn")
    if jdk is None or mvn is None:
        raise DeployError(f"the JDK or Maven is missing after the installation: see {LOG}")
    home.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=home.parent, prefix="making-") as made_in:
        made = Path(made_in) / home.name
        shutil.copytree(
            SOURCES, made, ignore=shutil.ignore_patterns("token-filters", "transport-netty4")
        )
        lib, netty, filters = (
            made / "lib",
            made / "modules/transport-netty4",
            made / "plugins/token-filters",
        )
        shutil.copytree(SOURCES / "transport-netty4", netty)
        shutil.copytree(SOURCES / "token-filters", filters)

        copy = [mvn, "--batch-mode", "--strict-checksums", "--file", str(made / "pom.xml")]
        _run([*copy, "dependency:copy-dependencies", f"-DoutputDirectory={lib}"])
        for jar in lib.glob("*netty*.jar"):
            jar.rename(netty / jar.name)

        javac = [str(jdk / "bin/javac"), "--release", "17", "-cp", f"{lib}/*"]
        _run([*javac, "-d", str(made / "launcher"), str(made / "Launch.java")])
        classes = Path(made_in) / "classes"
        _run([*javac, "-d", str(classes), str(filters / "TokenFilters.java")])
        jar_file = str(filters / "token-filters.jar")
        _run([str(jdk / "bin/jar"), "--create", "--file", jar_file, "-C", str(classes), "."])

        if not home.exists():  # another clone may have built it at the same time
            made.rename(home)


def _run(command: list[str]) -> None:
    LOG.parent.mkdir(parents=True, exist_ok=True)
    with (
        LOG.open("ab") as output,
        subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT
        ) as process,
    ):
        try:
            status = process.wait()
        except BaseException:
            process.terminate()  # not kill: dpkg would be left half-configured
            raise
    if status != 0:
        raise DeployError(f"{Path(command[0]).name} failed: see {LOG}")
