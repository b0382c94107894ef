"""Tests on the real servers of `make services`."""

import os
from pathlib import Path

TEST_SERVERS = {
    "DATABASE_URL": "postgres://test:test@127.0.0.1:5433/test_db",
    "REDIS_URL": "redis://127.0.0.1:6380/0",
    "RABBITMQ_URL": "amqp://test:test@127.0.0.1:5673/%2F",
    "ELASTICSEARCH_URL": "http://127.0.0.1:9201",
    "ELASTICSEARCH_INDEX": "tweets",
}
for _name, _url in {**TEST_SERVERS, "MONITOR_LISTEN": "127.0.0.1:0"}.items():
    os.environ.setdefault(_name, _url)

from django.core.exceptions import ImproperlyConfigured  # noqa: E402

from .base import *  # noqa: E402
from .local_keys import keys  # noqa: E402

_keys = keys(DATA_DIR / "test_keys.json")
SECRET_KEY = _keys["secret_key"]
SIMPLE_JWT["SIGNING_KEY"] = _keys["signing_key"]
SIMPLE_JWT["VERIFYING_KEY"] = _keys["verifying_key"]

for _database in DATABASES.values():
    if "test" not in Path(str(_database["NAME"])).name:
        raise ImproperlyConfigured(
            f"{_database['NAME']!r} is not a test database: its name must contain 'test'"
        )
    # The tests and the processes that they start use this database, not a `test_` copy of it.
    _database["TEST"] = {"NAME": _database["NAME"]}

# The site deletes stored files that have no database row, so tests must never use a real site's
# storage.
if S3_BUCKET and "test" not in S3_BUCKET:
    raise ImproperlyConfigured(f"{S3_BUCKET!r} is not a test bucket: its name must contain 'test'")
if "test" not in Path(env.str("MEDIA_DIR", "")).name:
    MEDIA_ROOT = ARRIVING_UPLOADS_DIR = DATA_DIR / "test_media"

INSTALLED_APPS.append("tests.support")  # overrides `flush`, which runs after many tests

PASSWORD_HASHERS = ["accounts.hashers.FewRoundsBCrypt"]
if not env.bool("RATE_LIMITS", False):  # tests of rate limits set their own rates
    RATES = dict.fromkeys(RATES)
