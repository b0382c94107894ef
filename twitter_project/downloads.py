"""Files on granian's WSGI server, where a stream occupies its thread until the client has it."""

from django.http import FileResponse, HttpResponse, HttpResponseBase, JsonResponse

from common.http import transfers
from common.http.exceptions import RETRY_AFTER_SECONDS, error_body

# Most pictures, and the ranges that video players get, are sent from memory without a thread.
_MAX_BUFFERED_BYTES = 2 * 1024 * 1024


def spare_threads(file: FileResponse) -> HttpResponseBase:
    """The response to send instead, so that slow clients can't occupy all threads."""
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
