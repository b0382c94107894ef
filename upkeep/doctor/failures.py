"""Turns the exception of a check into a finding."""

import ssl
import sys
from http.client import HTTPException
from socket import gaierror
from urllib.error import HTTPError, URLError

from django.conf import settings
from django.db import OperationalError
from redis.exceptions import RedisClusterException

from common.errors import OUTAGES, Unavailable, one_line
from upkeep.disks import FULL_ERRORS, find_write_error
from upkeep.doctor.findings import Finding
from upkeep.program import COMMANDS, mention
from upkeep.variable_sources import format_cause

_MAX_TEXT_LENGTH = 200
_OUTAGES = (
    *OUTAGES,
    Unavailable,
    ConnectionError,
    HTTPException,
    RedisClusterException,
    TimeoutError,
    URLError,
    gaierror,
    ssl.SSLError,
)
# A client that was never imported has raised nothing, and importing it would slow the admin down.
_OUTAGES_OF_CLIENTS = {
    "botocore.exceptions": ("ConnectionError", "HTTPClientError"),
    "elasticsearch": ("TransportError",),
    "pika.exceptions": ("AMQPConnectionError",),
    "psycopg2": ("OperationalError",),  # backups use it without Django
}
# PostgreSQL gives no error code while a client connects, so only its text tells the cause.
_FULL_DISK_PHRASES = ("no space left on device", "disk quota exceeded", "disk is full")
_CONNECTION_LIMIT_PHRASES = ("too many connections", "too many clients", "connection slots")


def describe_failure(component: str, error: Exception) -> Finding:
    # Elasticsearch's client puts the real error in `__cause__`.
    source = (error.__cause__ or error) if _is_outage_of("elasticsearch", error) else error
    full_text = one_line(source) or type(error).__name__
    text, lower_text = full_text[:_MAX_TEXT_LENGTH], full_text.lower()

    if any(phrase in lower_text for phrase in _FULL_DISK_PHRASES):
        return Finding(component, f"has no disk space: {text}", "free space on its disk")
    if any(phrase in lower_text for phrase in _CONNECTION_LIMIT_PHRASES):
        remedy = "raise the role's CONNECTION LIMIT or max_connections, or stop other clients"
        return Finding(component, f"has reached its limit of connections: {text}", remedy)
    if not _is_outage(error):
        remedy = "correct what the error names, or report this line as a bug"
        return Finding(component, f"the check failed with {type(error).__name__}: {text}", remedy)

    is_installed_server = component in ("default database", "redis")
    start = mention(COMMANDS.start_servers) if is_installed_server else ""
    remedy = f"start it{start}, or correct its URL{format_cause(error)}"
    if "certificate" in lower_text:
        remedy = "set TLS_CA_FILE to its certificate's authority, or correct its URL's host"
    elif find_write_error(settings.DATA_DIR) in FULL_ERRORS:  # a full disk stops a local server
        remedy = f"free space on the disk of {settings.DATA_DIR}; if it still fails, {remedy}"
    return Finding(component, f"does not answer: {text}", remedy)


def is_database_outage(error: Exception) -> bool:
    return isinstance(error, OperationalError) or _is_outage_of("psycopg2", error)


def _is_outage(error: Exception) -> bool:
    if isinstance(error, HTTPError):
        return error.code >= 500
    return isinstance(error, _OUTAGES) or any(
        _is_outage_of(client, error) for client in _OUTAGES_OF_CLIENTS
    )


def _is_outage_of(client: str, error: Exception) -> bool:
    module = sys.modules.get(client)
    return any(isinstance(error, getattr(module, name, ())) for name in _OUTAGES_OF_CLIENTS[client])
