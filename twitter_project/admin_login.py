"""The two ways into the admin: its own form, and a session on the pages.

The second way is a button, not a redirect. The admin's cookie is `Strict`, so the browser withholds
it after a link from another site, and a redirect would loop.
"""

import time
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, cast
from urllib.parse import urlencode

from django.conf import settings
from django.contrib import auth, messages
from django.contrib.admin.forms import AdminAuthenticationForm
from django.contrib.auth.forms import UsernameField
from django.core.exceptions import ValidationError
from django.forms import CharField, TextInput
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.csrf import csrf_protect
from django_otp import devices_for_user
from rest_framework_simplejwt.exceptions import InvalidToken

from accounts import permissions, selectors, services
from accounts.auth import attempts
from accounts.models import FACTOR_METHODS, Login, Method, User
from accounts.serializers.sessions import MAX_CODE_LENGTH
from common.email_domains import with_ascii_domain
from common.errors import OUTAGES, ServiceError, TooMany, Unauthenticated
from common.http.authentication import read_token
from common.http.throttling import client_address
from common.limits.periods import CONFIRMATION_LIFETIME
from grpc_services.people import acting
from web.pages.redirects import redirect_within_site
from web.visitors import find_token, sign_out

_FACTOR_LIFETIME = timedelta(hours=12)
# The keys in the admin's session. django-otp adds its own for a code of the authenticator app.
_FAMILY_KEY = "family"  # the session on the pages that it continues
_FACTORS_KEY = "factor_ids"  # the factors for which a recovery code stood in
_CODES_KEY = "recovery_code_ids"  # the other codes of that code's set
_FACTOR_AT_KEY = "factor_at"  # when the admin's form accepted a factor, in seconds since 1970


class _CodeInput(TextInput):
    def format_value(self, value: object) -> None:
        """Keeps the code out of a refused form, because it may be an unused recovery code."""


