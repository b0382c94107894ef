"""The calls that read users, their sessions and the site's profile."""

from collections.abc import Collection
from dataclasses import replace

from django.conf import settings

from accounts import selectors, services
from accounts.selectors.auth.sessions import find_ended_sessions
from accounts.selectors.preferences import find_page_languages
from accounts.selectors.roles import is_moderator
from accounts.selectors.users import find_left_ids
from common.site.profile import image_url
from grpc_services.clients import accounts, languages, sessions
from grpc_services.clients.sessions import REVOCATIONS_PER_PAGE, Session
from grpc_services.requests import check_no_nul

accounts.find_deleted.implement(selectors.find_deleted_user_ids)
accounts.find_trend_eligible.implement(selectors.find_trend_eligible)
accounts.find_username_owners.implement(selectors.find_username_owners)
accounts.get_users.implement(selectors.get_users)
accounts.is_moderator.implement(is_moderator)
accounts.refresh_profile_images.implement(services.refresh_profile_images)
languages.find_choices.implement(find_page_languages)


@accounts.find_user.implement
def find_user(*, user_id: int | None = None, username: str | None = None) -> accounts.User | None:
    if username:
        return selectors.find_user_named(username)
    return selectors.find_user(user_id) if user_id else None


@accounts.find_hidden_in_batch.implement
def find_hidden(
    user_ids: Collection[int], *, with_limited: bool, with_expired: bool
) -> accounts.HiddenUsers:
    hidden = selectors.find_hidden_users(user_ids, with_limited=with_limited)
    if not with_expired:
        return hidden
    absent_ids = selectors.find_expired_ids(user_ids) | find_left_ids(user_ids)
    return replace(hidden, user_ids=hidden.user_ids | absent_ids)


@accounts.get_site_name_and_icon.implement
def get_site_name_and_icon() -> tuple[str, str]:
    icon = selectors.find_site_image("512")
    name = selectors.find_site_name() or settings.SITE_NAME
    return name, image_url("512", icon.digest if icon else "")


@sessions.find_ended.implement
def find_ended(sessions: Collection[Session]) -> set[Session]:
    check_no_nul("sessions.family", (session.family for session in sessions))
    return set(find_ended_sessions(sessions))


@sessions.list_revocations_after.implement
def list_revocations_after(member: str) -> list[str]:
    check_no_nul("member", [member])
    return list(next(selectors.iter_revocations(REVOCATIONS_PER_PAGE, after=member), {}))
