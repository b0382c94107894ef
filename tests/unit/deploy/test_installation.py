"""Missing programs are downloaded by the real apt, from a repository in a temporary folder."""

import hashlib
import pty
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from deploy.services import installation, programs, unpacking
from tests.support.commands import ROOT
from tests.support.plugins.programs import require_program


@pytest.fixture(scope="module")
def apt_programs() -> list[Path]:
    return [require_program(name) for name in ("apt-get", "dpkg", "dpkg-deb", "tar", "rm")]


@pytest.fixture
def repository(
    apt_programs: list[Path], tools: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Path:
    """apt's only source. Its `curl` is a link to a script of a dependency."""
    for program in apt_programs:
        (tools / program.name).symlink_to(program)
    folder = tmp_path / "repository"
    script = folder / "greeter/usr/share/greeter/greet"
    write(script, '#!/bin/sh\necho "hello $1"\n')
    script.chmod(0o4755)
    write(folder / "curl/DEBIAN/postinst", f"#!/bin/sh\n: > {tmp_path}/started\n")
    (folder / "curl/usr/bin").mkdir(parents=True)
    (folder / "curl/usr/bin/curl").symlink_to("/usr/share/greeter/greet")
    (folder / "curl/usr/bin/shell").symlink_to("../../bin/sh")
    write(folder / "Packages", build(folder / "greeter") + build(folder / "curl", "greeter"))

    write(tmp_path / "etc/sources.list", f"deb [trusted=yes] copy:{folder} ./\n")
    write(tmp_path / "etc/status", "")
    write(
        tmp_path / "etc/configuration",
        f'Dir::Etc "{tmp_path}/etc"; Dir::State::status "{tmp_path}/etc/status";\n'
        f'APT::Update::Post-Invoke {{ ": > {tmp_path}/hooked"; }};\n',
    )
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "etc/configuration"))
    return folder


def write(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    file.chmod(0o755)


def build(folder: Path, depends: str = "") -> str:
    """Makes a package of the folder and returns its entry for the repository's index."""
    control = f"Package: {folder.name}\nVersion: 1\nArchitecture: all\n"
    control += f"Depends: {depends}\n" if depends else ""
    write(folder / "DEBIAN/control", control)
    subprocess.run(["dpkg-deb", "--nocheck", "-Znone", "-b", folder], check=True)
    content = folder.with_suffix(".deb").read_bytes()
    digest = hashlib.sha256(content).hexdigest()
    return f"{control}Filename: {folder.name}.deb\nSize: {len(content)}\nSHA256: {digest}\n\n"


def test_a_missing_program_runs_from_the_cache_and_changes_nothing_else(
    repository: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert installation.install(["curl"]) == {}

    folder = programs.get_folder("curl")
    assert f" MB  into {folder}\n" in capsys.readouterr().out.partition("downloading")[0]
    assert subprocess.check_output([programs.get("curl"), "you"]) == b"hello you\n"
    assert (folder / "root/usr/bin/shell").samefile("/bin/sh")
    assert (folder / "root/usr/bin/curl").stat().st_mode & 0o7777 == 0o755
    assert not (tmp_path / "started").exists()
    assert not (tmp_path / "hooked").exists()


def test_a_package_that_was_altered_is_refused(repository: Path) -> None:
    package = repository / "greeter.deb"
    package.write_bytes(package.read_bytes().replace(b"hello", b"HELLO"))

    problems = installation.install(["curl"])

    assert problems["curl"].startswith("curl: apt-get failed: see ")
    assert not programs.get_folder("curl").exists()


def test_a_program_that_is_not_offered_does_not_stop_the_others(repository: Path) -> None:
    problems = installation.install(["promtool", "curl"])

    assert list(problems) == ["promtool"]
    assert problems["promtool"].startswith("promtool: apt finds no package")


@pytest.mark.parametrize(
    ("typed", "is_installed"), [(b"\n", True), (b"n\n", False), (b"\x04", False)]
)
def test_it_asks_at_a_terminal(repository: Path, typed: bytes, is_installed: bool) -> None:
    script = (
        "from deploy.services import install_log, installation;"
        f"install_log.LOG = install_log.Path({str(repository / 'log')!r});"
        "installation.install(['curl'])"
    )
    keyboard, terminal = pty.openpty()
    with open(keyboard, "r+b", buffering=0) as user, open(terminal, "rb") as device:
        user.write(typed)
        command = [sys.executable, "-S", "-c", script]
        subprocess.run(command, cwd=ROOT, stdin=device, stdout=device, check=True, timeout=60)

    assert (programs.find("curl") is not None) is is_installed


def test_a_system_without_apt_names_the_program(tools: Path) -> None:
    problems = installation.install(["redis-server"])

    assert problems["redis-server"].startswith("redis-server is missing: install it on PATH")


def test_a_program_that_is_there_is_not_installed(
    repository: Path, tools: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    shutil.copy(sys.executable, tools / "curl")

    assert installation.install(["curl"]) == {}
    assert capsys.readouterr().out == ""
    assert not programs.get_cache().exists()


def test_the_first_of_two_clones_that_unpack_at_once_wins(tmp_path: Path) -> None:
    folder = tmp_path / "program"

    with unpacking.atomic_folder(folder) as slower:
        (slower / "slower").touch()
        with unpacking.atomic_folder(folder) as faster:
            (faster / "faster").touch()
            assert not folder.exists()

    assert [path.name for path in tmp_path.rglob("*")] == ["program", "faster"]
