"""HTTP: middleware, limits on requests, the API's framework and schema."""

from typing import Any

from django.core.exceptions import ImproperlyConfigured
from environs import validate

from common.limits.rates import Rate

from .addresses import read_origin
from .environment import env

PORT: int = env.int("PORT", 8000, validate=validate.Range(0, 65535))  # for `manage.py serve`
# `serve` starts this many workers, or as many as the machine can carry if those are fewer.
WEB_WORKERS: int = env.int("WEB_WORKERS", 1, validate=validate.Range(1))

SITE_NAME: str = env.str("SITE_NAME", "Microblog")  # shown by the web client
# The URL that links in e-mails begin with. If it is unset, `serve` and `runserver` use the URL on
# which they listen.
SITE_URL: str = env.str("SITE_URL", "").rstrip("/")
# This is a variable, so that neither an outage nor a stolen admin password can open the site.
MEMBERS_ONLY: bool = env.bool("MEMBERS_ONLY", False)
REVOCATIONS_WITHOUT_REDIS = "grpc_services.clients.sessions.list_revocations"
MEMBERS_ONLY_MARK_CHECK = "accounts.members_only_mark.store_or_check"
REGISTRATION: str = env.str(
    "REGISTRATION",
    "closed" if MEMBERS_ONLY else "open",
    validate=validate.OneOf(["open", "approval", "closed"]),
)
# The upper limit keeps a batch of tweets within `grpc_services.servers.MAX_RESPONSE_BYTES`.
TWEET_LENGTH: int = env.int("TWEET_LENGTH", 280, validate=validate.Range(280, 2000))
ALLOWED_HOSTS = env.list("ALLOWED_HOSTS", ["localhost", "127.0.0.1", "[::1]"])
# Pages on these origins may call the API: see twitter_project/server/cors.py.
_origins: list[str] = env.list("CORS_ALLOWED_ORIGINS", [])
CORS_ALLOWED_ORIGINS = [
    read_origin("CORS_ALLOWED_ORIGINS", origin) for origin in _origins if origin.strip()
]
CORS_ALLOW_HEADERS = [
    *("authorization", "content-type", "idempotency-key", "if-none-match", "if-range"),
    *("last-event-id", "range", "x-request-id"),
]
CORS_EXPOSE_HEADERS = [
    *("RateLimit-Limit", "RateLimit-Policy", "RateLimit-Remaining", "RateLimit-Reset"),
    *("Content-Disposition", "Content-Range", "ETag", "Retry-After", "X-Request-ID"),
]
ROOT_URLCONF = "twitter_project.urls"
WSGI_APPLICATION = "twitter_project.wsgi.application"
ASGI_APPLICATION = "twitter_project.asgi.application"
APPEND_SLASH = False

# Only this middleware runs for every request. Middleware for sessions, sign-in and the like is
# added to individual routes by `route_middleware` (twitter_project/server/routes.py).
MIDDLEWARE = ["twitter_project.server.middleware.EveryRequest"]

STATIC_URL = "/static/"
WHITENOISE_USE_FINDERS = True  # serves files from the apps, without collectstatic
WHITENOISE_ALLOW_ALL_ORIGINS = False  # only our own pages load them
WHITENOISE_MIMETYPES = {"prefetch_rules.json": "application/speculationrules+json"}

