from django.apps import AppConfig
from django.contrib.admin.apps import SimpleAdminConfig

from common.database import version_check
from common.observability import tracing


class TwitterProjectConfig(AppConfig):
    name = "twitter_project"
    default = True

    def ready(self) -> None:
        tracing.start()
        version_check.install()


class AdminConfig(SimpleAdminConfig):
    default_site = "twitter_project.admin_site.Site"
