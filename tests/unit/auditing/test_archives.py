"""The audit of exports and imports."""

from io import BytesIO

from django.core.files.storage import default_storage

from accounts.models import User
from archives import files
from archives.models import Job
from tests.support.features.audit import Audit
from tests.support.features.jobs import make_export


def test_jobs_without_owner_or_file_and_stray_files_go(
    alice: User, bob: User, audit: Audit
) -> None:
    kept = make_export(alice.id)
    make_export(7)
    files.delete_folder(make_export(bob.id).id)
    default_storage.save(files.upload_key(9), BytesIO(b"x"))

    assert len(audit(only=["archives"])) == 3
    assert (Job.objects.get(), files.list_job_ids()) == (kept, [kept.id])
