"""Pages that the administrator writes."""

from django.db import models
from django.utils.translation import gettext_lazy


class SitePage(models.Model):
    class Name(models.TextChoices):
        RULES = "rules", gettext_lazy("Rules")
        PRIVACY = "privacy", gettext_lazy("Privacy")
        CONTACT = "contact", gettext_lazy("Contact")
        FRONT = "front", gettext_lazy("Front page")
        ABOUT = "about", gettext_lazy("About")

    name = models.CharField(gettext_lazy("Name"), max_length=20, choices=Name, unique=True)
    text = models.TextField(gettext_lazy("Text"), max_length=30_000)
    # false until the page is saved in data format 5 or later; see `common.text.plain_pages`
    is_markdown = models.BooleanField(default=False, db_default=False, editable=False)

    class Meta:
        verbose_name = gettext_lazy("site page")
        verbose_name_plural = gettext_lazy("site pages")

    def __str__(self) -> str:
        return self.get_name_display()
