"""Unpacks Debian packages into the user's cache, so that their programs run from there.

The packages' maintainer scripts do not run, so no systemd unit, user or daemon is created. A
download's folder has the packages' files in `root/`, and a wrapper for each program in `bin/`.
"""

import hashlib
import os
import re
import shlex
import ssl
import stat
import struct
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from xml.sax.saxutils import escape

from deploy.local.errors import DeployError
from deploy.services import install_log, programs

# The folders in which packages keep programs. /usr/bin comes late because it may hold wrappers.
_PROGRAM_FOLDERS = (
    *("usr/lib/postgresql/*/bin", "usr/lib/rabbitmq/bin", "usr/lib/jvm/*/bin", "usr/lib/chromium"),
    *("usr/lib/firefox-esr", "usr/lib/*-linux-*/webkit2gtk-4.1"),
    *("usr/sbin", "usr/bin", "bin", "usr/share/maven/bin"),
)
_FILE_NAMES = {"chromium": "chromium-headless-shell", "whole-chromium": "chromium"}
# These binaries start helpers by an absolute path, which no variable overrides. Each entry has the
# binary and the pattern of that path. The path becomes relative to `root/usr`.
_HELPER_PATHS = {
    "webkit": ("usr/lib/*/libwebkit2gtk-4.1.so.*.*", rb"/usr(/lib/[\w-]+/webkit2gtk-4\.1)"),
    "xvfb": ("usr/bin/Xvfb", rb"(?<=\0)/usr(/bin\0|/share/X11/xkb\0)"),
}

# WebKit's libraries load plugins from these folders. It cannot start without a driver for EGL.
_WEBKIT_FOLDERS = {
    "GST_PLUGIN_PATH": "usr/lib/*-linux-*/gstreamer-1.0",
    "LIBGL_DRIVERS_PATH": "usr/lib/*-linux-*/dri",
    "__EGL_VENDOR_LIBRARY_DIRS": "usr/share/glvnd/egl_vendor.d",
}


@contextmanager
def atomic_folder(folder: Path) -> Iterator[Path]:
    """Yields an empty staging folder, and then renames it to `folder` atomically."""
    umask = os.umask(0o022)  # PostgreSQL's user must be able to read it
    try:
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder.parent, prefix="making-") as temporary:
            staging_dir = Path(temporary) / folder.name
            staging_dir.mkdir()
            yield staging_dir
            try:
                staging_dir.rename(folder)
            except OSError:
                if not folder.exists():  # another clone may have created it meanwhile
                    raise
    finally:
        os.umask(umask)


def unpack(download: str, packages: Iterable[Path]) -> None:
    folder = programs.get_folder(download)
    with atomic_folder(folder) as staging_dir:
        root = staging_dir / "root"
        for package in packages:
            install_log.run("dpkg-deb", "--extract", package, root)
        if download == "jdk":
            _write_trust_store(root / "etc/ssl/certs/java/cacerts")
        if download == "rabbitmq":
            _relocate_erlang(root)
        if download in _HELPER_PATHS:
            _make_paths_relative(root, *_HELPER_PATHS[download])
        _relocate(root)

        (staging_dir / "bin").mkdir()
        for name in programs.DOWNLOADS[download]:
            write = _configure_fonts if name == "fonts" else _write_wrapper
            write(staging_dir / "bin" / name, root, final_root=folder / "root")


def _relocate(root: Path) -> None:
    """Retargets each symlink to the unpacked file, or else to the system's file.

    It also clears setuid and setgid bits.
    """
    links = {}
    for parent, folders, files in os.walk(root):
        for path in (Path(parent, name) for name in (*folders, *files)):
            if path.is_symlink():
                installed = Path("/", path.parent.relative_to(root), path.readlink())
                links[path] = Path(os.path.normpath(installed))
            elif (mode := path.stat().st_mode) & (stat.S_ISUID | stat.S_ISGID):
                path.chmod(mode & 0o777)
    for link, target in links.items():
        unpacked = root / target.relative_to("/")
        link.unlink()
        is_unpacked = os.path.lexists(unpacked) or not os.path.exists(target)
        link.symlink_to(os.path.relpath(unpacked, link.parent) if is_unpacked else target)


