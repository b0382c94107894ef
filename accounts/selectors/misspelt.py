"""Finds users whose names differ from a text by one letter: wrong, missing, extra or swapped.

All such spellings of the text are looked up in indexes, about 1,000 spellings for seven letters. So
the cost does not grow with the number of users, and there is no extra table to keep in sync with
the names.
"""

import re
import string
from collections.abc import Iterator

from django.conf import settings
from django.db.models.functions import Lower

from accounts.models import Follow, User
from accounts.models.name_words import SEPARATORS, Bytewise, FirstWord, IsAmong, LastWord
from accounts.models.user_queries import UserQuerySet
from accounts.usernames import MAX_LENGTH

# Shorter texts are not looked up, because too many names are only one edit away from them.
_MIN_LENGTH = 3
# The number of users that are read from each index.
_MAX_CANDIDATES = 50

# A wrong or missing letter is assumed to come from an alphabet that the text uses.
_ALPHABETS = (
    f"{string.ascii_lowercase}{string.digits}_.-'áàâãäåæçćčéèêëęěğíîïıłñńóôõöøřśšşßúüýżž",
    "абвгдеёжзийклмнопрстуфхцчшщъыьэюяєіїґ",
    "αβγδεζηθικλμνξοπρστυφχψωςάέήίόύώ",
    "ابتثجحخدذرزسشصضطظعغفقكلمنهويءآأإةىپچژکگی",
    "אבגדהוזחטיכךלמםנןסעפףצץקרשת",
)
# Each of these expressions has an index.
_INDEXED_NAMES = (
    Lower("username"),
    Bytewise(Lower("display_name")),
    Lower(FirstWord("display_name")),
    Lower(LastWord("display_name")),
)
_SEPARATOR_PATTERN = re.compile(f"[{re.escape(SEPARATORS)})]")


def find_misspelt(text: str, *, viewer_id: int) -> list[int]:
    """Returns the matching ids: followed users first, then by number of followers.

    Compares the username, the display name, and its first and last word. For followed users, it
    compares every word of their names.
    """
    if not _MIN_LENGTH <= len(text) <= MAX_LENGTH + 1:
        return []
    spellings = set(_single_edits(text.lower()))
    followed = _find_followed(spellings, viewer_id)
    follower_counts = dict(followed)
    for users in look_up(spellings):
        follower_counts.update(users.values_list("id", "num_followers"))
    return sorted(follower_counts, key=lambda id: (id not in followed, -follower_counts[id], id))


def look_up(spellings: set[str]) -> Iterator[UserQuerySet[User]]:
    """Yields one query for each index of names.

    Each query is ordered by the indexed expression, so that the database uses the index instead of
    scanning the table.
    """
    texts = [
        *spellings,
        *(_capitalise(spelling) for spelling in spellings if not spelling.isascii()),
    ]
    for name in _INDEXED_NAMES:
        yield (
            User.objects.active()
            .local()
            .filter(IsAmong(name, texts))
            .order_by(name)[:_MAX_CANDIDATES]
        )


def _find_followed(spellings: set[str], viewer_id: int) -> dict[int, int]:
    """Maps each matching user whom the viewer follows to that user's number of followers."""
    followed = Follow.objects.filter(follower_id=viewer_id).values("following_id")
    users = User.objects.active().filter(id__in=followed)[: settings.MAX_FOLLOWING]
    rows = users.values_list("id", "num_followers", "username", "display_name")
    return {
        id: num_followers
        for id, num_followers, *names in rows
        for name in map(str.lower, names)
        if name in spellings or not spellings.isdisjoint(_SEPARATOR_PATTERN.split(name))
    }


def _single_edits(text: str) -> Iterator[str]:
    """Yields the texts that are one edit away.

    For a text of the minimum length, only insertions and swaps are tried.
    """
    letters = " " + "".join(
        alphabet for alphabet in _ALPHABETS if not set(alphabet).isdisjoint(text)
    )
    for index in range(len(text) + 1):
        before, after = text[:index], text[index:]
        yield from (before + letter + after for letter in letters)
        yield before + after[1:2] + after[:1] + after[2:]
        if len(text) > _MIN_LENGTH:
            yield before + after[1:]
            yield from (before + letter + after[1:] for letter in letters)


def _capitalise(text: str) -> str:
    """Returns the result of SQLite's `lower` for the title-cased text.

    SQLite lowercases only ASCII letters, so other capitals remain in its indexes.
    """
    return text.title().encode().lower().decode()
