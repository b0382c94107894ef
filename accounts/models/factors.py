"""Passkeys and recovery codes. An authenticator app is a `TOTPDevice` of django-otp."""

from django.db import models

MAX_PASSKEY_NAME_LENGTH = 50


class Passkey(models.Model):
    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField(db_index=True)
    name = models.CharField(max_length=MAX_PASSKEY_NAME_LENGTH)
    # the host of `SITE_URL` when the passkey was added; browsers offer it only there
    host = models.CharField(max_length=253)
    # the authenticator's id of the passkey, and its COSE key; both are in base64url
    credential_id = models.TextField(unique=True)
    public_key = models.TextField()
    # A counter that fails to grow reveals a cloned authenticator. Synced passkeys always send 0.
    sign_count = models.BigIntegerField()
    used_at = models.DateTimeField(null=True)

    def __str__(self) -> str:
        return self.name


class RecoveryCode(models.Model):
    """An unused recovery code. Only the request that deletes the row may use the code."""

    # the digest of the user's id and the code
    digest = models.CharField(primary_key=True, max_length=64)
    user_id = models.BigIntegerField(db_index=True)

    def __str__(self) -> str:
        return f"a recovery code of {self.user_id}"
