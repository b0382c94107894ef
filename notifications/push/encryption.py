"""Encrypts a payload for a device (RFC 8291), and signs the request with VAPID (RFC 8292)."""

import secrets
import time
from datetime import timedelta
from functools import lru_cache
from hashlib import sha256

import http_ece
import jwt
from cryptography.hazmat.primitives.asymmetric import ec

from notifications.models import Subscription
from notifications.push.keys import from_text, to_point, to_text
from notifications.push.payloads import site_of

# How long a push service keeps a message for a device that is offline.
TTL = timedelta(hours=48)
_HOUR = 3600
_TOKEN_LIFETIME_HOURS = 12


class PushEncryptor:
    def __init__(self, site_key: ec.EllipticCurvePrivateKey) -> None:
        self._site_key = site_key
        self._public_key = to_text(to_point(site_key.public_key()))
        # Signed tokens are cached, because Apple asks senders to renew them at most once an hour.
        self._sign = lru_cache(1024)(self._sign_uncached)

    def encrypt(
        self, payload: bytes, subscription: Subscription, *, tag: str
    ) -> tuple[bytes, dict[str, str]]:
        """Returns the body and the headers of the request."""
        encoding = "aes128gcm" if subscription.is_standard else "aesgcm"
        key, salt = ec.generate_private_key(ec.SECP256R1()), secrets.token_bytes(16)
        body = http_ece.encrypt(
            payload,
            salt=salt,
            private_key=key,
            dh=from_text(subscription.p256dh),
            auth_secret=from_text(subscription.auth),
            version=encoding,
        )
        authority = subscription.endpoint.partition("?")[0].split("/")[2]  # `urlsplit` is slow
        origin = "https://" + authority.lower().removesuffix(":443")
        token = self._sign(origin, site_of(subscription), int(time.time()) // _HOUR)
        headers = {
            "Content-Type": "application/octet-stream",
            "Content-Encoding": encoding,
            "TTL": str(int(TTL.total_seconds())),
            "Urgency": "normal",
            # A push replaces any undelivered push with the same topic. The topic differs by
            # device, so a push service cannot tell which devices have the same owner.
            "Topic": to_text(sha256(f"{subscription.auth} {tag}".encode()).digest()[:24]),
        }
        if subscription.is_standard:
            return body, headers | {"Authorization": f"vapid t={token},k={self._public_key}"}
        return body, headers | {
            "Authorization": f"WebPush {token}",
            "Encryption": f"salt={to_text(salt)}",
            "Crypto-Key": f"dh={to_text(to_point(key.public_key()))};p256ecdsa={self._public_key}",
        }

    def _sign_uncached(self, origin: str, site: str, hour: int) -> str:
        claims = {"aud": origin, "sub": site, "exp": (hour + _TOKEN_LIFETIME_HOURS) * _HOUR}
        return jwt.encode(claims, self._site_key, algorithm="ES256")
