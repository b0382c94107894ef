"""Sends requests to the provider, and reads its discovery document."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache, partial
from typing import Any, NamedTuple

from django.conf import settings
from django.core.cache import caches
from django.utils.http import parse_http_date_safe

from common.errors import Unavailable
from common.outgoing.secure_urls import is_secure_url
from common.resilience.breakers import Breaker
from common.resilience.thread_slots import ThreadSlots

CACHE_SECONDS = 3600
# These error codes refuse the site's own credentials.
_CLIENT_REMEDIES = {
    "invalid_client": "; check OIDC_CLIENT_ID and OIDC_CLIENT_SECRET",
    "unauthorized_client": "; check OIDC_CLIENT_SECRET, and that the client may use the code flow",
}

_slots = ThreadSlots(8)  # half of a gRPC server's threads


class ProviderError(Exception):
    """A check failed. The message is for the operator, and begins with the name of that check."""


class ProviderDown(ProviderError):
    """The provider gave no response, or reported an error of its own."""


class ClientRefused(ProviderError):
    """The provider did not accept the client's id and secret."""


class Document(NamedTuple):
    fields: dict[str, Any]
    sent_at: int | None  # by the provider's clock, in seconds since 1970


@dataclass(frozen=True, slots=True, kw_only=True)
class Configuration:
    issuer: str  # as the provider spells it
    authorization_url: str
    token_url: str
    keys_url: str
    userinfo_url: str  # may be empty
    logout_url: str  # may be empty
    needs_secret_in_form: bool
    sends_auth_time: bool
    sent_at: int | None


def get_configuration() -> Configuration:
    configuration: Any = caches["process"].get_or_set(
        f"oidc:{settings.OIDC_ISSUER}", fetch_configuration, CACHE_SECONDS
    )
    assert isinstance(configuration, Configuration)
    return configuration


def fetch_configuration() -> Configuration:
    fields, sent_at = fetch("discovery", f"{settings.OIDC_ISSUER}/.well-known/openid-configuration")
    issuer = fields.get("issuer")
    if issuer not in (settings.OIDC_ISSUER, f"{settings.OIDC_ISSUER}/"):
        raise ProviderError(f"discovery: its issuer {issuer!r:.200} differs from OIDC_ISSUER")
    methods = read_list(fields, "token_endpoint_auth_methods_supported")
    return Configuration(
        issuer=str(issuer),
        authorization_url=_read_url(fields, "authorization_endpoint"),
        token_url=_read_url(fields, "token_endpoint"),
        keys_url=_read_url(fields, "jwks_uri"),
        userinfo_url=_read_url(fields, "userinfo_endpoint", is_optional=True),
        logout_url=_read_url(fields, "end_session_endpoint", is_optional=True),
        needs_secret_in_form=bool(methods) and "client_secret_basic" not in methods,
        sends_auth_time="auth_time" in read_list(fields, "claims_supported"),
        sent_at=sent_at,
    )


def fetch(
    name: str, url: str, *, authorization: str = "", form: Mapping[str, str] | None = None
) -> Document:
    """Requests the issuer or one of its endpoints. Errors begin with `name`."""
    from common.outgoing import client  # few sites need an HTTP client in their web processes

    headers = {"Accept": "application/json", "Accept-Encoding": "gzip"}
    if authorization:
        headers["Authorization"] = authorization
    options = {"seconds": settings.OIDC_TIMEOUT_SECONDS, "ca_file": settings.TLS_CA_FILE}
    busy_error = partial(Unavailable, "too many earlier requests are still waiting")
    try:
        with _slots.take(busy_error), _get_breaker(url).guard():
            response, fields = client.fetch_json(url, headers, form, **options)
    except (client.Failed, client.Refused, Unavailable) as error:
        raise ProviderDown(f"{name}: the request to {url} failed: {error}") from None

    if response.status != 200:
        raise _status_error(f"{name}: {url}", response.status, fields)
    if not isinstance(fields, dict):
        raise ProviderError(f"{name}: {url} did not respond with a JSON object")
    return Document(fields, _read_time(response.headers))


def read_list(fields: Mapping[str, Any], name: str) -> list[Any]:
    """Returns the field as a list. A single value becomes its only element."""
    value = fields.get(name)
    if value is None:
        return []
    return value if isinstance(value, list) else [value]


def _read_url(fields: Mapping[str, Any], name: str, *, is_optional: bool = False) -> str:
    url = fields.get(name)
    if not url and is_optional:
        return ""
    if not (isinstance(url, str) and is_secure_url(url)):
        raise ProviderError(f"discovery: its {name} {url!r:.200} is not an https URL")
    return url


def _read_time(headers: Mapping[str, str]) -> int | None:
    """Returns the server's time. A cache keeps the original `Date`, and adds an `Age`."""
    date, age = parse_http_date_safe(headers.get("Date", "")), headers.get("Age", "")
    return date and date + (int(age) if age.isdecimal() and len(age) < 10 else 0)


def _status_error(source: str, status: int, fields: Any) -> ProviderError:
    """Names OAuth's error code. It omits the description, which may quote a token."""
    code = fields.get("error") if isinstance(fields, dict) else None
    message = f"{source} responded with {status}"
    if isinstance(code, str):
        message += f" {code!r:.40}"
        if remedy := _CLIENT_REMEDIES.get(code):
            return ClientRefused(message + remedy)
    return ProviderDown(message) if status >= 500 else ProviderError(message)


@cache
def _get_breaker(url: str) -> Breaker:
    from common.outgoing.client import TimedOut

    return Breaker("single sign-on", lambda error_class, _: error_class is TimedOut)
