"""Finds the programs that tests, benchmarks and `make stack` start. Installs nothing.

A program is looked up on PATH, then in the system's other folders, and then in the user's cache.
"""

import hashlib
import os
import platform
import re
import shutil
import sys
from collections.abc import Callable, Iterable
from pathlib import Path

from deploy.local.errors import DeployError

ELASTICSEARCH_SOURCES = Path(__file__).parent / "elasticsearch"
CLIENT_PINS_DIR = Path(__file__).parent / "clients"
JDK_VERSIONS = range(17, 22)  # Elasticsearch 8.11 supports these
POSTGRES_TOOLS = (
    *("initdb", "postgres", "psql", "createdb"),
    *("pg_basebackup", "pg_dump", "pg_restore"),
)
# The programs of each download, by the name of its folder in the cache.
DOWNLOADS = {
    "postgresql": POSTGRES_TOOLS,
    "redis": ("redis-server", "redis-cli", "redis-benchmark"),
    "rabbitmq": ("rabbitmq-server", "rabbitmqctl", "epmd"),
    "jdk": ("java", "javac", "jar"),
    "maven": ("mvn",),
    "haproxy": ("haproxy",),
    "caddy": ("caddy",),
    "new-caddy": ("new-caddy",),
    "nginx": ("nginx",),
    "systemd": ("systemd-analyze",),
    "seaweedfs": ("weed",),
    "pgbouncer": ("pgbouncer",),
    "promtool": ("promtool",),
    "chromium": ("chromium",),
    "whole-chromium": ("whole-chromium",),
    "webkit": ("WebKitWebDriver", "MiniBrowser"),
    "xvfb": ("Xvfb",),
    "firefox": ("firefox-esr",),
    "geckodriver": ("geckodriver",),
    "grpcurl": ("grpcurl",),
    "page-fonts": ("fonts",),
    "curl": ("curl",),
    "openssl": ("openssl",),
    "ps": ("ps",),
    "iproute2": ("ip",),
    "nftables": ("nft",),
    "etcd": ("etcd",),
    "patroni": ("patroni",),
    "rabbitmq4": ("rabbitmq4", "epmd4"),
    "toot": ("toot",),
    "mastodon_py": ("mastodon_py",),
    "megalodon": ("megalodon",),
    "http_ece": ("http_ece",),
    "fedify": ("fedify",),
    "oidc-provider": ("oidc-provider",),
    "pasture": ("pasture",),
    "browser-compat": ("browser-compat",),
}
# `chromium` may be the headless shell, which cannot show notifications. `whole-chromium` is always
# the full browser.
BROWSERS = ("chromium", "whole-chromium")
FROM_NPM = ("megalodon", "http_ece", "fedify", "oidc-provider", "browser-compat")
FROM_PYPI = ("toot", "mastodon_py", "pasture")
CLIENTS = (*FROM_PYPI, *FROM_NPM)
FROM_CONDA = ("seaweedfs", "rabbitmq4", "new-caddy", "geckodriver", "grpcurl")
DOWNLOAD_BY_PROGRAM = {name: download for download, names in DOWNLOADS.items() for name in names}

_ONLY_FOR_HOSTS = ("ip", "nft", "etcd")
_SYSTEM_FOLDERS = ("/usr/local/sbin", "/usr/sbin")  # not on an ordinary user's PATH in Debian


def find(name: str) -> Path | None:
    """Returns the program's path, or None.

    For `elasticsearch` and CLIENTS the path is a folder, and for `fonts` it is a FONTCONFIG_FILE.
    """
    path = _FINDERS.get(name, _find_on_path)(name)
    if path is None and name in DOWNLOAD_BY_PROGRAM:
        return _first_existing([get_folder(DOWNLOAD_BY_PROGRAM[name]) / "bin" / name])
    return path


def get(name: str) -> Path:
    """Returns the program's path. Raises DeployError if the program is missing."""
    path = find(name)
    if path is None:
        raise DeployError(describe_missing(name))
    return path


