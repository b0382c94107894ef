"""Pages that the administrator writes."""

from django.db import models


class SitePage(models.Model):
    class Name(models.TextChoices):
        RULES = "rules"
        PRIVACY = "privacy"
        CONTACT = "contact"
        FRONT = "front", "Front page"
        ABOUT = "about"

    name = models.CharField(max_length=20, choices=Name, unique=True)
    text = models.TextField(max_length=30_000)
    # false until the page is saved in data format 5 or later; see `common.text.plain_pages`
    is_markdown = models.BooleanField(default=False, db_default=False, editable=False)

    def __str__(self) -> str:
        return self.get_name_display()
