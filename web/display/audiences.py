"""The labels of the two widest audiences, which depend on who may read the site."""

from typing import cast

from django.conf import settings
from django.utils.functional import lazy
from django.utils.text import format_lazy

PUBLIC_LABEL = lazy(lambda: "Members" if settings.MEMBERS_ONLY else "Everyone", str)()
UNLISTED_LABEL = cast(str, format_lazy("{}, but not in searches", PUBLIC_LABEL))
