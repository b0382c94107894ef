"""Admin classes for large tables, and tokens that let staff load private files."""

from collections.abc import Callable, Container
from datetime import MAXYEAR, MINYEAR, datetime
from functools import wraps
from typing import Any, ClassVar

from django.contrib import admin, messages
from django.core import signing
from django.core.exceptions import ValidationError
from django.core.paginator import Paginator
from django.db.models import Model, QuerySet
from django.forms import BooleanField, CharField, DateTimeField, DateTimeInput, ModelForm
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.template.response import TemplateResponse
from django.urls import URLPattern
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.text import capfirst
from django.utils.timezone import get_current_timezone_name, localtime
from django.utils.translation import gettext as _

from common.errors import ServiceError
from common.http import multipart
from common.http.exceptions import STATUS
from common.languages import ENGLISH, current_language, in_english
from common.limits.media import MEGABYTE
from common.text.lines import with_lf

# A change list shows at most this many rows in total. Staff find other rows by searching or
# filtering.
MAX_ROWS = 10_000
# An action changes at most this many rows in one request.
MAX_SELECTED = 500
_FILE_TOKEN_SECONDS = 15 * 60
_PLAIN_TEXT = "text/plain; charset=utf-8"
# Staff write these fields in any language, which may run from right to left.
_PROSE_FIELDS = ("note", "public_comment", "text")


class BoundedPaginator(Paginator):  # type: ignore[type-arg]
    """Counts at most `MAX_ROWS` rows, so later rows are not on any page.

    The count keeps the queryset's ordering, so that the database can use the same index as for the
    list.
    """

    @cached_property
    def count(self) -> int:
        return int(self.object_list.values("pk")[:MAX_ROWS].count())  # type: ignore[attr-defined]


class LargeTableAdmin(admin.ModelAdmin):  # type: ignore[type-arg]
    """Lists the newest rows first, in no other order, and never counts a whole table.

    Subclasses search in `get_search_results`, by columns with an index. `search_fields` only makes
    Django show the search box.
    """

    # A subset of view, add, change and delete. The other actions are refused, also to superusers
    staff_may: ClassVar[Container[str]] = frozenset()

    paginator = BoundedPaginator
    show_full_result_count = False
    list_per_page = 50
    sortable_by: ClassVar[tuple[str, ...]] = ()
    ordering = ("-id",)

    def lookup_allowed(self, lookup: str, value: str, request: HttpRequest | None = None) -> bool:
        """Allows a lookup in the URL only if it belongs to one of the list's filters.

        By default, Django allows lookups on every column. Such lookups may read the whole table,
        cause a 500 with an invalid regex, and let staff guess a superuser's password hash character
        by character.
        """
        return any(
            lookup == getattr(list_filter, "parameter_name", None)
            for list_filter in self.list_filter
        )

    def has_view_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return "view" in self.staff_may and super().has_view_permission(request, obj)

    def has_add_permission(self, request: HttpRequest) -> bool:
        return "add" in self.staff_may and super().has_add_permission(request)

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return "change" in self.staff_may and super().has_change_permission(request, obj)

    def has_delete_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return "delete" in self.staff_may and super().has_delete_permission(request, obj)

    def response_action(
        self, request: HttpRequest, queryset: QuerySet[Any], *args: Any, **kwargs: Any
    ) -> HttpResponse | None:
        selects_all = BooleanField().to_python(request.POST.get("select_across"))  # as Django does
        if selects_all and len(queryset[: MAX_SELECTED + 1]) > MAX_SELECTED:
            # Translators: The name is a plural, such as "members" or "posts".
            problem = _("An action changes %(limit)s %(name)s at most: search or filter for fewer.")
            values = {"limit": MAX_SELECTED, "name": self.opts.verbose_name_plural}
            self.message_user(request, problem % values, messages.ERROR)
            return HttpResponseRedirect(request.get_full_path())
        return super().response_action(request, queryset, *args, **kwargs)

    # Django builds its titles around the model's name, which is bad grammar in other languages.
    def changelist_view(
        self, request: HttpRequest, extra_context: dict[str, Any] | None = None
    ) -> HttpResponse:
        context = {"title": capfirst(self.opts.verbose_name_plural)} | (extra_context or {})
        return super().changelist_view(request, context)

    def changeform_view(
        self,
        request: HttpRequest,
        object_id: str | None = None,
        form_url: str = "",
        extra_context: dict[str, Any] | None = None,
    ) -> HttpResponse:
        context = _name_page(self.opts.verbose_name) | (extra_context or {})
        return super().changeform_view(request, object_id, form_url, context)

    def formfield_for_dbfield(self, db_field: Any, request: HttpRequest, **kwargs: Any) -> Any:
        field = super().formfield_for_dbfield(db_field, request, **kwargs)
        if isinstance(field, CharField) and db_field.name in _PROSE_FIELDS:
            field.widget.attrs["dir"] = "auto"
        return field

    # The history stores each object's name, which `__str__` may translate.
    def log_addition(self, request: HttpRequest, obj: Any, message: Any) -> Any:
        with in_english():
            return super().log_addition(request, obj, message)

    def log_change(self, request: HttpRequest, obj: Any, message: Any) -> Any:
        with in_english():
            return super().log_change(request, obj, message)

    def log_deletions(self, request: HttpRequest, queryset: Any) -> Any:
        with in_english():
            return super().log_deletions(request, queryset)

    def history_view(
        self, request: HttpRequest, object_id: str, extra_context: dict[str, Any] | None = None
    ) -> HttpResponse:
        """Translates our own entries: a text of `gettext_noop`, and maybe a colon and a reason."""
        response = super().history_view(request, object_id, extra_context)
        if isinstance(response, TemplateResponse) and response.context_data:
            for entry in response.context_data["action_list"]:
                text, colon, reason = entry.change_message.partition(": ")
                if text and not text.startswith("["):  # Django translates its own entries of JSON
                    entry.change_message = _(text) + colon + reason
        return response


