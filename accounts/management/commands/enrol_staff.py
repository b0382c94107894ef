import argparse
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from accounts import services
from accounts.models import User


class Command(BaseCommand):
    help = (
        "Creates a second factor for an account's access to the admin, replacing any earlier "
        "one, and prints the key for the authenticator app. The key cannot be shown again."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument("username", help="the username of the account")

    def handle(self, *args: Any, username: str, **options: Any) -> None:
        user = User.objects.named(username).first()
        if user is None:
            raise CommandError(f"username: there is no user {username!r}")
        key, link = services.enrol_staff(user_id=user.id)
        self.stdout.write(f"key:  {key}")
        self.stdout.write(f"link: {link}")
