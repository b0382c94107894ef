"""How `make` fills .venv. The index is a folder with one small wheel."""

import hashlib
import os
import shutil
import subprocess
import sys
import sysconfig
from dataclasses import dataclass
from pathlib import Path
from zipfile import ZipFile

import pytest
from uv import find_uv_bin

from tests.support.commands import ROOT

WHEEL = {
    "greeting.py": "TEXT = 'hello'\n",
    "greeting-1.dist-info/METADATA": "Metadata-Version: 2.1\nName: greeting\nVersion: 1\n",
    "greeting-1.dist-info/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "greeting-1.dist-info/RECORD": "",
}
OWN_PACKAGES = Path(sysconfig.get_path("purelib"))


@dataclass(frozen=True)
class Environment:
    folder: Path
    wheel_hash: str

    @property
    def packages(self) -> Path:
        return next(self.folder.glob("venv/lib/*/site-packages"))

    def lend_uv(self) -> None:
        """Takes it from the tests' own environment, so that nothing is downloaded."""
        for path in (OWN_PACKAGES / "uv", *OWN_PACKAGES.glob("uv-*.dist-info")):
            shutil.copytree(path, self.packages / path.name)
        shutil.copy(find_uv_bin(), self.folder / "venv/bin")

    def install(self, pinned_hash: str, **settings: str) -> subprocess.CompletedProcess[str]:
        requirements = self.folder / "requirements.txt"
        requirements.write_text(f"greeting==1 --hash=sha256:{pinned_hash}\n")
        variables = {
            "PATH": os.defpath,
            "HOME": str(self.folder),
            "PIP_INDEX_URL": (self.folder / "index").as_uri(),
            **settings,
        }
        python = self.folder / "venv/bin/python"
        return subprocess.run(
            [python, "-m", "deploy.python_packages", "--compile", requirements],
            cwd=ROOT, env=variables, capture_output=True, text=True, check=False,
        )  # fmt: skip


@pytest.fixture
def environment(tmp_path: Path) -> Environment:
    wheel = tmp_path / "index/greeting/greeting-1-py3-none-any.whl"
    wheel.parent.mkdir(parents=True)
    with ZipFile(wheel, "w") as archive:
        for name, text in WHEEL.items():
            archive.writestr(name, text)
    wheel.with_name("index.html").write_text(f'<a href="{wheel.name}">{wheel.name}</a>')
    subprocess.run([sys.executable, "-m", "venv", tmp_path / "venv"], check=True)
    return Environment(tmp_path, hashlib.sha256(wheel.read_bytes()).hexdigest())


def test_uv_installs_from_the_index_that_pip_is_set_to(environment: Environment) -> None:
    environment.lend_uv()

    result = environment.install(environment.wheel_hash)

    assert result.returncode == 0, result.stdout + result.stderr
    assert (environment.packages / "greeting-1.dist-info/INSTALLER").read_text().strip() == "uv"
    assert list(environment.packages.glob("__pycache__/greeting.*.pyc"))
    assert "Installed 1 package" in result.stdout


def test_a_second_run_writes_the_byte_code_that_is_missing(environment: Environment) -> None:
    environment.lend_uv()
    environment.install(environment.wheel_hash)
    shutil.rmtree(environment.packages / "__pycache__")

    environment.install(environment.wheel_hash)

    assert list(environment.packages.glob("__pycache__/greeting.*.pyc"))


def test_pip_installs_if_the_index_has_no_uv(environment: Environment) -> None:
    result = environment.install(environment.wheel_hash)

    assert result.returncode == 0, result.stdout + result.stderr
    assert (environment.packages / "greeting-1.dist-info/INSTALLER").read_text().strip() == "pip"
    assert "uv did not work here" in result.stdout


def test_pip_installs_if_it_is_set_to_use_no_index(environment: Environment) -> None:
    environment.lend_uv()
    wheels = str(environment.folder / "index/greeting")

    result = environment.install(environment.wheel_hash, PIP_NO_INDEX="1", PIP_FIND_LINKS=wheels)

    assert result.returncode == 0, result.stdout + result.stderr
    assert (environment.packages / "greeting-1.dist-info/INSTALLER").read_text().strip() == "pip"


def test_neither_installs_a_file_with_another_hash(environment: Environment) -> None:
    environment.lend_uv()

    result = environment.install("0" * 64)

    assert result.returncode == 1
    assert "Hash mismatch" in result.stdout
    assert not (environment.packages / "greeting.py").exists()
