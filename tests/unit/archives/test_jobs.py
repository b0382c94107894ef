"""Jobs: their limits, turns, crashes and ends."""

from typing import Any

import pytest
from django.core.files.storage import default_storage
from django.utils import timezone
from rest_framework.test import APIClient

from accounts.models import Follow, User
from archives import files
from archives.models import Job, Problem
from archives.services import pruning, running, starting
from archives.services.running import Runner
from common.limits.media import MAX_ARCHIVE_BYTES
from tests.support.channels import outage_of
from tests.support.factories import PASSWORD
from tests.support.features.jobs import (
    download,
    export,
    make_export,
    run_jobs,
    start_export,
    start_import,
)
from tests.support.features.uploads import make_image, post_image, stored_keys, tiny_image
from tests.support.fixture_types import Drain, SignIn

STRANGERS = "".join(f"nobody{number}\n" for number in range(150)).encode()


@pytest.fixture
def owner(alice: User, sign_in: SignIn) -> APIClient:
    return sign_in(alice)


def begin() -> Runner:
    """A worker that has recorded a first batch."""
    runner = Runner(turn_seconds=0)
    while not Job.objects.get().done:
        assert runner.take_turn()
    assert Job.objects.get().state == "running"
    return runner


def end_leases() -> None:
    Job.objects.update(due_at=timezone.now())


@pytest.mark.parametrize("storage", ["db", pytest.param("s3", marks=pytest.mark.long)])
def test_an_import_reports_its_problems_and_leaves_no_file(
    owner: APIClient, bob: User, storage: str, request: Any
) -> None:
    request.getfixturevalue(storage)
    path = "/users/me/jobs/" + start_import(owner, b"bob\nzoe\nyan\n").json()["job"]["id"]
    run_jobs()
    pruning.prune_jobs()

    job = owner.get(path).json()["job"]
    assert [job[name] for name in ("state", "total", "used", "num_problems")] == ["done", 3, 1, 2]
    first = owner.get(f"{path}/problems?limit=1").json()
    rest = owner.get(f"{path}/problems?cursor={first['next']}").json()
    assert [one["where"] for one in first["problems"] + rest["problems"]] == ["line 2", "line 3"]
    assert Follow.objects.get().following == bob
    assert not files.list_job_ids()
    assert not stored_keys()


@pytest.mark.parametrize(
    "storage",
    [pytest.param("db", marks=pytest.mark.core), pytest.param("s3", marks=pytest.mark.long)],
)
def test_another_account_imports_an_export(
    owner: APIClient,
    alice: User,
    bob: User,
    carol: User,
    sign_in: SignIn,
    storage: str,
    request: Any,
) -> None:
    request.getfixturevalue(storage)
    tweet = post_image(owner, make_image(alice.id, alt="a heron"))
    owner.post("/users/bob/follow")
    owner.post(f"/tweet/{tweet['id']}/bookmark")
    export(owner)

    start_import(sign_in(carol), owner.get("/users/me/export").getvalue(), "alice.zip")
    run_jobs()

    assert list(map(str, Problem.objects.all())) == []
    [copy] = owner.get("/users/carol/tweets").json()["tweets"]
    assert (copy["content"], copy["media"][0]["alt"]) == ("look", "a heron")
    assert Follow.objects.filter(follower=carol, following=bob).exists()


@pytest.mark.parametrize("content", [b"", b"PK\3\4", tiny_image()], ids=["empty", "cut", "photo"])
def test_another_file_is_refused_in_the_request(owner: APIClient, content: bytes) -> None:
    answer = start_import(owner, content, "archive.zip")
    assert (answer.status_code, list(answer.json()["error"]["fields"])) == (422, ["file"])
    assert not Job.objects.exists()
    assert not stored_keys()


@pytest.mark.core
def test_a_key_starts_one_job(owner: APIClient) -> None:
    first, again = (start_import(owner, key="a").json() for _ in range(2))
    assert first == again
    assert start_import(owner, b"zoe\n", key="a").status_code == 422
    assert len(files.list_job_ids()) == 1
    first, again = (start_export(owner, headers={"Idempotency-Key": "b"}).json() for _ in range(2))
    assert first == again


