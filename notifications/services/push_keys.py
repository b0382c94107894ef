"""The key by which push services know this site (RFC 8292)."""

from base64 import urlsafe_b64encode

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PrivateFormat

from notifications.models import PushKey
from notifications.push.keys import to_point


def get_public_key() -> str:
    """As apps expect it: the uncompressed point in URL-safe Base64, with padding."""
    return urlsafe_b64encode(to_point(get_private_key().public_key())).decode()


def get_private_key() -> ec.EllipticCurvePrivateKey:
    """The first call makes it."""
    row = PushKey.objects.first()
    if row is None:  # of racing calls, the first insert counts
        PushKey.objects.bulk_create([PushKey(id=1, private_key=_generate())], ignore_conflicts=True)
        row = PushKey.objects.get()
    key = serialization.load_pem_private_key(row.private_key.encode(), None)
    assert isinstance(key, ec.EllipticCurvePrivateKey)
    return key


def _generate() -> str:
    key = ec.generate_private_key(ec.SECP256R1())
    return key.private_bytes(
        Encoding.PEM, PrivateFormat.PKCS8, serialization.NoEncryption()
    ).decode()
