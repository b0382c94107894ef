# A site on one server, in five containers. docs/operations/compose.md has the commands.
# The site reads its variables and secrets from config/.env itself. Compose never reads that file,
# so a `$` in it is an ordinary character, and every backup contains it.
name: microblog-one-server # shares no volume with docker-compose.yml

include: [../database-role.yaml]

x-server: &server
  restart: unless-stopped
  security_opt: ["no-new-privileges:true"]
  logging: { driver: local } # unlike the default driver, it rotates the logs

x-app: &app
  image: microblog-one-server:latest
  pull_policy: never # the service `site` builds it
  init: true # passes signals on, and reaps the processes of decoders
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  networks: [default, redis]
  environment:
    ENV_FILE: /config/.env
    DATA_DIR: /data/site
    MEDIA_DIR: /data/site/media
    BACKUP_DIR: /var/backups/microblog
    DATABASE_URL: postgres://microblog@/microblog?host=/var/run/postgresql
    REDIS_URL: redis://redis:6379/0
    SINGLE_PROCESS: "on"
  depends_on:
    postgres: { condition: service_healthy }
    redis: { condition: service_healthy }

services:
  # Caddy does not depend on the site, so that it serves "Back soon" while the site starts.
  caddy:
    <<: *server
    image: caddy:2.11-alpine
    read_only: true
    tmpfs: [/config, /tmp]
    cap_drop: [ALL]
    cap_add: [NET_BIND_SERVICE]
    ports: ["80:80", "443:443"]
    environment:
      NO_PROXY: site # Docker's configuration may pass a proxy to every container
      GOGC: "25" # Caddy collects its garbage sooner, which saves a quarter of its memory on a busy site
    healthcheck:
      # Caddy listens only once it has accepted its file. A request would also need a certificate.
      test: [CMD-SHELL, nc -w 2 127.0.0.1 443 </dev/null || nc -w 2 127.0.0.1 80 </dev/null]
      interval: 5s
      timeout: 5s
      start_period: 30s
    volumes:
      - caddy:/data # the certificates
      - type: bind
        source: ./config/caddy
        target: /etc/caddy
        read_only: true
        bind: { create_host_path: false } # Docker would create it for root, and `init` would fail

  site:
    <<: [*app, *server]
    build: ../..
    # The static files are collected into the volume, which also keeps those of the previous
    # version for pages that are still open.
    command:
      - sh
      - -c
      - >-
        python manage.py collectstatic --no-input --verbosity 0 &&
        exec python manage.py serve --host 0.0.0.0 --port 8000 --migrate --threads 8
    stop_grace_period: 30s # longer than the site waits for its unfinished requests
    healthcheck:
      test:
        - CMD
        - python
        - -c
        # It ignores the proxy that Docker's configuration may pass to every container.
        - >-
          import urllib.request as r;
          r.build_opener(r.ProxyHandler({})).open('http://127.0.0.1:8000/health', timeout=4)
      interval: 10s
      timeout: 5s
      start_period: 30m # migrations run first
    volumes:
      - site:/data/site
      - tmp:/tmp
      - postgres-socket:/var/run/postgresql
      - type: bind
        source: ./config
        target: /config
        read_only: true
        bind: { create_host_path: false }

  # It is a container of its own, so that the site, which decodes strangers' files, cannot reach
  # the backups.
  backup:
    <<: [*app, *server]
    command: [python, -m, upkeep.backups.nightly, /var/backups/microblog, --keep, "7"]
    depends_on:
      site: { condition: service_healthy } # it has migrated the database by then
    healthcheck:
      test: [CMD, test, -w, /var/backups/microblog]
      interval: 10s
      timeout: 5s
    volumes:
      - site:/data/site
      - tmp:/tmp
      - postgres-socket:/var/run/postgresql
      - type: bind
        source: ./config
        target: /config
        read_only: true
        bind: { create_host_path: false }
      - type: bind
        source: /var/backups/microblog
        target: /var/backups/microblog
        bind: { create_host_path: false }

  # `docker compose run --rm manage COMMAND` runs one command, even while the site is stopped.
  # Unlike the site, it can write the configuration and the backups. `up` does not start it.
  manage:
    <<: *app
    profiles: [manage]
    entrypoint: [python, manage.py]
    command: [help]
    healthcheck: { disable: true }
    volumes:
      - site:/data/site
      - tmp:/tmp
      - postgres-socket:/var/run/postgresql
      - type: bind
        source: ./config
        target: /config
        bind: { create_host_path: false }
      - type: bind
        source: /var/backups/microblog
        target: /var/backups/microblog
        bind: { create_host_path: false }

  # The site's role needs no password, because PostgreSQL has no network: only the containers that
  # mount its socket can reach it. The Dockerfile's client programs must not be older than it.
  postgres:
    <<: *server
    image: postgres:15-bookworm
    network_mode: none
    environment:
      POSTGRES_USER: microblog
      POSTGRES_DB: microblog
      POSTGRES_HOST_AUTH_METHOD: trust
      POSTGRES_INITDB_ARGS: --encoding=UTF8 --locale=C.UTF-8
    configs: [{ source: database-role, target: /docker-entrypoint-initdb.d/role.sql }]
    # The interval ends statements whose client has gone.
    command: [postgres, -c, listen_addresses=127.0.0.1, -c, client_connection_check_interval=5s]
    shm_size: 256mb
    stop_grace_period: 1m
    healthcheck:
      # It asks by TCP, because the temporary server that creates the database has only the socket.
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, microblog, -d, microblog]
      interval: 5s
      timeout: 5s
      start_period: 5m
    volumes:
      - postgres:/var/lib/postgresql/data
      # /var/run links to /run. Docker 28 cannot copy the script in if a mount's path has a link.
      - postgres-socket:/run/postgresql

  redis:
    <<: *server
    image: redis:7-alpine
    networks: [redis]
    # No snapshots: timelines restored from one would lack the entries after it.
    command: [redis-server, --save, ""]
    tmpfs: [/data]
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 5s
      timeout: 5s
      start_period: 1m

networks:
  # Without IPv6 here, Docker would relay visitors who use it. They would all have one IP address,
  # and share its rate limits.
  default: { enable_ipv6: true }
  redis: { internal: true }

volumes:
  caddy:
  postgres:
  postgres-socket:
  site:
  tmp: # on disk, because videos are converted there
