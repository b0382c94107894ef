import argparse
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from accounts import members_only_mark
from accounts.models import MemberGroup, User
from accounts.services.groups import close_open_groups
from tweets.models import Tweet
from upkeep.backups.reporting import describe_count
from upkeep.program import COMMANDS, mention


class Command(BaseCommand):
    help = (
        "Allows a members-only site to start without MEMBERS_ONLY. That publishes the profiles, "
        "and the tweets that were written for all members."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument("--yes", action="store_true", help="do not ask for confirmation")

    def handle(self, *args: Any, yes: bool, **options: Any) -> None:
        if not members_only_mark.is_stored():
            self.stdout.write("The site is not marked as members-only, so nothing changes.")
            return
        tweets = Tweet.objects.filter(visibility__in=("public", "unlisted"), repost_of=None)
        self.stdout.write(
            f"Anybody on the web will be able to read "
            f"{describe_count(User.objects.active().local().count(), 'account')} and up to "
            f"{describe_count(tweets.count(), 'tweet')} that were meant for members. "
            "Tweets for followers, direct messages and the tweets of groups stay private."
        )
        if num_open := MemberGroup.objects.filter(is_closed=False).count():
            self.stdout.write(
                f"This closes {describe_count(num_open, 'open group')} for good, because anybody "
                "who registers could read an open group. Leaders can still add members."
            )
        if not (yes or _confirm()):
            raise CommandError("nothing was changed: type `publish`, or add --yes")
        close_open_groups()
        members_only_mark.clear()
        self.stdout.write(
            "To open the site, remove MEMBERS_ONLY and restart all processes"
            f"{mention(COMMANDS.restart)}. "
            "Registration is then open too, unless REGISTRATION is set."
        )


def _confirm() -> bool:
    try:
        return input("Type `publish` to go on: ").strip() == "publish"
    except EOFError:
        return False
