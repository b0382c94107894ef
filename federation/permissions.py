"""Decides what leaves the site, and to which hosts. `hydration.visibility` decides who reads it."""

from collections.abc import Container, Mapping

from common.permissions import Decision, Rule
from grpc_services.clients.polls import Poll
from grpc_services.clients.sharing import LocalProfile
from grpc_services.clients.tweets import Tweet
from grpc_services.domain.audiences import facts_of
from grpc_services.domain.constants import PUBLIC, UNLISTED

# Actions that the admin offers to staff, by model.
STAFF_MAY: Mapping[str, Container[str]] = {
    "domainrule": {"view", "add", "change", "delete"},
    "host": {"view"},
    "refusal": {"view"},
}
# The admin's pages need this Django permission, which existing groups of moderators already have.
MODERATE_PERMISSION = "moderation.change_case"


@Rule
def talk_to_host(*, mode: str, is_allowed: bool, is_suspended: bool) -> Decision:
    return not is_suspended and (mode == "open" or (mode == "listed" and is_allowed))


@Rule
def share_profile(profile: LocalProfile | None) -> Decision:
    return profile is not None and profile.is_sharing and not profile.is_suspended


@Rule
def share_poll(poll: Poll) -> Decision:
    """A poll that shows its voters leaves as text, because a remote voter would not be warned."""
    return not poll.shows_voters


@Rule
def share_entry(entry: Tweet, profiles: Mapping[int, LocalProfile]) -> Decision:
    """Decides whether a tweet or a repost may leave the site.

    The repost of a local tweet needs the consent of both users.
    """
    if not facts_of(entry.visibility).may_leave_site:
        return False
    owner_ids = {entry.entry_id: entry.reposted_by_id or entry.user_id}
    if not entry.url:
        owner_ids[entry.id] = entry.user_id
    has_consent = all(
        share_profile.allows(profiles.get(user_id)) and id > profiles[user_id].sharing_start_id
        for id, user_id in owner_ids.items()
    )
    return has_consent and (bool(entry.url) or not entry.imported)


@Rule
def fill_thread(*, is_remote: bool, visibility: str) -> Decision:
    """Decides whether the site may ask for a post again, and for its replies."""
    return is_remote and visibility in (PUBLIC, UNLISTED)
