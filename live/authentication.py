"""Authenticates clients of live updates: by access token, or by ticket for a page in a browser.

A browser can't set headers of a WebSocket, so it sends the secret as a subprotocol: `live` together
with `token.<secret>` or `ticket.<secret>`. Secrets are never put in the URL, because servers log
URLs.
"""

from rest_framework.request import Request

from common.http.authentication import Session, TokenAuthentication, Viewer, read_token
from common.live import tickets

PROTOCOL = "live"
_TICKET_PREFIX = "Ticket "


class LiveAuthentication(TokenAuthentication):
    def authenticate(self, request: Request) -> tuple[Viewer, Session] | None:  # type: ignore[override]
        session = self._find_session(request)
        return session and (session.viewer, session)

    def _find_session(self, request: Request) -> Session | None:
        for protocol in request.META.get("HTTP_SEC_WEBSOCKET_PROTOCOL", "").split(","):
            kind, _, secret = protocol.strip().partition(".")
            if kind == "token":
                return read_token(secret.encode())
            if kind == "ticket":
                return tickets.redeem(secret)
        header = request.META.get("HTTP_AUTHORIZATION", "")
        if header.startswith(_TICKET_PREFIX):
            return tickets.redeem(header.removeprefix(_TICKET_PREFIX))
        raw_token = self.get_raw_token(self.get_header(request) or b"")
        return None if raw_token is None else read_token(raw_token)
