import argparse
from collections.abc import Iterator
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from accounts import selectors, services
from accounts.models import Identity, User, UserQuerySet
from accounts.oidc.claims import Claims
from accounts.oidc.id_tokens import MAX_SUBJECT_LENGTH, is_subject
from accounts.selectors.auth.identities import has_identity
from common.errors import Conflict, ServiceError

_BATCH_SIZE = 500


class Command(BaseCommand):
    help = "Lists and changes the links between accounts and the provider of single sign-on."

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        actions = parser.add_subparsers(dest="action", required=True)
        listing = actions.add_parser("list", help="print the linked accounts")
        listing.add_argument("--unlinked", action="store_true", help="print the other accounts")

        link = actions.add_parser("link", help="give an account to a person at OIDC_ISSUER")
        link.add_argument("username", help="the account, whose earlier link is replaced")
        link.add_argument("subject", help="the person's id at the provider")

        unlink = actions.add_parser("unlink", help="remove links, and end the accounts' sessions")
        target = unlink.add_mutually_exclusive_group(required=True)
        target.add_argument("username", nargs="?", help="the account")
        target.add_argument("--all", action="store_true", help="unlink all but the expired links")

        move = actions.add_parser("move", help="follow the same provider to its new OIDC_ISSUER")
        move.add_argument("old_issuer", help="the earlier value of OIDC_ISSUER")

    def handle(self, *args: Any, action: str, **options: Any) -> None:
        if action in ("link", "move") and not settings.OIDC_ISSUER:
            raise CommandError("OIDC_ISSUER: is not set")
        if action == "list":
            self._list(is_linked=not options["unlinked"])
        elif action == "link":
            self._link(_get_user(options["username"]), options["subject"])
        elif action == "move":
            self._move(options["old_issuer"].rstrip("/"))
        elif options["all"]:
            self._unlink_all()
        else:
            self._unlink(_get_user(options["username"]))

    def _list(self, *, is_linked: bool) -> None:
        users = User.objects.local().filter(has_identity() if is_linked else ~has_identity())
        for user, identity in _with_identities(users):
            columns = [user.username]
            if identity:
                columns += [identity.issuer, identity.subject, f"{identity.logged_in_at:%Y-%m-%d}"]
                columns.append("expired" if identity.is_expired else "current")
            self.stdout.write("\t".join(columns))

    def _link(self, user: User, subject: str) -> None:
        if not is_subject(subject):
            raise CommandError(f"subject: must have 1 to {MAX_SUBJECT_LENGTH} printable characters")
        claims = Claims(settings.OIDC_ISSUER, subject)
        if not selectors.select_identity(claims).filter(user_id=user.id).exists():
            try:
                services.link_identity(user, claims, replaces=True)
            except ServiceError as error:
                raise CommandError(f"subject: {error.message}") from None
        self.stdout.write(f"@{user.username} now logs in with {settings.OIDC_NAME}.")

    def _unlink_all(self) -> None:
        """Skips people who may have left, because a password reset would let them back in."""
        users = User.objects.filter(has_identity())
        for user, identity in _with_identities(users):
            if identity and identity.is_expired and user.is_active:
                self.stderr.write(f"@{user.username} is not unlinked: the link has expired")
            else:
                self._unlink(user)
        if users.exists():
            raise CommandError(
                "some people may have left; suspend them and run this again, or unlink them by name"
            )

    def _unlink(self, user: User) -> None:
        if not services.unlink_identity(user_id=user.id):
            raise CommandError(f"username: @{user.username} is not linked")
        sentences = [f"@{user.username} is unlinked."]
        if not user.has_usable_password():
            sentences.append("It needs a new password or a new link.")
            if not user.has_trusted_email:
                sentences.append("Its address is not confirmed, so run changepassword for it.")
        self.stdout.write(" ".join(sentences))

    def _move(self, old_issuer: str) -> None:
        if old_issuer == settings.OIDC_ISSUER:
            raise CommandError("old_issuer: equals OIDC_ISSUER; set that to the new URL first")
        services.move_applications(old_issuer=old_issuer, issuer=settings.OIDC_ISSUER)
        users = User.objects.filter(has_identity(issuer=old_issuer))
        if not users.exists():
            raise CommandError("old_issuer: no account is linked to it; see `identities list`")
        for user, _ in _with_identities(users):
            try:
                services.move_identity(user_id=user.id, issuer=settings.OIDC_ISSUER)
                self.stdout.write(f"@{user.username} is moved.")
            except Conflict as error:
                self.stderr.write(f"@{user.username} is not moved: {error.message}")
        if users.exists():
            raise CommandError("some people have a second account; unlink it, and run this again")


def _get_user(username: str) -> User:
    user: User | None = User.objects.named(username.removeprefix("@")).first()
    if user is None:
        raise CommandError(f"username: there is no account named {username!r}")
    return user


def _with_identities(users: UserQuerySet[User]) -> Iterator[tuple[User, Identity | None]]:
    last_id = 0
    while batch := list(users.filter(id__gt=last_id).order_by("id")[:_BATCH_SIZE]):
        identities = Identity.objects.in_bulk([user.id for user in batch])
        yield from ((user, identities.get(user.id)) for user in batch)
        last_id = batch[-1].id
