from pathlib import Path
from typing import Any

from django.apps import AppConfig
from django.utils.autoreload import autoreload_started


class WebConfig(AppConfig):
    name = "web"

    def ready(self) -> None:
        autoreload_started.connect(_watch_templates)


def _watch_templates(sender: Any, **_: Any) -> None:
    """Makes `runserver` watch the Jinja2 templates, in addition to Django's templates."""
    sender.watch_dir(Path(__file__).parent / "jinja2", "**/*.html")
