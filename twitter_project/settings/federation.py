"""Federation with other servers: see docs/operations/federation.md."""

from django.core.exceptions import ImproperlyConfigured
from environs import validate

from .environment import env
from .http import MEMBERS_ONLY

FEDERATION: str = env.str("FEDERATION", "off", validate=validate.OneOf(["off", "open", "listed"]))
if MEMBERS_ONLY and FEDERATION == "open":
    raise ImproperlyConfigured(
        "FEDERATION: cannot be open with MEMBERS_ONLY; set it to off, or to listed if the site "
        "has federated before"
    )
# Whether the site has routes for other servers, and offers federation to its users.
FEDERATES: bool = FEDERATION != "off" and not MEMBERS_ONLY
# The space for the images of remote posts and of their link previews.
FEDERATION_MEDIA_GB: float = env.float("FEDERATION_MEDIA_GB", 5, validate=validate.Range(min=0))
FEDERATION_START_CHECK = "federation.services.site.check_at_start"
# As Mastodon. Proxies must buffer this much: see `tune.bufsize` in deploy/stack/haproxy.cfg.
MAX_ACTIVITY_BYTES = 1024 * 1024
