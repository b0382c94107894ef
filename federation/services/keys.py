"""The keys of local actors. Each is made when it is first needed, which takes about 0.1 s."""

from collections.abc import Collection
from functools import lru_cache

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa

from federation.models import Key

_PEM = serialization.Encoding.PEM


def get_keys(user_ids: Collection[int]) -> dict[int, rsa.RSAPrivateKey]:
    pems = dict(Key.objects.filter(user_id__in=user_ids).values_list("user_id", "private_pem"))
    return {id: _load(pems.get(id) or _create(id)) for id in user_ids}


def get_key(user_id: int) -> rsa.RSAPrivateKey:
    return get_keys([user_id])[user_id]


def get_public_pem(user_id: int) -> str:
    key = get_key(user_id).public_key()
    return key.public_bytes(_PEM, serialization.PublicFormat.SubjectPublicKeyInfo).decode()


def _create(user_id: int) -> str:
    key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
    pem = key.private_bytes(_PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    row, _ = Key.objects.get_or_create(user_id=user_id, defaults={"private_pem": pem.decode()})
    return row.private_pem


@lru_cache(256)
def _load(pem: str) -> rsa.RSAPrivateKey:
    """Skips the validation, which takes as long as 80 signatures. We made the key ourselves."""
    key = serialization.load_pem_private_key(
        pem.encode(), None, unsafe_skip_rsa_key_validation=True
    )
    assert isinstance(key, rsa.RSAPrivateKey)
    return key
