"""Admin pages for editing the site's front page, rules and other public texts."""

from typing import Any

from django.contrib import admin
from django.db.models import TextField
from django.http import HttpRequest
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy

from accounts import permissions
from accounts.admin.site_profile import ProfileInvalidatingAdmin
from accounts.models import SitePage
from common.admin import LongTextAdmin, MultilineField
from common.text import markdown

_HELP_TEXT = format_lazy(
    "<b>{}</b> {}",
    gettext_lazy("Anybody can read this page, also on a members-only site."),
    markdown.HELP_TEXT,
)
_PATHS = {"front": "/?preview", "about": "/about"}


@admin.register(SitePage)
class SitePageAdmin(ProfileInvalidatingAdmin, LongTextAdmin):
    staff_may = permissions.STAFF_MAY["sitepage"]
    formfield_overrides = {  # noqa: RUF012 Django declares it as an instance variable
        TextField: {"form_class": MultilineField, "help_text": _HELP_TEXT}
    }

    def view_on_site(self, page: SitePage) -> str:
        return _PATHS.get(page.name, f"/about/{page.name}")

    def save_model(self, request: HttpRequest, obj: SitePage, form: Any, change: bool) -> None:
        obj.is_markdown = True
        super().save_model(request, obj, form, change)
