from typing import Any

from django.apps import AppConfig
from django.apps import apps as installed
from django.apps.registry import Apps
from django.db.models.signals import post_migrate
from django.utils.translation import gettext_lazy


class ModerationConfig(AppConfig):
    name = "moderation"
    verbose_name = gettext_lazy("Moderation")

    def ready(self) -> None:
        post_migrate.connect(_after_migrations, sender=self)


def _after_migrations(using: str, apps: Apps = installed, **_: Any) -> None:
    from moderation.roles import create_group  # imports models

    if {"auth", "moderation"} <= apps.app_configs.keys():  # a partial migration may lack them
        create_group(using)
