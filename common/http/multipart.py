"""Requests with files. Only routes that are marked by `takes_files` accept a large body.

The body is read only after its sender is authenticated, and is written to temporary files.
"""

import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, nullcontext, suppress
from io import BytesIO
from threading import Lock
from typing import IO, Any

from django.conf import settings
from django.core.exceptions import SuspiciousOperation, TooManyFilesSent
from django.core.files.uploadedfile import UploadedFile
from django.core.files.uploadhandler import FileUploadHandler
from django.http import HttpRequest, QueryDict, UnreadablePostError
from django.http.multipartparser import MultiPartParser, MultiPartParserError
from django.urls import is_valid_path
from django.utils.datastructures import MultiValueDict
from django.utils.translation import gettext as _
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import extend_schema_field
from rest_framework.parsers import BaseParser, DataAndFiles

from common.errors import Invalid, Malformed, ServiceError, TooMany, Unauthenticated
from common.http import transfers
from common.http.serializers import TextField
from common.languages import format_number
from common.limits import media as limits
from common.observability.metrics import UPLOADED_BYTES, UPLOADS_REFUSED
from common.storage import uploads

MULTIPART = "multipart/form-data"
# These keys in the WSGI environment flag a multipart POST to a marked route, and a chunked body.
IS_UPLOAD = "microblog.is_upload"
LENGTH_IS_UNKNOWN = "microblog.body_length_is_unknown"
_MAX_FIELD_BYTES = limits.MEGABYTE  # a form's size without its files
# The largest body with images or a video. A larger body is an archive.
MAX_BYTES = limits.MAX_VIDEO_BYTES + _MAX_FIELD_BYTES

_lock = Lock()
_senders: list[int] = []  # a user id for each upload that this process is receiving
_archive_bytes: dict[int, int] = {}  # the size of each arriving archive, by sender
_reserved_bytes: dict[int, int] = {}  # the size of each other upload, by the id of its environment


def takes_files[View: Callable[..., Any]](
    view: View, max_bytes: int = limits.MAX_VIDEO_BYTES
) -> View:
    """Marks a view as accepting uploads. An HTML view then finds the files in `request.FILES`."""
    vars(view)["max_body_bytes"] = max_bytes + _MAX_FIELD_BYTES
    return view


def find_max_bytes(path: str) -> int:
    """Returns the size limit for uploads to the route, or 0 if it accepts no files."""
    match = is_valid_path(path)
    return getattr(match.func, "max_body_bytes", 0) if match else 0


def is_large(headers: Mapping[str, Any]) -> bool:
    """Returns whether the view must read the body. Small bodies are read before the view."""
    return (
        IS_UPLOAD in headers and int(headers.get("CONTENT_LENGTH") or 0) > settings.MAX_BODY_BYTES
    )


@extend_schema_field(OpenApiTypes.BINARY)
class FileField(TextField):
    """A file in an operation's multipart body. The operation gets the file's storage key."""

    default_error_messages = {"wrong_type": "must be a file"}  # noqa: RUF012

    def __init__(
        self, *, max_bytes: int = limits.MAX_VIDEO_BYTES, is_archive: bool = False, **options: Any
    ) -> None:
        super().__init__(**options)
        self.max_bytes, self.is_archive = max_bytes, is_archive

    def to_internal_value(self, data: Any) -> str:
        patterns = (
            (uploads.KEY_PATTERN, uploads.ARCHIVE_KEY_PATTERN)
            if self.is_archive
            else (uploads.KEY_PATTERN,)
        )
        if not (isinstance(data, str) and any(pattern.fullmatch(data) for pattern in patterns)):
            self.fail("wrong_type")
        return data


class UploadParser(BaseParser):
    """Parses an upload to the API. The view reads `request.data` inside `admit_upload`."""

    media_type = MULTIPART

    def parse(
        self,
        stream: IO[Any],
        media_type: str | None = None,
        parser_context: Mapping[str, Any] | None = None,
    ) -> DataAndFiles[QueryDict, MultiValueDict[str, Any]]:
        assert parser_context is not None
        return DataAndFiles(*_parse(parser_context["request"], stream))


