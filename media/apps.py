from django.apps import AppConfig
from django.utils.translation import gettext_lazy


class MediaConfig(AppConfig):
    name = "media"
    verbose_name = gettext_lazy("Media")
