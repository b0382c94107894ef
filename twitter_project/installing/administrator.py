"""Creates the first administrator. The module is imported before the settings are loaded."""

from dataclasses import dataclass, field
from functools import partial
from io import StringIO

from django.core.exceptions import ImproperlyConfigured, ValidationError
from django.core.management import call_command
from django.core.management.base import CommandError
from django.core.validators import validate_email
from django.db import connections, router

from accounts import passwords, usernames
from common.email_domains import with_ascii_domain
from common.limits import passwords as password_limits
from twitter_project.installing.questions import Questions

# `createsuperuser` reads the same variable.
PASSWORD_VARIABLE = "DJANGO_SUPERUSER_PASSWORD"  # noqa: S105 only a variable's name
_MAX_EMAIL_LENGTH = 254


@dataclass(frozen=True)
class Administrator:
    username: str
    email: str
    password: str = field(repr=False)


def ask(questions: Questions) -> Administrator:
    username = questions.ask("--admin-username", "Administrator's username", _check_username)
    check_password = partial(_check_password, username=username)
    return Administrator(
        username,
        questions.ask("--admin-email", "Administrator's e-mail address", _check_email),
        questions.ask_password(PASSWORD_VARIABLE, "Administrator's password", check_password),
    )


def exists() -> bool:
    from accounts.models import User

    tables = connections[router.db_for_write(User)].introspection.table_names()
    # The query uses only one column, because other columns may not have been migrated yet.
    return User._meta.db_table in tables and User.objects.filter(is_superuser=True).exists()


def create(administrator: Administrator) -> str:
    """Creates the account and its OTP device atomically. Returns the text with the OTP key."""
    from accounts.models import User
    from common.database.transactions import atomic

    key = StringIO()
    try:
        with atomic("accounts"):
            User.objects.create_superuser(
                administrator.username, administrator.email, administrator.password
            )
            call_command("enrol_staff", administrator.username, stdout=key)
    except ValidationError as error:
        raise CommandError(error.messages[0]) from None
    return key.getvalue()


def _check_username(name: str, username: str) -> str:
    if not usernames.is_username(username):
        raise ImproperlyConfigured(
            f"{name}: must be 1 to {usernames.MAX_LENGTH} letters, digits or underscores"
        )
    if usernames.is_reserved(username):
        raise ImproperlyConfigured(f"{name}: {username!r} is reserved; choose another")
    return username


def _check_email(name: str, email: str) -> str:
    problem = ImproperlyConfigured(f"{name}: must be an e-mail address, such as you@example.com")
    email = with_ascii_domain(email)
    if not email.isascii() or len(email) > _MAX_EMAIL_LENGTH:
        raise problem
    try:
        validate_email(email)
    except ValidationError:
        raise problem from None
    return email


def _check_password(name: str, password: str, *, username: str) -> str:
    from accounts.models import User

    try:
        passwords.LengthValidator().validate(password)
    except ValidationError:
        raise ImproperlyConfigured(
            f"{name}: must have {password_limits.MIN_LENGTH} to {password_limits.MAX_LENGTH} "
            "characters"
        ) from None
    if problem := passwords.find_problem(password, User(username=username)):
        raise ImproperlyConfigured(f"{name}: {problem}")
    return password
