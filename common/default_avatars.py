"""The URL of the avatar that an account has until its owner uploads one.

The URL carries all that the image shows, so serving it reveals nothing about any account.
"""

from functools import lru_cache
from unicodedata import normalize
from urllib.parse import quote

# White text has a contrast of at least 4.5 on each. Their number is prime, because the lowest bits
# of most ids are zero.
COLOURS = (
    *("b04a4a", "ad5a26", "8f6c14", "66781f", "377d46", "1c7d6f", "1a7791"),
    *("3470b5", "5a66bd", "7d5bb3", "9a509a", "ad4a73", "5f6f7d"),
)
MAX_INITIALS = 2
_NO_INITIALS = "_"


def choose_colour(user_id: int | str) -> str:
    return COLOURS[int(user_id) % len(COLOURS)]


@lru_cache(4096)
def default_avatar_path(user_id: int | str, display_name: str) -> str:
    initials = quote(_find_initials(display_name)) or _NO_INITIALS
    return f"/avatars/{choose_colour(user_id)}-{initials}.png"


def _find_initials(name: str) -> str:
    """Returns the initials of the first and the last word.

    A word that begins with a sign, such as an emoji or "(she/her)", does not count.
    """
    letters = [word[0].upper()[0] for word in normalize("NFKC", name).split() if word[0].isalnum()]
    return "".join(letters[:1] + letters[1:][-1:])
