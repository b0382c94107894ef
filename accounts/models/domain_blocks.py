"""Users' own blocks of domains. Domains are stored in lower case and punycode, without a port."""

from typing import ClassVar

from django.db import models

from accounts.models.users import User


class DomainBlock(models.Model):
    """A local user blocks everybody at a domain and its subdomains."""

    id = models.BigIntegerField(primary_key=True)
    user = models.ForeignKey(
        User, on_delete=models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )
    domain = models.TextField()

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["domain", "user"], name="accounts_domainblock_once"),
        ]
        indexes: ClassVar = [models.Index(fields=["user", "-id"], name="accounts_domainblock_of")]

    def __str__(self) -> str:
        return f"{self.user_id} blocks {self.domain}"


class PersonDomain(models.Model):
    """A domain whose block covers a remote person: that of the handle or URL, or a parent."""

    id = models.BigAutoField(primary_key=True)
    user = models.ForeignKey(
        User, on_delete=models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )
    domain = models.TextField()

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["domain", "user"], name="accounts_persondomain_once"),
        ]
        indexes: ClassVar = [
            models.Index(fields=["user", "domain"], name="accounts_persondomain_of")
        ]

    def __str__(self) -> str:
        return f"{self.user_id} is at {self.domain}"


class DomainChange(models.Model):
    """The remaining work after a `DomainBlock` or a `PersonDomain` was added or removed."""

    id = models.BigAutoField(primary_key=True)
    user = models.ForeignKey(
        User, on_delete=models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )
    domain = models.TextField()
    # A remote person's change concerns the domain's blockers. A local user's concerns its people.
    is_remote = models.BooleanField()
    # The concerned users up to this id are done.
    after_id = models.BigIntegerField(default=0)

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["user", "domain"], name="accounts_domainchange_once"),
        ]

    def __str__(self) -> str:
        return f"{self.domain} has changed for {self.user_id}"
