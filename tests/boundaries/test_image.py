"""The Dockerfile's steps in a plain folder, with this environment in place of /venv."""

import os
import re
import shutil
import stat
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.probes import responds
from tests.support.commands import ROOT
from tests.support.plugins.programs import require_program
from tests.support.servers.redis_server import own_redis  # noqa: F401
from tests.support.visitors.pages_with_files import load_files
from twitter_project.settings.local_keys import generate

DOCKERFILE = (ROOT / "Dockerfile").read_text().replace("\\\n", " ")
USER = int(re.findall(r"(?m)^USER (\d+)", DOCKERFILE)[0])


@pytest.fixture
def image() -> Iterator[Path]:
    """Not in `tmp_path`, which other users cannot enter."""
    with tempfile.TemporaryDirectory(prefix="microblog-image-") as folder:
        root = Path(folder)
        root.chmod(0o755)
        build(root)
        yield root


def relocate(text: str, root: Path) -> str:
    return text.replace("/venv/bin/python", sys.executable).replace("=/data", f"={root}/data")


def build(root: Path) -> None:
    stage = DOCKERFILE.split("\nFROM ")[1]
    (root / "app").mkdir()
    for name in re.findall(r"(?m)^COPY (\S+) ", stage):
        subprocess.run(["cp", "-R", ROOT / name, root / "app"], check=True)
    subprocess.run(["chmod", "-R", "a+rX", root / "app"], check=True)  # as in a usual clone
    for command in re.findall(r"(?m)^RUN (.*/venv/bin/python .*)", stage):
        script = ["/bin/sh", "-c", relocate(command, root)]
        subprocess.run(script, cwd=root / "app", env={}, umask=0o022, check=True)


def become_user(root: Path) -> list[str]:
    """The start of a command that runs as a user who does not own the collected files.

    Only root can change its user. For other users, the test of the modes has to suffice.
    """
    if os.geteuid() != 0:
        return []
    switch = [
        str(require_program("setpriv")),
        f"--reuid={USER}",
        f"--regid={USER}",
        "--clear-groups",
        "env",
    ]
    probe = subprocess.run([*switch, sys.executable, "-c", "import django"], check=False)
    if probe.returncode == 0:
        for folder in ("data", "data/media"):  # SQLite, in place of PostgreSQL, has a lock there
            shutil.chown(root / folder, USER)
        return switch
    # Python is in root's home. So the two users swap places, and root gives up its privileges.
    subprocess.run(
        ["chown", "-R", f"{USER}:{USER}", root / "app", root / "data/static"], check=True
    )
    return [switch[0], "--bounding-set=-all", "--inh-caps=-all"]


@pytest.mark.long
@pytest.mark.slow
@pytest.mark.usefixtures("own_redis")
def test_the_images_user_serves_pages_with_all_their_files(image: Path, settings) -> None:
    collected = list((image / "data").rglob("*"))
    assert all(path.stat().st_mode & stat.S_IROTH for path in collected)

    volume, port, keys = image / "data/media", ports.find_free(), generate()
    volume.mkdir()
    of_image = relocate(re.findall(r"(?m)^ENV PATH=\S+ (.*)", DOCKERFILE)[0], image)
    environment = dict(word.split("=") for word in of_image.split()) | {
        "DATABASE_URL": f"sqlite:///{volume}/db.sqlite3",
        "REDIS_URL": settings.REDIS_URL,
        "RABBITMQ_URL": "amqp://127.0.0.1:1/",
        "ELASTICSEARCH_URL": "http://127.0.0.1:1",
        "ALLOWED_HOSTS": "127.0.0.1",
        "SECURE_SSL_REDIRECT": "off",
        "SECRET_KEY": keys["secret_key"],
        "JWT_SIGNING_KEY": keys["signing_key"],
        "JWT_VERIFYING_KEY": keys["verifying_key"],
    }
    command = [sys.executable, "manage.py", "serve", "--no-seed", "--port", str(port)]
    with subprocess.Popen(
        [*become_user(image), *command], cwd=image / "app", env=environment
    ) as server:
        try:
            address = f"http://127.0.0.1:{port}"
            wait_until(lambda: server.poll() is not None or responds(f"{address}/health"), 180)
            with httpx.Client(base_url=address, timeout=60) as client:
                pages = [load_files(client, path) for path in ("/login", "/admin/login/", "/docs")]
        finally:
            server.terminate()

    assert any(url.endswith("/composer.js") for url in pages[0])
    for files in pages:
        assert {(file.status_code, file.headers["Cache-Control"]) for file in files.values()} == {
            (200, "max-age=31536000, public, immutable")
        }
