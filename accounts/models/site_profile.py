"""Facts about the site itself."""

from django.db import models


class SiteProfile(models.Model):
    """The table has at most one row, which the first write creates."""

    ID = 1

    # See `common.members_only`.
    was_members_only = models.BooleanField(default=False, editable=False)

    def __str__(self) -> str:
        return "Name, logo and colour"
