# Written by `python -m tests.released.make aeb40b4d`. Do not edit.
compose:
  ALLOWED_HOSTS: {}
  ELASTIC_PASSWORD: {required: true}
  EMAIL_FROM: {}
  EMAIL_URL: {}
  FEDERATION: {}
  GRPC_TOKEN_KEYS: {required: true}
  HTTPS_LISTEN: {}
  HTTP_LISTEN: {}
  JWT_SIGNING_KEY: {required: true}
  JWT_VERIFYING_KEY: {required: true}
  OIDC_CLIENT_SECRET: {}
  POSTGRES_PASSWORD: {required: true}
  RABBITMQ_PASSWORD: {required: true}
  REDIS_MAXMEMORY: {}
  REDIS_PASSWORD: {required: true}
  SECRET_KEY: {required: true}
  SECURE_SSL_REDIRECT: {}
  SITE_URL: {}
  TLS_CERTIFICATE: {}
deploy:
  CI: {}
  JAVA_HOME: {}
  PLAYWRIGHT_BROWSERS_PATH: {}
  PUBLIC_DATA_DIR: {}
  XDG_CACHE_HOME: {}
settings:
  ACCESS_LOG:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  ACCOUNTS_DATABASE_URL: {}
  ADDRESS_RATE: {}
  ADMIN_PATH: {}
  ALLOWED_HOSTS:
    required in: [production, production in one process, production for the feed alone]
  APPLICATION_RATE: {}
  APP_RATE: {}
  ARCHIVES_DATABASE_URL: {}
  BACKUP_DIR: {}
  BROADCAST_GAP_SECONDS:
    accepts: ['-1', '0', '1', '3600', '65535', '1000000', '9223372036854775807']
  CONFIRM_ACCOUNT_RATE: {}
  CONFIRM_RATE: {}
  CORS_ALLOWED_ORIGINS: {}
  DATABASE_DEADLINE_SECONDS:
    accepts: ['0.5', '3600']
  DATABASE_PATIENCE_SECONDS:
    accepts: ['0.5', '3600']
  DATABASE_URL:
    accepts: ['postgres://a/db', 'postgresql://a:1,b:2/db?sslmode=require', 'sqlite:///db']
    required in: [production, production in one process, production for the feed alone]
  DATA_DIR: {}
  DEMO_LOGINS:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  ELASTICSEARCH_INDEX: {}
  ELASTICSEARCH_SHARDS:
    accepts: ['1']
  ELASTICSEARCH_URL:
    accepts: ['http://a:1', 'https://a:1']
    required in: [production]
  EMAIL_FROM: {}
  EMAIL_URL:
    accepts: ['smtp://a', 'smtp+tls://a:1', 'smtps://a']
  FEDERATION:
    accepts: ['off', open, listed]
  FEDERATION_DATABASE_URL: {}
  FEDERATION_MEDIA_GB:
    accepts: ['0', '0.5', '1', '3600', '65535', '1000000', '9223372036854775807']
  FEED_DATABASE_URL: {}
  FEED_GRPC: {}
  FEED_GRPC_LISTEN: {}
  FEED_PULL_FOLLOWERS: {}
  FEED_REDIS_URLS: {}
  FILL_RATE: {}
  FORGOT_ACCOUNT_RATE: {}
  FORGOT_RATE: {}
  GRPC_DEADLINE_SECONDS:
    accepts: ['0.5', '3600']
  GRPC_KEEPALIVE_SECONDS:
    accepts: ['-1', '0', '0.5', '1', '3600', '65535', '1000000', '9223372036854775807']
  GRPC_TLS_CA: {}
  GRPC_TLS_CERTIFICATE: {}
  GRPC_TLS_KEY: {}
  GRPC_TOKEN_KEYS:
    accepts: ['aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa,bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb']
  GUESS_ACCOUNT_RATE: {}
  GUESS_ADDRESS_RATE: {}
  GUESS_RATE: {}
  GUESS_SIGNED_IN_RATE: {}
  JWT_SIGNING_KEY:
    required in: [production, production in one process]
  JWT_VERIFYING_KEY:
    required in: [production, production in one process, production for the feed alone]
  LINK_PREVIEWS:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  LIVELY:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  LIVE_DATABASE_URL: {}
  LOGIN_RATE: {}
  LOG_FORMAT:
    accepts: [line, json]
  LOG_LEVEL:
    accepts: [CRITICAL, FATAL, ERROR, WARN, WARNING, INFO, DEBUG, NOTSET]
  LOOKUP_RATE: {}
  MAX_FOLLOWING:
    accepts: ['-1', '0', '1', '3600', '65535', '1000000', '9223372036854775807']
  MEDIA_DATABASE_URL: {}
  MEDIA_DIR: {}
  MEDIA_GRPC: {}
  MEDIA_GRPC_LISTEN: {}
  MEMBERS_ONLY:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  MODERATION_DATABASE_URL: {}
  MONITOR_LISTEN: {}
  NOTIFICATIONS_DATABASE_URL: {}
  NOTIFICATIONS_GRPC: {}
  NOTIFICATIONS_GRPC_LISTEN: {}
  NUM_PROXIES:
    accepts: ['0', '1', '3600', '65535', '1000000', '9223372036854775807']
  OAUTH_PASSWORD_GRANT:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  OIDC_CLIENT_ID: {}
  OIDC_CLIENT_SECRET: {}
  OIDC_ISSUER: {}
  OIDC_MEMBERS: {}
  OIDC_MODERATORS: {}
  OIDC_NAME: {}
  OIDC_SCOPES: {}
  OIDC_SESSION_DAYS:
    accepts: ['1', '3600']
  OTEL_EXPORTER_OTLP_ENDPOINT: {}
  OTEL_SERVICE_NAME: {}
  OTEL_TRACES_SAMPLER_ARG:
    accepts: ['-1', '0', '0.5', '1', '3600', '65535', '1000000', '9223372036854775807']
  OUTGOING_ALLOW: {}
  OUTGOING_DENY: {}
  PASSWORD_LOGIN:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  PORT:
    accepts: ['0', '1', '3600', '65535']
  PRIVACY:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  PROXY_HEADERS:
    accepts: [x-forwarded, forwarded]
  PUSH:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  RABBITMQ_MANAGEMENT_URL: {}
  RABBITMQ_URL:
    accepts: ['amqp://a:1/%2F', 'amqps://a']
    required in: [production, production for the feed alone]
  RATE_LIMITS:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  READ_RATE:
    accepts: ['', 1/s, 1/sec, 1/min, 1/hour, 1/day]
  REDIS_URL:
    accepts: ['redis://a', 'rediss://a:1/2', 'redis+cluster://a:1,b:2', 'rediss+cluster://a:1']
    required in: [production, production in one process, production for the feed alone]
  REGISTER_RATE: {}
  REGISTRATION:
    accepts: [open, approval, closed]
  REQUIRE_CONFIRMED_EMAIL:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  S3_ACCESS_KEY: {}
  S3_BUCKET: {}
  S3_ENDPOINT_URL: {}
  S3_REGION: {}
  S3_SECRET_KEY: {}
  SEARCH_DATABASE_URL: {}
  SEARCH_GRPC: {}
  SEARCH_GRPC_LISTEN: {}
  SEARCH_RATE: {}
  SECOND_FACTOR:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  SECRET_KEY:
    required in: [production, production in one process, production for the feed alone]
  SECURE_HSTS_INCLUDE_SUBDOMAINS:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  SECURE_HSTS_PRELOAD:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  SECURE_HSTS_SECONDS:
    accepts: ['0', '1', '3600', '65535', '1000000', '9223372036854775807']
  SECURE_SSL_REDIRECT:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  SERVICES:
    accepts: ['accounts,tweets,feed,search,notifications,media,live,web,moderation,archives']
  SESSION_DAYS:
    accepts: []
  SINGLE_PROCESS:
    accepts: ['0', '1', 'true', 'false', 'on', 'off']
  SITE_LANGUAGES: {}
  SITE_NAME: {}
  SITE_URL: {}
  TLS_CA_FILE: {}
  TWEETS_DATABASE_URL: {}
  TWEETS_GRPC: {}
  TWEETS_GRPC_LISTEN: {}
  TWEET_LENGTH:
    accepts: []
  TWEET_RATE: {}
  USERS_GRPC:
    accepts: ['a:1', 'ipv4:127.0.0.1:1,127.0.0.1:2', 'dns:///a:1', 'unix:a']
  USERS_GRPC_LISTEN: {}
  WEB_DATABASE_URL: {}
  WRITE_RATE: {}
