"""The admin page for the site's name, logo and colour."""

from typing import Any

from django.contrib import admin
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.template.response import TemplateResponse
from django.urls import URLPattern, path
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop, ngettext

from accounts import permissions, services
from accounts.admin.site_profile_form import SiteProfileForm
from accounts.models import SiteImage, SiteProfile
from common.admin import LargeTableAdmin, receive_upload
from common.database.transactions import on_commit
from common.errors import Invalid, Unavailable
from common.field_errors import name_problem
from common.limits.media import MAX_VIDEO_BYTES
from common.site import profile as site_profile
from common.site.palette import DARK, LIGHT, derive_palette


@admin.register(SiteProfile)
class SiteProfileAdmin(LargeTableAdmin):
    """Has one form instead of a list.

    Django's change view does not fit, because it runs in a transaction, in which the media service
    must not be called.
    """

    staff_may = permissions.STAFF_MAY["siteprofile"]

    def get_urls(self) -> list[URLPattern]:
        # The route accepts any upload, so that the form can say that it is too large for a logo.
        view = receive_upload(self.admin_site.admin_view(self.edit), max_bytes=MAX_VIDEO_BYTES)
        return [path("", view, name="accounts_siteprofile_changelist")]

    def edit(self, request: HttpRequest) -> HttpResponse:
        if not self.has_change_permission(request):
            raise PermissionDenied
        profile = SiteProfile.objects.first() or SiteProfile()
        if request.method != "POST":
            return self._render(request, SiteProfileForm(instance=profile), profile)
        form = SiteProfileForm(request.POST, request.FILES)
        if form.is_valid() and self._save(request, form):
            return HttpResponseRedirect(request.path)
        return self._render(request, form, profile)

    def _save(self, request: HttpRequest, form: SiteProfileForm) -> bool:
        """Saves the form, or adds an error to it. Returns whether it has saved."""
        values = form.cleaned_data
        fields = {name: values[name] for name in form.Meta.fields}
        try:
            profile = services.update_site_profile(
                fields, logo=values["logo"], removes_logo=values["removes_logo"]
            )
        except Invalid as error:
            problem = name_problem(_("The logo"), error.fields["logo"][0])
            form.add_error("logo", f"{problem}.")
        except Unavailable:
            form.add_error("logo", _("The logo cannot be processed now. Try again in a moment."))
        else:
            self.log_change(request, profile, gettext_noop("Changed."))
            seconds = site_profile.CACHE_SECONDS
            message = ngettext(
                "Saved. All pages show the change within %(num)s second.",
                "Saved. All pages show the change within %(num)s seconds.",
                seconds,
            )
            self.message_user(request, message % {"num": seconds})
        return not form.errors

    def _render(
        self, request: HttpRequest, form: SiteProfileForm, profile: SiteProfile
    ) -> HttpResponse:
        digest = SiteImage.objects.filter(kind="192").values_list("digest", flat=True).first()
        themes = {_("Light theme"): LIGHT, _("Dark theme"): DARK} if profile.accent else {}
        context = {
            "title": str(profile),
            "form": form,
            "logo_url": digest and site_profile.image_url("192", digest),
            "palettes": {name: derive_palette(profile.accent, themes[name]) for name in themes},
        }
        return TemplateResponse(
            request,
            "admin/accounts/site_profile.html",
            self.admin_site.each_context(request) | context,
        )


class ProfileInvalidatingAdmin(LargeTableAdmin):
    """An admin whose rows are part of the cached profile. This process shows a change at once."""

    def save_model(self, request: HttpRequest, obj: Any, form: Any, change: bool) -> None:
        super().save_model(request, obj, form, change)
        on_commit("accounts", site_profile.invalidate)

    def delete_model(self, request: HttpRequest, obj: Any) -> None:
        super().delete_model(request, obj)
        on_commit("accounts", site_profile.invalidate)
