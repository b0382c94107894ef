"""The queryset of users, which finds them by name, handle, e-mail address or role."""

import re
from collections.abc import Collection
from typing import Self

from django.db import connections, models
from django.db.models import Q
from django.db.models.functions import Lower

from accounts.models.folded_names import list_spellings
from accounts.models.name_words import (
    FOLDED_NAMES,
    SEPARATORS,
    SHOWN_NAME,
    Bytewise,
    HasPrefixes,
    Words,
)
from accounts.models.profile_words import split_words
from accounts.usernames import MAX_LENGTH
from common.text.folding import fold

_LAST_CHARACTER = "\U0010ffff"
REMOTE_PREFIX = "~"
_SEPARATOR_PATTERN = f"[{re.escape(SEPARATORS)}]"


class UserQuerySet[Row: models.Model](models.QuerySet[Row]):
    """`Row` is always `User`, whose module imports this one."""

    def active(self) -> Self:
        """Excludes suspended users."""
        return self.filter(suspended_at=None)

    def local(self) -> Self:
        """Excludes people on other servers."""
        return self.filter(handle=None)

    def members(self) -> Self:
        """Selects the local users who may use the site: they are not suspended, nor have left."""
        return self.active().local().filter(left_at=None)

    def with_handles(self, handles: Collection[str]) -> Self:
        """Matches remote people, ignoring case."""
        return self.alias(lower_handle=Lower("handle")).filter(
            handle__isnull=False, lower_handle__in=[handle.lower() for handle in handles]
        )

    def with_handle_prefix(self, prefix: str) -> Self:
        """Matches the start of a remote person's handle, ignoring case."""
        return self.alias(lower_handle=Bytewise(Lower("handle"))).filter(
            handle__isnull=False,
            lower_handle__gte=prefix.lower(),
            lower_handle__lt=prefix.lower() + _LAST_CHARACTER,
        )

    def staff_with(self, permission: str) -> Self:
        """Selects the active staff who have the permission. A user can appear more than once."""
        app, _, name = permission.partition(".")
        has_permission = Q(is_superuser=True)
        for path in ("groups__permissions", "user_permissions"):
            has_permission |= Q(
                **{f"{path}__codename": name, f"{path}__content_type__app_label": app}
            )
        return self.active().filter(has_permission, is_staff=True)

    def named(self, username: str) -> Self:
        """Matches a local user's name, ignoring case."""
        if username.startswith(REMOTE_PREFIX):
            return self.none()
        return self.alias(lower_username=Lower("username")).filter(lower_username=username.lower())

    def named_any(self, lower_names: Collection[str]) -> Self:
        return self.alias(lower_username=Lower("username")).filter(lower_username__in=lower_names)

    def with_email(self, email: str) -> Self:
        """Matches the e-mail address, ignoring case."""
        return self.alias(lower_email=Lower("email")).filter(lower_email=email.lower())

    def lock(self, *ids: int) -> dict[int, Row]:
        """Locks the users' rows until the transaction ends, and returns the existing users by id.

        Every transaction that locks several users calls this method. Always locking in the order of
        ids prevents deadlocks.
        """
        rows = self.select_for_update(no_key=True).filter(id__in=ids).order_by("id")
        return {user.pk: user for user in rows}

    def with_username_prefix(self, prefix: str) -> Self:
        """Matches the start of the username, ignoring case.

        The range lets the unique index serve the query in any collation, since no ASCII name sorts
        after a run of z. The `startswith` condition then removes the names in that range that lack
        the prefix.
        """
        low = prefix.lower()
        return self.alias(lower_username=Lower("username")).filter(
            lower_username__gte=low,
            lower_username__lte=low + "z" * MAX_LENGTH,
            lower_username__startswith=low,
        )

    def with_shown_name_prefix(self, prefix: str) -> Self:
        """Matches the start of the display name or else the username, ignoring case and accents."""
        users, low = self.alias(shown_name=SHOWN_NAME), fold(prefix)
        if not low:
            return users.none()
        return users.filter(shown_name__gte=low, shown_name__lt=low + _LAST_CHARACTER)

    def with_words(self, text: str, *, uses_index: bool = True) -> Self:
        """Matches if each word of `text` is a prefix of a word in the user's names.

        It searches the username and the display name, ignoring case and accents.
        """
        has_index = uses_index and connections[self.db].vendor == "postgresql"
        condition = Q()
        for spelling in list_spellings(text):
            # A single letter matches too much of the index, and symbols are not in it.
            if re.search(r"[^\W_][^ ._-]", spelling) and len(text) > 1:
                condition |= _has_words(spelling, has_index=has_index)
        return self.alias(names=FOLDED_NAMES).filter(condition) if condition else self.none()

    def with_profile_words(self, text: str, *, uses_index: bool = True) -> Self:
        """Matches if each word of `text` begins a word of the bio, the location or the fields."""
        has_index = uses_index and connections[self.db].vendor == "postgresql"
        condition = Q()
        for words in map(split_words, list_spellings(text)):
            if prefixes := [word for word in words if len(word) > 1]:  # a letter matches too many
                has_words = Q(*(Q(profile_words__contains=f" {word}") for word in words))
                is_in_index = HasPrefixes(Words("profile_words"), prefixes)
                condition |= has_words & Q(is_in_index) if has_index else has_words
        return self.filter(condition) if condition else self.none()

    def containing(self, text: str) -> Self:
        """Matches anywhere in the username or display name. This cannot use an index."""
        pattern = "|".join(map(re.escape, list_spellings(text)))
        users = self.alias(names=FOLDED_NAMES)
        return users.filter(names__iregex=pattern) if pattern else users.none()


def _has_words(spelling: str, *, has_index: bool) -> Q:
    prefixes = [word for word in re.split(_SEPARATOR_PATTERN, spelling) if word]
    patterns = [f"(^|{_SEPARATOR_PATTERN}){re.escape(prefix)}" for prefix in prefixes]
    condition = Q(*(Q(names__iregex=pattern) for pattern in patterns))
    return Q(HasPrefixes(Words(FOLDED_NAMES), prefixes)) & condition if has_index else condition