class SignInForm(AdminAuthenticationForm):
    """Requires a one-time code if ADMIN_TWO_FACTOR is set or the user has a second factor."""

    error_messages = {  # noqa: RUF012 Django declares it as an instance variable
        **AdminAuthenticationForm.error_messages,
        "invalid_login": gettext_lazy(
            "No administrator or moderator has this username and password."
        ),
    }
    otp_token = CharField(
        label=gettext_lazy("One-time code"),
        required=False,
        max_length=MAX_CODE_LENGTH,
        widget=_CodeInput({"autocomplete": "one-time-code"}),
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["username"] = UsernameField(
            label=_("Username or e-mail address"),
            max_length=254,
            widget=TextInput({"autofocus": True}),
        )
        if not settings.ADMIN_TWO_FACTOR:
            self.fields["otp_token"].widget.attrs["placeholder"] = _(
                "only if you have set up codes"
            )

    def clean(self) -> dict[str, Any]:
        assert self.request
        if self.errors:  # otherwise an empty password would count as a successful attempt
            return self.cleaned_data
        self.cleaned_data["username"] = with_ascii_domain(self.cleaned_data["username"])
        account = f"admin {self.cleaned_data['username']}"
        try:
            with attempts.limit_attempts(
                account=account,
                ip_address=client_address(self.request),
                password=self.cleaned_data["password"],
                exists=False,  # the admin's log-in gets no spare attempts
            ):
                self._check()
        except TooMany as error:
            raise too_many_error(error) from None
        return self.cleaned_data

    def _check(self) -> None:
        name = self.cleaned_data["username"]
        owner = User.objects.with_email(name).first()
        self.cleaned_data["username"] = owner.username if owner else name.removeprefix("@")
        super().clean()
        user: Any = self.get_user()
        if not selectors.may_use_password(user):
            raise ValidationError(_("This account logs in only by single sign-on."))
        user.login_method = self._check_code(user) if _needs_factor(user) else Method.PASSWORD
        if user.login_method == Method.AUTHENTICATOR:
            # django-otp binds the session to the device, so replacing the device ends the session.
            user.otp_device = next(devices_for_user(user), None)

    def _check_code(self, user: User) -> Method:
        if not (code := self.cleaned_data["otp_token"]):
            raise ValidationError(
                _("Enter the one-time code from your authenticator app, or a recovery code.")
            )
        try:
            return services.check_factor(user, services.Proof(code))
        except Unauthenticated:
            raise ValidationError(
                _("The one-time code is wrong or was already used. Enter another one.")
            ) from None


def too_many_error(error: TooMany) -> ValidationError:
    return ValidationError(error.message, code="too_many")


def record_form_login(request: HttpRequest) -> None:
    """Stores how the user logged in, if `SignInForm` has accepted this request."""
    if method := getattr(request.user, "login_method", None):
        request.session.pop(_FAMILY_KEY, None)
        request.session.pop(_FACTORS_KEY, None)
        request.session[_FACTOR_AT_KEY] = time.time() if method in FACTOR_METHODS else 0
        if method == Method.RECOVERY_CODE:
            user = cast(User, request.user)
            request.session[_FACTORS_KEY] = sorted(selectors.get_factor_ids(user))
            request.session[_CODES_KEY] = sorted(selectors.get_recovery_code_ids(user))


@dataclass(frozen=True, slots=True)
class Offer:
    """A staff member's session on the pages."""

    user: User
    login: Login | None  # None if an older version began the session

    @property
    def lacks_factor(self) -> bool:
        return selectors.admin_needs_factor(self.user) and not selectors.has_factor(self.user)


def find_offer(request: HttpRequest) -> Offer | None:
    try:
        token = find_token(request) if "web" in settings.SERVICES else None
        session = read_token(token.encode()) if token else None
    except (InvalidToken, ServiceError, *OUTAGES):  # the form still works
        return None
    if session is None:
        return None
    staff = User.objects.active().filter(is_staff=True, session_epoch=session.epoch)
    user = staff.filter(id=session.viewer.id).first()
    return Offer(user, selectors.find_login(user, session.family)) if user else None


@csrf_protect
def continue_from_pages(request: HttpRequest) -> HttpResponse:
    """Opens the admin for the pages' session, or first sends its user to repeat the log-in."""
    offer = find_offer(request)
    if offer is None or offer.lacks_factor or request.POST["continue"] != str(offer.user.id):
        return HttpResponseRedirect(request.get_full_path())
    user, login = offer.user, offer.login
    if login is None or not permissions.continue_to_admin.allows(
        needs_factor=_needs_factor(user),
        has_recent_factor=selectors.is_recent(login.factor_at, _FACTOR_LIFETIME),
    ):
        query = urlencode({"next": request.get_full_path()})
        return HttpResponseRedirect(f"/login/confirm?{query}")
    request.session.flush()
    auth.login(request, user)
    request.session[_FAMILY_KEY] = login.family
    return redirect_within_site(request, request.GET.get("next"), reverse("admin:index"))


def is_session_valid(request: HttpRequest) -> bool:
    """Returns whether a staff member's admin session still lives, and has passed the factor."""
    user = cast(User, request.user)
    if family := request.session.get(_FAMILY_KEY):
        login = selectors.find_login(user, family)
        if login is None:
            return False
        if selectors.has_factor(user):
            return login.factor_at is not None
        return not settings.ADMIN_TWO_FACTOR
    if factor_ids := request.session.get(_FACTORS_KEY):
        new_codes = selectors.get_recovery_code_ids(user) - set(request.session.get(_CODES_KEY, ()))
        return not new_codes and selectors.get_factor_ids(user).issuperset(factor_ids)
    return not settings.ADMIN_TWO_FACTOR or bool(user.is_verified())  # type: ignore[attr-defined]


def is_continued(request: HttpRequest) -> bool:
    """Returns whether the admin's session continues a session on the pages."""
    return _FAMILY_KEY in request.session


def is_confirmed(request: HttpRequest) -> bool:
    """Returns whether the admin's session has a recent log-in with a factor."""
    if family := request.session.get(_FAMILY_KEY):
        return selectors.is_confirmed(cast(User, request.user), family)
    seconds: float = time.time() - request.session.get(_FACTOR_AT_KEY, 0)
    return timedelta(seconds=seconds) < CONFIRMATION_LIFETIME


def repeat_login(request: HttpRequest) -> HttpResponse:
    """Leads through the log-in that opened the admin's session, and back to this page."""
    query = urlencode({"next": request.get_full_path()})
    if is_continued(request):
        return HttpResponseRedirect(f"/login/confirm?{query}")
    auth.logout(request)
    messages.warning(request, _("That page needs a recent log-in with your second factor."))
    return HttpResponseRedirect(f"{reverse('admin:login')}?{query}")


def log_out_of_pages(request: HttpRequest, response: HttpResponse, user: User) -> None:
    with acting(token=None, address=client_address(request)):
        sign_out(request, response, is_linked=selectors.is_linked(user))


def _needs_factor(user: User) -> bool:
    return selectors.admin_needs_factor(user) or selectors.has_factor(user)
