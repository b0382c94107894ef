"""Admin pages for editing the site's rules, privacy policy and contact page."""

from django.contrib import admin

from accounts import permissions
from accounts.models import SitePage
from common.admin import LongTextAdmin


@admin.register(SitePage)
class SitePageAdmin(LongTextAdmin):
    staff_may = permissions.STAFF_MAY["sitepage"]

    def view_on_site(self, page: SitePage) -> str:
        return f"/about/{page.name}"
