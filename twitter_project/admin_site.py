"""The admin site, and the checks for all of its views."""

from collections.abc import Callable
from contextlib import suppress
from functools import partial, wraps
from typing import Any, cast

from django.conf import settings
from django.contrib import messages
from django.contrib.admin import AdminSite
from django.contrib.admin.forms import AdminPasswordChangeForm
from django.contrib.admin.helpers import ACTION_CHECKBOX_NAME
from django.contrib.admin.models import LogEntry
from django.contrib.auth.views import PasswordChangeView
from django.core.exceptions import BadRequest, ValidationError
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.template.response import TemplateResponse
from django.urls import path, reverse
from django.utils import timezone
from django.utils.functional import SimpleLazyObject
from django.utils.module_loading import import_string
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts import selectors, services
from accounts.mail import texts
from accounts.models import User
from accounts.selectors.waiting import count_waiting
from common.errors import ServiceError, TooMany, Unavailable
from common.http.throttling import client_address
from common.ids import parse_id
from twitter_project import admin_activity, admin_index, admin_login
from upkeep.health import read_health
from upkeep.version import DATA_FORMAT, VERSION
from web import zones
from web.identities import describe_provider

_ZONE_COOKIE = "admin_zone"  # admin_zone.js sets it
# On a phone, admin_lists.css shows each row of these lists as a card.
_CARD_MODELS = ("announcement", "application", "case", "invitation", "logentry", "tweet", "user")
# The list of recent actions translates the stored names of these models' rows.
_MODELS_WITH_FIXED_NAMES = ("sitepage", "siteprofile")


