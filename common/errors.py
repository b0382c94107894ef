"""The errors that services raise, by meaning.

Each protocol translates them in one module: HTTP in `common.http.exceptions`, gRPC in
`grpc_services.errors`, and events in `messaging.worker`, which retries after an outage and
dead-letters the event after any other error. Other code catches them to respond without a service
that is down, to show the message on an HTML page, or to skip an object that is gone.

Services translate a message when they raise it. Only pages activate a language, so the APIs and the
workers get English.
"""

from collections.abc import Mapping, Sequence
from typing import Self

import redis.exceptions
from django.db import InterfaceError, OperationalError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from common.field_errors import name_field
from common.languages import ENGLISH, current_language

FieldErrors = Mapping[str, Sequence[str]]


class ServiceError(Exception):
    """The base class. Clients see `message` and `fields`, which must not reveal internals."""

    code = "error"

    def __init__(self, message: str, *, fields: FieldErrors | None = None) -> None:
        super().__init__(message)
        self.message = message
        self.fields: dict[str, list[str]] = {k: list(v) for k, v in (fields or {}).items()}

    @classmethod
    def of_field(cls, name: str, problem: str) -> Self:
        return cls(name_field(name, problem), fields={name: [problem]})


class Malformed(ServiceError):
    """An input is unreadable, of the wrong type, missing, unknown or out of range."""

    code = "bad_request"


class Invalid(ServiceError):
    """An input of the right type is refused."""

    code = "invalid"


class Unauthenticated(ServiceError):
    code = "not_authenticated"


class Forbidden(ServiceError):
    code = "forbidden"


class NotFound(ServiceError):
    code = "not_found"


NO_SUCH_MESSAGES = {
    "account": gettext_lazy("there is no such account"),
    "action": gettext_lazy("there is no such action"),
    "announcement": gettext_lazy("there is no such announcement"),
    "app": gettext_lazy("there is no such app"),
    "conversation": gettext_lazy("there is no such conversation"),
    "draft": gettext_lazy("there is no such draft"),
    "featured hashtag": gettext_lazy("there is no such featured hashtag"),
    "file": gettext_lazy("there is no such file"),
    "filter": gettext_lazy("there is no such filter"),
    "group": gettext_lazy("there is no such group"),
    "hashtag": gettext_lazy("there is no such hashtag"),
    "job": gettext_lazy("there is no such job"),
    "list": gettext_lazy("there is no such list"),
    "list of voters": gettext_lazy("there is no such list of voters"),
    "look-up": gettext_lazy("there is no such look-up"),
    "member": gettext_lazy("there is no such member of this group"),
    "notification": gettext_lazy("there is no such notification"),
    "passkey": gettext_lazy("there is no such passkey"),
    "phrase in this group": gettext_lazy("there is no such phrase in this group"),
    "poll": gettext_lazy("there is no such poll"),
    "post": gettext_lazy("there is no such post"),
    "provider": gettext_lazy("there is no such provider"),
    "push subscription": gettext_lazy("there is no such push subscription"),
    "quote": gettext_lazy("there is no such quote"),
    "request": gettext_lazy("there is no such request"),
    "server": gettext_lazy("there is no such server"),
    "session": gettext_lazy("there is no such session"),
    "subject": gettext_lazy("there is no such subject"),
    # Translators: The English pages say "that post was deleted, or is not for you to see".
    "tweet": gettext_lazy("there is no such tweet"),
    "upload": gettext_lazy("there is no such upload"),
    "user": gettext_lazy("there is no such user"),
}


def no_such(noun: str) -> NotFound:
    """Returns the same error for a missing object and for an object that the viewer may not see.

    A noun that only programs get needs no entry in `NO_SUCH_MESSAGES`.
    """
    # Only programs get the message for an unknown noun.
    return NotFound(str(NO_SUCH_MESSAGES.get(noun, f"there is no such {noun}")))


class Conflict(ServiceError):
    code = "conflict"


class TooMany(ServiceError):
    """A limit was reached. The same request may succeed after `retry_after` seconds."""

    code = "too_many_requests"

    def __init__(
        self, message: str, *, fields: FieldErrors | None = None, retry_after: int = 1
    ) -> None:
        super().__init__(message, fields=fields)
        self.retry_after = retry_after


class Unavailable(ServiceError):
    """A dependency is down or not configured: the same request may succeed later."""

    code = "unavailable"

    @classmethod
    def of_backend(cls, detail: str) -> Self:
        """Takes an English text, which may name a service or a server.

        The APIs and the log get that text. In another language, `message` names no backend.
        """
        error = cls(detail)
        if current_language() != ENGLISH:
            error.message = _("a part of the site is down: try again in a moment")
        return error


# Errors of the drivers while a server is down, or refuses writes because it is full or a replica.
# Deadlocks are included, because the statement can be retried.
OUTAGES = (
    OperationalError,
    InterfaceError,
    redis.exceptions.ConnectionError,
    redis.exceptions.TimeoutError,
    redis.exceptions.BusyLoadingError,
    redis.exceptions.OutOfMemoryError,
    redis.exceptions.ReadOnlyError,
    redis.exceptions.ClusterError,  # a key's slot temporarily has no master
)


class NodeDown(redis.exceptions.ConnectionError):
    """A node of a Redis Cluster is down or its replicas lag, while other nodes respond."""


class NodeReadOnly(NodeDown, redis.exceptions.ReadOnlyError):
    """A node of a Redis Cluster refuses writes, for example because it is full."""


def is_outage(error: BaseException) -> bool:
    """Returns whether a server is down, so that the same work may succeed later."""
    return isinstance(error, (Unavailable, *OUTAGES))


def one_line(error: object) -> str:
    """Returns the error's text on one line, for commands. Drivers' errors have several lines."""
    return " ".join(str(error).split())
