"""A bucket on a real S3 server: its versions, its permissions, and the requests that it gets."""

import json
import re
from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta
from io import BytesIO
from typing import Any
from uuid import uuid4
from zipfile import ZipFile

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from rest_framework.test import APIClient

from accounts.models import User
from archives import files as job_files
from archives.models import Job
from archives.services import pruning as job_pruning
from archives.services.starting import start_import as start_job
from common.limits.media import MEGABYTE
from common.storage import uploads
from media import files
from media.models import Media, State
from media.services import encoding, pruning
from messaging.models import SiteId
from messaging.pairing import storage
from tests.support.commands import ROOT
from tests.support.features.jobs import run_jobs, start_import
from tests.support.features.uploads import send_file, tiny_image
from tests.support.samples.archives import x_file, x_tweet
from tests.support.samples.documents import BY_EXTENSION
from tests.support.servers.seaweedfs import ADMIN, UNLISTING, connect, seaweedfs, variables  # noqa: F401
from tests.support.settings import read_settings
from upkeep.doctor.findings import Finding
from upkeep.doctor.storage import check_storage

pytestmark = [pytest.mark.long, pytest.mark.django_db]


class Bucket:
    """The storage of the test."""

    def __init__(self, port: int, settings: Any) -> None:
        self.name, self.client = f"test-{uuid4().hex}", connect(port)
        self._port, self._settings = port, settings
        self.client.create_bucket(Bucket=self.name)
        self.use_key(ADMIN)

    def use_key(self, key: str) -> None:
        self._settings.STORAGES = read_settings(variables(self._port, self.name, key))["STORAGES"]
        self._settings.S3_BUCKET = self.name

    def keep_versions(self) -> None:
        versioning = {"Status": "Enabled"}
        self.client.put_bucket_versioning(Bucket=self.name, VersioningConfiguration=versioning)

    def list_versions(self, prefix: str) -> list[str]:
        found = self.client.list_object_versions(Bucket=self.name, Prefix=prefix)
        return [one["Key"] for one in found.get("Versions", ()) if one["Size"]]

    def record_requests(self) -> list[str]:
        names: list[str] = []
        events = default_storage.client.meta.events
        events.register("before-call.s3", lambda model, **_: names.append(model.name))
        return names


@pytest.fixture
def bucket(seaweedfs: int, settings: Any) -> Iterator[Bucket]:  # noqa: F811
    made = Bucket(seaweedfs, settings)
    with closing(made.client):
        yield made


def find_advice() -> list[Finding]:
    return [finding for finding in check_storage() if finding.remedy]


@pytest.mark.parametrize(
    ("stays", "expected"),
    [
        (True, ["PutObject"] * 2),
        (False, ["PutObject", "GetObject", "PutObject", "PutObject", "DeleteObject"]),
    ],
)
def test_the_requests_of_an_upload_and_of_a_view(
    bucket: Bucket, author: APIClient, settings: Any, stays: bool, expected: list[str]
) -> None:
    settings.UPLOADS_STAY_IN_PROCESS = stays
    requests = bucket.record_requests()

    url = send_file(author).json()["media"]["url"]
    assert author.get(url).getvalue()

    assert requests == [*expected, "GetObject"]


def test_each_document_returns_byte_for_byte(
    bucket: Bucket, author: APIClient, settings: Any
) -> None:
    settings.REGISTRATION = "closed"
    for extension, content in BY_EXTENSION.items():
        id = send_file(author, content, file_name=f"a{extension}").json()["media"]["id"]

        assert author.get(f"/media/{id}/file").getvalue() == content


def test_a_large_import_is_not_copied(bucket: Bucket, author: APIClient) -> None:
    archive = BytesIO()
    with ZipFile(archive, "w") as written:
        written.writestr("data/tweets.js", x_file(x_tweet(1)))
        written.writestr("assets/padding", bytes(9 * MEGABYTE))
    requests = bucket.record_requests()

    answer = start_import(author, archive.getvalue(), "x.zip", visibility="public")
    assert answer.status_code == 202, answer.content
    run_jobs()

    assert not [name for name in requests if "Copy" in name]
    assert Job.objects.get().used == 1


