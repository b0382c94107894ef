"""Reads of users. They exclude suspended users unless a docstring says otherwise."""

from collections.abc import Collection, Iterable
from dataclasses import fields
from typing import Any

from django.conf import settings
from django.utils import timezone

from accounts import models, permissions
from accounts.models import FormerUsername
from accounts.profiles import load_fields
from accounts.usernames import is_username
from common.database.queries import IN_IDS, fetch
from common.database.single_rows import execute_prepared
from common.database.transactions import execute_with_values, now_us
from common.errors import no_such
from common.fediverse.handles import is_handle
from common.ids import parse_id_unless_username
from common.limits.periods import RENAMING_PAUSE
from grpc_services.clients import media
from grpc_services.clients.accounts import HiddenUsers, User

# Apart from the last one, the public columns have the names of the `User` dataclass's fields.
_PUBLIC_COLUMNS = (*(field.name for field in fields(User)), "handle")
_BY_IDS_SQL = f"""
SELECT {", ".join(_PUBLIC_COLUMNS)} FROM accounts_user WHERE suspended_at IS NULL AND id {IN_IDS}
"""  # noqa: S608 no user input
_BY_NAME_SQL = f"""
SELECT suspended_at, {", ".join(_PUBLIC_COLUMNS)}
FROM accounts_user WHERE LOWER(username) = %(name)s
"""  # noqa: S608 no user input
# These apply to a user who has no row of preferences.
_DEFAULT_PREFERENCES = {
    field.name: field.get_default()
    for field in models.Preferences._meta.concrete_fields
    if field.name in ("visibility", "sensitive", "language", "page_language", "discoverable")
    or field.name.startswith("mails_")
}
_WITH_PREFERENCES_SQL = f"""
SELECT {", ".join([*_PUBLIC_COLUMNS, *_DEFAULT_PREFERENCES])}
FROM accounts_user LEFT JOIN accounts_preferences ON user_id = id
WHERE suspended_at IS NULL AND id = %(id)s
"""  # noqa: S608 no user input

# Every mention and every batch of new tweets runs one of these queries. They are raw SQL because
# the ORM takes longer to build them than PostgreSQL to run them.
_FORMER_USERNAMES_SQL = (
    "SELECT hash, user_id, is_revoked FROM accounts_formerusername WHERE hash IN ({rows})"
)
_HIDDEN_SQL = """
WITH asked (user_id) AS ({{rows}}) SELECT user_id FROM asked
WHERE (SELECT id FROM accounts_user WHERE id = user_id AND {is_visible}) IS NULL
"""


def _user_from_row(row: Iterable[Any]) -> User:
    """Builds a `User` from the public columns of a row. All reads of public profiles use this."""
    columns = dict(zip(_PUBLIC_COLUMNS, row, strict=True))
    columns["username"] = columns.pop("handle") or columns["username"]
    columns["display_name"] = columns["display_name"] or columns["username"]
    # The stored counter is negative if a tweet's deletion was counted before its creation.
    columns["num_tweets"] = max(0, columns["num_tweets"])
    columns["fields"] = load_fields(columns["fields"])
    columns["avatar"] = media.load_one(columns["avatar"])
    columns["header"] = media.load_one(columns["header"])
    if columns["renamed_at"] and columns["renamed_at"] < timezone.now() - RENAMING_PAUSE:
        columns["renamed_at"] = None
    return User(**columns)


def as_public_user(row: models.User) -> User:
    return _user_from_row(getattr(row, name) for name in _PUBLIC_COLUMNS)


def get_account(user_id: int) -> models.User:
    """Returns the viewer's own row. Raises `Unauthenticated` if it is deleted or suspended."""
    row: models.User | None = models.User.objects.filter(id=user_id).first()
    permissions.use_account.check(row)
    assert row is not None  # the permission check has raised otherwise
    return row


def get_profile_and_preferences(user_id: int) -> tuple[User, dict[str, Any]]:
    """Reads the viewer's profile and preferences in one query. Raises as `get_account` does."""
    rows = fetch("accounts", _WITH_PREFERENCES_SQL, id=user_id)
    if not rows:
        permissions.use_account.check(None)
    profile, stored = rows[0][: len(_PUBLIC_COLUMNS)], rows[0][len(_PUBLIC_COLUMNS) :]
    preferences = (
        _DEFAULT_PREFERENCES
        if None in stored
        else dict(zip(_DEFAULT_PREFERENCES, stored, strict=True))
    )
    return _user_from_row(profile), preferences


def get_user(name: str) -> User:
    """Finds a user by id or by username, ignoring case. Raises `NotFound`."""
    user_id = parse_id_unless_username(name)
    user = find_user_named(name) if user_id is None else find_user(user_id)
    if user is None:
        raise no_such("user")
    return user


def find_user(user_id: int) -> User | None:
    return get_users([user_id]).get(user_id)


