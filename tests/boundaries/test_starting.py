"""Starts from a clone that never ran, as by `make run` on a new machine."""

import re
import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx
import pytest

from deploy.local.conditions import wait_until
from tests.support.commands import ROOT, run
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, start

STARTS = 4
AT_ONCE = 2
UNUSED_MODULES = {
    *("aiohttp", "boto3", "elasticsearch", "granian", "pika"),
    *("av", "PIL"),  # only the decoders' processes need them
    "snowballstemmer.serbian_stemmer",
}


@pytest.mark.long
@pytest.mark.slow
def test_every_start_without_byte_code_delivers_a_tweet(tmp_path: Path) -> None:
    """Slow imports make races between threads that first use an embedded part more likely."""
    clone = tmp_path / "clone"
    shutil.copytree(ROOT, clone, ignore=shutil.ignore_patterns("__pycache__", ".*", "var", "tests"))

    with ThreadPoolExecutor(AT_ONCE) as pool:
        ends = list(pool.map(lambda n: try_start(clone, tmp_path / str(n)), range(STARTS)))

    assert ends == ["ok"] * STARTS
    assert not list(clone.rglob("__pycache__"))


def try_start(clone: Path, folder: Path) -> str:
    """The status at /ready after bob has a tweet of alice in his feed; the log on a timeout."""
    folder.mkdir()
    server = start("serve", folder, cwd=str(clone), PYTHONDONTWRITEBYTECODE="1")
    try:
        server.wait_until_ready()
        with httpx.Client(base_url=server.address, timeout=60) as client:
            alice, bob = (sign_in(client, name) for name in ("alice", "bob"))
            written = client.post("/tweet", json={"content": "first"}, headers=alice).json()

            def is_in_feed() -> bool:
                feed = client.get("/feed", headers=bob).json()
                return written["tweet"]["id"] in [tweet["id"] for tweet in feed["tweets"]]

            wait_until(is_in_feed, seconds=60)
            return str(client.get("/ready").json()["status"])
    except TimeoutError:
        return server.process.describe_exit()
    finally:
        server.process.terminate()
        server.process.wait()


@pytest.mark.slow
def test_a_server_in_one_process_imports_nothing_that_it_never_uses(
    tmp_path: Path, demo_data: Path
) -> None:
    variables = {"PYTHONVERBOSE": "1", "MONITOR_LISTEN": ""}  # Python logs each import
    with (
        start("serve", tmp_path, copy_of=demo_data, **variables) as server,
        httpx.Client(base_url=server.address, timeout=60) as client,
    ):
        client.get("/search?q=zebras", headers=sign_in(client, "alice")).raise_for_status()

    imported = set(re.findall(r"import '([\w.]+)' #", (tmp_path / "serve.log").read_text()))
    assert "uvicorn" in imported
    assert imported & UNUSED_MODULES == set()


def sign_in(client: httpx.Client, name: str) -> dict[str, str]:
    body = {"email": f"{name}@example.com", "password": "password"}
    response = client.post("/users/login", json=body)
    assert response.status_code == 200, response.text
    return {"Authorization": f"Bearer {response.json()['token']}"}


# Many threads use the embedded Redis first at the same time, and must see each other's keys.
_CONNECT_AT_ONCE = """
import sys, threading
import django
django.setup()
from common.redis.client import redis_client
sys.setswitchinterval(1e-6)
barrier = threading.Barrier(32)
seen = []
def connect(n):
    barrier.wait()
    client = redis_client()
    client.set(f"key-{n}", 1)
    barrier.wait()
    seen.append(client.dbsize())
threads = [threading.Thread(target=connect, args=(n,)) for n in range(32)]
for thread in threads: thread.start()
for thread in threads: thread.join()
print(set(seen))
"""

# Counts the embedded parts when the first loop starts.
_COUNT_PARTS = """
import django
from django.conf import settings
django.setup()
from common import embedded_backends
from twitter_project import startup
def count():
    print([embedded_backends.count(name) for name in ("broker", "search")])
startup.count = count
settings.BACKGROUND_THREADS = ["twitter_project.startup.count"]
startup.start()
"""


def test_threads_that_connect_at_once_share_one_embedded_redis() -> None:
    assert run("-c", _CONNECT_AT_ONCE, environment=EMBEDDED_BACKENDS_ENV).stdout == "{32}\n"


def test_each_embedded_part_exists_once_before_a_loop_starts(tmp_path: Path) -> None:
    environment = {**EMBEDDED_BACKENDS_ENV, "DATA_DIR": str(tmp_path)}

    assert run("-c", _COUNT_PARTS, environment=environment).stdout == "[1, 1]\n"
