"""Former usernames. They never pass to another account, because old mentions link to them."""

from hashlib import sha256
from typing import ClassVar

from django.db import models


class FormerUsername(models.Model):
    """A name that an account had. After its deletion, only the hash is kept."""

    hash = models.CharField(primary_key=True, max_length=64)
    # the renamed account, and the name as it was typed
    user_id = models.BigIntegerField(null=True)
    username = models.TextField(default="", db_default="")
    # true if moderators took the name away, so that only the admin finds the account by it
    is_revoked = models.BooleanField(default=False, db_default=False)
    # when the account gave the name up; null if taking the account back must not restore it
    replaced_at = models.DateTimeField(null=True)

    class Meta:
        indexes: ClassVar = [models.Index(fields=["user_id"], name="accounts_formername_owner")]

    def __str__(self) -> str:
        return self.hash

    @classmethod
    def of(cls, username: str) -> FormerUsername:
        return cls(hash=sha256(f"username {username.lower()}".encode()).hexdigest())

    @classmethod
    def is_former(cls, username: str) -> bool:
        return cls.objects.filter(hash=cls.of(username).hash).exists()

    @classmethod
    def list_held_by(cls, user_id: int) -> list[str]:
        rows = cls.objects.filter(user_id=user_id, is_revoked=False)
        return sorted(rows.values_list("username", flat=True))
