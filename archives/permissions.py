"""Permission rules for jobs. The admin does not show jobs, because an export holds private data."""

from common.errors import Forbidden, no_such
from common.permissions import Decision, Rule


@Rule
def use_job(*, user_id: int, owner_id: int) -> Decision:
    """Only the owner may read or remove a job. Other users do not learn that it exists."""
    return user_id == owner_id or no_such("job")


@Rule
def import_for_followers(*, lock_refusal: str | None) -> Decision:
    """Anybody could follow and read such posts, unless the account was locked first."""
    return not lock_refusal or Forbidden(lock_refusal)
