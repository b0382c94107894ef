from pathlib import Path

import pytest

from deploy.services import install_log
from deploy.services.needs import SERVICES


@pytest.fixture
def tools(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """An empty folder that is the whole PATH. The cache is empty, and server URLs are unset."""
    folder = tmp_path / "tools"
    folder.mkdir()
    monkeypatch.setenv("PATH", str(folder))
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "the cache"))
    for variable in ("CI", *(service.variable for service in SERVICES)):
        monkeypatch.delenv(variable, raising=False)
    monkeypatch.setattr(install_log, "LOG", tmp_path / "install.log")
    return folder
