"""The VAPID key that identifies this site to push services (RFC 8292)."""

from base64 import urlsafe_b64encode

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PrivateFormat

from notifications.models import PushKey
from notifications.push.keys import to_point


def get_public_key() -> str:
    """Returns the key as apps expect it: the uncompressed point in padded URL-safe Base64."""
    return urlsafe_b64encode(to_point(get_private_key().public_key())).decode()


def get_private_key() -> ec.EllipticCurvePrivateKey:
    """Returns the site's key, which the first call generates."""
    row = PushKey.objects.first()
    if row is None:  # if calls race, the first insert wins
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
