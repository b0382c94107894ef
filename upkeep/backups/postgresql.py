"""Backs up and restores a PostgreSQL database. The role needs only to own the database."""

from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, closing, contextmanager, suppress
from io import RawIOBase
from pathlib import Path
from typing import IO, Any, cast

from django.core.management.base import CommandError
from django.db import connections
from psycopg2.extensions import make_dsn

from upkeep.backups import postgresql_programs as programs
from upkeep.backups.copying import BLOCK_BYTES
from upkeep.backups.databases import FEDERATION_TABLE, PAUSE_SQL, Commit, Row
from upkeep.backups.reporting import ProgressCallback
from upkeep.backups.writing import Writer
from upkeep.running_site import refuse_other_sessions

# Holds the tables of an SQLite backup until they are complete.
STAGING_SCHEMA = "microblog_restoring"
_LOADED_MARKER = b"the backup is loaded"

_NO_TIMEOUTS_SQL = (
    "SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0"
)
# The dump has cleared the session's search_path.
_PAUSE_FEDERATION_SQL = f"""
    RESET search_path;
    DO $$ BEGIN IF to_regclass('{FEDERATION_TABLE}') IS NOT NULL THEN {PAUSE_SQL}; END IF; END $$;
"""
_TABLES_SQL = "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()"
# The tables and functions of a schema, without those of extensions. Indexes, sequences and
# triggers belong to their tables.
OBJECTS_SQL = """
    SELECT kind, name FROM (
        SELECT 'TABLE', format('%I.%I', nspname, relname), pg_class.oid, nspname
        FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace WHERE relkind = 'r'
        UNION ALL
        SELECT 'FUNCTION', format('%I.%I(%s)', nspname, proname, oidvectortypes(proargtypes)),
            pg_proc.oid, nspname
        FROM pg_proc JOIN pg_namespace ON pg_namespace.oid = pronamespace WHERE prokind = 'f'
    ) AS objects (kind, name, id, schema)
    WHERE schema = {schema}
        AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = id AND deptype = 'e')
"""


class PostgresqlSnapshot:
    def __init__(self, connection: Any) -> None:
        self.connection = connection
        connection.set_session(isolation_level="REPEATABLE READ", readonly=True)
        self.query(f"{_NO_TIMEOUTS_SQL}; SET LOCAL TIME ZONE 'UTC'")
        self.schema: str = self.query("SELECT current_schema()")[0][0]
        self.tables = {name for (name,) in self.query(_TABLES_SQL)}

    def query(self, statement: str, values: Sequence[Any] = ()) -> list[Row]:
        with self.connection.cursor() as cursor:
            cursor.execute(statement, values or None)
            return list(cursor.fetchall()) if cursor.description else []

    def dump(self, writer: Writer, name: str, report_progress: ProgressCallback) -> None:
        [(snapshot,)] = self.query("SELECT pg_export_snapshot()")
        options = f"--snapshot={snapshot}", f"--exclude-schema={STAGING_SCHEMA}"
        with self.start("pg_dump", "--format=custom", *options) as dump:
            writer.write(name, cast(IO[bytes], _CountingReader(dump.output, report_progress)))
            dump.finish()
        if not writer.find_size(name):
            raise CommandError("pg_dump wrote nothing: check which program PATH names")

    def start(self, name: str, *arguments: str) -> AbstractContextManager[programs.RunningProgram]:
        """Starts a PostgreSQL client program that connects to the same database.

        The password is passed in the environment, because other users can read the command line.
        """
        info = self.connection.info
        parameters = {
            key: value
            for key, value in info.dsn_parameters.items()
            # The program's libpq may be older than ours, and lack some options.
            if key in _PASSED_OPTIONS and value
        }
        target = make_dsn(**parameters | {"host": info.host, "port": info.port})
        variables = {"PGPASSWORD": info.password} if info.password else {}
        return programs.start(
            name, "--no-password", f"--dbname={target}", *arguments, variables=variables
        )

    @property
    def version(self) -> int:
        return int(self.connection.server_version) // 10_000

    def list_drops(self) -> str:
        """Returns the statements that empty the schema."""
        objects = self.query(OBJECTS_SQL.format(schema="current_schema()"))
        return "".join(f"DROP {kind} IF EXISTS {name} CASCADE;\n" for kind, name in objects)


_PASSED_OPTIONS = {
    *("dbname", "user", "hostaddr", "passfile", "options", "connect_timeout"),
    *("sslmode", "sslrootcert", "sslcert", "sslkey", "sslcrl", "channel_binding"),
    *("keepalives_idle", "keepalives_interval", "keepalives_count"),
}


