from django.db import models


class Session(models.Model):
    """A browser that is signed in."""

    # SHA-256 of the cookie's secret
    key = models.CharField(primary_key=True, max_length=64)
    # the tokens that accounts gave it, encrypted by the cookie's secret
    tokens = models.BinaryField()
    # when the access token expires
    expires_at = models.DateTimeField()
    # written by earlier versions only
    refreshing_until = models.DateTimeField(null=True)
    # the refresh token expires 14 days later
    refreshed_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return f"a session since {self.refreshed_at:%F}"
