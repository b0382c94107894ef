"""The mailed links that each open one export, for a person who cannot log in."""

from typing import NamedTuple

from django.core import signing
from django.utils.translation import gettext as _

from common.errors import Invalid
from common.ids import new_id
from common.limits.periods import JOB_RETENTION
from common.tokens.fingerprints import fingerprint_of

_SALT = "export_links"


class ExportLink(NamedTuple):
    user_id: int
    job_id: int  # the id that the export gets when the recipient starts it
    email_fingerprint: str

    def is_for(self, email: str) -> bool:
        return self.email_fingerprint == fingerprint_of(email, salt=_SALT)


def make_export_link(user_id: int, email: str) -> str:
    return signing.dumps([user_id, new_id(), fingerprint_of(email, salt=_SALT)], salt=_SALT)


def read_export_link(link: str) -> ExportLink:
    """Raises `Invalid`. A link expires before its job, so it cannot start a second export."""
    try:
        return ExportLink(*signing.loads(link, salt=_SALT, max_age=JOB_RETENTION))
    except signing.BadSignature:
        raise outdated_link_error() from None


def outdated_link_error() -> Invalid:
    return Invalid.of_field("link", _("is no longer valid; ask an administrator for a new one"))
