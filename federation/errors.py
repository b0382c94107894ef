"""The ways in which the work on another server's input can end early."""


class Dropped(Exception):
    """The input is invalid or unwanted. `reason` is a constant, because it labels a metric."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason


class Missing(Dropped):
    """The host responded with 404 or 410."""

    def __init__(self, *, is_gone: bool) -> None:
        super().__init__("not_found")
        self.is_gone = is_gone


class Postponed(Exception):
    """The work may succeed later, for example when the host responds again."""


class UrlFailed(Postponed):
    """The host responded with 401 or 500, which may concern only this URL."""


class Refused(Exception):
    """A request of another server gets this status. `reason` labels a metric."""

    def __init__(self, status: int, reason: str, message: str) -> None:
        super().__init__(message)
        self.status, self.reason = status, reason