def _make_paths_relative(root: Path, binary: str, pattern: bytes) -> None:
    """Replaces `/usr` with `././`, which has the same length, so that no offset changes."""
    for file in root.glob(binary):
        file.write_bytes(re.sub(pattern, rb"././\1", file.read_bytes()))


def _write_wrapper(wrapper: Path, root: Path, *, final_root: Path) -> None:
    def find(*patterns: str) -> list[Path]:
        paths = (path for pattern in patterns for path in sorted(root.glob(pattern)))
        return [final_root / path.relative_to(root) for path in paths]

    name = _FILE_NAMES.get(wrapper.name, wrapper.name)
    candidates = find(*(f"{folder}/{name}" for folder in _PROGRAM_FOLDERS))
    if not candidates:
        raise DeployError(f"the packages do not contain {name}")
    libraries = [final_root / f.relative_to(root) for f in programs.list_library_folders(root)]
    lines = ["#!/bin/sh"]
    if libraries:
        lines.append(f"export LD_LIBRARY_PATH={shlex.quote(':'.join(map(str, libraries)))}")
    for erlang in find("usr/lib/erlang"):
        lines.append(f"export ERL_ROOTDIR={shlex.quote(str(erlang))}")
        lines.append('export PATH="$ERL_ROOTDIR/bin:$PATH"')
    if final_root.parent.name in _HELPER_PATHS:
        lines.append(f"cd {shlex.quote(str(final_root / 'usr'))}")
    if final_root.parent.name == "webkit":
        for variable, pattern in _WEBKIT_FOLDERS.items():
            lines += [f"export {variable}={shlex.quote(str(path))}" for path in find(pattern)]
    lines.append(f'exec {shlex.quote(str(candidates[0]))} "$@"\n')
    wrapper.write_text("\n".join(lines))
    wrapper.chmod(0o755)


def _configure_fonts(file: Path, root: Path, *, final_root: Path) -> None:
    """Writes a configuration in which the system's font is Roboto, as it is on Android."""
    final = escape(str(final_root))
    aliases = "".join(
        f'  <alias binding="strong"><family>{name}</family>'
        "<prefer><family>Roboto</family></prefer></alias>\n"
        for name in ("system-ui", "sans-serif", "Sans")
    )
    file.write_text(
        "<fontconfig>\n"
        f"  <dir>{final}/usr/share/fonts</dir>\n"
        f"  <cachedir>{final}/var/cache/fontconfig</cachedir>\n"
        f"{aliases}"
        f'  <include ignore_missing="yes">{final}/etc/fonts/conf.d</include>\n'
        "</fontconfig>\n"
    )


def _relocate_erlang(root: Path) -> None:
    """Patches Debian's `erl` to honour ERL_ROOTDIR, and links the libraries that apt skipped."""
    for erl in root.glob("usr/lib/erlang/**/bin/erl"):
        erl.write_text(erl.read_text().replace("=/usr/lib/erlang\n", '="$ERL_ROOTDIR"\n'))
    for library in Path("/usr/lib/erlang/lib").glob("*"):
        link = root / library.relative_to("/")
        if not link.exists():
            link.symlink_to(os.path.realpath(library))


def _write_trust_store(file: Path) -> None:
    """Writes the system's CA certificates in Java's JKS format, which Maven needs for HTTPS."""
    context = ssl.create_default_context(cafile="/etc/ssl/certs/ca-certificates.crt")
    certificates = context.get_ca_certs(binary_form=True)
    store = struct.pack(">III", 0xFEEDFEED, 2, len(certificates))
    for number, certificate in enumerate(certificates):
        # The kind of entry, its alias and date, and the certificate's type and length.
        fields = (2, 5, b"%05d" % number, 0, 5, b"X.509", len(certificate))
        store += struct.pack(">IH5sQH5sI", *fields) + certificate
    salt = "changeit".encode("utf-16-be") + b"Mighty Aphrodite"  # as the format prescribes
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(store + hashlib.sha1(salt + store).digest())