def describe_missing(name: str) -> str:
    """Returns one line that names the program and says how to get it."""
    command = "`.venv/bin/python -m deploy.services install`"
    if name in BROWSERS:
        playwright = "`.venv/bin/playwright install chromium`"
        return f"{name} is missing: run {playwright}, or on Debian {command}"
    if name == "elasticsearch":
        return f"elasticsearch is missing: {command} builds it with a JDK and Maven"
    if name == "weed":
        return f"weed is missing: put SeaweedFS on PATH, or install micromamba and run {command}"
    if name == "new-caddy":
        return f"a current Caddy is missing: install micromamba and run {command}"
    if name in ("geckodriver", "grpcurl"):
        return f"{name} is missing: put it on PATH, or install micromamba and run {command}"
    if DOWNLOAD_BY_PROGRAM.get(name) == "rabbitmq4":
        return "RabbitMQ 4 is missing: install micromamba, with which `make hosts` downloads it"
    if name == "patroni":
        return "patroni is missing: `make hosts` downloads it"
    if name in CLIENTS:
        needs = ", and needs Node.js with npm" if name in FROM_NPM else ""
        return f"{name} is missing: `make test-clients` downloads it{needs}"
    if name in _ONLY_FOR_HOSTS:
        command = "`make hosts`"
    download = f", or on Debian and Ubuntu run {command}" if name in DOWNLOAD_BY_PROGRAM else ""
    if name == "fonts":
        return f"the fonts Roboto, DejaVu and Noto Color Emoji are missing: install them{download}"
    return f"{name} is missing: install it on PATH{download}"


def is_ci() -> bool:
    """Returns whether this is CI, where a missing program is an error instead of a skip."""
    return os.environ.get("CI", "").lower() in ("true", "1")


def get_cache() -> Path:
    """Returns the cache folder, which all of a user's clones share."""
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "microblog-services"


def get_folder(download: str) -> Path:
    """Returns a download's cache folder, which is specific to the OS release and architecture.

    A client's folder is also specific to its pins, so that changed pins cause a new download.
    """
    cache = get_cache()
    name = f"{download}-{_hash_pins(download)}" if download in CLIENTS else download
    if download in ("postgresql", "patroni") and os.geteuid() == 0:
        # PostgreSQL refuses to run as root, and no other user can enter root's home.
        cache = Path("/var/cache") / cache.name
    release = read_release()
    system = [release.get("ID"), release.get("VERSION_CODENAME"), platform.machine()]
    return cache / "-".join(filter(None, system)) / name


def list_library_folders(root: Path) -> list[Path]:
    """Returns the folders of shared libraries in an unpacked download."""
    private = ("usr/lib/*-linux-*/pulseaudio", "usr/lib/*-linux-*/systemd")
    patterns = ("lib/*-linux-*", "usr/lib/*-linux-*", *private)
    return [folder for pattern in patterns for folder in root.glob(pattern)]


def read_release() -> dict[str, str]:
    """Returns the fields of /etc/os-release, which only Linux has."""
    try:
        return platform.freedesktop_os_release()
    except OSError:
        return {}


def get_elasticsearch_home() -> Path:
    """Returns the folder of the Elasticsearch that is built from ELASTICSEARCH_SOURCES."""
    digest = hashlib.sha256()
    for source in sorted(path for path in ELASTICSEARCH_SOURCES.rglob("*") if path.is_file()):
        digest.update(source.relative_to(ELASTICSEARCH_SOURCES).as_posix().encode())
        digest.update(source.read_bytes())
    return get_cache() / f"elasticsearch-8.11.0-{digest.hexdigest()[:12]}"


def _hash_pins(client: str) -> str:
    """Includes Python's minor version for PyPI's packages, because some of them are compiled."""
    if client in FROM_NPM:
        pins = (CLIENT_PINS_DIR / client / "package-lock.json").read_text()
    else:
        files = sorted(CLIENT_PINS_DIR.glob(f"{client}*.txt"))
        pins = sys.implementation.cache_tag + "".join(file.read_text() for file in files)
    return hashlib.sha256(pins.encode()).hexdigest()[:12]


def _first_existing(paths: Iterable[Path | None]) -> Path | None:
    return next((path for path in paths if path is not None and os.path.exists(path)), None)


def _find_on_path(name: str) -> Path | None:
    path = shutil.which(name) or shutil.which(name, path=os.pathsep.join(_SYSTEM_FOLDERS))
    return Path(path).absolute() if path else None


def _newest_first(folder: Path, pattern: str) -> list[Path]:
    """Returns the matching paths, sorted by their version numbers in descending order."""
    paths = folder.glob(pattern)
    return sorted(paths, key=lambda path: list(map(int, re.findall(r"\d+", str(path)))))[::-1]


