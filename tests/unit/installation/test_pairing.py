"""The site id: nothing is deleted beside the storage or the index of another site."""

import os
from collections.abc import Callable, Iterator
from datetime import timedelta
from functools import partial
from io import BytesIO
from pathlib import Path

import pytest
from django.core.cache import cache
from django.core.files.storage import default_storage
from django.core.management import CommandError, call_command
from django.utils import timezone

from accounts.models import User
from archives import files as job_files
from archives.models import Job
from archives.services import pruning as job_pruning
from common.errors import Unavailable
from common.ids import new_id
from media import files
from media.models import Media, State
from media.services import encoding, pruning
from messaging.models import SiteId
from messaging.pairing import databases, storage
from search.index import Document, index
from search.indexing import outdated
from search.indexing import pairing as index_pairing
from tests.support.commands import run_each
from tests.support.factories import TweetFactory
from tests.support.features.jobs import make_export
from tests.support.features.uploads import make_image, stored_keys
from tweets.models import Tweet
from upkeep import pairing
from upkeep.doctor.pairing import check_pairing

repair = partial(call_command, "audit", repair=True, allow_mass_deletion=True, wait=0)


@pytest.fixture(autouse=True)
def _fresh_index() -> Iterator[None]:
    index().clear()
    yield
    index().clear()


def use_another_database(*, began_empty: bool = True) -> None:
    SiteId.objects.update(value="another", began_empty=began_empty)


def save_stray(name: str = "files/1/1-stray.jpg") -> str:
    """An old file without a row."""
    key = files.save(name, BytesIO(b"x"))
    os.utime(default_storage.path(key), (0, 0))
    return key


def write_document(id: int) -> int:
    index().write([Document(id=id, user_id=1, content="text", created_at=timezone.now())])
    return id


def test_the_first_sweep_pairs_an_empty_storage(db: None) -> None:
    pruning.delete_abandoned()
    assert storage.read_id() == databases.get_site("media").id


@pytest.mark.parametrize(
    ("began_empty", "pictures", "strays", "is_paired"),
    [(False, 1, 1, True), (False, 1, 2, False), (True, 1, 0, True), (True, 5, 1, False)],
)
def test_a_storage_without_an_id_is_paired_where_that_is_evident(
    alice: User, began_empty: bool, pictures: int, strays: int, is_paired: bool
) -> None:
    """A picture has two files."""
    use_another_database(began_empty=began_empty)
    for _ in range(pictures):
        make_image(alice.id)
    for _ in range(strays):
        save_stray()

    assert storage.may_delete() is is_paired
    assert storage.read_id() == ("another" if is_paired else None)


def test_the_folders_of_unknown_jobs_keep_a_storage_from_being_paired(db: None) -> None:
    save_stray(job_files.upload_key(9))
    assert not storage.may_delete()


def test_a_database_with_content_does_not_count_as_new(alice: User) -> None:
    SiteId.objects.all().delete()
    pairing.assign_site_id()
    assert not databases.get_site("accounts").began_empty


@pytest.mark.parametrize("has_id", [True, False])
def test_no_command_deletes_another_sites_files(db: None, has_id: bool) -> None:
    if has_id:
        storage.adopt()
    key = save_stray()
    use_another_database()

    with pytest.raises(CommandError, match=r"nothing is deleted.*\.env.*adopt storage"):
        repair()
    with pytest.raises(CommandError, match=r"no row for 1 of 1 .*--force"):
        call_command("adopt", "storage")

    [problem] = [finding for finding in check_pairing() if finding.is_problem]
    assert "adopt storage" in problem.remedy
    assert stored_keys() == {key}


def test_a_storage_is_adopted_on_purpose(alice: User) -> None:
    storage.adopt()
    picture, _ = make_image(alice.id), save_stray()
    use_another_database(began_empty=False)
    assert not storage.may_delete()

    call_command("adopt", "storage")

    assert storage.may_delete()
    repair(only=["media"])
    assert stored_keys() == set(picture.storage_keys)


