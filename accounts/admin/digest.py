"""The page on which an administrator turns the weekly digest on or off."""

from typing import Any

from django.conf import settings
from django.contrib import admin
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.template.response import TemplateResponse
from django.urls import URLPattern, path
from django.utils.translation import gettext as _

from accounts import permissions
from accounts.models import Digest, SiteProfile
from accounts.services.digests import switch_digest
from common.admin import LargeTableAdmin


@admin.register(Digest)
class DigestAdmin(LargeTableAdmin):
    """Has one switch instead of a list."""

    staff_may = permissions.STAFF_MAY["digest"]
    ordering = ("user_id",)

    def get_model_perms(self, request: HttpRequest) -> dict[str, Any]:
        return super().get_model_perms(request) if settings.MEMBERS_ONLY else {}

    def get_urls(self) -> list[URLPattern]:
        return [path("", self.admin_site.admin_view(self.edit), name="accounts_digest_changelist")]

    def edit(self, request: HttpRequest) -> HttpResponse:
        if not self.has_change_permission(request):
            raise PermissionDenied
        if not settings.MEMBERS_ONLY:
            raise Http404
        if request.method == "POST":
            switch_digest(is_on="on" in request.POST, moderator=str(request.user))
            return HttpResponseRedirect(request.path)
        is_on = SiteProfile.objects.exclude(digest_since=None).exists()
        context = self.admin_site.each_context(request) | {
            "title": _("Weekly digest"),
            "is_on": is_on,
        }
        return TemplateResponse(request, "admin/accounts/digest.html", context)
