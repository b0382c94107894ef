"""Looks for damage in a file of the index."""

from common.errors import Unavailable
from search.backends.sqlite.database import Database, is_damage

# These statements read a few pages: both ends of each table, and of the list of words.
_SAMPLE_SQL = [
    *(
        f"SELECT * FROM main.{table} ORDER BY id {direction} LIMIT 1"  # noqa: S608 no user input
        for table in ("entries", "traits", "texts", "words_content", "words_data")
        for direction in ("ASC", "DESC")
    ),
    "SELECT rowid FROM main.words WHERE words MATCH '0 OR zzz' LIMIT 1",
]


class Damaged(Exception):
    """The file is damaged, so retries fail until `rebuild_search` replaces it."""


def check(database: Database, *, max_scan_bytes: float) -> None:
    """Raises `Damaged` for a damaged file, and `Unavailable` for one that fails otherwise.

    It reads all of a file of up to `max_scan_bytes`, and a few pages of a larger file.
    """
    if database.is_marked_damaged():
        raise Damaged
    try:
        is_sound = _is_sound(database, max_scan_bytes)
    except Unavailable as error:
        if is_damage(error.__cause__):
            raise Damaged from error
        raise
    if not is_sound:
        database.mark_damaged()
        raise Damaged


def _is_sound(database: Database, max_scan_bytes: float) -> bool:
    with database.read() as connection:
        connection.execute("PRAGMA shrink_memory")  # cached pages would hide the file's state
        for statement in _SAMPLE_SQL:
            connection.execute(statement).fetchall()
        if database.path.stat().st_size > max_scan_bytes:
            return True
        return connection.execute("PRAGMA main.quick_check(1)").fetchall() == [("ok",)]
