"""Apps, their tokens, and the accounts that they create. The consent page is in `web`."""

from typing import TypedDict, cast

from django.conf import settings
from django.core.cache import caches

from accounts import operations as accounts
from common.errors import Conflict, Forbidden, Invalid, Malformed, Unauthenticated
from common.tokens.scopes import SUBJECTS
from hydration.shapes import Json
from mastodon_api.endpoints import ANY_SCOPE, Call, endpoint
from mastodon_api.entities.accounts import serialize_account
from notifications import operations as notifications

_TOKEN_PARAMETERS = (
    *("grant_type", "client_id", "client_secret", "scope"),
    *("code", "code_verifier", "redirect_uri", "username", "password"),
)


class Application(TypedDict):
    id: str
    name: str
    website: str | None
    scopes: list[str]
    redirect_uris: list[str]
    redirect_uri: str
    vapid_key: str


class Registration(Application):
    client_id: str
    client_secret: str
    client_secret_expires_at: int


class Token(TypedDict):
    access_token: str
    token_type: str
    scope: str
    created_at: int


class OAuthError(TypedDict, total=False):
    error: str
    error_description: str


class UserInfo(TypedDict):
    iss: str
    sub: str
    name: str
    preferred_username: str
    profile: str
    picture: str


class Problem(TypedDict):
    error: str
    description: str


class RefusedRegistration(TypedDict):
    error: str
    details: dict[str, list[Problem]]


@endpoint("POST /api/v1/apps", scope=None)
def register(call: Call) -> Registration:
    params, push_key = call.params, get_push_key()
    registered = accounts.register_app(
        client_name=params.required("client_name"),
        redirect_uris=" ".join(params.texts("redirect_uris")).split(),
        scopes=" ".join(params.texts("scopes")).strip() or "read",
        **({"website": website} if (website := params.text("website")) else {}),
    )
    return {
        **_serialize_app(registered["app"], push_key),
        "client_id": registered["client_id"],
        "client_secret": registered["client_secret"],
        "client_secret_expires_at": 0,
    }


@endpoint("GET /api/v1/apps/verify_credentials", scope=ANY_SCOPE, for_strangers=True)
def verify(call: Call) -> Application:
    if call.session is None:
        raise Unauthenticated("this needs an access token: log in first")
    return _serialize_app(call.session.app, get_push_key())


@endpoint("POST /oauth/token", scope=None)
def issue_token(call: Call) -> Token | OAuthError:
    parameters = {name: text for name in _TOKEN_PARAMETERS if (text := call.params.text(name))}
    response = accounts.issue_app_token(parameters, call.request.META.get("HTTP_AUTHORIZATION", ""))
    call.status = response["status"]
    if call.status == 401:
        call.headers["WWW-Authenticate"] = 'Basic realm="apps"'
    return cast(Token | OAuthError, response["body"])


@endpoint("POST /oauth/revoke", scope=None)
def revoke_token(call: Call) -> None:
    accounts.revoke_app_token(call.params.required("token"))


@endpoint("GET /oauth/userinfo", scope="profile")
@endpoint("POST /oauth/userinfo", scope="profile")
def describe_user(call: Call) -> UserInfo:
    """Returns the OpenID user info. `sub` contains the user's id, which is never reused."""
    account = serialize_account(accounts.get_account()["user"], call.site)
    return {
        "iss": f"{call.site}/",
        "sub": f"{call.site}/users/{account['id']}",
        "name": account["display_name"],
        "preferred_username": account["username"],
        "profile": account["url"],
        "picture": account["avatar"],
    }


@endpoint("GET /.well-known/oauth-authorization-server", scope=None)
def describe_server(call: Call) -> dict[str, str | list[str]]:
    """Returns the server's metadata, as RFC 8414 defines it."""
    narrow_scopes = [f"{kind}:{subject}" for kind in ("read", "write") for subject in SUBJECTS]
    password_grant = ["password"] if settings.OAUTH_PASSWORD_GRANT else []
    return {
        "issuer": f"{call.site}/",
        "authorization_endpoint": f"{call.site}/oauth/authorize",
        "token_endpoint": f"{call.site}/oauth/token",
        "revocation_endpoint": f"{call.site}/oauth/revoke",
        "userinfo_endpoint": f"{call.site}/oauth/userinfo",
        "app_registration_endpoint": f"{call.site}/api/v1/apps",
        "scopes_supported": ["read", "write", "follow", "push", "profile", *narrow_scopes],
        "response_types_supported": ["code"],
        "response_modes_supported": ["query", "fragment", "form_post"],
        "grant_types_supported": ["authorization_code", "client_credentials", *password_grant],
        "token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
        "revocation_endpoint_auth_methods_supported": [
            "none",
            "client_secret_basic",
            "client_secret_post",
        ],
        "code_challenge_methods_supported": ["S256"],
    }


@endpoint("POST /api/v1/accounts", scope="write:accounts", for_strangers=True)
def sign_up(call: Call) -> Token | RefusedRegistration:
    if call.token is None:
        raise Unauthenticated("this needs a token of the app itself, from client_credentials")
    try:
        if not call.params.flag("agreement"):
            raise Invalid.of_field("agreement", "must be accepted")
        fields = {name: call.params.required(name) for name in ("username", "email", "password")}
        return cast(Token, accounts.register_by_app(call.token, **fields))
    except Forbidden as error:
        raise Forbidden(f"{error.message}; see {call.site}/signup") from None
    except (Malformed, Invalid, Conflict) as error:
        call.status, code = 422, "ERR_TAKEN" if isinstance(error, Conflict) else "ERR_INVALID"
        details = {
            name: [Problem(error=code, description=text) for text in texts]
            for name, texts in error.fields.items()
        }
        return {"error": error.message, "details": details}


def get_push_key() -> str:
    """Returns the public half of the site's VAPID key."""
    key = caches["process"].get_or_set(
        "push_key", lambda: notifications.get_push_key()["public_key"], 600
    )
    return str(key)


def _serialize_app(app: Json, push_key: str) -> Application:
    return {
        "id": app["id"],
        "name": app["name"],
        "website": app["website"],
        "scopes": app["scopes"],
        "redirect_uris": app["redirect_uris"],
        "redirect_uri": "\n".join(app["redirect_uris"]),
        "vapid_key": push_key,
    }
