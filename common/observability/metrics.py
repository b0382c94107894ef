"""All metrics, except those that `messaging.backlog` measures at each scrape.

`common.observability.monitor` serves them on the process's monitoring port.
"""

from functools import lru_cache

from prometheus_client import Counter, Gauge, Histogram, disable_created_metrics

# By default each metric has a second series, with its creation time.
disable_created_metrics()  # type: ignore[no-untyped-call]

_LATENCY_BUCKETS = (
    0.0005,
    0.001,
    0.0025,
    0.005,
    0.01,
    0.025,
    0.05,
    0.1,
    0.25,
    0.5,
    1.0,
    2.5,
    5.0,
    10.0,
)
_LAG_BUCKETS = (0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0, 300.0, 1800.0)

HTTP_REQUESTS = Histogram(
    "microblog_http_request_seconds",
    "Seconds of HTTP requests, by URL pattern",
    ["method", "route", "status"],
    buckets=_LATENCY_BUCKETS,
)
RPC_CALLS = Histogram(
    "microblog_rpc_client_seconds",
    "Seconds of gRPC calls to other services, with the network",
    ["service", "method", "code"],
    buckets=_LATENCY_BUCKETS,
)
RPC_RESPONSES = Histogram(
    "microblog_rpc_server_seconds",
    "Seconds of gRPC calls that this server answered",
    ["service", "method", "code"],
    buckets=_LATENCY_BUCKETS,
)

REQUESTS_REFUSED = Counter(
    "microblog_requests_refused_total", "Requests that got 503 from a busy process", ["queue"]
)
REQUESTS_ABANDONED = Counter(
    "microblog_requests_abandoned_total", "Waiting requests that were dropped as their client left"
)
UPLOADED_BYTES = Counter("microblog_uploaded_bytes_total", "Bytes that uploads brought")
UPLOADS_REFUSED = Counter(
    "microblog_uploads_refused_total", "Uploads that got 429 because no thread or space was free"
)
STORAGE_FAILURES = Counter(
    "microblog_storage_failures_total", "Files that the storage failed to take or to give"
)
FACTOR_CHECKS = Counter(
    "microblog_factor_checks_total", "Checks of a second factor", ["method", "result"]
)
SSO_LOGINS = Counter(
    "microblog_sso_logins_total", "Log-ins at the provider of single sign-on", ["result"]
)
SITE_MISMATCHES = Counter(
    "microblog_site_mismatches_total",
    "Periodic deletions that were skipped because a part belongs to another site",
    ["part"],
)

JOBS_ENDED = Counter(
    "microblog_jobs_ended_total",
    "Exports and imports that were done, were refused for their file, or failed",
    ["kind", "outcome"],
)
JOB_WAIT_SECONDS = Gauge(
    "microblog_job_wait_seconds",
    "The longest wait of an export or import that no worker has room for",
    multiprocess_mode="mostrecent",
)

FRAGMENTS_READ = Counter(
    "microblog_fragments_read_total", "Entries that were read for pages, cached or not"
)
FRAGMENTS_MISSED = Counter(
    "microblog_fragments_missed_total",
    "Tweets or users that were not in the cache",
    ["kind"],
)
FEED_REBUILDS = Histogram(
    "microblog_feed_rebuild_seconds",
    "Seconds of building a timeline from the databases",
    buckets=_LATENCY_BUCKETS,
)
FANOUT_DELIVERIES = Counter(
    "microblog_fanout_deliveries_total", "Entries that the fan-out pushed to timelines"
)
FANOUT_LAG = Histogram(
    "microblog_fanout_lag_seconds",
    "Seconds from an entry's creation until a slice of its author's followers has it",
    buckets=_LAG_BUCKETS,
)
INDEX_LAG = Histogram(
    "microblog_index_lag_seconds",
    "Seconds from a tweet's creation until it is in the index",
    buckets=_LAG_BUCKETS,
)
POLL_END_LAG = Histogram(
    "microblog_poll_end_lag_seconds",
    "Seconds from a poll's time until it is ended",
    buckets=_LAG_BUCKETS,
)
SCHEDULED_OVERDUE = Gauge(
    "microblog_scheduled_overdue_seconds",
    "Seconds since the time of the oldest scheduled tweet that is not posted yet",
    multiprocess_mode="livemax",
)
AUTO_DELETION_OVERDUE = Gauge(
    "microblog_auto_deletion_overdue_seconds",
    "Seconds since the oldest rule of automatic deletion became due",
    multiprocess_mode="livemax",
)
NOTIFICATION_LAG = Histogram(
    "microblog_notification_lag_seconds",
    "Seconds from a tweet's creation until those whom it concerns are notified",
    buckets=_LAG_BUCKETS,
)
PUSHES = Counter("microblog_pushes_total", "Attempts to push a notification", ["result"])
PUSH_LAG = Histogram(
    "microblog_push_lag_seconds",
    "Seconds from a notification until a push service has accepted it",
    buckets=_LAG_BUCKETS,
)
LINK_FETCHES = Counter(
    "microblog_link_fetches_total", "Links whose page was wanted for a preview", ["result"]
)

