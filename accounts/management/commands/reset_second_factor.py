import argparse
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from accounts import selectors, services
from accounts.models import User
from common.errors import Conflict


class Command(BaseCommand):
    help = (
        "Removes an account's authenticator app, passkeys and recovery codes, so that its password "
        "alone logs in. It also ends the account's sessions, and mails the owner."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument("username", help="the username of the account")

    def handle(self, *args: Any, username: str, **options: Any) -> None:
        user = User.objects.named(username.removeprefix("@")).first()
        if user is None:
            raise CommandError(f"username: there is no account named {username!r}")
        try:
            services.reset_factors(user_id=user.id)
        except Conflict as error:
            raise CommandError(f"username: {error.message}") from None
        first_step = "the password" if user.has_usable_password() else "single sign-on"
        self.stdout.write(f"@{user.username} now logs in with {first_step} alone.")
        if selectors.admin_needs_factor(user):
            self.stdout.write(
                f"The admin needs a new factor: run {settings.PROGRAM} enrol_staff {user.username}"
            )
