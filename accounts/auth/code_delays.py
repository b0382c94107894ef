"""Says how long a user must wait after a wrong code of their authenticator app."""

import math

from django.utils.translation import gettext as _
from django.utils.translation import ngettext_lazy

_MESSAGES = {
    "hour": ngettext_lazy(
        "the last code was wrong; wait %(num)s hour",
        "the last code was wrong; wait %(num)s hours",
        "num",
    ),
    "minute": ngettext_lazy(
        "the last code was wrong; wait %(num)s minute",
        "the last code was wrong; wait %(num)s minutes",
        "num",
    ),
    "second": ngettext_lazy(
        "the last code was wrong; wait %(num)s second",
        "the last code was wrong; wait %(num)s seconds",
        "num",
    ),
}
_MESSAGES_WITH_REMEDY = {
    "hour": ngettext_lazy(
        "the last code was wrong; wait %(num)s hour, or use a recovery code",
        "the last code was wrong; wait %(num)s hours, or use a recovery code",
        "num",
    ),
    "minute": ngettext_lazy(
        "the last code was wrong; wait %(num)s minute, or use a recovery code",
        "the last code was wrong; wait %(num)s minutes, or use a recovery code",
        "num",
    ),
    "second": ngettext_lazy(
        "the last code was wrong; wait %(num)s second, or use a recovery code",
        "the last code was wrong; wait %(num)s seconds, or use a recovery code",
        "num",
    ),
}


def describe_delay(seconds: int, *, has_recovery_codes: bool) -> str:
    if seconds <= 1 and has_recovery_codes:
        return _("the last code was wrong; wait a second, or use a recovery code")
    if seconds <= 1:
        return _("the last code was wrong; wait a second")
    messages = _MESSAGES_WITH_REMEDY if has_recovery_codes else _MESSAGES
    if seconds > 90 * 60:
        return messages["hour"] % {"num": math.ceil(seconds / 3600)}
    if seconds > 90:
        return messages["minute"] % {"num": math.ceil(seconds / 60)}
    return messages["second"] % {"num": seconds}
