"""The ways in which the work on another server's input can end early."""

from django.utils.translation import gettext_noop

from common.errors import Forbidden, Invalid, Malformed, NotFound, Unauthenticated

# The errors by which another service refuses to act for a remote person.
REFUSALS = (Forbidden, Invalid, Malformed, NotFound, Unauthenticated)

# The reasons for dropping an activity, as the admin explains them.
REASONS = {
    "bad_actor": gettext_noop("Its actor is invalid, or has no usable inbox."),
    "bad_handle": gettext_noop("WebFinger does not confirm its actor's handle."),
    "bad_signature": gettext_noop("Its signature does not match the key."),
    "bad_url": gettext_noop("It names a URL that this site does not request."),
    "barred_host": gettext_noop("It involves a host that is suspended, or not allowed."),
    "empty": gettext_noop("The post has neither text nor attachments."),
    "failed": gettext_noop("It still failed after all retries."),
    "fetch_refused": gettext_noop("A host refused to serve a document."),
    "invalid_vote": gettext_noop(
        "The vote is late, names no option, or is one more than the poll allows."
    ),
    "malformed": gettext_noop("It lacks a valid id, or a document is not a JSON object."),
    "moved_recently": gettext_noop("Its actor has moved to another account within seven days."),
    "moved_target": gettext_noop("The account to which it moves has moved itself."),
    "not_found": gettext_noop("A document does not exist on its host."),
    "not_permitted": gettext_noop("A block, a suspension or a setting forbids it."),
    "not_public": gettext_noop(
        "The repost is neither public, nor for the followers of a locked account."
    ),
    "one_sided_move": gettext_noop(
        "The account to which it moves does not name its actor as an alias."
    ),
    "reports_rejected": gettext_noop("The rule for its domain rejects reports."),
    "restricted": gettext_noop(
        "A profile or a thread lists a post that is neither public nor unlisted."
    ),
    "reused_id": gettext_noop("An earlier activity had the same id."),
    "stray_vote": gettext_noop(
        "It is a vote, which counts only in a Create that its voter has signed."
    ),
    "too_large": gettext_noop("A document is too large."),
    "too_many_redirects": gettext_noop("A URL redirects more than three times."),
    "too_many_reports": gettext_noop("Its host has reached the daily limit of reports."),
    "too_many_requests": gettext_noop("It needs too many requests."),
    "undone": gettext_noop("Its actor had already undone or deleted it."),
    "unknown_actor": gettext_noop(
        "It changes or deletes something of an actor whom this site does not know."
    ),
    "unknown_object": gettext_noop(
        "Its user, post or follow does not exist here, or is not shared."
    ),
    "unreachable": gettext_noop("The host of its post did not respond."),
    "unsupported": gettext_noop("This site does not support its type."),
    "unwanted": gettext_noop(
        "Nobody here is addressed, or follows its actor or the author whom it replies to."
    ),
    "wrong_media_type": gettext_noop("A document was not served as ActivityPub."),
    "wrong_origin": gettext_noop("It claims something that belongs to another host or actor."),
    "wrong_signer": gettext_noop("Somebody other than its actor signed it."),
}


class Dropped(Exception):
    """The input is invalid or unwanted. `reason` is a key of `REASONS`, and labels a metric."""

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
