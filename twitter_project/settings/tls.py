"""TLS to PostgreSQL, Redis, RabbitMQ and Elasticsearch, where their URLs ask for it.

TLS_CA_FILE is the certificate authority for all servers. A URL can override it with the query
parameter that its client library defines. Clients verify certificate and host name unless a URL
says otherwise.
"""

import ssl
from ast import literal_eval
from urllib.parse import parse_qs, urlencode, urlsplit, urlunsplit

from django.core.exceptions import ImproperlyConfigured

SYSTEM_AUTHORITIES = "system"  # libpq: the authorities that the operating system trusts

# The parameter for the authority, by URL scheme. For pika, the value is a dict in Python syntax.
_CA_PARAMETERS = {"rediss": "ssl_ca_certs", "amqps": "ssl_options"}


def check_authority(name: str, file: object) -> None:
    """Raises unless the file, named by this setting, holds certificates that clients can read."""
    try:
        ssl.create_default_context(cafile=str(file))
    except OSError as error:
        reason = "no certificate in PEM" if isinstance(error, ssl.SSLError) else error.strerror
        raise ImproperlyConfigured(f"{name}: {file}: {reason}") from None


def with_authority(name: str, url: str, file: str | None) -> str:
    """Adds the CA file to a URL that asks for TLS and does not specify its own."""
    parts = urlsplit(url)
    parameter = _CA_PARAMETERS.get(parts.scheme)
    if parameter is None:
        return url
    url_values = parse_qs(parts.query).get(parameter)
    if url_values:
        if (
            ca_file := url_values[0]
            if parameter == "ssl_ca_certs"
            else _cafile(name, url_values[0])
        ):
            check_authority(name, ca_file)
        return url
    if file is None:
        return url
    value = file if parameter == "ssl_ca_certs" else repr({"cafile": file})
    return _with_parameter(url, parameter, value)


def accept_private_redis(url: str) -> str:
    """Applies `common.tls.accept_private_authorities` to a `rediss://` URL."""
    if urlsplit(url).scheme != "rediss" or "_verify_flags=" in url:
        return url
    return _with_parameter(url, "ssl_exclude_verify_flags", "VERIFY_X509_STRICT")


def _with_parameter(url: str, parameter: str, value: str) -> str:
    parts = urlsplit(url)
    query = "&".join(filter(None, [parts.query, urlencode({parameter: value})]))
    return urlunsplit(parts._replace(query=query))


def _cafile(name: str, options: str) -> object:
    try:
        parsed_options = literal_eval(options)
        return parsed_options.get("cafile") or parsed_options.get("ca_certs")
    except ValueError, SyntaxError, AttributeError:
        raise ImproperlyConfigured(f"{name}: ssl_options must be a dict in Python syntax") from None
