"""Formats the size of a file."""

from django.utils.formats import number_format
from django.utils.translation import gettext as _


def format_size(num_bytes: int) -> str:
    if num_bytes >= 10**9:
        text, unit = _("%(size)s GB"), 10**9
    elif num_bytes >= 10**6:
        text, unit = _("%(size)s MB"), 10**6
    else:
        text, unit = _("%(size)s kB"), 10**3
    return text % {"size": number_format(f"{max(num_bytes / unit, 0.1):.1f}")}
