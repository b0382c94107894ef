"""The systemd units and Caddy's configuration, from the templates in `files/`."""

import os
import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from string import Template

BACKUP_FOLDER = Path("/var/backups/microblog")
_TEMPLATE_FOLDER = Path(__file__).parent / "files"
_UNITS = ("microblog.service", "microblog-backup.service", "microblog-backup.timer")
# Caddy's unit sees the static files in the subfolder `static` of this folder.
_CADDY_ROOT = Path("/run/microblog-caddy")
_HOMES = ("/home", "/root", "/run/user")  # ProtectHome=yes hides these


@dataclass(frozen=True)
class Installation:
    """The values for the templates. All paths are absolute."""

    user: str
    python: Path
    script: Path  # manage.py, or its installed copy
    env_file: Path
    data_folders: Sequence[Path]
    domains: Sequence[str]
    port: int
    static_files: Path
    backups: Path

    @property
    def etc(self) -> Path:
        """The folder for the files, which root copies to /etc."""
        return self.env_file.parent / "etc"


def render(installation: Installation) -> dict[str, str]:
    """Returns the text of each file, by its path below /etc."""
    values = {
        "user": installation.user,
        "command": _join(installation.python, installation.script),
        "backups": _join(installation.backups),
        "optional_backups": _join(f"-{installation.backups}"),
        "sandbox": _render_sandbox(installation),
    }
    files = {f"systemd/system/{unit}": _fill_template(unit, values) for unit in _UNITS}
    upstream = f"127.0.0.1:{installation.port}"
    caddyfile = render_caddyfile(
        installation.domains, upstream, restart="systemctl restart caddy", root=_CADDY_ROOT
    )
    mount = f"-{_join(installation.static_files)}:{_CADDY_ROOT / 'static'}"
    return files | {
        "caddy/Caddyfile": caddyfile,
        "systemd/system/caddy.service.d/microblog.conf": _fill_template(
            "caddy.conf", {"mount": mount}
        ),
    }


def render_caddyfile(
    domains: Sequence[str], upstream: str, *, restart: str, root: Path | None = None
) -> str:
    """`upstream` is the site's host and port, and `restart` is the command that restarts Caddy.

    With `root`, Caddy itself sends the scripts and styles from that folder's subfolder `static`.
    """
    static = "\n" + _fill_template("Caddyfile.static", {"root": str(root)}) if root else ""
    values = {"domains": ", ".join(domains), "upstream": upstream, "restart": restart}
    return _fill_template("Caddyfile", values | {"static": static})


def find_default_backups(env_file: Path) -> Path | None:
    """Returns the folder of the nightly backup, if `init` has written its timer."""
    timer = env_file.parent / "etc/systemd/system/microblog-backup.timer"
    return BACKUP_FOLDER if os.path.exists(timer) else None


def _render_sandbox(installation: Installation) -> str:
    code, data = installation.script.parent, installation.data_folders
    needed_paths = [
        installation.python.resolve(),
        code,
        installation.env_file,
        installation.backups,
        *data,
    ]
    needs_home = any(path.is_relative_to(home) for path in needed_paths for home in _HOMES)
    optional_paths = [f"-{installation.etc}", f"-{installation.static_files}"]
    values = {
        "user": installation.user,
        "code": str(code).replace("%", "%%"),
        "env_file": _join(f"ENV_FILE={installation.env_file}"),
        "home": "read-only" if needs_home else "yes",
        "writable": _join(*data),
        # These paths may be inside the writable data folder. A leading minus sign tells systemd
        # that a path may be missing.
        "read_only": _join(code, installation.env_file, *optional_paths),
    }
    return _fill_template("sandbox.conf", values)


def _fill_template(template: str, values: dict[str, str]) -> str:
    return Template((_TEMPLATE_FOLDER / template).read_text()).substitute(values).rstrip() + "\n"


def _join(*words: object) -> str:
    """Quotes each word as systemd requires."""
    escaped = (re.sub(r'(["\\])', r"\\\1", str(word)).replace("%", "%%") for word in words)
    return " ".join(f'"{word}"' if re.search(r"""[\s'"\\]""", word) else word for word in escaped)
