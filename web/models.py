from django.db import models


class Session(models.Model):
    """A browser that is signed in."""

    # The SHA-256 hash of the cookie's secret.
    key = models.CharField(primary_key=True, max_length=64)
    # The access token and the refresh token, encrypted with the cookie's secret.
    tokens = models.BinaryField()
    # The time at which the access token expires.
    expires_at = models.DateTimeField()
    # The refresh token expires `SESSION_DAYS` after this time.
    refreshed_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return f"a session since {self.refreshed_at:%F}"
