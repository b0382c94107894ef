"""A real S3 server on loopback."""

import json
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import pytest

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.services.seaweedfs import list_options
from tests.support.plugins.programs import require_program

ADMIN = "admin"
UNLISTING = "unlisting"  # may read and write, but not list
_ACTIONS = {ADMIN: ["Admin", "Read", "Write", "List"], UNLISTING: ["Read", "Write"]}
_SECRET = "secret of the tests"


@pytest.fixture(scope="module")
def seaweedfs(tmp_path_factory: pytest.TempPathFactory) -> Iterator[int]:
    """Starts SeaweedFS, and yields the port of its S3 API."""
    program = require_program("weed")
    folder = tmp_path_factory.mktemp("seaweedfs")
    identities = [
        {"name": key, "credentials": [{"accessKey": key, "secretKey": _SECRET}], "actions": actions}
        for key, actions in _ACTIONS.items()
    ]
    (folder / "s3.json").write_text(json.dumps({"identities": identities}))
    listeners = [
        f"{part}.port{kind}"
        for part in ("s3", "master", "volume", "filer")
        for kind in ("", ".grpc")
    ]
    options = {listener: ports.find_free() for listener in listeners}
    command = [
        program,
        *list_options(ports.LOOPBACK),
        *(f"-{name}={port}" for name, port in options.items()),
    ]
    with (
        (folder / "log").open("w") as log,
        subprocess.Popen(command, cwd=folder, stdout=log, stderr=log) as server,
    ):
        try:
            wait_until(lambda: _responds(options["s3.port"]), seconds=90)
            yield options["s3.port"]
        finally:
            server.kill()


def variables(port: int, bucket: str, key: str = ADMIN) -> dict[str, str]:
    return {
        "S3_BUCKET": bucket,
        "S3_ENDPOINT_URL": f"http://127.0.0.1:{port}",
        "S3_REGION": "us-east-1",
        "S3_ACCESS_KEY": key,
        "S3_SECRET_KEY": _SECRET,
        "AWS_EC2_METADATA_DISABLED": "true",
    }


def connect(port: int) -> Any:
    """Returns a client with every permission."""
    import boto3

    return boto3.client(
        "s3",
        endpoint_url=f"http://127.0.0.1:{port}",
        region_name="us-east-1",
        aws_access_key_id=ADMIN,
        aws_secret_access_key=_SECRET,
    )


def _responds(port: int) -> bool:
    from botocore.exceptions import BotoCoreError, ClientError

    with suppress(BotoCoreError, ClientError):
        return ports.accepts_connections(port) and bool(connect(port).list_buckets())
    return False
