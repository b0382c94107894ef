"""Pages that the administrator writes."""

from django.db import models


class SitePage(models.Model):
    class Name(models.TextChoices):
        RULES = "rules"
        PRIVACY = "privacy"
        CONTACT = "contact"

    name = models.CharField(max_length=20, choices=Name, unique=True)
    text = models.TextField(
        max_length=30_000,
        help_text='Plain text. Begin a heading with "# ", and the items of a list with "- ". '
        "Web and e-mail addresses become links.",
    )

    def __str__(self) -> str:
        return self.get_name_display()
