"""Recovery codes, which stand in for a lost authenticator app or passkey."""

import secrets
import textwrap

from accounts.models import RecoveryCode
from accounts.selectors.auth.apps import digest_of
from common.limits.counts import NUM_RECOVERY_CODES

# Crockford's base 32 omits the letters that people mistake for digits.
_ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz"  # pragma: allowlist secret
_MISREADINGS = str.maketrans("oil", "011")
_LENGTH = 16  # 80 bits are too many to guess, even from a stolen digest


def replace_codes(user_id: int) -> list[str]:
    """Replaces the user's codes in the caller's transaction. Only their digests are stored."""
    codes = [
        "".join(secrets.choice(_ALPHABET) for _ in range(_LENGTH))
        for _ in range(NUM_RECOVERY_CODES)
    ]
    RecoveryCode.objects.filter(user_id=user_id).delete()
    RecoveryCode.objects.bulk_create(
        RecoveryCode(digest=_digest(user_id, code), user_id=user_id) for code in codes
    )
    return ["-".join(textwrap.wrap(code, 4)) for code in codes]


def spend_code(user_id: int, code: str) -> bool:
    """Deletes the code, which has no separators. Returns whether the user had it."""
    return bool(RecoveryCode.objects.filter(digest=_digest(user_id, code)).delete()[0])


def _digest(user_id: int, code: str) -> str:
    return digest_of(f"{user_id} {code.lower().translate(_MISREADINGS)}")
