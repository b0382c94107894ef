"""Third-party apps: OAuth for gateways, and the list of the apps that a user has allowed."""

from types import SimpleNamespace

from django.conf import settings

from accounts import permissions, selectors, serializers, services
from accounts.models import App, Grant
from accounts.operations.shared import session_of
from accounts.selectors.auth.apps import digest_of
from common.ids import created_at, require_id
from common.tokens.scopes import DEFAULT
from hydration.fields import example, serialize_shape
from hydration.shapes import Json
from operations.declaring import NoToken, SignedIn, operation


@operation(
    "GET /users/me/apps",
    tag="sessions",
    response=serializers.AllowedAppsAnswer,
    response_example={"apps": [example(serializers.ALLOWED_APP)]},
)
def list_apps(caller: SignedIn) -> Json:
    """List the apps that may use my account.

    The most recently allowed app comes first. An account has 100 tokens at most, so the list is not
    paginated.
    """
    grants: dict[int, list[Grant]] = {}
    for grant in selectors.select_grants(caller.viewer_id).order_by("-id"):
        grants.setdefault(grant.app_id, []).append(grant)
    return {"apps": list(map(_serialize_allowed_app, grants.values()))}


@operation("DELETE /users/me/apps/{app_id}", tag="sessions")
def remove_app(caller: SignedIn, app_id: str) -> None:
    """Take back an app's access.

    Its tokens stop working within five seconds. The request also succeeds if the app has no access.
    """
    services.remove_app(user_id=caller.viewer_id, app_id=require_id(app_id, "app"))


@operation("POST", internal=True, rate="login", body=serializers.BotTokenBody)
def make_bot_token(
    caller: SignedIn, name: str, scopes: list[str], key: str, password: str | None = None
) -> Json:
    token = services.make_bot_token(
        session_of(caller),
        name=name,
        scope=" ".join(scopes),
        key=key,
        password=password,
        ip_address=caller.address,
    )
    return {"token": token}


@operation("POST", internal=True, rate="app", body=serializers.AppBody)
def register_app(
    caller: NoToken,
    client_name: str,
    redirect_uris: list[str],
    scopes: str = DEFAULT,
    website: str = "",
) -> Json:
    app, secret = services.register_app(
        name=client_name, website=website, redirect_uris=redirect_uris, scope=scopes
    )
    return {"app": _serialize_app(app), "client_id": app.client_id, "client_secret": secret}


@operation("GET", internal=True, body=serializers.OAuthBody)
def read_app_request(caller: NoToken, parameters: dict[str, str]) -> Json:
    """Returns the data for the consent page."""
    from accounts.auth.oauth_server import Consent

    consent = Consent(parameters)
    return {
        "app": _serialize_app(consent.app),
        "scopes": consent.scope.split(),
        "redirect_uri": consent.redirect_uri,
    }


@operation("POST", internal=True, body=serializers.DecisionBody)
def decide_app_request(caller: SignedIn, parameters: dict[str, str], allow: bool) -> Json:
    from accounts.auth.oauth_server import Consent

    user = selectors.get_account(caller.viewer_id)
    permissions.allow_app.check(token_epoch=caller.epoch, epoch=user.session_epoch)
    return Consent(parameters).decide(user if allow else None)._asdict()


@operation("POST", internal=True, body=serializers.TokenRequestBody)
def issue_app_token(caller: NoToken, parameters: dict[str, str], authorization: str) -> Json:
    """Returns the status and the body of the token endpoint's response, even for a refusal."""
    from accounts.auth.oauth_server import respond_with_token

    response = respond_with_token(
        parameters, authorization=authorization, ip_address=caller.address
    )
    return response._asdict()


@operation(
    "GET",
    internal=True,
    body=serializers.AppTokenBody,
    counts_for=lambda body: digest_of(str(body.get("token"))),
)
def open_app_session(caller: NoToken, token: str) -> Json:
    """Exchanges an app's token for an access token, which the gateway must never reveal."""
    grant, access_token = services.open_app_session(token)
    return {"token": access_token, "scopes": grant.scope.split(), "app": _serialize_app(grant.app)}


@operation("POST", internal=True, body=serializers.AppTokenBody)
def revoke_app_token(caller: NoToken, token: str) -> None:
    services.revoke_app_token(token)


@operation("POST", internal=True, body=serializers.RegisterByAppBody)
def register_by_app(caller: NoToken, /, token: str, **fields: str) -> Json:
    """Registers an account with the app's own token. Responds as the token endpoint does."""
    from accounts.auth.oauth_server import issue_token

    grant = selectors.get_grant(token)
    permissions.register_by_app.check(
        registration=settings.REGISTRATION, is_apps_own_token=grant.user_id is None
    )
    user = services.create_account(ip_address=caller.address, is_by_app=True, claims=None, **fields)
    assert user is not None  # registration is open
    return issue_token(grant.app, user, grant.scope)


def _serialize_app(app: App) -> Json:
    return {
        "id": str(app.id),
        "name": app.name,
        "website": app.website or None,
        "scopes": app.scope.split(),
        "redirect_uris": app.redirect_uris,
    }


def _serialize_allowed_app(grants: list[Grant]) -> Json:
    """Merges the grants, which all belong to one app."""
    app = grants[0].app
    allowed_app = SimpleNamespace(
        id=app.id,
        name=app.name,
        website=app.website or None,
        scopes=dict.fromkeys(scope for grant in grants for scope in grant.scope.split()),
        allowed_at=created_at(min(grant.id for grant in grants)),
        used_at=max(grant.used_at for grant in grants),
    )
    return serialize_shape(serializers.ALLOWED_APP, allowed_app)
