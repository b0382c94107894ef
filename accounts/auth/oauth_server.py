"""An OAuth 2 server, built on Authlib's framework-independent core and `accounts.models.apps`.

This module is imported only when an app logs in, so other processes do not load Authlib.
"""

import re
import secrets
import time
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple
from urllib.parse import urlencode

from authlib.oauth2 import OAuth2Error, rfc6749
from authlib.oauth2.rfc6749.requests import BasicOAuth2Payload
from authlib.oauth2.rfc6749.responses import AuthorizationResponse, OAuth2Response
from authlib.oauth2.rfc7636 import CodeChallenge
from django.conf import settings
from django.db.models import F
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import services
from accounts.models import App, AppCode, User
from accounts.selectors.auth.apps import digest_of
from accounts.services.auth.apps import CODE_LIFETIME
from common.errors import Invalid, Unauthenticated
from common.tokens import scopes

_AUTH_METHODS = ["client_secret_post", "client_secret_basic"]
_RESPONSE_MODES = ("query", "fragment", "form_post")
# Authlib checks the PKCE challenge too, but its pattern allows a trailing line break.
_CHALLENGE_PATTERN = re.compile(r"[A-Za-z0-9._~-]{43,128}")
# A desktop app listens on whichever port is free (RFC 8252, 7.3).
_LOOPBACK_PORT_PATTERN = re.compile(r"^(http://(?:127\.0\.0\.1|\[::1\])):[0-9]{1,5}(?=[/?]|\Z)")


class Response(NamedTuple):
    status: int
    body: Any  # the JSON body, or the redirect parameters of an authorization response


class Decision(NamedTuple):
    location: str  # the URL that passes the decision to the app
    code: str | None  # None if the user refused
    form: dict[str, str] | None  # the fields to post to that URL, in the mode `form_post`


class Consent:
    """An app's request for a user's consent."""

    def __init__(self, query: Mapping[str, str]) -> None:
        """Validates the authorization request, and raises `Invalid` if it is faulty.

        Errors are never sent to the redirect URI, because anybody can register any URI.
        """
        self._request = _Request(query)
        self._mode = query.get("response_mode") or "query"
        try:
            if self._mode not in _RESPONSE_MODES:
                raise rfc6749.InvalidRequestError("Unsupported 'response_mode'")
            if (challenge := query.get("code_challenge")) and not _CHALLENGE_PATTERN.fullmatch(
                challenge
            ):
                raise rfc6749.InvalidRequestError("Invalid 'code_challenge'")
            self._grant = _server.get_consent_grant(self._request)
        except OAuth2Error as error:
            raise Invalid(
                _("the app's request is faulty: %(reason)s")
                % {"reason": error.description or error.error}
            ) from None
        self.app: App = self._request.client.app
        self.scope: str = self._request.scope or ""
        self.redirect_uri: str = self._grant.redirect_uri or ""

    def decide(self, allowed_by: User | None) -> Decision:
        """Grants the request for the user, or denies it if `allowed_by` is None."""
        response = _server.create_authorization_response(self._request, allowed_by, self._grant)
        uri, code = self.redirect_uri, response.body.get("code")
        if self._mode == "form_post":
            return Decision(uri, code, response.body)
        # The URL is built here because Authlib would turn `app://` into `app:`.
        separator = "#" if self._mode == "fragment" else "&" if "?" in uri else "?"
        return Decision(uri + separator + urlencode(response.body), code, None)


def respond_with_token(form: Mapping[str, str], *, authorization: str, ip_address: str) -> Response:
    """Implements the token endpoint of RFC 6749."""
    return _server.create_token_response(_Request(form, authorization, ip_address))


def issue_token(app: App, user: User | None, scope: str, code_digest: str = "") -> dict[str, Any]:
    token = services.create_grant(app=app, user=user, scope=scope, code_digest=code_digest)
    return {
        "access_token": token,
        "token_type": "Bearer",
        "scope": scope,
        "created_at": int(time.time()),
    }


@dataclass
class _Client(rfc6749.ClientMixin):
    app: App

    def get_client_id(self) -> str:
        return self.app.client_id

    def get_default_redirect_uri(self) -> None:
        return None

    def get_allowed_scope(self, scope: str | None) -> str | None:
        requested_scopes, app_scopes = (
            (scope or "").split() or [scopes.DEFAULT],
            self.app.scope.split(),
        )
        is_allowed = all(
            scopes.is_scope(name) and scopes.covers(app_scopes, name) for name in requested_scopes
        )
        return " ".join(dict.fromkeys(requested_scopes)) if is_allowed else None

    def check_redirect_uri(self, redirect_uri: str) -> bool:
        registered_uris = map(_without_loopback_port, self.app.redirect_uris)
        return _without_loopback_port(redirect_uri) in registered_uris

    def check_client_secret(self, client_secret: str) -> bool:
        return secrets.compare_digest(digest_of(client_secret), self.app.secret_digest)

    def check_endpoint_auth_method(self, method: str, endpoint: str) -> bool:
        """Accepts only methods with a client secret.

        If the method `none` were accepted, Authlib would require PKCE from every app.
        """
        return method in _AUTH_METHODS

    def check_response_type(self, response_type: str) -> bool:
        return response_type == "code"

    def check_grant_type(self, grant_type: str) -> bool:
        return grant_type != "refresh_token"


