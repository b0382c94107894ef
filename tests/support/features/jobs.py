"""Exports and imports for tests."""

from io import BytesIO
from typing import Any
from zipfile import ZipFile

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart
from django.utils import timezone
from rest_framework.test import APIClient

from archives import files
from archives.models import Job
from archives.services.running import Runner
from common.ids import new_id
from common.limits.periods import JOB_RETENTION
from tests.support.factories import PASSWORD


def run_jobs() -> None:
    """Runs the jobs until each has ended or has to wait."""
    runner = Runner()
    while runner.take_turn():
        pass


def start_export(client: APIClient, password: str = PASSWORD, **options: Any) -> Any:
    return client.post("/users/me/export", {"password": password}, **options)


def export(client: APIClient) -> ZipFile:
    assert start_export(client).status_code == 202
    run_jobs()
    return download(client)


def download(client: APIClient) -> ZipFile:
    response = client.get("/users/me/export")
    assert response.status_code == 200, client.get("/users/me/jobs").json()
    return ZipFile(BytesIO(response.getvalue()))


def start_import(
    client: APIClient,
    content: bytes = b"bob\n",
    name: str = "following_accounts.csv",
    key: str = "",
    **fields: str,
) -> Any:
    body = encode_multipart(BOUNDARY, {"file": SimpleUploadedFile(name, content), **fields})
    headers = {"Idempotency-Key": key} if key else {}
    return client.generic("POST", "/users/me/import", body, MULTIPART_CONTENT, headers=headers)


def make_export(user_id: int, content: bytes = b"PK") -> Job:
    """Creates a finished export."""
    job = Job.objects.create(
        id=new_id(),
        user_id=user_id,
        kind="export",
        state="done",
        size=len(content),
        expires_at=timezone.now() + JOB_RETENTION,
    )
    chunks = files.ChunkWriter(job.id, job.run)
    chunks.write(content)
    chunks.finish()
    chunks.close()
    return job
