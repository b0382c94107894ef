"""Sends files on granian's WSGI server, where a download occupies a thread until it ends."""

from django.http import FileResponse, HttpResponse, HttpResponseBase, JsonResponse

from common.http import transfers
from common.http.exceptions import RETRY_AFTER_SECONDS, error_body

# Responses up to this size are sent from memory, without occupying a thread. That covers most
# images, and the ranges that video players get.
_MAX_BUFFERED_BYTES = 2 * 1024 * 1024


def limit_download_threads(file: FileResponse) -> HttpResponseBase:
    """Returns the response to send for a file, so that slow clients can't occupy all threads."""
    if not transfers.shares_threads():
        return file
    if int(file.get("Content-Length", "0")) <= _MAX_BUFFERED_BYTES:
        response = HttpResponse(file.getvalue(), status=file.status_code, headers=file.headers)
    elif transfers.begin():
        file._resource_closers.append(transfers.end)  # type: ignore[attr-defined]
        return file
    else:
        body = error_body("unavailable", "too many large files are being sent: try again")
        response = JsonResponse(body, status=503, headers={"Retry-After": str(RETRY_AFTER_SECONDS)})
    file.close()
    return response
