# The whole system in containers: `docker compose up --wait`, then http://127.0.0.1:8000.
# Secrets come from the environment or from .env; docs/operations/running.md shows how to make them.
include: [deploy/database-role.yaml]

x-logging: &logging { driver: local } # unlike the default driver, it rotates the logs

x-app: &app
  image: microblog:latest
  pull_policy: never # the service `migrate` builds it
  restart: unless-stopped
  logging: *logging
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 30s
  environment: &environment
    DATABASE_URL: postgres://microblog:${POSTGRES_PASSWORD:?}@postgres:5432/microblog
    REDIS_URL: redis://:${REDIS_PASSWORD:?}@redis:6379/0
    RABBITMQ_URL: amqp://microblog:${RABBITMQ_PASSWORD:?}@rabbitmq:5672/%2F
    ELASTICSEARCH_URL: http://elastic:${ELASTIC_PASSWORD:?}@elasticsearch:9200
    USERS_GRPC: dns:///accounts-grpc:50051
    TWEETS_GRPC: dns:///tweets-grpc:50052
    NOTIFICATIONS_GRPC: dns:///notifications-grpc:50053
    MEDIA_GRPC: dns:///media-grpc:50056
    # Docker's configuration may pass a proxy to every container, which gRPC would use.
    no_grpc_proxy: accounts-grpc,tweets-grpc,notifications-grpc,media-grpc
    GRPC_TOKEN_KEYS: ${GRPC_TOKEN_KEYS:?}
    SECRET_KEY: ${SECRET_KEY:?}
    JWT_SIGNING_KEY: none # only web and accounts-grpc have the signing key
    JWT_VERIFYING_KEY: ${JWT_VERIFYING_KEY:?}
    ALLOWED_HOSTS: ${ALLOWED_HOSTS:-localhost,127.0.0.1}
    SITE_NAME: # without a value: that of .env, if it has one
    SITE_URL: ${SITE_URL:-http://127.0.0.1:8000}
    REGISTRATION:
    MEMBERS_ONLY:
    FEDERATION:
    FEDERATION_MEDIA_GB:
    SITE_LANGUAGES:
    TWEET_LENGTH:
    SESSION_DAYS:
    REQUIRE_CONFIRMED_EMAIL:
    OAUTH_PASSWORD_GRANT:
    PUSH:
    LINK_PREVIEWS:
    OUTGOING_ALLOW:
    OUTGOING_DENY:
    EMAIL_FROM: ${EMAIL_FROM:-}
    BROADCAST_GAP_SECONDS:
    SECURE_SSL_REDIRECT: ${SECURE_SSL_REDIRECT:-false}
    SECURE_HSTS_SECONDS:
    SECURE_HSTS_INCLUDE_SUBDOMAINS:
    SECURE_HSTS_PRELOAD:
    NUM_PROXIES: "1"
    PROXY_HEADERS: forwarded
    MONITOR_LISTEN: 0.0.0.0:9100 # for a Prometheus in this network; the port is not published
    ADMIN_PATH:
    MAX_FOLLOWING:
    PASSWORD_LOGIN:
    OIDC_ISSUER:
    OIDC_CLIENT_ID:
    OIDC_CLIENT_SECRET: none # only web and accounts-grpc have the secret
    OIDC_NAME:
    OIDC_MEMBERS:
    OIDC_MODERATORS:
    OIDC_SCOPES:
    OIDC_SESSION_DAYS:
    DEMO_LOGINS:
    CORS_ALLOWED_ORIGINS:
    DATABASE_DEADLINE_SECONDS:
    DATABASE_PATIENCE_SECONDS:
    GRPC_DEADLINE_SECONDS:
    GRPC_KEEPALIVE_SECONDS:
    ELASTICSEARCH_INDEX:
    ELASTICSEARCH_SHARDS:
    RABBITMQ_MANAGEMENT_URL:
    TLS_CA_FILE:
    LOG_LEVEL:
    LOG_FORMAT:
    ACCESS_LOG:
    OTEL_EXPORTER_OTLP_ENDPOINT:
    OTEL_TRACES_SAMPLER_ARG:
    RATE_LIMITS:
    ADDRESS_RATE:
    READ_RATE:
    WRITE_RATE:
    SEARCH_RATE:
    LOOKUP_RATE:
    FILL_RATE:
    TWEET_RATE:
    LOGIN_RATE:
    ENTRY_RATE:
    REGISTER_RATE:
    APP_RATE:
    APPLICATION_RATE:
    CONFIRM_RATE:
    CONFIRM_ACCOUNT_RATE:
    FORGOT_RATE:
    FORGOT_ACCOUNT_RATE:
    GUESS_RATE:
    GUESS_ACCOUNT_RATE:
    GUESS_SIGNED_IN_RATE:
    GUESS_PASSWORD_RATE:
    GUESS_ADDRESS_RATE:
    GUESS_SPARE_RATE:
  depends_on: &servers
    postgres: { condition: service_healthy }
    redis: { condition: service_healthy }
    rabbitmq: { condition: service_healthy }
    elasticsearch: { condition: service_healthy }
    migrate: { condition: service_completed_successfully }

# Pictures and videos are in the volume `media`, unless .env names a bucket.
x-storage: &storage
  MEDIA_DIR: /data/media
  S3_BUCKET:
  S3_ENDPOINT_URL:
  S3_REGION:
  S3_ACCESS_KEY:
  S3_SECRET_KEY:

x-monitored: &monitored
  test: ["CMD", "python", "-c", "import urllib.request as r; r.build_opener(r.ProxyHandler({})).open('http://127.0.0.1:9100/health', timeout=2)"]
  interval: 5s
  timeout: 3s
  start_period: 30s

services:
  proxy:
    image: haproxy:3.4
    restart: unless-stopped
    logging: *logging
    read_only: true
    # HAProxy reads the certificate's key as root, whoever owns it, and then becomes PROXY_USER.
    user: "0"
    cap_drop: [ALL]
    cap_add: [DAC_OVERRIDE, SETGID, SETUID]
    security_opt: ["no-new-privileges:true"]
    command: [haproxy, -db, -f, /etc/microblog/haproxy.cfg, -f, /etc/microblog/compose.cfg]
    volumes:
      - ./deploy/stack:/etc/microblog:ro
      - ${TLS_CERTIFICATE:-/dev/null}:/certificate.pem:ro
    environment:
      PROXY_ADMIN: "8404"
      PROXY_USER: "99"
      TLS_CERTIFICATE: ${TLS_CERTIFICATE:-}
      FEDERATION: ${FEDERATION:-off}
    ports: ["${HTTP_LISTEN:-127.0.0.1:8000}:8000", "${HTTPS_LISTEN:-127.0.0.1:8443}:8443"]
    depends_on:
      web: { condition: service_healthy }

  migrate:
    <<: *app
    build: .
    restart: "no"
    command: [python, manage.py, migrate_databases]
    healthcheck: { disable: true }
    depends_on:
      postgres: { condition: service_healthy }

  web:
    <<: *app
    volumes: ["media:/data/media"]
    environment:
      <<: [*environment, *storage]
      JWT_SIGNING_KEY: ${JWT_SIGNING_KEY:?}
      OIDC_CLIENT_SECRET: ${OIDC_CLIENT_SECRET:-}
    deploy: { replicas: 2 }

  live:
    <<: *app
    command: [python, manage.py, run_live_server, --host, 0.0.0.0, --drain, "5"]
    environment:
      <<: *environment
      SERVICES: live
    deploy: { replicas: 2 }

  media:
    <<: *app
    command: [python, manage.py, run_media_server, --host, 0.0.0.0, --drain, "5"]
    volumes: ["media:/data/media"]
    environment:
      <<: [*environment, *storage]
      SERVICES: media,web # the pages' forms with files, too
      MEDIA_GRPC: ""
    deploy: { replicas: 2 }

  accounts-grpc:
    <<: *app
    command: [python, manage.py, run_grpc_server, accounts, --listen, "0.0.0.0:50051"]
    environment:
      <<: *environment
      JWT_SIGNING_KEY: ${JWT_SIGNING_KEY:?}
      OIDC_CLIENT_SECRET: ${OIDC_CLIENT_SECRET:-}
    healthcheck: *monitored
    deploy: { replicas: 2 }

  tweets-grpc:
    <<: *app
    command: [python, manage.py, run_grpc_server, tweets, --listen, "0.0.0.0:50052"]
    healthcheck: *monitored
    deploy: { replicas: 2 }

  notifications-grpc:
    <<: *app
    command: [python, manage.py, run_grpc_server, notifications, --listen, "0.0.0.0:50053"]
    healthcheck: *monitored
    deploy: { replicas: 2 }

  media-grpc:
    <<: *app
    command: [python, manage.py, run_grpc_server, media, --listen, "0.0.0.0:50056"]
    volumes: ["media:/data/media"]
    environment:
      <<: [*environment, *storage]
    healthcheck: *monitored
    deploy: { replicas: 2 }

  relay:
    <<: *app
    command: [python, manage.py, run_outbox_relay]
    environment:
      <<: *environment
      EMAIL_URL: ${EMAIL_URL:-smtp://localhost}
    healthcheck: *monitored

  tweets-worker:
    <<: *app
    command: [python, manage.py, run_tweets_worker]
    healthcheck: *monitored

  feed-worker:
    <<: *app
    command: [python, manage.py, run_feed_worker]
    healthcheck: *monitored
    deploy: { replicas: 2 }

  search-worker:
    <<: *app
    command: [python, manage.py, run_search_worker]
    healthcheck: *monitored

  notifications-worker:
    <<: *app
    command: [python, manage.py, run_notifications_worker]
    healthcheck: *monitored

  media-worker:
    <<: *app
    command: [python, manage.py, run_media_worker]
    volumes: ["media:/data/media"]
    environment:
      <<: [*environment, *storage]
    healthcheck: *monitored

  live-worker:
    <<: *app
    command: [python, manage.py, run_live_worker]
    healthcheck: *monitored

  postgres:
    image: postgres:15-alpine
    restart: unless-stopped
    logging: *logging
    environment:
      POSTGRES_USER: microblog
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?}
      POSTGRES_DB: microblog
    configs: [{ source: database-role, target: /docker-entrypoint-initdb.d/role.sql }]
    # The interval ends statements whose client has gone.
    command: postgres -c max_connections=300 -c client_connection_check_interval=5s
    volumes: ["postgres:/var/lib/postgresql/data"]
    healthcheck:
      test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "microblog", "-d", "microblog"]
      interval: 2s
      timeout: 5s
      retries: 30

  redis:
    image: redis:7-alpine
    restart: unless-stopped
    logging: *logging
    # No snapshots: timelines restored from one would lack the entries after it.
    command: ["redis-server", "--save", "", "--requirepass", "${REDIS_PASSWORD:?}", "--maxmemory", "${REDIS_MAXMEMORY:-0}"]
    environment: { REDISCLI_AUTH: "${REDIS_PASSWORD:?}" }
    volumes: ["redis:/data"]
    healthcheck:
      test: ["CMD", "redis-cli", "ping"]
      interval: 2s
      timeout: 5s
      retries: 30

  rabbitmq:
    # An older volume must pass through each version: see docs/operations/upgrading.md.
    image: rabbitmq:${RABBITMQ_VERSION:-4.4}-management-alpine
    hostname: rabbitmq # names the folder of the node's data
    restart: unless-stopped
    logging: *logging
    environment:
      RABBITMQ_DEFAULT_USER: microblog
      RABBITMQ_DEFAULT_PASS: ${RABBITMQ_PASSWORD:?}
    volumes: ["rabbitmq:/var/lib/rabbitmq"]
    healthcheck:
      test: ["CMD", "rabbitmq-diagnostics", "-q", "check_port_listener", "5672"]
      interval: 5s
      timeout: 15s
      retries: 20

  elasticsearch:
    image: docker.elastic.co/elasticsearch/elasticsearch:8.19.23
    restart: unless-stopped
    logging: *logging
    environment:
      discovery.type: single-node
      ELASTIC_PASSWORD: ${ELASTIC_PASSWORD:?}
      xpack.security.enabled: "true"
      xpack.security.http.ssl.enabled: "false" # no port is published
      ES_JAVA_OPTS: -Xms512m -Xmx512m
    volumes: ["elasticsearch:/usr/share/elasticsearch/data"]
    healthcheck:
      test: ["CMD-SHELL", "curl -fs --noproxy '*' -u elastic:$$ELASTIC_PASSWORD 'http://127.0.0.1:9200/_cluster/health?wait_for_status=yellow&timeout=3s'"]
      interval: 3s
      timeout: 10s
      retries: 40

volumes:
  media:
  postgres:
  redis:
  rabbitmq:
  elasticsearch:
