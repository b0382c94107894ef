"""The bodies of the calls about a push subscription."""

import re
from contextlib import suppress
from typing import get_args
from urllib.parse import urlsplit

from django.conf import settings
from django.utils.translation import gettext as _
from rest_framework.serializers import ValidationError

from common.http.serializers import FlagField, ListField, OptionField, StrictSerializer, TextField
from common.outgoing.public_addresses import may_connect
from grpc_services.domain.constants import PUSH_KINDS, PushPolicy
from notifications.push import keys

MAX_ENDPOINT_LENGTH = 2000
_HTTPS_URL_PATTERN = re.compile(
    r"https://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?([/?][!-\"$-~]*)?"
)
_HTTPS_PORT = 443
_SECRET_BYTES = 16


class ChoicesBody(StrictSerializer):
    kinds = ListField(child=OptionField(PUSH_KINDS), max_length=len(PUSH_KINDS))
    policy = OptionField(get_args(PushPolicy), default="all")


class SubscriptionBody(ChoicesBody):
    endpoint = TextField(max_length=MAX_ENDPOINT_LENGTH)
    p256dh = TextField(max_length=100)
    auth = TextField(max_length=100)
    is_standard = FlagField()
    site = TextField(max_length=300)
    app_token = TextField(required=False, max_length=100)

    def validate_endpoint(self, text: str) -> str:
        """Checks the URL without a DNS lookup. `common.outgoing` does the full SSRF check later."""
        try:
            url = urlsplit(text if _HTTPS_URL_PATTERN.fullmatch(text) else "")
            host, port = url.hostname, url.port or _HTTPS_PORT
        except ValueError:
            host = None
        if not host:
            raise ValidationError(_("must be an HTTPS URL without a user name or a fragment"))
        is_reachable = port == _HTTPS_PORT or bool(settings.OUTGOING_ALLOW)
        with suppress(ValueError):  # raised if the host is not an IP address
            is_reachable = may_connect(host, port)
        if not is_reachable:
            raise ValidationError(_("must be at a public address, on port 443"))
        return text

    def validate_p256dh(self, text: str) -> str:
        try:
            return keys.to_text(keys.to_point(keys.from_point(keys.from_text(text))))
        except ValueError:
            # Only programs get this error.
            raise ValidationError("must be a public key of the curve P-256, in Base64") from None

    def validate_auth(self, text: str) -> str:
        with suppress(ValueError):
            if len(secret := keys.from_text(text)) == _SECRET_BYTES:
                return keys.to_text(secret)
        # Only programs get this error.
        raise ValidationError(f"must be {_SECRET_BYTES} bytes in Base64")
