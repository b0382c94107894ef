"""Tickets, by which a page in a browser connects to live updates without an access token.

The gateway that serves the page keeps the access token and issues the ticket. A ticket is signed
with the key that all processes share. It is valid only for live updates, for one minute and for one
use.
"""

import secrets
from typing import Any

from django.core.signing import BadSignature, TimestampSigner
from rest_framework_simplejwt.exceptions import InvalidToken

from common.http.authentication import Session, Viewer, read_token
from common.live import keys
from common.redis.commands import run

LIFETIME_SECONDS = 60

# The separator is a dot, because a ticket is sent in the header Sec-WebSocket-Protocol, which
# does not allow colons.
_signer = TimestampSigner(sep=".", salt="live ticket")


def issue(access_token: str) -> str:
    """Returns a ticket for the token's session. Raises `InvalidToken` unless the token is valid."""
    session = read_token(access_token.encode())
    claims = [session.viewer.id, session.viewer.username, session.epoch, session.family]
    return _signer.sign_object([secrets.token_hex(8), *claims])


def redeem(ticket: str) -> Session:
    """Returns the ticket's session. Raises `InvalidToken` if it is forged, expired or used."""
    try:
        claims: Any = _signer.unsign_object(ticket, max_age=LIFETIME_SECONDS)
    except BadSignature:
        raise InvalidToken("the ticket is not valid or has expired") from None
    nonce, user_id, username, epoch, family = claims
    if not run("SET", keys.redeemed(nonce), "", "NX", "EX", 2 * LIFETIME_SECONDS):
        raise InvalidToken("the ticket was used")
    session = Session(Viewer(id=user_id, username=username), epoch, family, 0)
    if session.has_ended:
        raise InvalidToken("the session has ended")
    return session