def find_user_named(username: str) -> User | None:
    """Finds a local user by a present or former username, or a remote person by handle."""
    if not is_username(username) and not is_handle(username):
        return None
    name = username.lower()
    if active_users := _read_named([name])[0]:
        return active_users[0]
    owner_id = find_former_owners([name]).get(name)
    return find_user(owner_id) if owner_id else None


def get_users(user_ids: Collection[int]) -> dict[int, User]:
    """Returns the users that exist, by id, in one query."""
    if not user_ids:
        return {}
    rows = fetch("accounts", _BY_IDS_SQL, ids=list(user_ids))
    return {user.id: user for user in map(_user_from_row, rows)}


def find_username_owners(usernames: Collection[str]) -> dict[str, User | None]:
    """Maps present and former names and handles, in lower case, to their users.

    A name is withheld, and maps to None, if its account is suspended or deleted, or if moderators
    have taken it away. Names that nobody ever had are left out.
    """
    names = _valid_names(usernames)
    users, suspended = _read_named(names)
    owners: dict[str, User | None] = dict.fromkeys(suspended)
    owners |= {user.username.lower(): user for user in users}
    former = find_former_owners(names - owners.keys())
    renamed_users = get_users([id for id in former.values() if id])
    return owners | {name: renamed_users.get(id or 0) for name, id in former.items()}


def find_former_owners(names: Iterable[str]) -> dict[str, int | None]:
    """Maps former usernames, in lower case, to user ids, or to None if they lead nowhere."""
    by_hash = {FormerUsername.of(name).hash: name.lower() for name in names if is_username(name)}
    rows = execute_with_values("accounts", _FORMER_USERNAMES_SQL, [(hash,) for hash in by_hash])
    return {by_hash[hash]: None if is_revoked else user_id for hash, user_id, is_revoked in rows}


def _valid_names(usernames: Collection[str]) -> set[str]:
    return {
        name.lower()
        for name in usernames
        if is_username(name) or (settings.FEDERATES and is_handle(name))
    }


def _read_named(names: Collection[str]) -> tuple[list[User], set[str]]:
    """Returns the active users, and the names of the suspended ones."""
    if not names:
        return [], set()
    handles = list(filter(is_handle, names))
    if len(names) == 1 and not handles:  # a profile's page
        rows = fetch("accounts", _BY_NAME_SQL, name=min(names))
    else:
        named_users = models.User.objects.named_any(names)
        if handles:
            named_users |= models.User.objects.with_handles(handles)
        rows = list(named_users.values_list("suspended_at", *_PUBLIC_COLUMNS))
    users = [(suspended_at, _user_from_row(row)) for suspended_at, *row in rows]
    active = [user for suspended_at, user in users if suspended_at is None]
    return active, {user.username.lower() for suspended_at, user in users if suspended_at}


def find_deleted_user_ids(user_ids: Collection[int]) -> set[int]:
    """Returns the ids without an account, in one query. A suspended account is not deleted."""
    rows = execute_prepared(
        "accounts", _HIDDEN_SQL.format(is_visible="true"), [(id,) for id in user_ids]
    )
    return {id for (id,) in rows}


def find_left_ids(user_ids: Collection[int]) -> set[int]:
    rows = models.User.objects.filter(id__in=user_ids, left_at__isnull=False)
    return set(rows.values_list("id", flat=True))


def get_accounts(user_ids: Collection[int]) -> list[models.User]:
    """Returns the users' rows, including suspended users."""
    return list(models.User.objects.filter(id__in=user_ids)) if user_ids else []


def get_accounts_named(usernames: Collection[str]) -> list[models.User]:
    """Returns the rows for present and former usernames and handles, including suspended users."""
    rows = [
        *models.User.objects.named_any(_valid_names(usernames)),
        *models.User.objects.with_handles([*filter(is_handle, usernames)]),
    ]
    former = find_former_owners(_valid_names(usernames) - {row.username.lower() for row in rows})
    return rows + get_accounts([id for id in former.values() if id])


def find_suspended_account(name: str) -> models.User | None:
    """Finds a suspended account by id or by username."""
    user_id = parse_id_unless_username(name)
    rows = get_accounts_named([name]) if user_id is None else get_accounts([user_id])
    return next((row for row in rows if not row.is_active), None)


def find_hidden_users(user_ids: Collection[int], *, with_limited: bool = False) -> HiddenUsers:
    """Returns the ids of suspended or deleted users. `with_limited` adds limited users.

    The result's timestamp is read before the users are. A result that misses a change therefore has
    a timestamp before that change's commit, and any result requested after the commit has a later
    timestamp.
    """
    as_of_us = now_us("accounts")
    is_visible = "suspended_at IS NULL AND NOT limited" if with_limited else "suspended_at IS NULL"
    rows = execute_prepared(
        "accounts", _HIDDEN_SQL.format(is_visible=is_visible), [(id,) for id in user_ids]
    )
    return HiddenUsers(user_ids=frozenset(id for (id,) in rows), as_of_us=as_of_us)
