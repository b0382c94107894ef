from django.apps import AppConfig
from django.utils.translation import gettext_lazy


class FederationConfig(AppConfig):
    name = "federation"
    verbose_name = gettext_lazy("Federation")
