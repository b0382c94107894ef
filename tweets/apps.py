from django.apps import AppConfig
from django.utils.translation import gettext_lazy


class TweetsConfig(AppConfig):
    name = "tweets"
    verbose_name = gettext_lazy("Posts")
