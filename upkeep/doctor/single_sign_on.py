"""Checks the provider of single sign-on, whom it admits, and the accounts that are linked to it.

Only a log-in can test the client's id and secret.
"""

import time
from collections.abc import Iterator
from contextlib import suppress

from django.conf import settings
from django.contrib.auth.models import Group
from django.db import Error
from django.db.models import Count

from accounts.models import Identity, User
from accounts.oidc.code_flow import get_redirect_url
from accounts.oidc.id_tokens import LEEWAY_SECONDS, fetch_keys
from accounts.oidc.provider import ProviderDown, ProviderError, fetch_configuration
from accounts.selectors.auth.identities import has_identity, has_user
from common.errors import one_line
from common.permissions import MODERATORS_GROUP
from upkeep.doctor.findings import Finding
from upkeep.program import PROGRAM

_COMPONENT = "single sign-on"
_GOOGLE_ISSUER = "https://accounts.google.com"


def check_single_sign_on() -> Iterator[Finding]:
    if settings.OIDC_ISSUER:
        yield _check_redirect_url()
        yield from _check_provider()
        yield from check_admission()
    elif settings.OIDC_CLIENT_ID or settings.OIDC_MEMBERS or settings.OIDC_MODERATORS:
        yield _warn("is off, so the other OIDC_ variables have no effect", "set OIDC_ISSUER")
    with suppress(Error):  # the check of the database reports it
        yield from _check_other_issuers()
        if settings.OIDC_ISSUER:
            yield _check_unlinked_accounts()
            yield from _check_moderators_group()


def check_admission() -> Iterator[Finding]:
    """Warns of settings that admit more or fewer people than they seem to. It sends no request."""
    if settings.OIDC_MEMBERS == ["*"] and settings.OIDC_ISSUER == _GOOGLE_ISSUER:
        text = "OIDC_MEMBERS=* admits everybody who has a Google account"
        yield _warn(text, "name your domain, as in OIDC_MEMBERS=hd=school.example")
    if not settings.OIDC_MEMBERS and settings.REGISTRATION == "closed":
        text = "registration is closed, so nobody new can join without an invitation"
        yield _warn(text, "set OIDC_MEMBERS to admit the provider's people")
    if settings.OIDC_MEMBERS and settings.PASSWORD_LOGIN and settings.REGISTRATION == "open":
        text = "registration is open, so people outside OIDC_MEMBERS can join with a password"
        yield _warn(text, "set REGISTRATION=closed or PASSWORD_LOGIN=false")


def _check_redirect_url() -> Finding:
    try:
        return Finding(_COMPONENT, f"the redirect URL to register is {get_redirect_url()}")
    except ProviderError as error:
        return Finding(_COMPONENT, str(error), "set it, and register SITE_URL/login/sso/back")


def _check_provider() -> Iterator[Finding]:
    remedy = "set OIDC_ISSUER to the issuer that the provider names, and check its public URL"
    try:
        configuration = fetch_configuration()
        yield Finding(_COMPONENT, f"discovery works at {configuration.issuer}")
        yield _check_clock(configuration.sent_at)
        remedy = "let the provider publish an RSA or EC signing key"
        yield Finding(_COMPONENT, f"signing keys: {len(fetch_keys(configuration))}")
    except ProviderError as error:
        if "certificate" in str(error).lower():
            remedy = "set TLS_CA_FILE to its certificate's authority, or correct OIDC_ISSUER's host"
        elif isinstance(error, ProviderDown):
            remedy = "start the provider, let this machine reach it, or correct OIDC_ISSUER"
        yield Finding(_COMPONENT, one_line(error), remedy)


def _check_clock(sent_at: int | None) -> Finding:
    if sent_at is None:
        return Finding(_COMPONENT, "clock not compared, because the provider sends no Date header")
    skew = sent_at - int(time.time())
    if abs(skew) <= LEEWAY_SECONDS / 2:
        return Finding(_COMPONENT, f"clock {skew:+} s")
    text = f"its clock differs from this machine's by {skew:+} s; log-ins allow {LEEWAY_SECONDS} s"
    is_tolerated = abs(skew) <= LEEWAY_SECONDS
    return Finding(_COMPONENT, text, "run NTP on both machines", is_warning=is_tolerated)


def _check_other_issuers() -> Iterator[Finding]:
    identities = Identity.objects.filter(has_user()).exclude(issuer=settings.OIDC_ISSUER)
    for issuer, count in identities.values_list("issuer").annotate(Count("pk")).order_by("issuer"):
        text = (
            f"{_format_accounts(count)} cannot log in with {issuer}, "
            f"because OIDC_ISSUER is {settings.OIDC_ISSUER or 'not set'}"
        )
        if settings.OIDC_ISSUER:
            remedy = (
                f"if only the provider's URL changed, run {PROGRAM} identities move {issuer}; "
                "otherwise link or unlink each account"
            )
        else:
            remedy = (
                "restore the OIDC_ variables and PASSWORD_LOGIN, "
                f"or run {PROGRAM} identities unlink --all"
            )
        yield Finding(_COMPONENT, text, remedy)


def _check_unlinked_accounts() -> Finding:
    """Leaves out superusers, who keep their passwords anyway, and suspended users."""
    count = User.objects.local().active().filter(~has_identity(), is_superuser=False).count()
    if not count:
        return Finding(_COMPONENT, "no active account is unlinked, apart from administrators")
    return _warn(
        f"OIDC_MEMBERS and OIDC_SESSION_DAYS do not cover {_format_accounts(count)} without a link",
        f"ask the owners to link them; see {PROGRAM} identities list --unlinked",
    )


def _check_moderators_group() -> Iterator[Finding]:
    if settings.OIDC_MODERATORS and not Group.objects.filter(name=MODERATORS_GROUP).exists():
        text = f"OIDC_MODERATORS has no effect, because no group is named {MODERATORS_GROUP}"
        yield Finding(_COMPONENT, text, f"rename it back, or run {PROGRAM} migrate_databases")


def _format_accounts(count: int) -> str:
    return f"{count:,} account{'s' if count > 1 else ''}"


def _warn(text: str, remedy: str) -> Finding:
    return Finding(_COMPONENT, text, remedy, is_warning=True)
