"""With `REQUIRE_CONFIRMED_EMAIL`, an account posts only after it has confirmed its address."""

from django.conf import settings
from django.core.cache import caches

from common.errors import Forbidden
from grpc_services.clients import enforcement

_REMEMBERED_SECONDS = 24 * 3600


def check_may_post(user_id: int) -> None:
    """Asks accounts. A process remembers a confirmed account, because it never loses that state."""
    key = f"confirmed:{user_id}"
    if not settings.REQUIRE_CONFIRMED_EMAIL or caches["process"].get(key):
        return
    standing = enforcement.get_standings([user_id]).get(user_id)
    if standing is None or standing.is_unconfirmed:
        raise Forbidden("confirm your e-mail address before you post; the settings send a new link")
    caches["process"].set(key, True, _REMEMBERED_SECONDS)
