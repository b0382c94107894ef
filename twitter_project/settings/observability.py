"""Logs, metrics, traces, and the backends that /ready probes."""

import sys
from logging import getLevelNamesMapping
from typing import Any

from environs import validate

from .environment import SERVICES, env
from .grpc import GRPC_TARGETS
from .messaging import RABBITMQ_URL
from .redis import REDIS_IS_CLUSTER, REDIS_NODES, REDIS_URL
from .search import ELASTICSEARCH_URL
from .storage import S3_BUCKET

# Where this process serves its health and its metrics: a port on loopback, or HOST:PORT.
MONITOR_LISTEN: str = env.str("MONITOR_LISTEN", "")
# OpenTelemetry reads its own variables; tracing is off without an endpoint.
TRACING: bool = bool(env.str("OTEL_EXPORTER_OTLP_ENDPOINT", ""))
TRACED_AS: str = env.str("OTEL_SERVICE_NAME", "") or " ".join(["microblog", *sys.argv[1:2]])
# The share of requests that are traced, including the calls and events that they cause.
TRACED_SHARE: float = env.float("OTEL_TRACES_SAMPLER_ARG", 1.0)
# Whether calls to other services are counted or traced.
INSTRUMENT_CALLS: bool = bool(MONITOR_LISTEN) or TRACING


def _probe(name: str, url: str | None, *, otherwise: str = "embedded", **options: str) -> Any:
    if url:
        return {"BACKEND": f"upkeep.probes.{name}", "url": url, **options}
    return {"BACKEND": f"upkeep.probes.{otherwise}"}


# /ready probes these besides the databases.
PROBES = {
    "redis": {"BACKEND": "upkeep.probes.redis_cluster", "urls": REDIS_NODES}
    if REDIS_IS_CLUSTER
    else _probe("redis", REDIS_URL, otherwise="embedded_redis"),
    "broker": _probe("rabbitmq", RABBITMQ_URL, otherwise="embedded_broker"),
    "search": _probe("elasticsearch", ELASTICSEARCH_URL, otherwise="embedded_search"),
    "accounts": _probe("grpc", GRPC_TARGETS["accounts"], service="accounts"),
    "tweets": _probe("grpc", GRPC_TARGETS["tweets"], service="tweets"),
    # Only gateways, and requests that attach media, call these servers.
    **{
        f"{_service}_server": _probe("grpc", GRPC_TARGETS[_service], service=_service)
        for _service in ("feed", "search", "notifications", "media")
        if GRPC_TARGETS[_service]
    },
}
if not S3_BUCKET and {"media", "web"} & set(SERVICES):
    PROBES["storage"] = {"BACKEND": "upkeep.probes.media_folder"}

# The relay's /metrics also has these collectors, which measure backends that all processes share.
SHARED_COLLECTORS = [
    "messaging.backlog.Backlog",
    *(["common.redis.cluster_metrics.ClusterMetrics"] if REDIS_IS_CLUSTER else []),
]

ACCESS_LOG: bool = env.bool("ACCESS_LOG", False)  # a line for each request

LOGGING: dict[str, Any] = {
    "version": 1,
    "disable_existing_loggers": False,
    "filters": {
        "context": {"()": "common.observability.logs.Context"},
        "has_exception": {
            "()": "django.utils.log.CallbackFilter",
            "callback": lambda record: bool(record.exc_info),
        },
    },
    "formatters": {
        "line": {
            "()": "common.observability.logs.LineFormatter",
            "format": "{asctime} {levelname} {name}: {message}",
            "style": "{",
        },
        "json": {"()": "common.observability.logs.JSONFormatter"},
    },
    "handlers": {
        "console": {
            "class": "logging.StreamHandler",
            "filters": ["context"],
            "formatter": env.str("LOG_FORMAT", "line", validate=validate.OneOf(["line", "json"])),
        }
    },
    "root": {
        "handlers": ["console"],
        "level": env.str(
            "LOG_LEVEL", "INFO", validate=validate.OneOf(list(getLevelNamesMapping()))
        ),
    },
    "loggers": {
        "pika": {"level": "CRITICAL"},  # messaging logs each failure in one line
        "elastic_transport": {"level": "ERROR"},
        "django_redis": {"level": "ERROR"},
        "authlib": {"level": "WARNING"},  # its debug lines contain access tokens
        # This skips the 4xx that clients cause, and logs a 5xx once, where its exception was
        # raised.
        "django.request": {"level": "ERROR", "filters": ["has_exception"]},
        "django.security.DisallowedHost": {"level": "CRITICAL"},
    },
}
