"""A cached client is used only with the pins and the Python that it was downloaded for."""

import shutil
import sys
from pathlib import Path

import pytest

from deploy.services import programs

pytestmark = pytest.mark.long


@pytest.fixture(autouse=True)
def pins_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A copy of the pins, with a cache that has a folder for each client."""
    copy = shutil.copytree(programs.CLIENT_PINS_DIR, tmp_path / "pins")
    monkeypatch.setattr(programs, "CLIENT_PINS_DIR", copy)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    for client in programs.CLIENTS:
        programs.get_folder(client).mkdir(parents=True)
    return copy


def list_missing() -> list[str]:
    return [client for client in programs.CLIENTS if programs.find(client) is None]


@pytest.mark.parametrize(
    ("file", "client"),
    [("toot.txt", "toot"), ("toot-lib.txt", "toot"), ("fedify/package-lock.json", "fedify")],
)
def test_changed_pins_need_a_new_download(pins_dir: Path, file: str, client: str) -> None:
    (pins_dir / file).write_text("other versions")

    assert list_missing() == [client]


def test_another_python_needs_new_downloads_from_pypi(monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as patch:
        patch.setattr(sys.implementation, "cache_tag", "cpython-311")
        missing = list_missing()

    assert missing == list(programs.FROM_PYPI)
