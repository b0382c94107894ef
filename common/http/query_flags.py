"""The yes-or-no parameters of queries. Bodies use `common.http.serializers.FlagField`."""

from typing import Any

from django.utils.translation import gettext_lazy
from rest_framework import serializers


class QueryFlagField(serializers.BooleanField):
    """Accepts `true` or `false` from a URL, and a `bool` from a gateway.

    DRF's field also accepts words such as `yes` and `1`.
    """

    default_error_messages = {  # noqa: RUF012 DRF's convention
        "invalid_choice": gettext_lazy("must be one of {options}")
    }

    def to_internal_value(self, data: Any) -> bool:
        if isinstance(data, bool):
            return data
        if data not in ("true", "false"):
            self.fail("invalid_choice", input=data, options="true, false")
        return bool(data == "true")
