"""Installs a file of requirements/ into the environment of the Python that runs this module.

It uses uv, which takes less than half of pip's time, and falls back on pip if uv fails. Both accept
only files with the pinned hashes. The module needs only the standard library.
"""

import argparse
import ast
import os
import re
import subprocess
import sys
import sysconfig
from importlib import metadata
from pathlib import Path
from tempfile import TemporaryDirectory

# The development environment pins uv, with its hashes.
PINS_FILE = Path(__file__).resolve().parents[1] / "requirements/dev.txt"
_PINNED_ONLY = ("--no-deps", "--require-hashes")
_PIP = (sys.executable, "-m", "pip", "--disable-pip-version-check")
# uv ignores pip's settings, so the settings for a PyPI mirror are passed in these variables.
_UV_VARIABLES = {"index-url": "UV_DEFAULT_INDEX", "cert": "SSL_CERT_FILE", "proxy": "HTTPS_PROXY"}
# These lines of uv's output only repeat the names of packages, so they are not printed.
_REDUNDANT_LINE_PREFIXES = (" + ", " - ", " Downloaded ")


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m deploy.python_packages", description=__doc__)
    parser.add_argument("requirements", type=Path)
    parser.add_argument(
        "--compile",
        action="store_true",
        help="write byte code now, for a service that may not write it when it starts",
    )
    arguments = parser.parse_args()
    try:
        status = install(arguments.requirements)
        if status == 0 and arguments.compile:
            _compile_packages()
    except KeyboardInterrupt:
        return 130
    return status


def install(requirements: Path) -> int:
    """Installs the requirements with uv, or with pip as a fallback. Returns the exit status."""
    settings = _read_pip_settings()
    if "no-index" not in settings:  # uv would contact PyPI, which this setting forbids
        variables = {name: settings[key] for key, name in _UV_VARIABLES.items() if key in settings}
        if _provide_uv() and _install_with_uv(requirements, variables):
            return 0
        print("uv did not work here, so pip takes over, which is slower", flush=True)
    print(f"installing {requirements} with pip ...", flush=True)
    return subprocess.call([*_PIP, "install", *_PINNED_ONLY, "-r", str(requirements)])


def _provide_uv() -> bool:
    """Installs the pinned version of uv if it is missing. Returns whether it is available."""
    pin = re.search(r"^uv==(\S+)(?:.*\\\n)+.*\n", PINS_FILE.read_text(), re.MULTILINE)
    assert pin, f"{PINS_FILE} does not pin uv"
    if any(installed.version == pin[1] for installed in metadata.distributions(name="uv")):
        return True
    print("installing uv, which installs the other packages ...", flush=True)
    with TemporaryDirectory() as folder:
        file = Path(folder, "uv.txt")
        file.write_text(pin[0])
        # Building uv would need Rust, and would take longer than pip takes for everything.
        options = [*_PINNED_ONLY, "--quiet", "--only-binary=:all:"]
        return subprocess.call([*_PIP, "install", *options, "-r", str(file)]) == 0


def _install_with_uv(requirements: Path, variables: dict[str, str]) -> bool:
    """Installs the requirements with uv, printing its progress. Returns whether it succeeded."""
    print(f"installing {requirements} ...", flush=True)
    command = [
        *(sys.executable, "-m", "uv", "pip", "install", "--python", sys.executable),
        *("--system-certs", *_PINNED_ONLY, "-r", str(requirements)),
    ]
    environment = variables | dict(os.environ)
    with subprocess.Popen(command, env=environment, stderr=subprocess.PIPE, text=True) as process:
        for line in process.stderr or ():
            if not line.startswith(_REDUNDANT_LINE_PREFIXES):
                print(f"  {line.strip()}", flush=True)
    return process.returncode == 0


def _compile_packages() -> None:
    """Compiles the installed packages to byte code.

    This is a separate step because uv compiles nothing if an interrupted run has already installed
    all packages.
    """
    print("compiling the packages ...", flush=True)
    command = [sys.executable, "-m", "compileall", "-qq", "-j0", sysconfig.get_path("purelib")]
    # Like pip, ignore files that do not compile, because some packages ship templates as .py files.
    subprocess.run(command, stderr=subprocess.DEVNULL, check=False)


def _read_pip_settings() -> dict[str, str]:
    """Returns the options that pip's configuration and environment set for `pip install`."""
    listing = subprocess.run([*_PIP, "config", "list"], capture_output=True, text=True, check=False)
    return {
        option: ast.literal_eval(value)
        for section in ("global", "install", ":env:")  # pip prefers the later sections
        for option, value in re.findall(rf"(?m)^{section}\.([\w-]+)=(.+)$", listing.stdout)
    }


if __name__ == "__main__":
    sys.exit(main())
