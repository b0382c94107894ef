"""The search index."""

from typing import Any

from django.core.exceptions import ImproperlyConfigured
from environs import validate

from .addresses import check_one_host, check_url
from .environment import DATA_DIR, TLS_CA_FILE, env

ELASTICSEARCH_URL: str | None = env.str("ELASTICSEARCH_URL", None)
if ELASTICSEARCH_URL:
    check_one_host("ELASTICSEARCH_URL", ELASTICSEARCH_URL)
    _parts = check_url("ELASTICSEARCH_URL", ELASTICSEARCH_URL, ("http", "https"))
    if _parts.port is None:
        raise ImproperlyConfigured("ELASTICSEARCH_URL: must name a port, as in http://host:9200")
# Elasticsearch's client takes the CA file as an option, not from the URL.
ELASTICSEARCH_TLS: dict[str, Any] = {}
if ELASTICSEARCH_URL and TLS_CA_FILE:
    from .elasticsearch_node import PrivateNode  # imported late, because the client loads slowly

    ELASTICSEARCH_TLS = {"ca_certs": TLS_CA_FILE, "node_class": PrivateNode}
ELASTICSEARCH_INDEX: str = env.str("ELASTICSEARCH_INDEX", "tweets")
ELASTICSEARCH_SHARDS: int = env.int("ELASTICSEARCH_SHARDS", 1, validate=validate.Range(1, 1024))
SEARCH_INDEX: dict[str, Any] = (
    {"BACKEND": "search.backends.elasticsearch.ElasticsearchIndex"}
    if ELASTICSEARCH_URL
    else {"BACKEND": "search.backends.sqlite.SqliteIndex", "path": str(DATA_DIR / "search.sqlite3")}
)
ELASTICSEARCH_DSL = {
    "default": {
        "hosts": ELASTICSEARCH_URL or "http://127.0.0.1:9200",
        **ELASTICSEARCH_TLS,
        "request_timeout": 5,
        "max_retries": 0,
        "retry_on_timeout": False,
    }
}