def test_periodic_jobs_delete_nothing_beside_another_sites_storage(
    alice: User, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    def prune() -> None:
        for module in (pruning, job_pruning):
            monkeypatch.setattr(module, "_next_sweep", 0.0)
        pruning.prune_media()
        job_pruning.prune_jobs()

    storage.adopt()
    make_image(alice.id, state=State.REMOVED)
    make_image(alice.id)
    Media.objects.update(unused_since=timezone.now() - timedelta(days=2))
    make_export(alice.id)
    Job.objects.update(expires_at=timezone.now())
    save_stray("uploads/abandoned")
    save_stray(job_files.upload_key(9))
    before = stored_keys(), set(files.iter_keys("archives"))
    use_another_database()

    prune()

    assert (stored_keys(), set(files.iter_keys("archives"))) == before
    assert (Media.objects.filter(state=State.READY).count(), Job.objects.count()) == (1, 1)
    assert caplog.text.count("adopt storage") == 1

    call_command("adopt", "storage", force=True)
    prune()
    prune()
    assert (stored_keys(), job_files.list_job_ids()) == (set(), [])


def test_a_video_waits_for_the_right_storage(alice: User) -> None:
    storage.adopt()
    use_another_database()
    video = make_image(alice.id, state=State.PROCESSING, upload_key="uploads/elsewhere")

    with pytest.raises(Unavailable):
        encoding.encode(video)

    assert Media.objects.get().state == State.PROCESSING


@pytest.mark.embedded
@pytest.mark.parametrize("has_id", [True, False])
@pytest.mark.parametrize(
    "command", [partial(repair, only=["search"]), partial(call_command, "rebuild_search")]
)
def test_no_command_empties_another_sites_index(
    db: None, command: Callable[[], None], has_id: bool
) -> None:
    id = write_document(new_id())
    if has_id:
        index_pairing.adopt()
    use_another_database()

    with pytest.raises(CommandError, match=r"nothing is deleted.*adopt index"):
        command()
    with pytest.raises(CommandError, match="--force"):
        call_command("adopt", "index")
    assert list(index().iter_ids()) == [id]

    call_command("adopt", "index", force=True)
    call_command("rebuild_search")
    assert list(index().iter_ids()) == []


@pytest.mark.embedded
def test_the_worker_adopts_an_index_without_an_id_and_a_rebuild_keeps_it(alice: User) -> None:
    outdated.rewrite_outdated()  # Elasticsearch has no index yet
    write_document(TweetFactory.create(user_id=alice.id).id)

    outdated.rewrite_outdated()
    index().rebuild().finish()

    assert index().read_site_id() == databases.get_site("tweets").id


def test_older_tweets_of_a_new_database_do_not_hide_another_sites_document(alice: User) -> None:
    use_another_database()
    own = Tweet.objects.bulk_create(TweetFactory.build_batch(399, user_id=alice.id))
    ids = [*(tweet.id for tweet in own), new_id()]
    index().write(Document(id=id, user_id=1, content="a", created_at=timezone.now()) for id in ids)

    for command in (["rebuild_search"], ["adopt", "index"]):
        with pytest.raises(CommandError, match="no tweet for 1 of 400"):
            call_command(*command)


def test_the_worker_writes_no_tombstones_into_another_sites_index(db: None) -> None:
    id = write_document(new_id())  # without traits, as an earlier version wrote it
    cache.clear()

    outdated.rewrite_outdated()

    assert list(index().iter_ids()) == [id]


@pytest.mark.long
@pytest.mark.embedded
def test_databases_of_services_share_the_id_and_a_stranger_stops_the_audit(tmp_path: Path) -> None:
    site = {
        "DATA_DIR": str(tmp_path),
        "DATABASE_URL": f"sqlite:///{tmp_path}/accounts",
        "MEDIA_DATABASE_URL": f"sqlite:///{tmp_path}/media.sqlite3",
        "TWEETS_DATABASE_URL": f"sqlite:///{tmp_path}/tweets",
    }
    commands = ["migrate_databases -v0", "audit --repair --wait 0 --only media"]
    assert run_each(commands, environment=site).stdout.count("it succeeded") == 2

    forgotten = site | {"DATABASE_URL": ""}
    ended = run_each(
        [*commands, "adopt databases storage", commands[1]], environment=forgotten
    ).stdout

    assert ended.count("belong to different sites") == 1
    assert ended.count("it succeeded") == 3


def test_a_database_without_accounts_adopts_no_others(db: None) -> None:
    make_image(1)
    with pytest.raises(CommandError, match="has no account, but other databases have content"):
        call_command("adopt", "databases")
