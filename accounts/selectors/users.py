"""Reads of users. They exclude suspended users unless a docstring differs."""

from collections.abc import Collection, Iterable
from dataclasses import fields
from typing import Any

from django.db.models.functions import Lower

from accounts import models, permissions
from accounts.models import FormerUsername
from accounts.profiles import load_fields
from accounts.usernames import is_username
from common.db import now_us
from common.errors import no_such
from common.ids import find_named_id
from grpc_services.clients import media
from grpc_services.clients.accounts import Hidden, User

# The columns that everyone may see have the names of the fields of `User`.
_PUBLIC = tuple(field.name for field in fields(User))


def _shown(row: Iterable[Any]) -> User:
    """Maps the public columns of a row; every read goes through here."""
    columns = dict(zip(_PUBLIC, row, strict=True))
    columns["display_name"] = columns["display_name"] or columns["username"]
    columns["num_tweets"] = max(0, columns["num_tweets"])  # a deletion may be counted first
    columns["fields"] = load_fields(columns["fields"])
    columns["avatar"] = media.load_one(columns["avatar"])
    columns["header"] = media.load_one(columns["header"])
    return User(**columns)


def as_shown(row: models.User) -> User:
    return _shown(getattr(row, name) for name in _PUBLIC)


def get_account(user_id: int) -> models.User:
    """The viewer's own row. Raises `Unauthenticated` if it is deleted or suspended."""
    row: models.User | None = models.User.objects.filter(id=user_id).first()
    permissions.use_account.check(row)
    assert row is not None  # refused by the rule
    return row


def get_user(name: str) -> User:
    """Finds by id or by username, ignoring case. Raises `NotFound`."""
    user_id = find_named_id(name)
    user = find_user_named(name) if user_id is None else find_user(user_id)
    if user is None:
        raise no_such("user")
    return user


def find_user(user_id: int) -> User | None:
    return get_users([user_id]).get(user_id)


def find_user_named(username: str) -> User | None:
    if not is_username(username):
        return None
    row = models.User.objects.active().named(username).values_list(*_PUBLIC).first()
    return _shown(row) if row else None


def get_users(user_ids: Collection[int]) -> dict[int, User]:
    """The users that exist, by id, in one query."""
    rows = models.User.objects.active().filter(id__in=user_ids).values_list(*_PUBLIC)
    return {user.id: user for user in map(_shown, rows)}


def get_users_named(usernames: Collection[str]) -> list[User]:
    """The users that exist, by username in any case, in one query."""
    names = {name.lower() for name in usernames if is_username(name)}
    rows = models.User.objects.active().alias(lower_username=Lower("username"))
    return [_shown(row) for row in rows.filter(lower_username__in=names).values_list(*_PUBLIC)]


def find_withheld(usernames: Collection[str]) -> set[str]:
    """Those of the names in lower case that a suspended account has, or a deleted one had."""
    by_hash = {FormerUsername.of(name).hash: name for name in usernames if is_username(name)}
    former = FormerUsername.objects.filter(hash__in=by_hash).values_list("hash", flat=True)
    rows = models.User.objects.exclude(suspended_at=None).annotate(lower_username=Lower("username"))
    suspended = rows.filter(lower_username__in=by_hash.values())
    return {*(by_hash[one] for one in former), *suspended.values_list("lower_username", flat=True)}


def find_deleted(user_ids: Collection[int]) -> set[int]:
    """The ids without an account, in one query. A suspended account is not deleted."""
    existing = models.User.objects.filter(id__in=user_ids).values_list("id", flat=True)
    return set(user_ids).difference(existing)


def get_accounts(user_ids: Collection[int]) -> list[models.User]:
    """The rows, also of suspended users."""
    return list(models.User.objects.filter(id__in=user_ids))


def find_hidden(user_ids: Collection[int], *, with_limited: bool = False) -> Hidden:
    """The ids of suspended or deleted users, and `with_limited` of limited ones.

    Reads the time before the users. An answer that predates a change then has a time before the
    change's commit, so an answer from after the commit always has a higher time.
    """
    as_of_us = now_us("accounts")
    visible = models.User.objects.active().filter(id__in=user_ids).values_list("id", flat=True)
    if with_limited:
        visible = visible.filter(limited=False)
    return Hidden(user_ids=frozenset(user_ids).difference(visible), as_of_us=as_of_us)