class _Request(rfc6749.OAuth2Request[_Client, User]):
    def __init__(
        self, fields: Mapping[str, str], authorization: str = "", ip_address: str = ""
    ) -> None:
        # Authlib reads only the URL's scheme. The middleware enforces HTTPS.
        headers: dict[str, str] = {"Authorization": authorization}
        super().__init__("POST", "https://site.invalid/", headers=headers)
        self.payload, self.ip_address = BasicOAuth2Payload(fields), ip_address

    @property
    def form(self) -> Mapping[str, str]:
        return self.payload.data


@dataclass
class _Code(rfc6749.AuthorizationCodeMixin):
    row: AppCode
    code_challenge: str
    code_challenge_method = "S256"

    def get_redirect_uri(self) -> str:
        return self.row.redirect_uri

    def get_scope(self) -> str:
        return self.row.scope


class _CodeGrant(rfc6749.AuthorizationCodeGrant[_Client, User, _Code]):
    TOKEN_ENDPOINT_AUTH_METHODS = _AUTH_METHODS

    def save_authorization_code(
        self, code: str, request: rfc6749.OAuth2Request[_Client, User]
    ) -> None:
        AppCode.objects.create(
            digest=digest_of(code),
            app=request.client.app,
            user=request.user,
            epoch=request.user.session_epoch,
            scope=request.scope or "",
            redirect_uri=request.form["redirect_uri"],
            code_challenge=request.form.get("code_challenge", ""),
            expires_at=timezone.now() + CODE_LIFETIME,
        )

    def query_authorization_code(self, code: str, client: _Client) -> _Code | None:
        valid_codes = AppCode.objects.filter(
            app=client.app, epoch=F("user__session_epoch"), expires_at__gt=timezone.now()
        )
        row = valid_codes.select_related("user").filter(digest=digest_of(code)).first()
        if row is None:
            services.revoke_token_of_code(app=client.app, code_digest=self._digest_code())
            return None
        return _Code(row, row.code_challenge)

    def authenticate_user(self, authorization_code: _Code) -> User | None:
        """Consumes the code. If requests race, only the request that deletes it gets the user."""
        row = authorization_code.row
        deleted, _counts = AppCode.objects.filter(digest=row.digest).delete()
        return row.user if deleted else None

    def delete_authorization_code(self, authorization_code: _Code) -> None:
        """Does nothing. Authlib calls this too late, after it has issued the token."""

    def generate_token(
        self, user: Any = None, scope: Any = None, *_args: Any, **_kwargs: Any
    ) -> Any:
        return issue_token(self.request.client.app, user, scope, self._digest_code())

    def _digest_code(self) -> str:
        """Returns the digest of the authorization code and the PKCE verifier.

        Reusing a code revokes its token. The verifier is included so that an attacker who has
        intercepted only the code cannot trigger this.
        """
        form = self.request.form
        return digest_of(f"{form['code']} {form.get('code_verifier', '')}")


class _PasswordGrant(rfc6749.ResourceOwnerPasswordCredentialsGrant[_Client, User]):
    TOKEN_ENDPOINT_AUTH_METHODS = _AUTH_METHODS

    @classmethod
    def check_token_endpoint(cls, request: rfc6749.OAuth2Request[Any, Any]) -> bool:
        return settings.OAUTH_PASSWORD_GRANT and super().check_token_endpoint(request)

    def authenticate_user(self, username: str, password: str) -> User:
        return services.authenticate_for_app(
            email=username, password=password, ip_address=self.request.ip_address
        )


class _ClientCredentialsGrant(rfc6749.ClientCredentialsGrant[_Client, User]):
    TOKEN_ENDPOINT_AUTH_METHODS = _AUTH_METHODS


class _OnlyS256(CodeChallenge):
    SUPPORTED_CODE_CHALLENGE_METHOD = ["S256"]  # noqa: RUF012 Authlib declares it as a list


class _Server(rfc6749.AuthorizationServer[_Client, User, Response]):
    defer_anonymous_errors = False

    def query_client(self, client_id: str) -> _Client | None:
        app = App.objects.filter(client_id=client_id).first() if client_id.isprintable() else None
        return _Client(app) if app else None

    def create_oauth2_request(self, request: _Request) -> _Request:
        return request

    def create_token_response(self, request: Any = None) -> Response:
        try:
            return super().create_token_response(request)
        except Unauthenticated as error:  # a wrong password, or an account that was just suspended
            return Response(400, {"error": "invalid_grant", "error_description": error.message})

    def encode_authorization_response(self, response: AuthorizationResponse) -> OAuth2Response:
        return OAuth2Response(302, dict(response.params))

    def handle_response(self, status: int | None, body: Any, headers: Any) -> Response:
        is_unknown_client = isinstance(body, dict) and body.get("error") == "invalid_client"
        return Response(401 if is_unknown_client else status or 200, body)  # as on Mastodon

    def save_token(self, token: dict[str, Any], request: Any) -> None:
        """Does nothing, because `_generate_token` has stored the token."""

    def send_signal(self, name: str, *args: Any, **kwargs: Any) -> None:
        """Does nothing, because there are no listeners."""


def _without_loopback_port(uri: str) -> str:
    return _LOOPBACK_PORT_PATTERN.sub(r"\1", uri)


def _generate_token(
    client: _Client, user: User | None, scope: str, **_kwargs: object
) -> dict[str, Any]:
    return issue_token(client.app, user, scope)


_server = _Server()
_server.register_token_generator("default", _generate_token)
_server.register_grant(_CodeGrant, [_OnlyS256()])
_server.register_grant(_PasswordGrant)
_server.register_grant(_ClientCredentialsGrant)