def _name_page(noun: object) -> dict[str, Any]:
    return {} if current_language() == ENGLISH else {"title": capfirst(str(noun))}


class MultilineField(CharField):
    """Counts a line break as one character, as browsers do."""

    def to_python(self, value: Any) -> str:
        return with_lf(super().to_python(value) or "")


class DateTimePickerField(DateTimeField):
    """Uses the browser's own picker instead of the admin's two inputs, and names the time zone."""

    def __init__(self, **options: Any) -> None:
        widget = DateTimeInput({"type": "datetime-local"}, "%Y-%m-%dT%H:%M")
        zone = get_current_timezone_name().replace("_", " ")
        zone_text = _("Time zone: %(zone)s.") % {"zone": zone}
        help_text = f"{zone_text} {options.get('help_text', '')}".strip()
        super().__init__(**options | {"widget": widget, "help_text": help_text})

    def validate(self, value: datetime | None) -> None:
        super().validate(value)
        if value and value.year in (MINYEAR, MAXYEAR):  # it may not exist in another zone
            raise ValidationError(
                _("Choose a year between %(first)s and %(last)s.")
                % {"first": MINYEAR + 1, "last": MAXYEAR - 1}
            )


class _UploadForm(ModelForm):  # type: ignore[type-arg]
    def is_multipart(self) -> bool:
        return True


class LongTextAdmin(LargeTableAdmin):
    """An admin whose form is sent as an upload, because its texts may exceed `MAX_BODY_BYTES`."""

    form = _UploadForm

    def get_urls(self) -> list[URLPattern]:
        routes = super().get_urls()
        for route in routes:
            if (route.name or "").endswith(("_add", "_change")):
                route.callback = receive_upload(route.callback, max_bytes=MEGABYTE)
        return routes


def receive_upload(
    view: Callable[..., HttpResponse], *, max_bytes: int
) -> Callable[..., HttpResponse]:
    """Lets a view of the admin accept a multipart form."""

    @wraps(view)
    def receive(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if multipart.IS_UPLOAD not in request.META:
            return view(request, *args, **kwargs)
        try:
            with multipart.receive_multipart(request, request.user.pk):
                return view(request, *args, **kwargs)
        except ServiceError as error:
            text = _("Nothing was saved: %(problem)s. Go back to find your text.") % {
                "problem": error.message
            }
            return HttpResponse(text, status=STATUS[type(error)], content_type=_PLAIN_TEXT)

    return multipart.takes_files(receive, max_bytes=max_bytes)


def format_admin_time(moment: datetime) -> str:
    """Formats a datetime for a display method of a ModelAdmin.

    On the change form, Django formats model fields, but not the results of methods.
    """
    return date_format(localtime(moment), "DATETIME_FORMAT")


def sign_file_token(request: HttpRequest, media_id: int) -> str:
    """Returns a temporary token with which this staff member can load a direct message's file."""
    return _signer(request).sign(str(media_id))


def has_valid_file_token(request: HttpRequest, media_id: int) -> bool:
    """Returns whether the query's `grant` token is valid for this file and staff member."""
    try:
        granted_id = _signer(request).unsign(
            request.GET.get("grant", ""), max_age=_FILE_TOKEN_SECONDS
        )
    except signing.BadSignature:
        return False
    return granted_id == str(media_id)


def _signer(request: HttpRequest) -> signing.TimestampSigner:
    return signing.TimestampSigner(salt=f"admin files of {request.user.pk}")
