"""Reads and writes the active index."""

import math
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime
from itertools import batched
from pathlib import Path

from common import embedded_backends
from common.http.pagination import Page, cut_page
from common.times import from_ms, to_ms
from search.backends.sqlite import damage, snapshots
from search.backends.sqlite.database import Database
from search.backends.sqlite.hits import Source, find_newest, rank, read_hits
from search.backends.sqlite.rebuild import SqliteRebuild
from search.backends.sqlite.tables import (
    BATCH_SIZE,
    CURRENT_TABLES,
    NEW_TABLES,
    compare,
    execute,
    exists,
    is_indexed,
    make_row,
    put,
    read_other_texts,
    read_traits,
)
from search.index import RESULT_WINDOW, Document, Entry, HitPage, Position
from search.parsing.query import Query
from search.text import analysis

_IS_OUTDATED_SQL = f"""
deleted_ms IS NULL AND NOT EXISTS (
    SELECT 1 FROM texts JOIN traits USING (id, version)
    WHERE id = entries.id AND version = entries.version AND analysis >= {analysis.VERSION}
)
"""  # noqa: S608 no user input


def restricted_path(path: str) -> str:
    """Returns the path of the restricted index, which is next to the public index."""
    return str(Path(path).with_stem(f"{Path(path).stem}-restricted"))


