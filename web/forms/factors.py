"""Helpers for the forms that ask for a second factor."""

from django.http import HttpRequest
from django.http.request import split_domain_port

from accounts import operations as accounts
from common.site.relying_party import find_relying_party


def find_passkey_host(request: HttpRequest) -> str | None:
    """Returns the host of the site's passkeys, if they work at the URL of this request."""
    party = find_relying_party()
    host, _ = split_domain_port(request.get_host())
    return host if party and party.host == host else None


def read_proof(request: HttpRequest) -> dict[str, str]:
    """Returns the fields of `jinja2/web/factor_fields.html`."""
    return {name: request.POST.get(name, "") for name in ("code", "passkey")}


def must_repeat_login() -> bool:
    """Returns whether a change that could lock the owner out must wait for the second factor."""
    factors = accounts.get_factors()
    return factors["two_factor"] and not factors["confirmed"]