@contextmanager
def admit_upload(request: HttpRequest, sender_id: int | None) -> Iterator[None]:
    """Checks the limits that apply before the body is read. Raises `common.errors`.

    The request holds an upload slot until the `with` block ends, because decoding the file also
    occupies the thread.
    """
    size, max_bytes = _declared_length(request), find_max_bytes(request.path_info)
    if size > max_bytes:
        raise _too_large(max_bytes)
    with (
        _upload_slot(sender_id) as sender,
        _reserve_archive_space(size, sender) if size > MAX_BYTES else _reserve_space(request, size),
    ):
        yield


@contextmanager
def receive_multipart(request: HttpRequest, sender_id: int | None) -> Iterator[None]:
    """Admits an upload to a view outside DRF, and fills `request.POST` and `request.FILES`.

    A small form without a file does not need an upload slot. Raises `common.errors`.
    """
    is_unread = is_large(request.META)
    request.META.pop(IS_UPLOAD, None)  # an error page runs the HTML middleware again
    # Empty form data keeps an error page from reading a refused body.
    _set_form_data(request, QueryDict(), MultiValueDict())
    if not is_unread:
        _set_form_data(request, *_parse(request, request))
        with _upload_slot(sender_id) if request.FILES else nullcontext():
            yield
        return
    with admit_upload(request, sender_id):
        _set_form_data(request, *_parse(request, request))
        yield


def read_leading_fields(request: HttpRequest) -> QueryDict:
    """Returns the text fields at the start of an upload that `receive_multipart` has refused.

    The result is empty if they are unreadable. The sender may be unauthenticated, so this reads at
    most `MAX_BODY_BYTES`, and each process does so for only one request at a time.
    """
    if "HTTP_EXPECT" in request.META:  # not a browser; this client sends no body until asked
        return QueryDict()
    head, body = b"", _CheckedBody(request, request)
    with transfers.reading_refused() as may_wait, suppress(ServiceError):
        while may_wait and (room := settings.MAX_BODY_BYTES - len(head)):
            if not (chunk := body.read(room)):
                break
            head += chunk
    delimiter = f"\r\n--{(request.content_params or {}).get('boundary')}".encode()
    whole_fields = head.rpartition(delimiter)[0] + delimiter + b"--"
    with suppress(MultiPartParserError, SuspiciousOperation):
        return MultiPartParser(request.META, BytesIO(whole_fields), [], "utf-8").parse()[0]
    return QueryDict()


@contextmanager
def _upload_slot(sender_id: int | None) -> Iterator[int]:
    if sender_id is None:
        raise Unauthenticated(_("an upload needs an account: log in first"))
    with _lock:
        if _senders.count(sender_id) >= (max_uploads := limits.MAX_ARRIVING_PER_PERSON):
            raise TooMany(
                _("you can upload %(limit)s files at once: wait until one has arrived")
                % {"limit": max_uploads}
            )
        if not transfers.begin():
            raise _report_too_many()
        _senders.append(sender_id)
    try:
        yield sender_id
    finally:
        transfers.end()
        with _lock:
            _senders.remove(sender_id)


def _report_too_many() -> TooMany:
    UPLOADS_REFUSED.inc()
    return TooMany(_("too many uploads at once: try again in a moment"))


@contextmanager
def _reserve_space(request: HttpRequest, size: int) -> Iterator[None]:
    """Limits the total size of the uploads that are arriving."""
    try:
        _update_reservation(request, size)
        yield
    finally:
        with _lock:
            _reserved_bytes.pop(id(request.META), None)


def _update_reservation(request: HttpRequest, size: int) -> None:
    key = id(request.META)  # DRF's request shares it with Django's
    with _lock:
        other_bytes = sum(_reserved_bytes.values()) - _reserved_bytes.get(key, 0)
        if other_bytes + size > limits.MAX_ARRIVING_BYTES:
            raise _report_too_many()
        _reserved_bytes[key] = size


