"""Usernames of deleted accounts. They cannot be reused, because old mentions still link to them."""

from hashlib import sha256

from django.db import models


class FormerUsername(models.Model):
    """A deleted account's username. Only a hash is kept, since the owner asked to be forgotten."""

    hash = models.CharField(primary_key=True, max_length=64)

    def __str__(self) -> str:
        return self.hash

    @classmethod
    def of(cls, username: str) -> "FormerUsername":
        return cls(hash=sha256(f"username {username.lower()}".encode()).hexdigest())

    @classmethod
    def is_former(cls, username: str) -> bool:
        return cls.objects.filter(hash=cls.of(username).hash).exists()
