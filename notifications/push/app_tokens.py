"""Encrypts apps' tokens for storage. Each push has the token, by which iPhone apps find the
account.
"""

from base64 import urlsafe_b64encode
from functools import lru_cache

from cryptography.fernet import Fernet, InvalidToken
from django.conf import settings
from django.utils.crypto import salted_hmac


def encrypt(token: str) -> str:
    return _cipher(settings.SECRET_KEY).encrypt(token.encode()).decode()


def decrypt(text: str) -> str | None:
    """Returns none if `SECRET_KEY` has changed."""
    try:
        return _cipher(settings.SECRET_KEY).decrypt(text).decode()
    except InvalidToken:
        return None


@lru_cache(1)
def _cipher(secret: str) -> Fernet:
    key = salted_hmac("tokens of apps in pushes", "key", secret, algorithm="sha256").digest()
    return Fernet(urlsafe_b64encode(key))
