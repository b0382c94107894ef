"""The image, built in a plain folder, as docker-compose.yml and Kubernetes use it."""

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
from tests.support.servers.image import become_user, build, read_environment
from tests.support.servers.redis_server import own_redis  # noqa: F401
from tests.support.visitors.pages_with_files import load_files
from twitter_project.settings.local_keys import generate


@pytest.fixture
def image() -> Iterator[Path]:
    """Not in `tmp_path`, which other users cannot enter."""
    with tempfile.TemporaryDirectory(prefix="microblog-image-") as folder:
        root = Path(folder)
        root.chmod(0o755)
        build(root)
        yield root


@pytest.mark.long
@pytest.mark.slow
@pytest.mark.usefixtures("own_redis")
def test_the_images_user_serves_pages_with_all_their_files(image: Path, settings) -> None:
    assert [path for path in image.rglob("*") if not path.stat().st_mode & stat.S_IROTH] == []

    volume, port, keys = image / "data/media", ports.find_free(), generate()
    volume.mkdir()
    environment = read_environment(image) | {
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
