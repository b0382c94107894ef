"""Admin pages for announcements."""

from typing import Any, ClassVar

from django import forms
from django.contrib import admin
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone
from django.utils.text import format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext

from accounts import permissions, services
from accounts.admin.adding import AddOnceAdmin, KeyedForm
from accounts.admin.site_profile import ProfileInvalidatingAdmin
from accounts.models import Announcement
from common.admin import DateTimePickerField, MultilineField
from common.text import markdown


class AnnouncementForm(KeyedForm):
    mark_unread = forms.BooleanField(
        label=gettext_lazy("Show again"),
        required=False,
        help_text=gettext_lazy("Users who have dismissed it see it on Home again."),
    )

    class Meta:
        field_classes: ClassVar = {
            "text": MultilineField,
            "starts_at": DateTimePickerField,
            "ends_at": DateTimePickerField,
        }
        help_texts: ClassVar = {
            "text": format_lazy(
                "{} {}",
                gettext_lazy(
                    "Each user sees it on Home until they dismiss it. You can use @names and "
                    "#hashtags."
                ),
                markdown.HELP_TEXT,
            ),
            "ends_at": gettext_lazy("Without an end, it stays until you delete it."),
        }

    def clean(self) -> None:
        starts_at, ends_at = self.cleaned_data.get("starts_at"), self.cleaned_data.get("ends_at")
        if starts_at and ends_at and ends_at <= starts_at:
            self.add_error("ends_at", _("The end must be after the start."))


@admin.register(Announcement)
class AnnouncementAdmin(AddOnceAdmin, ProfileInvalidatingAdmin):
    staff_may = permissions.STAFF_MAY["announcement"]
    form = AnnouncementForm
    list_display = ("__str__", "state", "starts_at", "ends_at")

    @admin.display(description=gettext_lazy("State"))
    def state(self, announcement: Announcement) -> str:
        now = timezone.now()
        if announcement.starts_at > now:
            return pgettext("announcement", "scheduled")
        if announcement.ends_at and announcement.ends_at <= now:
            return pgettext("announcement", "ended")
        return pgettext("announcement", "current")

    def get_fields(self, request: HttpRequest, obj: Announcement | None = None) -> Any:
        fields = ("text", "starts_at", "ends_at")
        is_editing = obj and self.has_change_permission(request, obj)
        return (*fields, "mark_unread") if is_editing else fields

    def save_model(self, request: HttpRequest, obj: Announcement, form: Any, change: bool) -> None:
        super().save_model(request, obj, form, change)
        if form.cleaned_data["mark_unread"]:
            services.mark_announcement_unread(obj.id)

    def get_deleted_objects(self, objs: Any, request: HttpRequest) -> Any:
        """Lists only the announcements. Django would load and list every user's read mark."""
        return [str(obj) for obj in objs], {self.opts.verbose_name_plural: len(objs)}, set(), []

    def delete_model(self, request: HttpRequest, obj: Announcement) -> None:
        services.delete_announcement(obj.id)

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[Announcement]) -> None:
        for announcement in queryset:
            services.delete_announcement(announcement.id)
