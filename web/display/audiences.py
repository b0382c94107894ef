"""The labels of the two widest audiences, which depend on who may read the site."""

from django.conf import settings
from django.utils.functional import lazy
from django.utils.translation import gettext as _
from django.utils.translation import pgettext


def _name_public() -> str:
    return pgettext("audience", "Members") if settings.MEMBERS_ONLY else _("Everyone")


def _name_unlisted() -> str:
    if settings.MEMBERS_ONLY:
        return _("Members, but not in searches")
    return _("Everyone, but not in searches")


PUBLIC_LABEL = lazy(_name_public, str)()
UNLISTED_LABEL = lazy(_name_unlisted, str)()
