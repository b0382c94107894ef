"""Downloads packages of Debian or Ubuntu without root, and without changing the system.

apt uses its own copy of the package lists. It still verifies signatures, and it adds only the
dependencies that the system lacks.
"""

import re
import shutil
from contextlib import suppress
from pathlib import Path

from deploy.local.errors import DeployError
from deploy.services import install_log, programs

# The packages of each of `programs.DOWNLOADS`. The first alternative that the OS release offers is
# used.
_CHOICES = {
    "postgresql": ["postgresql"],
    "redis": ["redis-server redis-tools"],
    "rabbitmq": ["rabbitmq-server erlang-base"],
    "jdk": [f"openjdk-{n}-jdk-headless openjdk-{n}-jre-headless" for n in (17, 21)],
    "maven": ["maven"],
    "haproxy": ["haproxy"],
    "caddy": ["caddy"],
    "nginx": ["nginx"],
    "systemd": ["systemd libsystemd-shared", "systemd"],
    "pgbouncer": ["pgbouncer"],
    "promtool": ["promtool", "prometheus"],
    # Playwright needs libatomic1
    "chromium": ["chromium-headless-shell chromium-common libatomic1"],
    "whole-chromium": ["chromium chromium-common"],
    "webkit": ["webkit2gtk-driver libwebkit2gtk-4.1-0"],
    "xvfb": ["xvfb x11-xkb-utils xkb-data"],
    "firefox": ["firefox-esr"],
    "page-fonts": [
        "fontconfig-config fonts-roboto-unhinted fonts-dejavu-core fonts-noto-color-emoji"
    ],
    "curl": ["curl"],
    "openssl": ["openssl"],
    "ps": ["procps"],
    "iproute2": ["iproute2"],
    "nftables": ["nftables"],
    "etcd": ["etcd-server"],
    "patroni": ["python3-etcd python3-psycopg2 python3-psutil python3-dateutil python3-yaml"],
}
# These dependencies are never downloaded. The C library must match the system's loader, and Maven
# runs on the JDK that `programs` has found.
_EXCLUDED_PATTERN = re.compile(r"libc6|openjdk-.*")

# The system's apt hooks are cleared, because they would refresh or clean the system's own caches.
_CONFIGURATION = """\
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
#clear APT::Update::Post-Invoke-Stats;
#clear AptCli::Hooks;
Dir::State::Lists "{folder}/lists";
Dir::Cache "{folder}";
Dir::Cache::pkgcache "pkgcache.bin";
Dir::Log "{folder}";
Acquire::Languages "none";
Acquire::Retries "3";
APT::Install-Recommends "false";
"""


def is_offered(download: str) -> bool:
    """Returns whether apt is expected to offer the download, without contacting a server."""
    if shutil.which("apt-get") is None or shutil.which("dpkg-deb") is None:
        return False
    release = programs.read_release()
    is_ubuntu = "ubuntu" in f"{release.get('ID')} {release.get('ID_LIKE')}"
    return not (download in (*programs.BROWSERS, "firefox") and is_ubuntu)  # it has only snaps


class Apt:
    """An apt that keeps all its files in `folder`."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._configuration = folder / "apt.conf"

    def fetch(self, download: str) -> list[Path]:
        """Downloads the packages and their missing dependencies, and returns the files."""
        if not self._configuration.exists():
            self._update()
        target = self._folder / download
        target.mkdir()
        self._run("download", *self._resolve(download), folder=target)
        return sorted(target.glob("*.deb"))

    def _update(self) -> None:
        (self._folder / "lists/partial").mkdir(parents=True)
        self._configuration.write_text(_CONFIGURATION.format(folder=self._folder))
        with suppress(DeployError):  # the source that failed may not be needed
            self._run("update")

    def _resolve(self, download: str) -> list[str]:
        for choice in map(str.split, _CHOICES[download]):
            with suppress(DeployError):
                plan = self._run("install", "--simulate", *choice)
                if download == "promtool":  # only Prometheus's web pages need the dependencies
                    return choice
                dependencies = re.findall(r"^Inst (\S+)", plan, re.MULTILINE)
                return sorted(
                    {*choice, *(n for n in dependencies if not _EXCLUDED_PATTERN.fullmatch(n))}
                )
        raise DeployError(f"apt finds no package, or has no network: see {install_log.LOG}")

    def _run(self, *arguments: str, folder: Path | None = None) -> str:
        return install_log.run(
            "apt-get", "-q", "-c", self._configuration, *arguments, folder=folder
        )
