"""Decides whether secrets may be sent to a URL."""

from ipaddress import ip_address
from urllib.parse import urlsplit


def is_secure_url(text: str) -> bool:
    """Returns whether the URL uses HTTPS, or HTTP on loopback. It must not contain credentials."""
    try:
        url = urlsplit(text)
        if not (text.isprintable() and url.hostname) or "@" in url.netloc or url.port == 0:
            return False
        if url.scheme == "http":
            return url.hostname == "localhost" or ip_address(url.hostname).is_loopback
    except ValueError:
        return False
    return url.scheme == "https"
