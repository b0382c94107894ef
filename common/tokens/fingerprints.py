"""Stands in for an e-mail address in a link, because proxies and browsers log links."""

from django.utils.crypto import salted_hmac


def fingerprint_of(email: str, *, salt: str) -> str:
    return salted_hmac(salt, email.lower(), algorithm="sha256").hexdigest()[:24]
