"""Checks the configured servers, and prepares Redis."""

import redis
from django.conf import settings
from django.core.management.base import CommandError
from django.db import DatabaseError, connection

from common.errors import one_line
from common.mail_checks import advise_on_login
from common.smtp import find_smtp_backend
from upkeep.container_advice import advise_on_mail_host
from upkeep.variable_sources import describe

_TIMEOUT_SECONDS = 5


def check_database(*, must_be_empty: bool) -> None:
    try:
        with connection.cursor() as cursor:
            cursor.execute(
                "SELECT current_setting('server_encoding'), "
                "has_schema_privilege(current_schema(), 'CREATE')"
            )
            encoding, may_create = cursor.fetchone()
        tables = connection.introspection.table_names()
    except DatabaseError as error:
        raise CommandError(
            f"{describe('DATABASE_URL')}: can't connect ({one_line(error)}); "
            "start PostgreSQL, create the user and the database, or correct the URL"
        ) from None
    if must_be_empty and tables:
        raise CommandError(
            "DATABASE_URL: the database has tables already; "
            "put the .env of its site back, or name an empty database"
        )
    if not may_create:
        raise CommandError("DATABASE_URL: the user can't create tables; make it the owner")
    if must_be_empty and encoding != "UTF8":
        raise CommandError(
            f"DATABASE_URL: the database has the encoding {encoding}; create it again with UTF8"
        )


def check_redis(*, must_be_empty: bool) -> None:
    try:
        with _connect() as client:
            keys = client.dbsize()
    except redis.RedisError as error:
        raise CommandError(
            f"{describe('REDIS_URL')}: can't connect ({one_line(error)}); "
            "start Redis, or correct the URL"
        ) from None
    if must_be_empty and keys:
        raise CommandError(
            "REDIS_URL: the database has keys already; "
            "end the URL with the number of an unused database, such as /1"
        )


def check_mail_server() -> None:
    """Connects to the mail server and logs in, without sending a mail."""
    backend = find_smtp_backend()
    if backend is None:
        return
    try:
        with backend:
            pass
    except OSError as error:
        remedy = advise_on_login(error, otherwise="correct the URL or the password")
        remedy = advise_on_mail_host(backend.host, error, otherwise=remedy)
        raise CommandError(
            f"EMAIL_URL: can't log in to the mail server ({one_line(error)}); "
            f"{remedy}, or pass --email-url none to set up mail later"
        ) from None


def turn_off_snapshots() -> str | None:
    """Turns off Redis' snapshots, which would restore outdated timelines and tweets after a crash.

    Redis is changed only if it has no keys at all, because otherwise another program may be using
    it. Returns a message for the operator, or None if snapshots were already off.
    """
    warning = 'Warning: Redis may keep snapshots. Add `save ""` to its configuration.'
    try:
        with _connect() as client:
            if not client.config_get("save").get("save"):
                return None
            if client.info("keyspace"):
                return warning
            client.save()  # replaces an older snapshot, which Redis would load at each start
            client.config_set("save", "")
            client.config_rewrite()
    except redis.ResponseError:  # CONFIG is forbidden, or the configuration is not writable
        return warning
    return "Turned off snapshots in Redis's configuration."


def drop_lost_sites_keys() -> None:
    """Keeps a site that begins again from serving the cached tweets and users of its lost data."""
    from upkeep import lost_data  # these modules need the settings
    from upkeep.backups import emptying

    if lost_data.is_lost():
        emptying.empty_redis()


def _connect() -> redis.Redis:
    from common.redis.client import single_use_client  # needs the settings

    return single_use_client(settings.REDIS_NODES[0], timeout=_TIMEOUT_SECONDS)