LIVE_CONNECTIONS = Gauge(
    "microblog_live_connections",
    "Clients that are connected to live updates",
    multiprocess_mode="livesum",
)
LIVE_LAG = Histogram(
    "microblog_live_lag_seconds",
    "Seconds from a record in the log of live updates until its events wait for their clients",
    buckets=_LAG_BUCKETS,
)
LIVE_ENDED = Counter(
    "microblog_live_ended_total",
    "Live connections that the server ended, by the code of the WebSocket protocol",
    ["code"],
)

OUTBOX_PUBLISHED = Counter(
    "microblog_outbox_published_total", "Events that the relay marked as published", ["database"]
)
PUBLISHERS_BLOCKED = Gauge(
    "microblog_publishers_blocked",
    "Connections from which RabbitMQ takes no messages during its memory or disk alarm",
    multiprocess_mode="livesum",
)
ROWS_PRUNED = Counter("microblog_rows_pruned_total", "Old rows that the relay deleted", ["kind"])
MESSAGES_HANDLED = Counter(
    "microblog_messages_handled_total",
    "Messages that were handled",
    ["queue", "type"],
)
MESSAGES_RETRIED = Counter(
    "microblog_messages_retried_total",
    "Messages that are retried because a dependency was down",
    ["queue"],
)
DEAD_LETTERS = Counter(
    "microblog_dead_letters_total", "Messages that became dead letters", ["queue"]
)
HANDLER_SECONDS = Histogram(
    "microblog_handler_seconds",
    "Seconds of handling a batch of messages of one type",
    ["queue", "type"],
    buckets=_LATENCY_BUCKETS,
)
MODERATION_WAIT = Gauge(
    "microblog_moderation_wait_seconds",
    "Age of the oldest open report or answer (queue), and of an action not yet in force (effects)",
    ["part"],
    multiprocess_mode="mostrecent",
)
FEDERATION_REFUSALS = Counter(
    "microblog_federation_refusals_total", "Requests that the inbox refused", ["reason"]
)
FEDERATION_ACTIVITIES = Counter(
    "microblog_federation_activities_total",
    "Activities that the inbox accepted: applied, retried, or the reason for dropping them",
    ["result"],
)
FEDERATION_DELIVERIES = Counter(
    "microblog_federation_deliveries_total",
    "Deliveries to other servers: sent, skipped, retried, moved, kept, refused or expired",
    ["result"],
)
FEDERATION_BACKLOG = Gauge(
    "microblog_federation_backlog",
    "Activities that wait: unverified, incoming or outgoing",
    ["kind"],
    multiprocess_mode="mostrecent",
)
FEDERATION_WAIT = Gauge(
    "microblog_federation_wait_seconds",
    "How long the oldest due lane of a job has waited for a worker",
    ["kind"],
    multiprocess_mode="mostrecent",
)
FEDERATION_HOSTS = Gauge(
    "microblog_federation_hosts",
    "Other servers: reachable, failing or dead",
    ["state"],
    multiprocess_mode="mostrecent",
)
LOOP_UP = Gauge(
    "microblog_loop_up",
    "Whether the relay, a function that it repeats or a queue's worker is up: 0 if it waits",
    ["loop"],
    multiprocess_mode="mostrecent",
)


# These functions are memoized, because `labels` takes longer than `observe`.
@lru_cache(4096)
def http_requests(method: str, route: str, status: int) -> Histogram:
    return HTTP_REQUESTS.labels(method, route, status)


@lru_cache(1024)
def rpc_calls(service: str, method: str, code: str) -> Histogram:
    return RPC_CALLS.labels(service, method, code)


@lru_cache(1024)
def rpc_responses(service: str, method: str, code: str) -> Histogram:
    return RPC_RESPONSES.labels(service, method, code)