def test_a_refused_import_leaves_no_file(bucket: Bucket, author: APIClient) -> None:
    assert start_import(author, b"\0\1\2", "noise.bin").status_code == 422
    assert not list(files.iter_keys("archives"))


def test_an_import_finds_its_file(bucket: Bucket, alice: User, settings: Any) -> None:
    settings.UPLOADS_STAY_IN_PROCESS = False
    options: Any = {"file_name": "following.csv", "kind": "follows", "visibility": None}
    with uploads.stored(ContentFile(b"bob\n"), is_archive=True) as key:
        job = start_job(key, user_id=alice.id, key="once", **options)
        assert start_job(key, user_id=alice.id, key="once", **options) == job

    assert job_files.list_keys(job.id) == [job_files.upload_key(job.id)]


def test_a_versioned_bucket_keeps_no_raw_upload(
    bucket: Bucket, author: APIClient, settings: Any
) -> None:
    bucket.keep_versions()
    send_file(author, tiny_image("red", "blue"))
    encoding.encode(encoding.take_next())
    settings.UPLOADS_STAY_IN_PROCESS = False
    send_file(author)
    assert send_file(author, b"no picture").status_code == 422
    assert start_import(author).status_code == 202
    run_jobs()
    job_pruning.prune_jobs()

    assert Media.objects.filter(state=State.READY).count() == 2
    assert bucket.list_versions("uploads/") == bucket.list_versions("archives/") == []
    assert len(bucket.list_versions("files/")) == 4


def test_the_sweep_erases_hidden_uploads_unless_the_bucket_is_another_sites(bucket: Bucket) -> None:
    bucket.keep_versions()
    storage.adopt()
    for key in ("uploads/hidden", "uploads/waiting", "files/1/hidden.jpg"):
        files.save(key, BytesIO(b"x"))
        if "hidden" in key:
            bucket.client.delete_object(Bucket=bucket.name, Key=key)
    SiteId.objects.update(value="another")

    pruning.delete_abandoned()
    assert len(bucket.list_versions("uploads/")) == 2

    storage.adopt()
    pruning.delete_abandoned()
    assert bucket.list_versions("uploads/") == ["uploads/waiting"]
    assert bucket.list_versions("files/") == ["files/1/hidden.jpg"]


def test_the_sweep_aborts_old_multipart_uploads(s3: None) -> None:
    """On moto, whose uploads all date from 2010. SeaweedFS lists them without a time."""
    client, name = default_storage.client, default_storage.bucket_name
    client.create_multipart_upload(Bucket=name, Key="archives/9/upload")

    files.sweep_bucket(timedelta(days=100 * 365))
    assert client.list_multipart_uploads(Bucket=name).get("Uploads")

    pruning.delete_abandoned()
    assert not client.list_multipart_uploads(Bucket=name).get("Uploads")


def test_doctor_accepts_a_plain_bucket(bucket: Bucket) -> None:
    assert find_advice() == []
    assert not list(files.iter_keys("uploads"))


def test_doctor_asks_a_versioned_bucket_for_the_rule_of_the_manual(bucket: Bucket) -> None:
    bucket.keep_versions()
    [warning] = find_advice()
    assert "is versioned" in warning.text

    manual = (ROOT / "docs/operations/data.md").read_text()
    rules = json.loads(re.findall(r"```json\n(.*?)```", manual, re.DOTALL)[0])
    bucket.client.put_bucket_lifecycle_configuration(
        Bucket=bucket.name, LifecycleConfiguration=rules
    )
    assert find_advice() == []
    assert bucket.list_versions("") == []


def test_doctor_names_the_missing_permissions(bucket: Bucket) -> None:
    bucket.keep_versions()
    bucket.use_key(UNLISTING)

    listing, versions = (finding for finding in find_advice() if finding.is_problem)

    assert "s3:ListBucket " in listing.remedy
    assert "s3:DeleteObjectVersion" in versions.remedy
