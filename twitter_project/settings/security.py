"""Accounts, passwords, tokens, the admin's sessions."""

from datetime import timedelta
from typing import Any

from environs import validate

from .environment import env

AUTH_USER_MODEL = "accounts.User"
AUTH_PASSWORD_VALIDATORS: list[dict[str, Any]] = [{"NAME": "accounts.passwords.LengthValidator"}]
PASSWORD_HASHERS = [
    "accounts.hashers.LowPriorityBCrypt",  # 12 rounds
]
MAX_FOLLOWING: int = env.int("MAX_FOLLOWING", 7500)  # lowering it keeps existing follows
REQUIRE_CONFIRMED_EMAIL: bool = env.bool("REQUIRE_CONFIRMED_EMAIL", False)  # before posting
# Lets third-party apps ask for a user's password instead of opening the consent page.
OAUTH_PASSWORD_GRANT: bool = env.bool("OAUTH_PASSWORD_GRANT", False)

# A session ends after this many days without a visit. Never lower the maximum: it is also how long
# a log-out is remembered.
MAX_SESSION_DAYS = 180
SESSION_DAYS: int = env.int("SESSION_DAYS", 14, validate=validate.Range(14, MAX_SESSION_DAYS))

# The largest difference between a machine's clock and a server's that `doctor` accepts. Two
# machines may then differ by twice as much.
CLOCK_SKEW_SECONDS = 1.0
SIMPLE_JWT: dict[str, Any] = {
    "ALGORITHM": "EdDSA",
    "ACCESS_TOKEN_LIFETIME": timedelta(minutes=15),
    "REFRESH_TOKEN_LIFETIME": timedelta(days=SESSION_DAYS),
    "LEEWAY": timedelta(seconds=2 * CLOCK_SKEW_SECONDS),
    "UPDATE_LAST_LOGIN": False,
}

ADMIN_PATH: str = env.str("ADMIN_PATH", "admin").strip("/") + "/"
DEMO_LOGINS = True  # whether the demo's accounts log in with their public password
ADMIN_TWO_FACTOR = False  # True: all staff need a code; False: only staff with a device
OTP_TOTP_ISSUER = "microblog admin"
OTP_ADMIN_HIDE_SENSITIVE_DATA = True
SESSION_COOKIE_SAMESITE = "Strict"
# With Strict, a link from another site would replace the CSRF secret and break the forms of open
# pages.
CSRF_COOKIE_SAMESITE = "Lax"
SESSION_COOKIE_AGE = 12 * 3600
SESSION_EXPIRE_AT_BROWSER_CLOSE = True
CSRF_FAILURE_VIEW = "twitter_project.server.errors.forbidden"
# twitter_project.server.headers sends these two headers instead, the first only over HTTPS.
SECURE_CROSS_ORIGIN_OPENER_POLICY = SECURE_REFERRER_POLICY = None

SILENCED_SYSTEM_CHECKS = [
    "auth.E003",  # usernames are unique by a constraint on their lower case
    *("admin.E408", "admin.E409", "admin.E410"),  # urls.py adds the admin's middleware
    "security.W001",  # twitter_project.server.middleware calls SecurityMiddleware, as a test checks
    *("security.W005", "security.W021"),  # the operator chooses these HSTS options
    # twitter_project.server.headers sets X-Frame-Options and Referrer-Policy
    *("security.W002", "security.W022"),
    "security.W003",  # the admin's views check CSRF by a decorator
]
