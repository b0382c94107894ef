"""Keeps tests and benchmarks from using a real site whose variables are set in the shell.

The URLs of PostgreSQL, Redis, RabbitMQ and Elasticsearch are not unset, because they may point to
test servers. `claims.py` protects the data on those servers.
"""

import os
import re

# If these variables were set, a run would call that site's services, delete its files, send mail
# through it, call its provider of single sign-on, or fetch the links in test tweets.
_SITE_VARIABLE_PATTERN = re.compile(
    r"\w+_GRPC|S3_\w+|MEDIA_DIR|DATA_DIR|EMAIL_URL|OTEL_EXPORTER_OTLP_ENDPOINT|SERVICES"
    r"|LINK_PREVIEWS|OUTGOING_\w+|OIDC_\w+|PASSWORD_LOGIN"
)


def unset() -> None:
    """Removes the variables from the environment. Call it before Django reads its settings."""
    for name in list(filter(_SITE_VARIABLE_PATTERN.fullmatch, os.environ)):
        del os.environ[name]
    os.environ["ENV_FILE"] = ""  # keeps commands from reading `.env`
