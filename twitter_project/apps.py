import resource
import zoneinfo
from contextlib import suppress

from django.apps import AppConfig
from django.contrib.admin.apps import SimpleAdminConfig

from common.database import version_check
from common.observability import tracing

# Each open page and each outgoing request takes a file. systemd and Docker start with 1,024.
_OPEN_FILES = 65_536


class TwitterProjectConfig(AppConfig):
    name = "twitter_project"
    default = True

    def ready(self) -> None:
        _raise_open_files_limit()
        # Only the package tzdata is left. Some builds of Python would prefer their own, old rules.
        zoneinfo.reset_tzpath(())
        tracing.start()
        version_check.install()


class AdminConfig(SimpleAdminConfig):
    default_site = "twitter_project.admin_site.Site"


def _raise_open_files_limit() -> None:
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    wanted = _OPEN_FILES if hard == resource.RLIM_INFINITY else min(_OPEN_FILES, hard)
    if 0 <= soft < wanted:
        with suppress(ValueError):  # macOS may allow less than its hard limit says
            resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, hard))
