"""Log formatters that add the current request to each line and redact secrets."""

import logging
import re
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Any

from django.http import HttpRequest
from django.utils.functional import SimpleLazyObject
from pythonjsonlogger.core import RESERVED_ATTRS
from pythonjsonlogger.orjson import OrjsonFormatter

from common.observability import tracing

REQUEST_ID_HEADER = "x-request-id"

# Each pattern comes with a plain substring that is searched first, which is much faster.
_SECRET_PATTERNS = [
    ("://", re.compile(r"(://[^\s:/@]*):[^\s@/]+@"), r"\1:***@"),  # the password in a URL
    # an e-mail address, with any that follow it without a separator
    ("@", re.compile(r"(?<![\w.+%-])[\w.+%-]+@[\w-]+\.[\w.+%@-]*[\w-]"), "***@***"),
    ("eyJ", re.compile(r"eyJ[\w-]+\.[\w-]+\.[\w-]*|eyJ[\w-]{40,}"), "***"),  # (part of) a JWT
    ("earer ", re.compile(r"(?i)\b(bearer)\s+[^\s\"',\\]+"), r"\1 ***"),
    *(
        (
            word[1:],  # its first letter may be a capital
            re.compile(rf"""(?i)(\b\w*{word}\\?["']?\s*[:=]\s*\\?["']?)[^\s"'\\,;&}}]+"""),
            r"\1***",
        )
        for word in ("password", "token", "refresh", "secret")
    ),
]


@dataclass(slots=True)
class LoggedRequest:
    """The request that a thread or task is serving."""

    id: str
    request: HttpRequest | None = None  # None in a gRPC server
    user_id: int | None = None  # the user on whose behalf a gateway calls


_current_request: ContextVar[LoggedRequest | None] = ContextVar("logged_request", default=None)


class log_context:
    """Adds the request to the log lines of the block."""

    __slots__ = ("_request", "_token")

    def __init__(self, id: str, request: HttpRequest | None = None) -> None:
        self._request = LoggedRequest(id, request)

    def __enter__(self) -> None:
        self._token = _current_request.set(self._request)

    def __exit__(self, *_: object) -> None:
        _current_request.reset(self._token)


def request_id() -> str | None:
    logged_request = _current_request.get()
    return logged_request.id if logged_request else None


def log_user(user_id: int | None) -> None:
    """Adds the user on whose behalf a gateway calls to the request's later log lines."""
    if logged_request := _current_request.get():
        logged_request.user_id = user_id


def redact(text: str) -> str:
    """Replaces secrets, which the text of an exception may contain."""
    for hint, pattern, replacement in _SECRET_PATTERNS:
        if hint in text:
            text = pattern.sub(replacement, text)
    return text


class Context(logging.Filter):
    """Adds the request, user and trace to each record."""

    def filter(self, record: logging.LogRecord) -> bool:
        logged_request = _current_request.get()
        record.request_id = (logged_request and logged_request.id) or None
        record.user_id = _user_id(logged_request) if logged_request else None
        record.trace_id = tracing.trace_id()
        return True


class LineFormatter(logging.Formatter):
    """Plain text, for people."""

    def format(self, record: logging.LogRecord) -> str:
        return redact(super().format(record))


class JSONFormatter(OrjsonFormatter):
    """One JSON object per line, without empty fields."""

    def __init__(self) -> None:
        super().__init__(
            "{levelname}{name}{message}{request_id}{user_id}{trace_id}",
            style="{",
            rename_fields={"levelname": "level", "name": "logger"},
            timestamp="time",
            # leaves out Django's two extra fields; `request` contains the query string
            reserved_attrs=[*RESERVED_ATTRS, "request", "status_code"],
        )

    def process_log_record(self, log_record: dict[str, Any]) -> dict[str, Any]:
        return {key: value for key, value in log_record.items() if value is not None}

    def format(self, record: logging.LogRecord) -> str:
        return redact(super().format(record))


def _user_id(logged_request: LoggedRequest) -> str | None:
    """Returns the user's id if the user is loaded. Loading the user would read the database.

    Django keeps the loaded user in `_cached_user`, and has no public way to ask for it.
    """
    if logged_request.user_id is not None:
        return str(logged_request.user_id)
    attributes = vars(logged_request.request) if logged_request.request else {}
    user = attributes.get("_cached_user") or attributes.get("user")
    if user is None or type(user) is SimpleLazyObject:
        return None
    return str(user.pk) if user.pk else None
