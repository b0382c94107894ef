"""The bodies, queries and responses of the archives service's operations."""

from typing import Any, get_args

from rest_framework import serializers

from archives import reading
from archives.models import Job, Kind, State
from common.http.multipart import FileField
from common.http.pagination import PageQuery
from common.http.serializers import OptionField, OwnPasswordField, StrictSerializer, TextField
from common.ids import created_at
from common.limits.media import MAX_ARCHIVE_BYTES
from common.times import format_time
from grpc_services.domain.constants import Visibility
from operations.declaring import Json

EXPORT_PATH = "/users/me/export"


class ExportBody(StrictSerializer):
    password = OwnPasswordField()


class MailedExportBody(StrictSerializer):
    link = TextField(help_text="the value of `link` in the mailed URL")


class ImportBody(StrictSerializer):
    file = FileField(
        max_bytes=MAX_ARCHIVE_BYTES,
        is_archive=True,
        help_text="an archive of X, of Mastodon or of this software, or a list as CSV",
    )
    file_name = TextField(
        required=False, allow_blank=True, max_length=255, help_text="by default that of the upload"
    )
    kind = OptionField(
        list(reading.KINDS), required=False, help_text="the file's content, if it does not tell"
    )
    visibility = OptionField(
        get_args(Visibility),
        required=False,
        help_text="the widest that imported tweets get; needed if the file does not tell",
    )
    deleted_tweets = OptionField(
        ["restore", "skip"],
        required=False,
        help_text="for tweets of your own export that you have deleted since; by default skip",
    )


class JobsQuery(PageQuery):
    kind = OptionField(Kind.values, required=False, allow_blank=True)


class DownloadSerializer(serializers.Serializer[Any]):
    url = serializers.CharField(help_text="a path on this site; it needs the owner's token")
    size = serializers.IntegerField(help_text="in bytes")
    run = serializers.IntegerField(help_text="the number of the attempt that wrote it")


class JobSerializer(serializers.Serializer[Any]):
    id = serializers.CharField()
    kind = serializers.ChoiceField(Kind.values)
    state = serializers.ChoiceField([state for state in State.values if state != State.REMOVED])
    error = serializers.CharField(allow_null=True, help_text="why it failed")
    file_name = serializers.CharField()
    content = serializers.CharField(allow_null=True, help_text="the kind of an imported file")
    total = serializers.IntegerField(allow_null=True, help_text="records; null until counted")
    done = serializers.IntegerField(help_text="records that were handled")
    used = serializers.IntegerField(help_text="those of them that could be used")
    num_problems = serializers.IntegerField()
    download = DownloadSerializer(allow_null=True, help_text="of an export that is done")
    created_at = serializers.DateTimeField()
    expires_at = serializers.DateTimeField(help_text="then the job and its file are deleted")


# Each `…Answer` class describes the body of a response. Its name is public in `/schema`.
class JobAnswer(serializers.Serializer[Any]):
    job = JobSerializer()


class JobsAnswer(serializers.Serializer[Any]):
    jobs = JobSerializer(many=True)
    next = serializers.CharField(allow_null=True)


class ProblemSerializer(serializers.Serializer[Any]):
    where = serializers.CharField(help_text="the line or the tweet")
    text = serializers.CharField(help_text="its beginning in the file")
    cause = serializers.CharField()


class ProblemsAnswer(serializers.Serializer[Any]):
    problems = ProblemSerializer(many=True)
    next = serializers.CharField(allow_null=True)


def serialize_job(job: Job) -> Json:
    is_ready = job.kind == Kind.EXPORT and job.state == State.DONE
    return {
        "id": str(job.id),
        "kind": str(job.kind),
        "state": str(job.state),
        "error": job.error or None,
        "file_name": job.file_name,
        "content": job.content or None,
        "total": job.total,
        "done": job.done,
        "used": job.used,
        "num_problems": job.num_problems,
        "download": {"url": EXPORT_PATH, "size": job.size, "run": job.run} if is_ready else None,
        "created_at": format_time(created_at(job.id)),
        "expires_at": format_time(job.expires_at),
    }
