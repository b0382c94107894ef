"""Renders one host's configuration files, by filling addresses and passwords into templates.

`python -m deploy.hosts.filling FOLDER` takes the values from the environment.
"""

import argparse
import os
import re
from collections.abc import Mapping
from pathlib import Path

from deploy.local.errors import DeployError

TEMPLATE_DIR = Path(__file__).parent / "files"
REDIS_PORTS = (6379, 6380)
_SHARED_PROXY_CONFIG = Path(__file__).parents[1] / "stack/haproxy.cfg"
_PROXY_ADMIN_PORT = "8100"  # the port of HAProxy's statistics, on loopback
_COMMENT_OR_PLACEHOLDER_PATTERN = re.compile(r"^#.*|\$\{(\w+)\}", re.MULTILINE)
# Values are inserted into URLs, YAML, SQL and shell commands without being escaped.
_VALUE_PATTERN = re.compile(r"[A-Za-z0-9._-]+")


def render_config_files(values: Mapping[str, str], files: Path = TEMPLATE_DIR) -> dict[str, str]:
    """Returns the text of each file of one host, by its name."""
    texts = {file.name: file.read_text() for file in files.iterdir() if file.is_file()}
    texts["haproxy.cfg"] = f"{_SHARED_PROXY_CONFIG.read_text()}\n{texts['haproxy.cfg']}"
    redis = texts.pop("redis.conf")
    values = {**values, "PROXY_ADMIN": _PROXY_ADMIN_PORT}
    filled_texts = {name: _fill(text, values) for name, text in texts.items()}
    for port in REDIS_PORTS:
        filled_texts[f"redis-{port}.conf"] = _fill(redis, {**values, "REDIS_PORT": str(port)})
    return filled_texts


def write_private(file: Path, text: str) -> None:
    file.touch(mode=0o600)
    file.write_text(text)


def _fill(text: str, values: Mapping[str, str]) -> str:
    def replace(match: re.Match[str]) -> str:
        if (name := match[1]) is None:
            return match[0]
        if not _VALUE_PATTERN.fullmatch(values.get(name, "")):
            raise DeployError(f"{name}: must be set, to letters, digits, dots and hyphens")
        return values[name]

    return _COMMENT_OR_PLACEHOLDER_PATTERN.sub(replace, text)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m deploy.hosts.filling", description=__doc__)
    parser.add_argument("folder", type=Path, help="where to write the files")
    folder = parser.parse_args().folder
    try:
        texts = render_config_files(os.environ)
        folder.mkdir(mode=0o700, exist_ok=True)
        for name, text in texts.items():
            write_private(folder / name, text)
    except (DeployError, OSError) as error:
        parser.exit(1, f"{error}\n")


if __name__ == "__main__":
    main()
