"""Second factors for tests: an authenticator app, and a device that holds a passkey."""

import json
import secrets
from base64 import b32decode
from dataclasses import dataclass
from hashlib import sha256
from typing import Any

import cbor2
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from django_otp.oath import totp
from django_otp.plugins.otp_totp.models import TOTPDevice
from rest_framework.test import APIClient
from webauthn.helpers import bytes_to_base64url

from accounts.models import User
from tests.support.features.sessions import log_in

SITE_URL = "https://testserver"
_PRESENT, _VERIFIED, _HAS_KEY = 0x01, 0x04, 0x40


_shown_codes: dict[str, str] = {}  # the latest current code of each key


def code_of(key: str, *, steps_ahead: int = 0) -> str:
    """Returns the code that an app with this key displays."""
    code = _compute_code(key, steps_ahead)
    if not steps_ahead:
        _shown_codes[key] = code
    return code


def next_code_of(key: str) -> str:
    """Returns an unused code after `code_of`, without waiting for the app's next step.

    It runs ahead only if it must. If the earlier code arrived just after its step had ended, the
    site takes the app's clock for slow, and refuses a code from the future.
    """
    code = _compute_code(key, 0)
    return _compute_code(key, 1) if code == _shown_codes[key] else code


def _compute_code(key: str, steps_ahead: int) -> str:
    return f"{totp(b32decode(key.replace(' ', '')), drift=steps_ahead):06}"


def client_of(session: dict[str, Any]) -> APIClient:
    client = APIClient()
    client.credentials(HTTP_AUTHORIZATION=f"Bearer {session['token']}")
    return client


@dataclass
class Enrolment:
    key: str
    recovery_codes: list[str]
    client: APIClient  # has a confirmed session

    @property
    def code(self) -> str:
        return code_of(self.key)

    @property
    def wrong_code(self) -> str:
        return code_of(self.key, steps_ahead=10)


def enrol(user: User) -> Enrolment:
    """Adds an authenticator app through the API. Its current code is unused afterwards."""
    client = client_of(log_in(APIClient(), user.email).json())
    key = client.post("/users/me/factors/authenticator/key").json()["key"]
    result = client.post("/users/me/factors/authenticator", {"code": code_of(key)}).json()
    TOTPDevice.objects.filter(user=user).update(last_t=-1)
    user.refresh_from_db()
    return Enrolment(key, result["recovery_codes"], client_of(result["session"]))


class PasskeyDevice:
    """Responds to WebAuthn's options as a browser with one passkey does."""

    def __init__(self, origin: str = SITE_URL) -> None:
        self.origin, self.verifies_user, self.sign_count = origin, True, 0
        self.id, self.key = secrets.token_bytes(16), Ed25519PrivateKey.generate()

    def create(self, options: dict[str, Any]) -> str:
        cose_key = {1: 1, 3: -8, -1: 6, -2: self.key.public_key().public_bytes_raw()}  # Ed25519
        data = self._build_data(options["rp"]["id"], _HAS_KEY)
        data += bytes(16) + len(self.id).to_bytes(2) + self.id + cbor2.dumps(cose_key)
        return self._serialize(
            clientDataJSON=self._build_client_data("webauthn.create", options),
            attestationObject=cbor2.dumps({"fmt": "none", "attStmt": {}, "authData": data}),
        )

    def sign(self, options: dict[str, Any]) -> str:
        data = self._build_data(options["rpId"])
        client_data = self._build_client_data("webauthn.get", options)
        signature = self.key.sign(data + sha256(client_data).digest())
        return self._serialize(
            clientDataJSON=client_data, authenticatorData=data, signature=signature
        )

    def add_in(self, browser: Any, **fields: str) -> Any:
        """Adds the passkey on the settings page, and returns the response."""
        options = browser.post("/settings/security/passkeys/options").json()
        form = {"passkey": self.create(options), **fields}
        return browser.post("/settings/security/passkeys", data=form)

    def use_in(self, browser: Any, path: str = "/login", **fields: str) -> Any:
        """Sends the page's form with the passkey, and returns the response."""
        options = browser.post("/login/passkey").json()
        return browser.post(path, data={"passkey": self.sign(options), **fields})

    def _build_data(self, host: str, flags: int = 0) -> bytes:
        flags |= _PRESENT | (_VERIFIED if self.verifies_user else 0)
        return sha256(host.encode()).digest() + bytes([flags]) + self.sign_count.to_bytes(4)

    def _build_client_data(self, kind: str, options: dict[str, Any]) -> bytes:
        values = {"type": kind, "challenge": options["challenge"], "origin": self.origin}
        return json.dumps(values).encode()

    def _serialize(self, **fields: bytes) -> str:
        id = bytes_to_base64url(self.id)
        response = {name: bytes_to_base64url(value) for name, value in fields.items()}
        return json.dumps({"id": id, "rawId": id, "type": "public-key", "response": response})