class Postgresql:
    vendor = "postgresql"

    def __init__(self, alias: str) -> None:
        self.alias = alias
        database_settings = connections[alias].settings_dict
        server = ":".join(filter(None, (database_settings["HOST"], str(database_settings["PORT"]))))
        self.display_name = f"the PostgreSQL database {database_settings['NAME']}" + (
            server and f" on {server}"
        )

    @contextmanager
    def snapshot(self) -> Iterator[PostgresqlSnapshot]:
        wrapper = connections[self.alias]
        with closing(wrapper.get_new_connection(wrapper.get_connection_params())) as connection:
            yield PostgresqlSnapshot(connection)

    def check_backup(self, *, allow_proxy: bool) -> None:
        with self.snapshot() as snapshot:
            self._require_direct(snapshot, allow_proxy)
            programs.require("pg_dump", snapshot.version)

    def check_restore(self, vendor: str, file: Path, *, allow_proxy: bool) -> None:
        with self.snapshot() as snapshot:
            self._require_direct(snapshot, allow_proxy)
            if vendor == self.vendor:
                programs.require("pg_restore", snapshot.version)
                programs.require("psql", snapshot.version)
                programs.require_readable(file)
            with snapshot.connection.cursor() as cursor:
                refuse_other_sessions(cursor, self.display_name)

    def _require_direct(self, snapshot: PostgresqlSnapshot, allow_proxy: bool) -> None:
        """Raises if the connection goes through a pooler, unless `allow_proxy` is set.

        pg_dump clears its session's search_path, and a pooler could then hand that session to the
        site. A pooler is detected by the made-up process id that it reports when a client connects.
        """
        [(pid,)] = snapshot.query("SELECT pg_backend_pid()")
        if pid != snapshot.connection.info.backend_pid and not allow_proxy:
            variable = "" if self.alias == "default" else f"{self.alias.upper()}_"
            raise CommandError(
                f"{variable}DATABASE_URL: leads to a pooler such as PgBouncer; give this command "
                "the URL of PostgreSQL itself, or pass --allow-proxy if the proxy pools by session"
            )

    @contextmanager
    def load(self, file: Path, report_progress: ProgressCallback) -> Iterator[Commit]:
        """Drops the old tables and creates the new tables in one transaction.

        COMMIT is sent only when the yielded function is called, so an earlier crash or failure
        changes nothing.
        """
        with self.snapshot() as snapshot:
            drops, schema = snapshot.list_drops(), snapshot.schema
            options = "--no-psqlrc", "--quiet", "--no-align", "--tuples-only"
            psql = snapshot.start("psql", *options, "--set=ON_ERROR_STOP=1")
        with psql as session:
            with suppress(BrokenPipeError):  # psql has failed, and `finish` says why
                begin = (
                    f"BEGIN; {_NO_TIMEOUTS_SQL}; SET LOCAL client_min_messages = error;\n{drops}"
                )
                session.input.write(begin.encode())
                _send_dump(file, schema, session.input)
                session.input.write(_PAUSE_FEDERATION_SQL.encode())
                session.input.write(b"\nSELECT '%s';\n" % _LOADED_MARKER)
                session.input.flush()
            if not any(line.strip() == _LOADED_MARKER for line in session.output):
                session.finish()
                raise CommandError("psql ended early: check which program PATH names")
            report_progress(file.stat().st_size)

            def commit(_: object) -> None:
                with suppress(BrokenPipeError):
                    session.input.write(b"COMMIT;\n")
                session.finish()

            yield commit


def _send_dump(file: Path, schema: str, output: IO[bytes]) -> None:
    """Writes the dump as SQL, without owners, grants and extensions, which need a superuser."""
    options = "--no-owner", "--no-privileges", "--no-tablespaces", f"--schema={schema}"
    with programs.start("pg_restore", *options, "--file=-", str(file), variables={}) as restore:
        # Servers before version 17 lack this setting, which newer programs write.
        output.write(
            restore.output.read(2000).replace(b"\nSET transaction_timeout = 0;\n", b"\n", 1)
        )
        while block := restore.output.read(BLOCK_BYTES):
            output.write(block)
        restore.finish()


class _CountingReader(RawIOBase):
    def __init__(self, stream: IO[bytes], report_progress: ProgressCallback) -> None:
        self._stream, self._report_progress = stream, report_progress

    def read(self, size: int = -1) -> bytes:
        block = self._stream.read(size)
        self._report_progress(len(block))
        return block
