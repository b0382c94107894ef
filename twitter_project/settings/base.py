"""Settings that every environment shares, one file for each topic.

Every external backend has a URL in the environment; a backend whose URL is unset is embedded.
"""

from pathlib import Path

from upkeep.version import describe_version

from .databases import *
from .email import *
from .environment import *
from .federation import *
from .grpc import *
from .http import *
from .languages import CATALOGUES_DIR as CATALOGUES_DIR
from .languages import read_languages
from .messaging import *
from .observability import *
from .outgoing import *
from .redis import *
from .search import *
from .security import *
from .single_sign_on import *
from .storage import *

# All processes of a site run this version. The lower layers cannot import `upkeep`.
SITE_VERSION = describe_version()
DEBUG = False
IS_PRODUCTION = False
IS_SET_UP_BY_INIT = False
USE_TZ = True
TIME_ZONE = "UTC"
USE_I18N = True
# The APIs, commands and workers activate no language, so they use this one. The default language
# of the pages, mails and pushes is the first of LANGUAGES.
LANGUAGE_CODE = "en"
LANGUAGES = read_languages("SITE_LANGUAGES", env.str("SITE_LANGUAGES", ""))
FORMAT_MODULE_PATH = "twitter_project.formats"

INSTALLED_APPS = [
    "twitter_project",  # before staticfiles, whose runserver it replaces
    "twitter_project.apps.AdminConfig",  # urls.py discovers the admin's modules
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.messages",
    "django.contrib.sessions",
    "django.contrib.staticfiles",
    "django_otp",
    "django_otp.plugins.otp_totp",
    "django_htmx",
    "drf_spectacular",
    "drf_spectacular_sidecar",
    "rest_framework",
    "accounts",
    "tweets",
    "feed",
    "search",
    "live",
    "notifications",
    "media",
    "moderation",
    "archives",
    "federation",
    "web",
    "upkeep",
    "grpc_services",
    "messaging",
]
# django_elasticsearch_dsl is not listed, because every process would then import Elasticsearch's
# client. search/documents.py configures it.

# Flash messages are stored in a cookie, because the website does not use Django's sessions.
MESSAGE_STORAGE = "common.http.flash_messages.LaxCookieStorage"

# The first engine that has a template renders it. Only the pages of `web` use Jinja2.
TEMPLATES = [
    {
        "BACKEND": "web.translating.Backend",
        "NAME": "jinja2",
        "APP_DIRS": True,
        "OPTIONS": {"environment": "web.templating.environment"},
    },
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "APP_DIRS": True,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
            ],
        },
    },
]
STATIC_ROOT: Path | None = None

# Functions that make this process's embedded backends. They run before any other thread starts:
# otherwise two threads could race and create a backend twice. The embedded Redis is created when
# its module is imported.
EMBEDDED_PARTS: list[str] = []
if not RABBITMQ_URL:
    EMBEDDED_PARTS.append("messaging.broker.broker")
if not ELASTICSEARCH_URL and "search" in SERVICES:
    EMBEDDED_PARTS.append("search.index.index")
