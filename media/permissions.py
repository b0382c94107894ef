"""Rules for using an upload and for loading its files."""

from collections.abc import Container, Mapping

from django.utils.translation import gettext as _

from common.errors import Forbidden, Invalid, no_such
from common.permissions import Decision, Rule
from media.models import State

# Actions that the admin offers to staff, by model. Staff also need Django's matching permission.
STAFF_MAY: Mapping[str, Container[str]] = {
    "media": {"view", "delete"},
}


@Rule
def upload_file(*, is_banned: bool) -> Decision:
    return not is_banned or Invalid.of_field(
        "file", _("was removed by a moderator, so you cannot upload it again")
    )


@Rule
def upload_document(*, registration: str, is_moderator: bool) -> Decision:
    """Where anybody can register, strangers could otherwise use the site to hand out malware."""
    return (
        registration != "open"
        or is_moderator
        or Forbidden(_("on this site, only moderators and administrators can upload documents"))
    )


@Rule
def use_upload(*, user_id: int, owner_id: int, state: str) -> Decision:
    """Only the owner may read, edit or attach an upload. Others do not learn that it exists."""
    return (user_id == owner_id and state != State.REMOVED) or no_such("upload")


@Rule
def edit_alt_text_in_direct_message(*, is_under_block: bool) -> Decision:
    """Refuses to edit the alt text in a direct message if sender and recipient have a block.

    Like the message's text, it is frozen because the recipient may need it as evidence.
    """
    return not is_under_block or Forbidden(
        _("the message with this upload can no longer be changed")
    )


@Rule
def load_file(*, knows_name: bool, state: str, is_hidden: bool) -> Decision:
    """Allows anybody who knows a valid name of a file to load it, unless the upload is hidden.

    The name is the credential, because browsers and apps do not send an access token for an image.
    For a private file, only a signed name is valid, and it expires: see `common.file_urls`.
    """
    return (knows_name and state == State.READY and not is_hidden) or no_such("file")


@Rule
def download_document(*, is_reader: bool, state: str, is_hidden: bool) -> Decision:
    """`is_reader` is true for the owner, and for members who may read a post that has it."""
    return (is_reader and state == State.READY and not is_hidden) or no_such("file")
