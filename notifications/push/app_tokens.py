"""Encrypts apps' access tokens for storage.

The token must be recoverable because each push includes it: iPhone apps use it to find the account.
"""

from base64 import urlsafe_b64encode
from functools import lru_cache

from cryptography.fernet import Fernet, InvalidToken
from django.conf import settings
from django.utils.crypto import salted_hmac


def encrypt(token: str) -> str:
    return _cipher(settings.SECRET_KEY).encrypt(token.encode()).decode()


def decrypt(text: str) -> str | None:
    """Decrypts a stored token. Returns None if `SECRET_KEY` has changed since it was stored."""
    try:
        return _cipher(settings.SECRET_KEY).decrypt(text).decode()
    except InvalidToken:
        return None


@lru_cache(1)
def _cipher(secret: str) -> Fernet:
    key = salted_hmac("tokens of apps in pushes", "key", secret, algorithm="sha256").digest()
    return Fernet(urlsafe_b64encode(key))
