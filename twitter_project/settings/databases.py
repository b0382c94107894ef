"""`DATABASE_URL` serves all services; `<SERVICE>_DATABASE_URL` gives a service its own database."""

from typing import Any

from django.core.exceptions import ImproperlyConfigured

from . import tls
from .addresses import check_ports
from .environment import ALL_SERVICES, DATA_DIR, SERVICE_HOSTS, TLS_CA_FILE, env, read_seconds

_SQLITE = "sqlite:///"


def read_database_url(name: str, url: str) -> dict[str, Any]:
    """Returns the entry of `DATABASES` for this URL. Errors name the variable, never the URL."""
    if url.startswith(_SQLITE):
        return {
            "ENGINE": "common.sqlite3",
            "NAME": url.removeprefix(_SQLITE),
            "CONN_MAX_AGE": 600,
            "OPTIONS": {
                "timeout": 20,
                "transaction_mode": "IMMEDIATE",
                "init_command": "PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL;",
            },
        }
    parameters = _read_libpq_url(name, url)
    if parameters.get("sslrootcert", tls.SYSTEM_AUTHORITIES) != tls.SYSTEM_AUTHORITIES:
        tls.check_authority(name, parameters["sslrootcert"])
    # A postgres:// URL has no scheme that asks for TLS, so setting TLS_CA_FILE turns TLS on. The
    # URL's own sslmode and sslrootcert take precedence.
    tls_options = {"sslmode": "verify-full", "sslrootcert": TLS_CA_FILE} if TLS_CA_FILE else {}
    return {
        "ENGINE": "common.postgresql",  # Django's own, with a cheaper health check
        "CONN_MAX_AGE": 600,
        "CONN_HEALTH_CHECKS": True,
        # PgBouncer may pool by transaction; a server-side cursor outlives its transaction.
        "DISABLE_SERVER_SIDE_CURSORS": True,
        "NAME": parameters.pop("dbname", ""),
        "USER": parameters.pop("user", ""),
        "PASSWORD": parameters.pop("password", ""),
        "HOST": parameters.pop("host", ""),
        "PORT": parameters.pop("port", ""),
        # If the network drops all packets, these options end the connection within a minute, even
        # for a statement without a deadline.
        "OPTIONS": {
            "keepalives_idle": 30,
            "keepalives_interval": 10,
            "keepalives_count": 3,
            "tcp_user_timeout": 30_000,  # milliseconds
            **tls_options,
            **parameters,
        },
    }


def _read_libpq_url(name: str, url: str) -> dict[str, str]:
    """Parses the URL as libpq does. If it has several hosts, libpq picks the writable host."""
    from psycopg2 import ProgrammingError  # imported late, as SQLite does not need it
    from psycopg2.extensions import parse_dsn

    try:
        if not url.startswith(("postgres://", "postgresql://")):
            raise ProgrammingError
        parameters: dict[str, str] = parse_dsn(url)
    except ProgrammingError:  # its message may quote the password
        raise ImproperlyConfigured(
            f"{name}: must be {_SQLITE}PATH or a postgres:// URL that libpq can read. Check that "
            "each option is one of libpq's, and write a % in the password as %25"
        ) from None
    hosts, ports = (parameters.get(key, "").count(",") + 1 for key in ("host", "port"))
    if ports not in (1, hosts):
        raise ImproperlyConfigured(f"{name}: has {hosts} hosts and {ports} ports")
    check_ports(name, parameters.get("port", ""))
    if hosts > 1:
        parameters.setdefault("target_session_attrs", "read-write")
    return parameters


DATABASE_URL: str = env.str("DATABASE_URL", "") or f"{_SQLITE}{DATA_DIR / 'db.sqlite3'}"
# Whether the database is an SQLite file. The process that serves it also migrates and seeds it.
EMBEDDED_DATABASE: bool = DATABASE_URL.startswith(_SQLITE)
DATABASES = {"default": read_database_url("DATABASE_URL", DATABASE_URL)}
SERVICE_DATABASES = {"messaging": "default"}
_aliases = {DATABASE_URL: "default"}
for _service in ALL_SERVICES:
    _name = f"{_service.upper()}_DATABASE_URL"
    _host_variable = f"{SERVICE_HOSTS.get(_service, _service).upper()}_DATABASE_URL"
    _url: str = env.str(_name, "") or env.str(_host_variable, "") or DATABASE_URL
    if _url not in _aliases:
        _aliases[_url] = _service
        DATABASES[_service] = read_database_url(_name, _url)
    SERVICE_DATABASES[_service] = _aliases[_url]
DATABASE_ROUTERS = ["common.database.transactions.ServiceRouter"]
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"

# The first deadline is for the statements of requests and RPCs, the second for those of the relay
# and the workers. One-off management commands have no deadline.
DATABASE_DEADLINE_SECONDS: float = read_seconds("DATABASE_DEADLINE_SECONDS", 5.0)
DATABASE_PATIENCE_SECONDS: float = read_seconds("DATABASE_PATIENCE_SECONDS", 30.0)