class SqliteIndex:
    restricted: SqliteIndex

    def __init__(self, path: str, *, is_restricted: bool = False) -> None:
        if not is_restricted:
            embedded_backends.register("search", self)
        self.restricted = (
            self if is_restricted else SqliteIndex(restricted_path(path), is_restricted=True)
        )
        self._database = Database(path)
        self._may_be_outdated = True

    def prepare(self) -> None:
        with self._database.write():
            pass  # connecting creates the tables

    def write(self, entries: Iterable[Entry]) -> None:
        # tokenizes outside the transaction
        for rows in batched(map(make_row, entries), BATCH_SIZE):
            with self._database.write() as connection:
                put(connection, CURRENT_TABLES, rows)
                if exists(connection, NEW_TABLES):
                    # An earlier release's unfinished rebuild has left only some of the tables.
                    execute(connection, NEW_TABLES.create)
                    put(connection, NEW_TABLES, rows)

    def search(self, query: Query, *, position: Position, limit: int) -> HitPage:
        if not query:
            return HitPage()
        if query.newest:
            with self._open_sources(query) as sources:
                return find_newest(sources, position, limit)
        if position.seen:
            return self._search_snapshot(query, position, limit)
        with self._open_sources(query) as sources:
            ranked = rank(sources, position)
            page = ranked[position.offset : position.offset + limit]
            hits = read_hits(sources, page)
        if position.offset + limit >= len(ranked):
            return HitPage(hits=hits, total=len(ranked))
        seen = tuple(str(id) for _, _, id in page)
        return HitPage(hits=hits, total=len(ranked), next=replace(position, seen=seen))

    def find_by_author(
        self, user_id: int, *, after_id: int | None = None, limit: int
    ) -> Page[Document]:
        with self._database.read() as connection:
            rows = connection.execute(
                "SELECT id, content, created_ms FROM entries"
                " WHERE user_id = ? AND id > ? ORDER BY id LIMIT ?",
                (user_id, after_id or 0, limit + 1),
            ).fetchall()
            documents = [
                Document(
                    id=id,
                    user_id=user_id,
                    content=content,
                    created_at=from_ms(created_ms),
                    traits=read_traits(connection, id),
                    other_texts=read_other_texts(connection, id),
                )
                for id, content, created_ms in rows
            ]
        return cut_page(documents, limit, lambda document: document.id)

    def refresh(self) -> None:
        pass  # a transaction sees all that was committed before it

    def differences(self, expected: Iterable[Document]) -> dict[int, str]:
        problems: dict[int, str] = {}
        for rows in batched(map(make_row, expected), BATCH_SIZE):
            with self._database.read() as connection:
                for entry_rows in rows:
                    if problem := compare(connection, entry_rows):
                        problems[entry_rows[0].id] = problem
        return problems

    def find_indexed(self, ids: Collection[int]) -> set[int]:
        with self._database.read() as connection:
            return {id for id in ids if is_indexed(connection, CURRENT_TABLES, id)}

    def iter_ids(self) -> Iterator[int]:
        return self._iter_ids("deleted_ms IS NULL")

    def iter_outdated_ids(self) -> Iterator[int]:
        """Yields the ids of documents that lack traits, or the tokens of the current analysis.

        Once a pass finds nothing, later calls skip the scan.
        """
        if not self._may_be_outdated:
            return
        is_current = True
        for id in self._iter_ids(_IS_OUTDATED_SQL):
            is_current = False
            yield id
        self._may_be_outdated = not is_current

    def _iter_ids(self, condition: str) -> Iterator[int]:
        after = 0
        while True:
            with self._database.read() as connection:
                rows = connection.execute(
                    f"SELECT id FROM entries WHERE {condition} AND id > ? ORDER BY id LIMIT ?",  # noqa: S608
                    (after, BATCH_SIZE),
                ).fetchall()
            yield from (id for (id,) in rows)
            if len(rows) < BATCH_SIZE:
                return
            after = rows[-1][0]

    def delete_tombstones(self, before: datetime) -> None:
        with self._database.write() as connection:
            connection.execute(
                "DELETE FROM entries WHERE user_id IS NULL AND deleted_ms < ?", (to_ms(before),)
            )

    def rebuild(self) -> SqliteRebuild:
        return SqliteRebuild(self._database)

    def check(self, *, max_scan_bytes: int = 0) -> None:
        """Raises `Damaged` or `Unavailable` unless both files can be read. See `damage.check`."""
        for database in (self._database, self.restricted._database):
            damage.check(database, max_scan_bytes=max_scan_bytes)

    def delete_damaged_files(self) -> list[Path]:
        """Reads all of both files, and deletes the damaged ones. Returns their paths."""
        paths = []
        for database in (self._database, self.restricted._database):
            try:
                damage.check(database, max_scan_bytes=math.inf)
            except damage.Damaged:
                database.delete()
                paths.append(database.path)
        return paths

    def read_site_id(self) -> str | None:
        with self._database.read() as connection:
            row = connection.execute("SELECT id FROM site").fetchone()
        return row[0] if row else None

    def write_site_id(self, site_id: str) -> None:
        with self._database.write() as connection:
            connection.execute("DELETE FROM site")
            connection.execute("INSERT INTO site VALUES (?)", (site_id,))

    def clear(self) -> None:
        with self._database.write() as connection:
            execute(
                connection,
                [
                    *CURRENT_TABLES.drop,
                    *NEW_TABLES.drop,
                    *CURRENT_TABLES.create,
                    "DELETE FROM site",
                ],
            )
        snapshots.clear()
        self._may_be_outdated = True
        if self.restricted is not self:
            self.restricted.clear()

    @contextmanager
    def _open_sources(self, query: Query) -> Iterator[list[Source]]:
        with self._database.read() as connection:
            source = Source(connection, query, is_restricted=self.restricted is self)
            if query.restricted is None:
                yield [source]
                return
            restricted_query = replace(query, filters=(*query.filters, query.restricted))
            with self.restricted._database.read() as restricted_connection:
                yield [source, Source(restricted_connection, restricted_query, is_restricted=True)]

    def _search_snapshot(self, query: Query, position: Position, limit: int) -> HitPage:
        start = position.after[0] if position.after else position.offset
        with self._open_sources(query) as sources:
            if position.snapshot:
                name, ranked = position.snapshot, snapshots.get(position.snapshot)
            else:
                ranked = rank(sources, position)
                name = snapshots.add(ranked)
            hits = read_hits(sources, ranked[start : start + limit])
        total = min(len(ranked) + len(position.seen), RESULT_WINDOW)
        if start + limit >= len(ranked):
            return HitPage(hits=hits, total=total)
        after = (start + limit,)
        return HitPage(hits=hits, total=total, next=replace(position, snapshot=name, after=after))
