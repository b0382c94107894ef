"""Verifies ID tokens with the provider's public keys."""

from contextlib import suppress
from typing import Any

import jwt
from django.conf import settings
from django.core.cache import caches

from accounts.oidc.provider import CACHE_SECONDS, Configuration, ProviderError, fetch, read_list

LEEWAY_SECONDS = 60
MAX_SUBJECT_LENGTH = 255  # OpenID Connect Core, section 2
_RELOAD_SECONDS = 60
_ALGORITHMS = (
    *("RS256", "RS384", "RS512", "PS256", "PS384", "PS512"),
    *("ES256", "ES384", "ES512", "EdDSA"),
)
_PROBLEMS: dict[type[Exception], str] = {
    jwt.InvalidIssuerError: "issuer: the ID token's iss is not the issuer of discovery",
    jwt.InvalidAudienceError: "audience: the ID token's aud is not OIDC_CLIENT_ID",
    jwt.ExpiredSignatureError: "expiry: the ID token has expired; check both clocks",
    jwt.ImmatureSignatureError: "clock: the ID token is from the future; check both clocks",
}


def verify(token: str, configuration: Configuration, *, nonce: str) -> dict[str, Any]:
    """Returns the token's claims. Raises `ProviderError`."""
    try:
        claims: dict[str, Any] = jwt.decode(
            token,
            _get_key(token, configuration),
            algorithms=_ALGORITHMS,
            issuer=[configuration.issuer],
            audience=settings.OIDC_CLIENT_ID,
            leeway=LEEWAY_SECONDS,
            options={"require": ["iss", "aud", "exp", "sub"]},
        )
    # PyJWT lets Python's errors through if a claim has the wrong type or is nested too deeply.
    except (jwt.PyJWTError, TypeError, OverflowError, RecursionError) as error:
        raise ProviderError(_PROBLEMS.get(type(error), f"format: {error!r:.200}")) from None
    if (read_list(claims, "azp") or read_list(claims, "aud")) != [settings.OIDC_CLIENT_ID]:
        raise ProviderError("audience: the ID token's azp is not OIDC_CLIENT_ID")
    if claims.get("nonce") != nonce:
        raise ProviderError("nonce: the ID token belongs to another log-in")
    if not is_subject(claims["sub"]):
        raise ProviderError("subject: the ID token's sub is empty, too long or not printable")
    return claims


def is_subject(value: object) -> bool:
    return isinstance(value, str) and 0 < len(value) <= MAX_SUBJECT_LENGTH and value.isprintable()


def fetch_keys(configuration: Configuration) -> list[dict[str, Any]]:
    """Returns the provider's asymmetric signing keys. Raises `ProviderError` if it has none."""
    keys = [
        key
        for key in read_list(fetch("keys", configuration.keys_url).fields, "keys")
        if isinstance(key, dict)
        and key.get("kty") in ("RSA", "EC", "OKP")
        and key.get("use", "sig") == "sig"
    ]
    if not keys:
        raise ProviderError("keys: the provider publishes no signing key; choose one there")
    return keys


def _get_key(token: str, configuration: Configuration) -> jwt.PyJWK:
    """Returns the key that signed the token. It reloads the keys at most once a minute."""
    header = jwt.get_unverified_header(token)
    if header.get("alg") not in _ALGORITHMS:
        raise ProviderError(
            f"signature: the algorithm {header.get('alg')!r:.40} is not accepted; "
            "choose an RSA or EC signing key at the provider"
        )
    cache, name = caches["process"], f"oidc:{configuration.keys_url}"
    keys = cache.get(name, [])
    key = _find_key(token, header, keys)
    if key is None and (not keys or cache.add(f"{name}:reloaded", True, _RELOAD_SECONDS)):
        keys = fetch_keys(configuration)
        cache.set(name, keys, CACHE_SECONDS)
        key = _find_key(token, header, keys)
    if key is None:
        raise ProviderError("signature: none of the provider's keys signed the ID token")
    return key


def _find_key(token: str, header: dict[str, Any], keys: list[dict[str, Any]]) -> jwt.PyJWK | None:
    """Tries the keys with the token's `kid`, or all keys if it has none."""
    for fields in keys:
        if header.get("kid") in (None, fields.get("kid")):
            with suppress(jwt.PyJWTError, ValueError, TypeError):
                key = jwt.PyJWK(fields, fields.get("alg", header["alg"]))
                jwt.PyJWS().decode(token, key, algorithms=_ALGORITHMS)
                return key
    return None