# Rates of requests, enforced by common/http/throttling.py and, for password guesses,
# accounts/auth/attempts.py.
RATES: dict[str, str | None] = {
    scope: env.str(f"{scope.upper()}_RATE", rate)
    for scope, rate in {
        "address": "12000/min",  # all requests of one IP address; files have ten times as many
        # These limits apply by user, by IP address for anonymous clients, or by session where a
        # refresh token is sent.
        "read": "600/min",
        "search": "120/min",
        "write": "120/min",
        "tweet": "60/min",
        "login": "120/min",  # checks of a password or a code; anonymous ones by account and address
        "lookup": "30/min",  # searches for people on other servers, by user
        "fill": "30/min",  # remote profiles and threads that the site completes, by user
        # These limits apply by IP address. 500 members may share one, and all come within a minute.
        # A long period gives them a large bucket, which refills slowly for an attacker.
        "entry": "5000/min",  # the steps of logging in and registering
        "register": "1000/hour",  # registrations that nobody has vouched for
        "application": "600/day",  # sign-ups that need approval
        "app": "1000/day",  # registrations of third-party apps
        "forgot": "600/day",  # links for forgotten passwords
        "confirm": "600/day",  # links that confirm an e-mail address
        # The same links, by e-mail address. Confirmations are also counted by account.
        "forgot_account": "5/hour",
        "confirm_account": "5/hour",
        # These rates limit wrong passwords. A bucket starts full and allows twice its rate in its
        # first hour, so the first three leave an account open to at most 100 guesses an hour.
        "guess": "20/hour",  # by account and IP address
        "guess_account": "20/hour",  # by account, from all unknown IP addresses
        "guess_signed_in": "10/hour",  # by account, from its signed-in clients
        "guess_password": "40/hour",  # by password and IP address
        "guess_address": "1000/day",  # by IP address, for the accounts that it is unknown to
        "guess_spare": "3/day",  # by account and IP address, after `guess_address` is used up
    }.items()
}
for _scope, _rate in RATES.items():
    try:
        _ = Rate.parse(_rate) if _rate else None
    except ValueError as _error:
        raise ImproperlyConfigured(f"{_scope.upper()}_RATE: {_error}") from None
if not env.bool("RATE_LIMITS", True):  # for load tests
    RATES = dict.fromkeys(RATES)

NUM_PROXIES: int = env.int("NUM_PROXIES", 0, validate=validate.Range(0))
# Where proxies write the client's IP address and scheme: in X-Forwarded-For and X-Forwarded-Proto,
# or in Forwarded (RFC 7239). WSGI can't distinguish X_Forwarded_For from X-Forwarded-For; Forwarded
# has no such ambiguity.
PROXY_HEADERS: str = env.str(
    "PROXY_HEADERS", "x-forwarded", validate=validate.OneOf(["x-forwarded", "forwarded"])
)

# Proxies must buffer this much, or a client that stalls occupies a thread. See `tune.bufsize` in
# deploy/stack/haproxy.cfg.
MAX_BODY_BYTES = 64 * 1024
MAX_HEADER_BYTES = 32 * 1024  # request line and headers; the server refuses more
# For the texts of a form that is sent as an upload, and for an activity. A chunked body is read to
# one byte beyond its limit.
DATA_UPLOAD_MAX_MEMORY_SIZE = 1024 * 1024 + 1
MAX_QUERY_BYTES = 10_000  # a search for 500 characters takes up to 6,000, a cursor some hundreds

REST_FRAMEWORK: dict[str, Any] = {
    "DEFAULT_AUTHENTICATION_CLASSES": ["common.http.authentication.TokenAuthentication"],
    "DEFAULT_PERMISSION_CLASSES": ["rest_framework.permissions.IsAuthenticated"],
    "DEFAULT_PARSER_CLASSES": ["common.http.json.StrictJSONParser"],
    "DEFAULT_RENDERER_CLASSES": ["common.http.json.JSONRenderer"],
    "DEFAULT_CONTENT_NEGOTIATION_CLASS": "common.http.json.OnlyJSON",
    "DEFAULT_SCHEMA_CLASS": "common.http.schema.Schema",
    "DEFAULT_THROTTLE_CLASSES": ["common.http.throttling.Throttle"],
    "EXCEPTION_HANDLER": "common.http.exceptions.handle",
    "UNAUTHENTICATED_USER": "django.contrib.auth.models.AnonymousUser",
    "TEST_REQUEST_DEFAULT_FORMAT": "json",
    "TEST_REQUEST_RENDERER_CLASSES": ["rest_framework.renderers.JSONRenderer"],
}

SPECTACULAR_SETTINGS: dict[str, Any] = {
    "TITLE": "Twitter-like microblogging",
    "VERSION": "1.0.0",
    "OAS_VERSION": "3.1.0",
    "ENFORCE_NON_BLANK_FIELDS": True,
    "ENUM_NAME_OVERRIDES": {
        "VisibilityEnum": ["public", "unlisted", "followers", "mentioned"],
        "StoredVisibilityEnum": ["public", "unlisted", "followers", "mentioned", "group"],
        "GroupRoleEnum": ["leader", "member"],
        "VerdictEnum": ["show", "hold", "drop"],
    },
    "ENUM_GENERATE_CHOICE_DESCRIPTION": False,
}
