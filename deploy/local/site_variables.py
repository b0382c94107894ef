"""Keeps tests and benchmarks away from the site that a shell is set up for.

The four servers' variables stay, because they may name test servers: see `claims.py`.
"""

import os
import re

# With these, a run would call that site's services, delete its files, send mail through it, or
# request the links in its own tweets.
_SITE_VARIABLE_PATTERN = re.compile(
    r"\w+_GRPC|S3_\w+|MEDIA_DIR|DATA_DIR|EMAIL_URL|OTEL_EXPORTER_OTLP_ENDPOINT|SERVICES"
    r"|LINK_PREVIEWS|OUTGOING_\w+"
)


def unset() -> None:
    """Unsets them for this process and its children. Call it before Django reads its settings."""
    for name in list(filter(_SITE_VARIABLE_PATTERN.fullmatch, os.environ)):
        del os.environ[name]
    os.environ["ENV_FILE"] = ""  # commands then read no `.env`
