"""WebAuthn's messages, as the `webauthn` library builds and verifies them.

Callers import this module at its first use, because the library is slow to load. Challenges are
in base64url, and a credential is the JSON of the browser's `PublicKeyCredential`.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple

import webauthn
from django.utils.translation import gettext as _
from webauthn import helpers
from webauthn.helpers import base64url_to_bytes, bytes_to_base64url, structs

from accounts.models import Passkey, User
from common.errors import Invalid, NotFound
from common.site.relying_party import RelyingParty, find_relying_party

_TIMEOUT_MS = 5 * 60 * 1000
_MAX_CREDENTIAL_ID_BYTES = 1023  # WebAuthn, section 7.1


class Assertion(NamedTuple):
    """Holds a credential's claims, which are not verified yet."""

    credential_id: str
    challenge: str


def build_creation_options(
    user: User, *, challenge: str, site_name: str, existing: Iterable[Passkey]
) -> dict[str, Any]:
    options = webauthn.generate_registration_options(
        rp_id=_get_relying_party().host,
        rp_name=site_name,
        user_id=str(user.id).encode(),
        user_name=user.username,
        challenge=base64url_to_bytes(challenge),
        timeout=_TIMEOUT_MS,
        authenticator_selection=structs.AuthenticatorSelectionCriteria(
            resident_key=structs.ResidentKeyRequirement.REQUIRED,
            user_verification=structs.UserVerificationRequirement.REQUIRED,
        ),
        exclude_credentials=[
            structs.PublicKeyCredentialDescriptor(base64url_to_bytes(passkey.credential_id))
            for passkey in existing
        ],
    )
    return helpers.options_to_json_dict(options)


def build_request_options(challenge: str) -> dict[str, Any]:
    options = webauthn.generate_authentication_options(
        rp_id=_get_relying_party().host,
        challenge=base64url_to_bytes(challenge),
        timeout=_TIMEOUT_MS,
        user_verification=structs.UserVerificationRequirement.REQUIRED,
    )
    return helpers.options_to_json_dict(options)


def verify_creation(credential: str) -> tuple[Passkey, str]:
    """Returns an unsaved passkey without an owner, and the challenge, which the caller checks."""
    party = _get_relying_party()
    with _refusing_bad_credentials():
        parsed = helpers.parse_registration_credential_json(credential)
        challenge = helpers.parse_client_data_json(parsed.response.client_data_json).challenge
        result = webauthn.verify_registration_response(
            credential=parsed,
            expected_challenge=challenge,
            expected_rp_id=party.host,
            expected_origin=party.origin,
            require_user_verification=True,
        )
    if len(result.credential_id) > _MAX_CREDENTIAL_ID_BYTES:
        raise Invalid.of_field("passkey", _("has too long an id"))
    passkey = Passkey(
        host=party.host,
        credential_id=bytes_to_base64url(result.credential_id),
        public_key=bytes_to_base64url(result.credential_public_key),
        sign_count=result.sign_count,
    )
    return passkey, bytes_to_base64url(challenge)


def read_assertion(credential: str) -> Assertion:
    with _refusing_bad_credentials():
        parsed = helpers.parse_authentication_credential_json(credential)
        challenge = helpers.parse_client_data_json(parsed.response.client_data_json).challenge
    return Assertion(bytes_to_base64url(parsed.raw_id), bytes_to_base64url(challenge))


def verify_assertion(credential: str, passkey: Passkey, *, challenge: str) -> int:
    """Checks the signature, and that the device verified its user. Returns the new counter."""
    party = _get_relying_party()
    with _refusing_bad_credentials():
        return webauthn.verify_authentication_response(
            credential=credential,
            expected_challenge=base64url_to_bytes(challenge),
            expected_rp_id=party.host,
            expected_origin=party.origin,
            credential_public_key=base64url_to_bytes(passkey.public_key),
            credential_current_sign_count=passkey.sign_count,
            require_user_verification=True,
        ).new_sign_count


def _get_relying_party() -> RelyingParty:
    party = find_relying_party()
    if party is None:
        raise NotFound(_("this site has no passkeys"))
    return party


@contextmanager
def _refusing_bad_credentials() -> Iterator[None]:
    """Raises `Invalid` for any error, because the library passes on those of several parsers."""
    try:
        yield
    except Exception as error:
        raise Invalid.of_field("passkey", _("could not be verified; try again")) from error
