import argparse
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from accounts import services
from accounts.models import User


class Command(BaseCommand):
    help = (
        "Deletes an account that is suspended or has left, and its tweets, at its owner's request. "
        "There is no undo."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument("username", help="the username of the account")
        parser.add_argument("--yes", action="store_true", help="confirm the deletion")

    def handle(self, *args: Any, username: str, yes: bool, **options: Any) -> None:
        user = User.objects.named(username).exclude(suspended_at=None, left_at=None).first()
        if user is None:
            raise CommandError(
                f"username: there is no suspended user {username!r}, nor one who has left"
            )
        if not yes:
            raise CommandError(f"add --yes to delete @{user.username} ({user.email}) for ever")
        services.delete_user(user_id=user.id)
        self.stdout.write(f"deleted @{user.username}; the workers delete its tweets and pictures")
