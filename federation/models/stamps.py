"""The consent that people on other servers have given to quotes of their posts."""

from django.db import models

from federation.models.remote import Actor


class Stamp(models.Model):
    """A remote author's consent to one quote: a `QuoteAuthorization` on the author's server.

    The author revokes it by a `Delete` that names only its URI, and this row leads to the quote.
    """

    # the quote, which is a local tweet or a remote post
    id = models.BigIntegerField(primary_key=True)
    uri = models.TextField(db_index=True)
    # the quoted author
    actor = models.ForeignKey(Actor, models.CASCADE, related_name="stamps")

    def __str__(self) -> str:
        return self.uri
