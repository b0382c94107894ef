"""Exports for the holder of a mailed link. The link names the job, and no session is needed."""

from archives.models import Job, State
from archives.services import starting
from common.tokens.export_links import ExportLink, outdated_link_error, read_export_link
from grpc_services.clients import accounts, own_data


def find_export(link: str) -> Job | None:
    """Returns the link's export, or None until it is started. Raises `Invalid`."""
    export_link = read_export_link(link)
    _get_username(export_link)
    return _find_job(export_link)


def start_export(link: str) -> None:
    """Starts the link's export. Idempotent."""
    export_link = read_export_link(link)
    username = _get_username(export_link)
    if _find_job(export_link) is None:
        starting.start_mailed_export(
            export_link.job_id, user_id=export_link.user_id, username=username
        )


def _find_job(link: ExportLink) -> Job | None:
    """Raises `Invalid` if the export was removed, or replaced by a later one."""
    job = Job.objects.filter(id=link.job_id).first()
    if job and job.state == State.REMOVED:
        raise outdated_link_error()
    return job


def _get_username(link: ExportLink) -> str:
    """Raises `Invalid` if the account is deleted, has another e-mail address or can log in again.

    A member's export needs their password, so an old mail must not replace it.
    """
    unsuspended_user = accounts.get_users([link.user_id]).get(link.user_id)
    if unsuspended_user and not unsuspended_user.left_at:
        raise outdated_link_error()
    profiles = own_data.get_page("accounts", "profile", user_id=link.user_id).items
    if not profiles or not link.is_for(profiles[0]["email"]):
        raise outdated_link_error()
    return str(profiles[0]["username"])
