"""The OpenID Connect provider: see docs/operations/single-sign-on.md."""

from urllib.parse import urlsplit

from django.core.exceptions import ImproperlyConfigured
from environs import validate

from common.outgoing.secure_urls import is_secure_url

from .environment import SERVICES, env


def _read_pairs(name: str, *, allows_everybody: bool = False) -> list[str]:
    """Returns the variable's items, each of which is `claim=value` or `*`."""
    text = env.str(name, "").strip()
    if text == "*" and allows_everybody:
        return [text]
    pairs = []
    for item in text.split(",") if text else ():
        claim, _, value = map(str.strip, item.partition("="))
        if not (claim and value):
            raise ImproperlyConfigured(
                f"{name}: {item!r} is not a claim with a value; write groups=staff,groups=pupils"
            )
        pairs.append(f"{claim}={value}")
    return pairs


OIDC_ISSUER: str = env.str("OIDC_ISSUER", "").strip().rstrip("/")
if OIDC_ISSUER and not is_secure_url(OIDC_ISSUER):
    raise ImproperlyConfigured("OIDC_ISSUER: must be an https URL, or an http URL on loopback")
if any(part in OIDC_ISSUER for part in ("/.well-known/", "?", "#")):
    raise ImproperlyConfigured("OIDC_ISSUER: must end before /.well-known/, and have no ? or #")
OIDC_CLIENT_ID: str = env.str("OIDC_CLIENT_ID", "")
OIDC_CLIENT_SECRET: str = env.str("OIDC_CLIENT_SECRET", "")
if OIDC_ISSUER and "accounts" in SERVICES and not (OIDC_CLIENT_ID and OIDC_CLIENT_SECRET):
    raise ImproperlyConfigured("OIDC_ISSUER: needs OIDC_CLIENT_ID and OIDC_CLIENT_SECRET")
OIDC_NAME: str = env.str("OIDC_NAME", "") or urlsplit(OIDC_ISSUER).hostname or ""

OIDC_MEMBERS = _read_pairs("OIDC_MEMBERS", allows_everybody=True)
OIDC_MODERATORS = _read_pairs("OIDC_MODERATORS")
OIDC_SCOPES: str = env.str("OIDC_SCOPES", "") or "openid email profile"
if "openid" not in OIDC_SCOPES.split():
    raise ImproperlyConfigured("OIDC_SCOPES: must include openid; separate the scopes by spaces")
OIDC_SESSION_DAYS: int = env.int("OIDC_SESSION_DAYS", 30, validate=validate.Range(1, 3650))
OIDC_TIMEOUT_SECONDS = 5.0  # for each request to the provider

PASSWORD_LOGIN: bool = env.bool("PASSWORD_LOGIN", True)
if not (PASSWORD_LOGIN or OIDC_ISSUER):
    raise ImproperlyConfigured("PASSWORD_LOGIN: false needs OIDC_ISSUER, or no member could log in")
