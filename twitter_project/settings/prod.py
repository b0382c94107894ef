"""Production: it starts only with real servers and secrets, all from the environment."""

from django.core.exceptions import ImproperlyConfigured
from environs import validate

from common.addresses import is_loopback
from twitter_project import env_file
from twitter_project.installing import system_files, traces
from upkeep.variable_sources import format_host_path

from .base import *

IS_PRODUCTION = True


def _require(name: str) -> str:
    value: str = env.str(name, "")
    if not value:
        file = env_file.loaded()
        place = format_host_path(file) if file else "the environment"
        raise ImproperlyConfigured(f"{name}: is required in production; set it in {place}")
    return value


def _require_key(name: str, kind: str) -> str:
    """Returns a key in PEM. The variable may omit the BEGIN and END lines, to fit in `.env`."""
    key = _require(name)
    if key == "none" or "-----BEGIN" in key:
        return key
    return f"-----BEGIN {kind} KEY-----\n{key}\n-----END {kind} KEY-----\n"


for _name in ("DATABASE_URL", "REDIS_URL"):
    _require(_name)
# One `serve` and its workers can keep the queues in PostgreSQL and the search index in DATA_DIR.
# The operator must opt in with SINGLE_PROCESS, because several servers without these URLs would
# each have an index of their own.
if not env.bool("SINGLE_PROCESS", False):
    _require("RABBITMQ_URL")
    if "search" in SERVICES:
        _require("ELASTICSEARCH_URL")

SECRET_KEY = _require("SECRET_KEY")
_signing_key = _require_key("JWT_SIGNING_KEY", "PRIVATE") if "accounts" in SERVICES else "none"
# The key is "none" in processes that do not run the accounts service, which alone signs tokens.
SIMPLE_JWT["SIGNING_KEY"] = "" if _signing_key == "none" else _signing_key
SIMPLE_JWT["VERIFYING_KEY"] = _require_key("JWT_VERIFYING_KEY", "PUBLIC")
ALLOWED_HOSTS = _require("ALLOWED_HOSTS").split(",")

if not (GRPC_TLS or GRPC_TOKEN_KEYS):
    for _address in (*GRPC_TARGETS.values(), *GRPC_LISTEN.values()):
        if _address and not is_loopback(_address):
            raise ImproperlyConfigured(
                f"{_address}: gRPC beyond loopback needs GRPC_TOKEN_KEYS, or GRPC_TLS_CA, "
                "GRPC_TLS_CERTIFICATE and GRPC_TLS_KEY, in production"
            )

DEFAULT_FROM_EMAIL = env.str("EMAIL_FROM", "")
if REQUIRE_CONFIRMED_EMAIL and not DEFAULT_FROM_EMAIL:
    raise ImproperlyConfigured("REQUIRE_CONFIRMED_EMAIL needs EMAIL_FROM, or nobody could confirm")
# Production never prints mails, because their links would reach the log.
MAILERS = {"default": smtp_mailer(EMAIL_URL or "smtp://localhost")}
SITE_URL = SITE_URL or f"https://{ALLOWED_HOSTS[0]}"

ACCESS_LOG = env.bool("ACCESS_LOG", True)
if not env.str("LOG_FORMAT", ""):
    LOGGING["handlers"]["console"]["formatter"] = "json"

if _file := env_file.loaded():
    IS_SET_UP_BY_INIT = traces.is_set_up_by_init(_file, env_file.read(_file, skip_malformed=True))
BACKUP_DIR = BACKUP_DIR or system_files.find_default_backups(env_file.path())
if BACKUP_DIR and BACKGROUND_THREADS:
    BACKGROUND_THREADS.append("upkeep.backups.alerts.start")

STATIC_ROOT = DATA_DIR / "static"  # filled by `manage.py collectstatic`
STORAGES["staticfiles"] = {"BACKEND": "twitter_project.server.static_files.HashedStorage"}
SECURE_SSL_REDIRECT = env.bool("SECURE_SSL_REDIRECT", True)
SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")
# Browsers refuse plain HTTP for this long, whatever the site sends later. So by default, HSTS
# applies only to the host itself, and for a day.
SECURE_HSTS_SECONDS = env.int("SECURE_HSTS_SECONDS", 24 * 3600, validate=validate.Range(0))
SECURE_HSTS_INCLUDE_SUBDOMAINS = env.bool("SECURE_HSTS_INCLUDE_SUBDOMAINS", False)
SECURE_HSTS_PRELOAD = env.bool("SECURE_HSTS_PRELOAD", False)
ADMIN_TWO_FACTOR = True
DEMO_LOGINS = env.bool("DEMO_LOGINS", False)
if not DEMO_LOGINS:  # the examples that run against a test site register with common passwords
    _VALIDATION = "django.contrib.auth.password_validation"
    AUTH_PASSWORD_VALIDATORS = [
        *AUTH_PASSWORD_VALIDATORS,
        {"NAME": f"{_VALIDATION}.CommonPasswordValidator"},
        {
            "NAME": f"{_VALIDATION}.UserAttributeSimilarityValidator",
            "OPTIONS": {"user_attributes": ["username"]},
        },
    ]
SESSION_COOKIE_SECURE = True
CSRF_COOKIE_SECURE = True
