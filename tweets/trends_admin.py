"""The admin's list of the hashtags that moderators keep out of the trends."""

from typing import Any

from django import forms
from django.db.models import Model, QuerySet
from django.http import HttpRequest, HttpResponse

from common.admin import LargeTableAdmin
from common.errors import NotFound
from common.text.tags import require_hashtag
from tweets import permissions, services
from tweets.models import HiddenTrend

# Keeps a folded hashtag within the size of an entry of PostgreSQL's index.
_MAX_BYTES = 2000


class HiddenTrendForm(forms.ModelForm):  # type: ignore[type-arg]
    tag = forms.CharField(
        label="Hashtag",
        help_text="It leaves the trends in every spelling. Its tweets and its page stay.",
    )

    def clean_tag(self) -> str:
        try:
            tag = require_hashtag(self.cleaned_data["tag"].lstrip("#\uff03"))
        except NotFound:
            raise forms.ValidationError("Enter one hashtag, such as #snow.") from None
        if len(tag.encode()) > _MAX_BYTES:
            raise forms.ValidationError("This hashtag is too long.")
        if HiddenTrend.objects.filter(tag=tag).exists():
            raise forms.ValidationError("This hashtag is kept out of the trends already.")
        return tag


class HiddenTrendAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["hiddentrend"]
    form = HiddenTrendForm
    list_display_links = None

    def changelist_view(
        self, request: HttpRequest, extra_context: dict[str, Any] | None = None
    ) -> HttpResponse:
        headings = {
            "title": "Hashtags kept out of trends",
            "subtitle": "Delete a hashtag from this list to let it trend again.",
        }
        return super().changelist_view(request, headings)

    def add_view(
        self, request: HttpRequest, form_url: str = "", extra_context: dict[str, Any] | None = None
    ) -> HttpResponse:
        context = {"title": "Keep a hashtag out of trends", "show_save_and_continue": False}
        return super().add_view(request, form_url, context)

    def has_module_permission(self, request: HttpRequest) -> bool:
        return self._may(request, "view")

    def has_view_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return self._may(request, "view")

    def has_add_permission(self, request: HttpRequest) -> bool:
        return self._may(request, "add")

    def has_delete_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return self._may(request, "delete")

    def save_model(self, request: HttpRequest, obj: HiddenTrend, form: Any, change: bool) -> None:
        obj.id = services.hide_trend(obj.tag, moderator=request.user.get_username()).id

    def delete_model(self, request: HttpRequest, obj: HiddenTrend) -> None:
        services.show_trends([obj.id], moderator=request.user.get_username())

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[HiddenTrend]) -> None:
        ids = list(queryset.values_list("id", flat=True))
        services.show_trends(ids, moderator=request.user.get_username())

    def _may(self, request: HttpRequest, action: str) -> bool:
        return action in self.staff_may and request.user.has_perm(permissions.HIDES_TRENDS)
