"""Recognizes a site that `init` has set up, in this or in an earlier version."""

import os
from collections.abc import Mapping
from pathlib import Path

from upkeep.program import SERVICE_FILE

_GENERATED_FILES = (SERVICE_FILE, "caddy/Caddyfile")
# Every version of `init` writes these variables in this order, and `restore` keeps the order. The
# instructions for writing the file by hand began with the keys, and had no REGISTRATION.
_VARIABLES = [
    *("DJANGO_SETTINGS_MODULE", "SINGLE_PROCESS", "ALLOWED_HOSTS", "SITE_NAME", "REGISTRATION"),
    *("NUM_PROXIES", "PROXY_HEADERS", "SECRET_KEY", "JWT_SIGNING_KEY", "JWT_VERIFYING_KEY"),
]


def is_set_up_by_init(file: Path, variables: Mapping[str, str]) -> bool:
    """Returns False for a site that has grown to several processes, which `init` refuses."""
    if "SINGLE_PROCESS" not in variables:
        return False
    has_files = any(os.path.exists(file.parent / name) for name in _GENERATED_FILES)
    return has_files or [name for name in variables if name in _VARIABLES] == _VARIABLES
