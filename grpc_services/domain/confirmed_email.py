"""Enforces `REQUIRE_CONFIRMED_EMAIL`: users must confirm their e-mail address before posting."""

from django.conf import settings
from django.core.cache import caches

from grpc_services import permissions
from grpc_services.clients import enforcement

_CACHE_SECONDS = 24 * 3600


def check_may_post(user_id: int) -> None:
    """Raises unless the account is confirmed. Success is cached, because confirmation is final."""
    key = f"confirmed:{user_id}"
    if not settings.REQUIRE_CONFIRMED_EMAIL or caches["process"].get(key):
        return
    account_status = enforcement.get_standings([user_id]).get(user_id)
    permissions.post.check(
        is_confirmed=account_status is not None and not account_status.is_unconfirmed
    )
    caches["process"].set(key, True, _CACHE_SECONDS)