class OwnPasswordForm(AdminPasswordChangeForm):
    """A password change form that rate-limits wrong old passwords, as the API does."""

    user: User

    def __init__(self, *args: Any, request: HttpRequest, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._ip_address = client_address(request)

    def clean_old_password(self) -> str:
        password: str = self.cleaned_data["old_password"]
        try:
            services.check_own_password(
                user_id=self.user.id, password=password, ip_address=self._ip_address
            )
        except TooMany as error:
            raise admin_login.too_many_error(error) from None
        except ServiceError as error:
            raise ValidationError(error.message, code="password_incorrect") from None
        return password

    def save(self, commit: bool = True) -> User:
        """Sets the password and ends the user's sessions. The view renews the current session."""
        new_password = self.cleaned_data["new_password1"]
        updated_user = services.set_password(user_id=self.user.id, new_password=new_password)
        self.user.password, self.user.session_epoch = (
            updated_user.password,
            updated_user.session_epoch,
        )
        return self.user


class Site(AdminSite):
    index_title = gettext_lazy("Administration")
    enable_nav_sidebar = False  # lists need the width
    login_form = admin_login.SignInForm
    login_template = "twitter_project/admin_login.html"

    def each_context(self, request: HttpRequest) -> dict[str, Any]:
        """Adds the look, the version, and `waiting`: the counts of the moderation queue.

        `waiting` is lazy, so it is read during rendering, after the view's transaction has ended.
        """
        profile = selectors.get_cached_site_profile()
        has_pages = "web" in settings.SERVICES  # they serve the logo and the colours
        return super().each_context(request) | {
            "site_header": profile.name,
            "site_title": profile.name,
            "site_icon": profile.images["icon"] if has_pages else "",
            "site_accent": profile.accent if has_pages else "",
            "card_models": _CARD_MODELS,
            "models_with_fixed_names": _MODELS_WITH_FIXED_NAMES,
            "sends_email": texts.can_send(),
            "waiting": SimpleLazyObject(partial(_find_waiting, request)),
            "version": VERSION,
            "data_format": DATA_FORMAT,
        }

    def index(
        self, request: HttpRequest, extra_context: dict[str, Any] | None = None
    ) -> TemplateResponse:
        """Adds the site's health for administrators."""
        context = dict(extra_context or {})
        if cast(User, request.user).is_superuser:
            context |= {
                "health": read_health(),
                "has_separate_workers": bool(settings.RABBITMQ_URL),
            }
        return super().index(request, context)

    def get_app_list(self, request: HttpRequest, app_label: str | None = None) -> list[Any]:
        apps = super().get_app_list(request, app_label)
        return apps if app_label else admin_index.regroup(apps)

    def password_change(  # type: ignore[override]  # the stubs lack the redirect
        self, request: HttpRequest, extra_context: dict[str, Any] | None = None
    ) -> HttpResponseBase:
        """Runs Django's view with `OwnPasswordForm`. Two-step log-in guards it, as in the API."""
        if cast(User, request.user).two_factor and not admin_login.is_confirmed(request):
            return admin_login.repeat_login(request)
        request.current_app = self.name
        view = PasswordChangeView.as_view(
            form_class=partial(OwnPasswordForm, request=request),
            success_url=reverse("admin:password_change_done", current_app=self.name),
            extra_context={**self.each_context(request), **(extra_context or {})},
        )
        response = view(request)
        if response.status_code == 302 and admin_login.is_continued(request):
            messages.success(request, _("Your password is changed. Log in with the new one."))
        return response

    def get_log_entries(self, request: HttpRequest) -> QuerySet[LogEntry]:
        """Returns the admin's log without the entries about tweets.

        Older entries about deleted tweets may contain the text of direct messages.
        """
        return super().get_log_entries(request).exclude(content_type__app_label="tweets")

    def has_permission(self, request: HttpRequest) -> bool:
        return super().has_permission(request) and admin_login.is_session_valid(request)

    def login(
        self, request: HttpRequest, extra_context: dict[str, Any] | None = None
    ) -> HttpResponse:
        """Adds a button for staff who are signed in on the pages."""
        if "continue" in request.POST:
            return admin_login.continue_from_pages(request)
        provider = describe_provider() if "web" in settings.SERVICES else None
        context = {"offer": admin_login.find_offer(request), "sso": provider}
        response = super().login(request, context | (extra_context or {}))
        admin_login.record_form_login(request)
        return response

    def logout(
        self, request: HttpRequest, extra_context: dict[str, Any] | None = None
    ) -> TemplateResponse:
        """Also ends the session on the pages, whose button would otherwise reopen the admin."""
        user, is_continued = cast(User, request.user), admin_login.is_continued(request)
        response = super().logout(request, extra_context)
        if is_continued and request.method == "POST":
            admin_login.log_out_of_pages(request, response, user)
        return response

    def get_urls(self) -> list[Any]:
        notify = self.admin_view(import_string("accounts.admin.broadcasts.notify_everybody"))
        return [
            path("activity/", self.admin_view(admin_activity.render_activity), name="activity"),
            path("notify/<str:tweet_id>/", notify, name="notify_everybody"),
            *super().get_urls(),
        ]

    def admin_view[View: Callable[..., Any]](self, view: View, cacheable: bool = False) -> View:
        return super().admin_view(_in_readers_zone(_refuse_bad_ids(view)), cacheable)


def _find_waiting(request: HttpRequest) -> dict[str, int]:
    """Counts the items that wait for moderators. Returns {} if the moderation service is down."""
    try:
        counts = count_waiting(cast(User, request.user))
    except Unavailable:
        return {}
    return counts._asdict() | {"cases": counts.reports + counts.appeals}


def _in_readers_zone[View: Callable[..., Any]](view: View) -> View:
    """Makes the view show and read times in the browser's time zone, or in UTC without scripts."""

    @wraps(view)
    def zoned(request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        name = request.COOKIES.get(_ZONE_COOKIE, "")
        with timezone.override(name if name and name in zones.list_names() else "UTC"):
            response = view(request, *args, **kwargs)
            if isinstance(response, TemplateResponse):
                # The last hours of the year 9999 do not exist in every zone. Django then renders
                # the page later, in UTC.
                with suppress(OverflowError):
                    response.render()
        return response

    return cast(View, zoned)


def _refuse_bad_ids[View: Callable[..., Any]](view: View) -> View:
    """Refuses a bulk action with 400 if an id is malformed, before Django queries by that id."""

    @wraps(view)
    def checked(request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        if request.method == "POST":
            for id in request.POST.getlist(ACTION_CHECKBOX_NAME):
                if parse_id(id) is None:
                    raise BadRequest("a selected id is malformed")
        return view(request, *args, **kwargs)

    return cast(View, checked)
