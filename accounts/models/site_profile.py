"""Facts about the site itself."""

from django.db import models
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy


class SiteProfile(models.Model):
    """The table has at most one row, which the first write creates."""

    ID = 1

    # An empty field means the default of `common.site.profile`.
    name = models.CharField(gettext_lazy("Name"), max_length=50, blank=True)
    headline = models.CharField(gettext_lazy("Headline"), max_length=80, blank=True)
    description = models.CharField(gettext_lazy("Description"), max_length=300, blank=True)
    accent = models.CharField(max_length=7, blank=True)
    # See `common.site.members_only`.
    was_members_only = models.BooleanField(default=False, editable=False)
    # hides the superusers' checklist
    is_setup_dismissed = models.BooleanField(default=False, editable=False)
    # when an administrator turned the weekly digest on; it quotes no older post
    digest_since = models.DateTimeField(null=True, editable=False)

    class Meta:
        verbose_name = verbose_name_plural = gettext_lazy("name, logo and colour")

    def __str__(self) -> str:
        return _("Name, logo and colour")


class SiteImage(models.Model):
    """The logo in one size. It is no `Media` row, which would be deleted with its uploader."""

    kind = models.CharField(max_length=20, unique=True)
    # a hash of `png`, which is part of the image's URL
    digest = models.CharField(max_length=16)
    png = models.BinaryField()

    def __str__(self) -> str:
        return f"logo as {self.kind}"
