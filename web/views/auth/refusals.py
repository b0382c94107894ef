"""Explains why a step of a log-in or of a sign-up was refused."""

from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import Conflict, ServiceError
from hydration.shapes import Json
from web.pages.errors import errors_by_field


def build_refusal_context(error: ServiceError, username: str = "") -> Json:
    """Returns the status and the errors of the form. `username` is the one that a sign-up chose."""
    errors = errors_by_field(error)
    if "username" in errors and username.strip() and not accounts.is_username(username.strip()):
        errors["username"] = [_describe_invalid_username(username.strip())]
    taken_fields = list(error.fields) if isinstance(error, Conflict) else []
    return {"status": 422, "errors": errors, "taken_fields": taken_fields}


def _describe_invalid_username(name: str) -> str:
    """Names only the violated condition, whereas the API's error states the whole rule."""
    joined_name = "_".join(name.split())
    if " " in name and accounts.is_username(joined_name):
        return _("a username has no spaces. Try %(name)s") % {"name": joined_name}
    if name.isdigit():
        return _("add a letter")
    if name.strip(".-") != name:
        return _("a username cannot begin or end with a dot or a hyphen")
    return _("use only the letters a to z, digits, dots, hyphens and underscores")