@contextmanager
def _reserve_archive_space(size: int, sender_id: int) -> Iterator[None]:
    """Limits the number of concurrent archive uploads, and checks that the disk has room.

    These uploads can take hours, and must neither fill the disk nor take all threads from other
    uploads.
    """
    with _lock:
        if sender_id in _archive_bytes or len(_archive_bytes) >= limits.MAX_ARRIVING_ARCHIVES:
            raise TooMany(_("another large file is arriving: try again later"), retry_after=60)
        _archive_bytes[sender_id] = size
        needed_bytes = 2 * sum(_archive_bytes.values())  # the temporary file and the stored copy
    try:
        with uploads.storage_access():
            has_room = uploads.has_room(needed_bytes)
        if not has_room:
            UPLOADS_REFUSED.inc()
            raise Invalid.of_field("file", _("is too large for this site's free space"))
        yield
    finally:
        with _lock:
            del _archive_bytes[sender_id]


def _declared_length(request: HttpRequest) -> int:
    """Returns the Content-Length, or 0 for a chunked body."""
    return 0 if LENGTH_IS_UNKNOWN in request.META else int(request.META.get("CONTENT_LENGTH") or 0)


def _parse(
    request: HttpRequest, stream: IO[bytes] | HttpRequest
) -> tuple[QueryDict, MultiValueDict[str, Any]]:
    body: Any = _CheckedBody(request, stream)
    parser = MultiPartParser(request.META, body, [_UnnamedFileHandler()], "utf-8")
    try:
        return parser.parse()
    except OSError as error:
        raise uploads.report_failure(error) from error
    except TooManyFilesSent:
        raise Invalid(
            _("a form has at most %(limit)s files")
            % {"limit": settings.DATA_UPLOAD_MAX_NUMBER_FILES}
        ) from None


def _set_form_data(request: Any, fields: QueryDict, files: MultiValueDict[str, Any]) -> None:
    """Sets the request's fields and files. Django closes the files with the response."""
    request.POST, request._files = fields, files


def _too_large(max_bytes: int, *, lacks_length: bool = False) -> Invalid:
    if lacks_length:
        problem = _("is too large: an upload without a Content-Length has at most %(limit)s MB")
    else:
        problem = _("is too large: an upload has at most %(limit)s MB")
    megabytes = (max_bytes - _MAX_FIELD_BYTES) // limits.MEGABYTE
    return Invalid.of_field("file", problem % {"limit": format_number(megabytes)})


class _CheckedBody:
    """Refuses a body that is too large or too slow, or ends early.

    Without this, Django's parser would accept a truncated body as a form without its last file.
    """

    def __init__(self, request: HttpRequest, stream: IO[bytes] | HttpRequest) -> None:
        self._request = request
        self._stream = stream
        self._declared_bytes = _declared_length(request)
        self._received_bytes = 0
        self._grace_ends = time.monotonic() + limits.UPLOAD_GRACE_SECONDS

    def read(self, size: int) -> bytes:
        try:
            chunk = self._stream.read(size)
        except UnreadablePostError:
            raise Malformed(_("the upload was interrupted: try again")) from None
        self._received_bytes += len(chunk)
        if self._received_bytes > max(self._declared_bytes, MAX_BYTES):
            if find_max_bytes(self._request.path_info) > MAX_BYTES:
                raise _too_large(MAX_BYTES, lacks_length=True)
            raise _too_large(MAX_BYTES)
        if not self._declared_bytes and id(self._request.META) in _reserved_bytes:
            _update_reservation(self._request, self._received_bytes)
        if not chunk and self._received_bytes < self._declared_bytes:
            raise Malformed(_("the upload was interrupted: try again"))
        allowed_seconds = self._received_bytes / limits.MIN_UPLOAD_BYTES_PER_SECOND
        if time.monotonic() > self._grace_ends + allowed_seconds:
            raise Malformed(_("the upload is too slow: try again on a better connection"))
        return chunk


class _UnnamedFileHandler(FileUploadHandler):
    """Writes uploads to unnamed temporary files.

    Django's own temporary files outlive a killed process, and may hold a photo's GPS position.
    """

    def new_file(self, *args: Any, **kwargs: Any) -> None:
        super().new_file(*args, **kwargs)
        self.file = uploads.temporary_file()  # Django closes it with the response

    def receive_data_chunk(self, raw_data: bytes, start: int) -> None:
        self.file.write(raw_data)

    def file_complete(self, file_size: int) -> UploadedFile[bytes]:
        UPLOADED_BYTES.inc(file_size)
        self.file.seek(0)
        return UploadedFile(self.file, self.file_name, self.content_type, file_size)