def test_a_person_has_one_export_at_a_time_and_few_a_day(owner: APIClient, alice: User) -> None:
    for _ in range(starting.MAX_DAILY_JOBS["export"] - 1):
        make_export(alice.id)
    job = start_export(owner).json()["job"]
    assert owner.get("/users/me/jobs").json()["jobs"] == [job]
    assert start_export(owner).status_code == 409
    owner.delete(f"/users/me/jobs/{job['id']}")
    assert start_export(owner).status_code == 429


@pytest.mark.parametrize(
    ("kind", "listed"), [("", ["import", "export"]), ("export", ["export"]), ("import", ["import"])]
)
def test_jobs_are_listed_by_each_kind_that_the_schema_allows(
    owner: APIClient, kind: str, listed: list[str]
) -> None:
    start_export(owner)
    start_import(owner, b"zoe\n")

    jobs = owner.get("/users/me/jobs", {"kind": kind}).json()["jobs"]

    assert [job["kind"] for job in jobs] == listed


def test_a_persons_unfinished_imports_share_one_limit_of_bytes(owner: APIClient) -> None:
    start_import(owner)
    assert Job.objects.get().size == len(b"bob\n")
    Job.objects.update(size=MAX_ARCHIVE_BYTES)
    assert start_import(owner).status_code == 409
    run_jobs()
    assert start_import(owner).status_code == 202


def test_an_import_resumes_and_its_earlier_worker_writes_nothing(owner: APIClient) -> None:
    start_import(owner, STRANGERS)
    frozen = begin()
    end_leases()
    frozen.renew_leases()
    assert not Runner().take_turn()

    end_leases()
    second = Runner(turn_seconds=0)
    while second.take_turn():
        frozen.take_turn()

    assert (Job.objects.get().state, Job.objects.get().done) == ("done", 150)
    assert sorted(Problem.objects.values_list("text", flat=True)) == sorted(
        STRANGERS.decode().split()
    )


def test_a_small_job_overtakes_a_large_one(owner: APIClient, bob: User, sign_in: SignIn) -> None:
    start_export(owner)
    runner = Runner(turn_seconds=0)
    runner.take_turn()
    start_import(sign_in(bob), b"alice\n")
    while not Job.objects.filter(state="done").exists():
        assert runner.take_turn()
    assert Job.objects.get(state="done").user_id == bob.id


def test_an_export_survives_an_outage_and_a_crash(
    owner: APIClient, alice: User, settings: Any
) -> None:
    for _ in range(2):
        with default_storage.open(make_image(alice.id).file_key, "wb") as file:
            file.write(bytes(files.CHUNK_BYTES))
    id = int(start_export(owner).json()["job"]["id"])
    with outage_of("tweets", settings):
        run_jobs()
    assert Job.objects.values_list("state", "attempts").get() == ("waiting", 0)

    end_leases()
    frozen = Runner(turn_seconds=0)
    while not files.list_keys(id):
        assert frozen.take_turn()
    end_leases()
    run_jobs()
    frozen.take_turn()

    assert download(owner).testzip() is None
    assert len(files.list_keys(id)) == 3


def test_a_job_that_kills_its_workers_fails(owner: APIClient) -> None:
    start_export(owner)
    Job.objects.update(attempts=running.MAX_ATTEMPTS)
    run_jobs()
    assert Job.objects.get().state == "failed"


def test_a_removed_job_stops(owner: APIClient) -> None:
    start_import(owner, STRANGERS)
    runner, job = begin(), Job.objects.get()
    owner.delete(f"/users/me/jobs/{job.id}")
    runner.take_turn()
    end_leases()
    pruning.prune_jobs()
    assert not runner.take_turn()
    assert (Job.objects.get().done, Problem.objects.count(), files.list_job_ids()) == (
        job.done,
        0,
        [],
    )


def test_jobs_go_with_their_account(owner: APIClient, alice: User, bob: User, drain: Drain) -> None:
    make_export(alice.id)
    kept = make_export(bob.id)
    owner.delete("/users/me", {"password": PASSWORD})
    drain()
    assert (Job.objects.get(), files.list_job_ids()) == (kept, [kept.id])