def _find_postgres_tool(name: str) -> Path | None:
    """Finds the tool in the same folder as the `postgres` server, so their versions match."""
    initdb = _find_on_path("initdb")
    folders = [initdb.resolve().parent] if initdb else []
    folders += _newest_first(Path("/usr/lib/postgresql"), "*/bin")
    return _first_existing(folder / name for folder in folders if (folder / "postgres").exists())


def _find_rabbitmq_tool(name: str) -> Path | None:
    path = _find_on_path(name)
    if path is None or path.parent.resolve() in (Path("/usr/sbin"), Path("/usr/bin")):
        # A distribution's script in these folders would switch to RabbitMQ's own user.
        return _first_existing([Path("/usr/lib/rabbitmq/bin") / name])
    return path


def _find_jdk_tool(name: str) -> Path | None:
    """Finds the tool in a JDK that has a compiler and that Elasticsearch supports."""
    homes = [Path(home) for home in (os.environ.get("JAVA_HOME"),) if home]
    homes += [javac.resolve().parent.parent for javac in (_find_on_path("javac"),) if javac]
    homes += sorted(Path("/usr/lib/jvm").glob("*"))
    return _first_existing(
        home / "bin" / name
        for home in homes
        if _read_jdk_version(home) in JDK_VERSIONS and (home / "bin/javac").exists()
    )


def _read_jdk_version(home: Path) -> int:
    try:
        release = (home / "release").read_text()
    except OSError:
        return 0
    version = re.search(r'^JAVA_VERSION="(\d+)', release, re.MULTILINE)
    return int(version[1]) if version else 0


def _find_chromium(name: str) -> Path | None:
    """Finds Chromium. For `chromium`, prefers the headless shell, which opens pages 3x faster."""
    names = ["chromium", "google-chrome", "google-chrome-stable"]
    pattern = "chromium-*/*/chrome"
    if name == "chromium":
        names.insert(0, "chromium-headless-shell")
        pattern = "chromium_headless_shell-*/*/*headless[-_]shell"
    # A snap cannot read the profile that Playwright writes to /tmp.
    candidates = [path for path in map(_find_on_path, names) if path and path.parts[1] != "snap"]
    caches = Path.home() / "Library/Caches" if sys.platform == "darwin" else get_cache().parent
    playwright = Path(os.environ.get("PLAYWRIGHT_BROWSERS_PATH") or caches / "ms-playwright")
    candidates += _newest_first(playwright, pattern)
    candidates += [
        Path(f"/Applications/{app}.app/Contents/MacOS/{app}")
        for app in ("Chromium", "Google Chrome")
    ]
    return _first_existing(candidates)


def _find_fonts(_: str) -> Path | None:
    if sys.platform == "darwin":
        return Path(os.devnull)  # macOS has fonts of its own, and no fontconfig
    if shutil.which("apt-get"):
        return None  # only the download's configuration makes Roboto the system's font
    fonts = Path("/usr/share/fonts")
    names = ("Roboto-Regular.ttf", "DejaVuSans.ttf", "Noto*Emoji*.ttf")
    has_all = all(any(fonts.rglob(name)) for name in names)
    return _first_existing([Path("/etc/fonts/fonts.conf")]) if has_all else None


def _find_firefox(name: str) -> Path | None:
    """Also finds Mozilla's own package. Ubuntu's `firefox` on PATH may only start a snap."""
    return _first_existing([_find_on_path(name), Path("/usr/lib/firefox/firefox")])


def _find_mini_browser(name: str) -> Path | None:
    return _first_existing(sorted(Path("/usr/lib").glob(f"*-linux-*/webkit2gtk-4.1/{name}")))


_FINDERS: dict[str, Callable[[str], Path | None]] = {
    **dict.fromkeys(POSTGRES_TOOLS, _find_postgres_tool),
    **dict.fromkeys(("rabbitmq-server", "rabbitmqctl"), _find_rabbitmq_tool),
    **dict.fromkeys(DOWNLOADS["jdk"], _find_jdk_tool),
    "elasticsearch": lambda _: _first_existing([get_elasticsearch_home()]),
    "patroni": lambda _: None,  # the system's version may be too old
    **dict.fromkeys(CLIENTS, lambda name: _first_existing([get_folder(name)])),
    **dict.fromkeys(BROWSERS, _find_chromium),
    "firefox-esr": _find_firefox,
    "MiniBrowser": _find_mini_browser,
    "fonts": _find_fonts,
}
