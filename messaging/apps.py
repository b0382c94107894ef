from django.apps import AppConfig
from django.db.backends.signals import connection_created
from django.utils.translation import pgettext_lazy

from messaging.wakeup import wake_after_writes


class MessagingConfig(AppConfig):
    name = "messaging"
    verbose_name = pgettext_lazy("events between services", "Messaging")
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        connection_created.connect(wake_after_writes)
