"""The admin's pages of uploads: staff view and remove them.

An upload that may belong to a direct message is listed without its file and its alt text.
"""

from django.contrib import admin
from django.core.exceptions import PermissionDenied
from django.db.models import Q, QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.urls import URLPattern, path, reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from common.admin import format_admin_time, has_valid_file_token
from common.database.index_order import by_index
from common.errors import NotFound, Unavailable
from common.file_urls import KINDS_WITHOUT_PREVIEW
from common.ids import created_at, parse_id
from grpc_services.clients import enforcement, moderation
from grpc_services.domain.audiences import facts_of
from grpc_services.domain.staff_content import ContentAdmin
from media import names, permissions, views
from media.models import NO_OWNER, Media, State, held_by
from media.services import bans

_STATE_LABELS = {
    "processing": pgettext_lazy("upload", "processing"),
    "failed": pgettext_lazy("upload", "failed"),
}
_PURPOSE_LABELS = {
    "tweet": pgettext_lazy("noun", "post"),
    "avatar": pgettext_lazy("picture of a profile", "avatar"),
    "header": pgettext_lazy("picture of a profile", "header"),
}


@admin.register(Media)
class MediaAdmin(ContentAdmin):
    staff_may = permissions.STAFF_MAY["media"]
    list_display = ("id", "preview", "kind", "used_for", "user_id", "holder_id", "uploaded_at")
    fields = (
        *list_display,
        "former_holder_id",
        "alt_text",
        "state",
        "problem",
        "is_hidden",
        "width",
        "height",
        "file_bytes",
    )
    readonly_fields = fields
    search_fields = ("id",)
    search_help_text = gettext_lazy(
        "The address of a file, the id of a picture, its post or its owner, or a @username"
    )

    @admin.display(description=pgettext_lazy("noun", "Preview"))
    def preview(self, media: Media) -> str:
        if media.state != State.READY:
            return str(_STATE_LABELS.get(media.state, media.state))
        if _may_be_private(media):
            return _("(private)")
        return format_html(
            '<a href="{0}"><img src="{0}?preview" alt="{1}" class="preview" loading="lazy"></a>',
            reverse("admin:media_media_file", args=[media.id]),
            media.alt or media.name or str(media),
        )

    @admin.display(description=gettext_lazy("Used for"))
    def used_for(self, media: Media) -> str:
        return str(_PURPOSE_LABELS.get(media.purpose, media.purpose))

    @admin.display(description=gettext_lazy("Alt text"))
    def alt_text(self, media: Media) -> str:
        return _("(private)") if _may_be_private(media) else media.alt or media.name

    @admin.display(description=gettext_lazy("Error"))
    def problem(self, media: Media) -> str:
        return _(media.error) or self.get_empty_value_display()

    @admin.display(description=gettext_lazy("Uploaded at"))
    def uploaded_at(self, media: Media) -> str:
        return format_admin_time(created_at(media.id))

    def get_queryset(self, request: HttpRequest) -> QuerySet[Media]:
        """Leaves out shared images. Staff remove a preview from its tweet, and emoji by a rule."""
        return Media.objects.exclude(state=State.REMOVED).exclude(user_id=NO_OWNER).order_by("-id")

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[Media], search_term: str
    ) -> tuple[QuerySet[Media], bool]:
        term = search_term.strip()
        if not term:
            return queryset, False
        if term.startswith("@"):
            return _filter_by_user(queryset, self._find_user_id(request, term[1:]) or 0), False
        id = names.find_id(term.rpartition("/")[2]) or 0
        if (user_uploads := _filter_by_user(queryset, id)).first():
            return user_uploads, False
        return queryset.filter(Q(id=id) | held_by([id])), False

    def delete_model(self, request: HttpRequest, obj: Media) -> None:
        bans.remove_as_staff(Media.objects.filter(id=obj.id), moderator=str(request.user))

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[Media]) -> None:
        bans.remove_as_staff(queryset, moderator=str(request.user))

    def get_urls(self) -> list[URLPattern]:
        view = self.admin_site.admin_view(self.file_view)
        reported_view = self.admin_site.admin_view(self.reported_view)
        return [
            path("<str:object_id>/file/", view, name="media_media_file"),
            path("<str:object_id>/reported/", reported_view, name="media_media_reported"),
            *super().get_urls(),
        ]

    def file_view(self, request: HttpRequest, object_id: str) -> HttpResponseBase:
        """Sends a file, even a suspended user's, without revealing its public name."""
        if not self.has_view_permission(request):
            raise PermissionDenied
        media = Media.objects.filter(id=parse_id(object_id) or 0).first()
        if media is None or media.state != State.READY:
            raise Http404
        if _may_be_private(media) and not has_valid_file_token(request, media.id):
            raise Http404
        return self._send(request, media)

    def reported_view(self, request: HttpRequest, object_id: str) -> HttpResponseBase:
        """Sends a file to a moderator while a report refers to it, even after its removal."""
        if not request.user.has_perm("moderation.view_case"):
            raise PermissionDenied
        media = Media.objects.filter(id=parse_id(object_id) or 0).first()
        try:
            if media is None or not moderation.find_reported_media([media.id]):
                raise Http404
        except Unavailable:
            return HttpResponse(status=503)
        return self._send(request, media)

    def _send(self, request: HttpRequest, media: Media) -> HttpResponseBase:
        if "preview" in request.GET and media.kind in KINDS_WITHOUT_PREVIEW:
            return views.send_icon(media.kind)
        key = media.preview_key if "preview" in request.GET else media.file_key
        try:
            response = views.send(request, media, key)
        except NotFound:
            raise Http404 from None
        except Unavailable:
            return HttpResponse(status=503)
        response["Cross-Origin-Resource-Policy"] = "same-origin"
        return response

    def _find_user_id(self, request: HttpRequest, username: str) -> int | None:
        try:
            return enforcement.find_user_id(username)
        except Unavailable:
            # Translators: "accounts" is a part of the site. Say so, and leave out its name.
            self.message_user(request, _("accounts is down; search by the owner's id"), "warning")
            return None


def _may_be_private(media: Media) -> bool:
    """Returns whether the upload may belong to a tweet that is closed to moderators.

    An upload without a known tweet may belong to a direct message that is still a draft, was just
    sent, or was deleted.
    """
    return media.purpose == "tweet" and not facts_of(media.visibility).is_open_to_moderators


def _filter_by_user(rows: QuerySet[Media], user_id: int) -> QuerySet[Media]:
    return by_index(rows, "user_id", user_id, ("-user_id", "-id"))
