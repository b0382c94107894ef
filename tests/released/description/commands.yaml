# Written by `python -m tests.released.make aeb40b4d`. Do not edit.
make audit-deps:
  PYTHON: {}
make bench:
  ONLY: {}
  PYTHON: {}
make bench-peers:
  ONLY: {}
  PYTHON: {}
make chaos:
  DURATION: {}
  FAULTS: {}
  FILES: {}
  HOSTS: {}
  PYTHON: {}
  REDIS: {}
  SEED: {}
make check:
  PYTHON: {}
make check-format:
  PYTHON: {}
make check-imports:
  PYTHON: {}
make check-lint:
  PYTHON: {}
make check-manual:
  PYTHON: {}
make check-migrations:
  PYTHON: {}
make check-names:
  PYTHON: {}
make check-protos:
  PYTHON: {}
make check-secrets:
  PYTHON: {}
make check-translations:
  PYTHON: {}
make check-types:
  PYTHON: {}
make format:
  PYTHON: {}
make fuzz:
  EXAMPLES: {}
  PYTHON: {}
  SEED: {}
make help: {}
make hosts:
  FILES: {}
  PYTHON: {}
make hosts-stop:
  PYTHON: {}
make load:
  DURATION: {}
  HOST: {}
  PORT: {}
  PYTHON: {}
  SPAWN_RATE: {}
  USERS: {}
make pictures:
  PYTHON: {}
make profile:
  PYTHON: {}
  TARGET: {}
make protos:
  PYTHON: {}
make requirements:
  PYTHON: {}
make run:
  PORT: {}
  PYTHON: {}
make services:
  PYTHON: {}
make services-stop:
  PYTHON: {}
make stack:
  PORT: {}
  PYTHON: {}
  REDIS: {}
  TOPOLOGY: {}
make stack-logs:
  PYTHON: {}
make stack-restart:
  PYTHON: {}
make stack-status:
  PYTHON: {}
make stack-stop:
  PYTHON: {}
make test:
  APP: {}
  COVERAGE: {}
  FULL: {}
  PART: {}
  PYTHON: {}
make test-clients:
  PYTHON: {}
make test-system:
  COVERAGE: {}
  FULL: {}
  PYTHON: {}
make translations:
  ADD: {}
  PYTHON: {}
manage.py adopt:
  --force: {values: 0 to 0}
  argument 1:
    accepts: [storage, index, databases]
    required: true
    values: 1 to many
manage.py audit:
  --allow-mass-deletion: {values: 0 to 0}
  --only:
    accepts: [outbox, dead letters, deletions, moderation, counters, hashtags, threads, polls, chats, notifications, media, link_previews, archives, timelines, search, cache, revocations, factors, pulling]
    repeatable: true
    values: 1 to 1
  --repair: {values: 0 to 0}
  --wait:
    accepts: ['0', '0.5', '1', '3600']
    values: 1 to 1
manage.py backup:
  --allow-proxy: {values: 0 to 0}
  --keep:
    accepts: ['1', '3600', '65535', '1000000']
    values: 1 to 1
  argument 1: {required: true, values: 1 to 1}
manage.py changepassword:
  argument 1: {values: 0 to 1}
manage.py collectstatic:
  --clear: {values: 0 to 0}
  --dry-run: {values: 0 to 0}
  --ignore: {repeatable: true, values: 1 to 1}
  --link: {values: 0 to 0}
  --no-default-ignore: {values: 0 to 0}
  --no-input: {values: 0 to 0}
  --no-post-process: {values: 0 to 0}
  --noinput: {values: 0 to 0}
  -c: {values: 0 to 0}
  -i: {repeatable: true, values: 1 to 1}
  -l: {values: 0 to 0}
  -n: {values: 0 to 0}
manage.py createsuperuser:
  --database:
    accepts: [default]
    values: 1 to 1
  --email: {values: 1 to 1}
  --no-input: {values: 0 to 0}
  --noinput: {values: 0 to 0}
  --username: {values: 1 to 1}
manage.py dead_letters:
  argument 1:
    accepts: [list, show, send-back]
    required: true
    values: 1 to many
manage.py dead_letters list: {}
manage.py dead_letters send-back:
  --limit:
    accepts: ['1', '3600', '65535', '1000000']
    values: 1 to 1
  argument 1:
    accepts: [tweet_counters, general_tweets, feed_slices, feed_bulk, search_tweets, search_slices, search_previews, notifications, media, media_slices, moderation, archives, live]
    required: true
    values: 1 to 1
manage.py dead_letters show:
  --limit:
    accepts: ['1', '3600', '65535', '1000000']
    values: 1 to 1
  argument 1:
    accepts: [tweet_counters, general_tweets, feed_slices, feed_bulk, search_tweets, search_slices, search_previews, notifications, media, media_slices, moderation, archives, live]
    required: true
    values: 1 to 1
manage.py delete_account:
  --yes: {values: 0 to 0}
  argument 1: {required: true, values: 1 to 1}
manage.py doctor:
  --quiet: {values: 0 to 0}
manage.py enrol_staff:
  argument 1: {required: true, values: 1 to 1}
manage.py export_account:
  argument 1: {required: true, values: 1 to 1}
  argument 2: {required: true, values: 1 to 1}
manage.py identities:
  argument 1:
    accepts: [list, link, unlink, move]
    required: true
    values: 1 to many
manage.py identities link:
  argument 1: {required: true, values: 1 to 1}
  argument 2: {required: true, values: 1 to 1}
manage.py identities list:
  --unlinked: {values: 0 to 0}
manage.py identities move:
  argument 1: {required: true, values: 1 to 1}
manage.py identities unlink:
  --all:
    excludes: []
    required: true
    values: 0 to 0
  argument 1:
    excludes: [--all]
    required: true
    values: 0 to 1
manage.py init:
  --admin-email: {values: 1 to 1}
  --admin-username: {values: 1 to 1}
  --compose: {values: 0 to 0}
  --database-url: {values: 1 to 1}
  --domain: {values: 1 to 1}
  --email-from: {values: 1 to 1}
  --email-url: {values: 1 to 1}
  --federation: {values: 1 to 1}
  --languages: {values: 1 to 1}
  --members-only: {values: 0 to 0}
  --no-members-only: {values: 0 to 0}
  --port:
    accepts: ['0', '1', '3600', '65535']
    values: 1 to 1
  --redis-url: {values: 1 to 1}
  --site-name: {values: 1 to 1}
manage.py migrate:
  --check: {values: 0 to 0}
  --database:
    accepts: [default]
    values: 1 to 1
  --fake: {values: 0 to 0}
  --fake-initial: {values: 0 to 0}
  --no-input: {values: 0 to 0}
  --noinput: {values: 0 to 0}
  --plan: {values: 0 to 0}
  --prune: {values: 0 to 0}
  --run-syncdb: {values: 0 to 0}
  argument 1: {values: 0 to 1}
  argument 2: {values: 0 to 1}
manage.py migrate_databases:
  --check: {values: 0 to 0}
manage.py open_site:
  --yes: {values: 0 to 0}
manage.py prune_accounts: {}
manage.py prune_tweets: {}
manage.py rebuild_feed:
  --check: {values: 0 to 0}
  argument 1:
    accepts: ['1', '3600', '65535', '1000000', '9223372036854775807']
    values: 0 to many
manage.py rebuild_search: {}
manage.py reconcile_counters:
  --repair: {values: 0 to 0}
  --wait:
    accepts: ['0', '0.5', '1', '3600']
    values: 1 to 1
manage.py reset_second_factor:
  argument 1: {required: true, values: 1 to 1}
manage.py restore:
  --allow-missing-files: {values: 0 to 0}
  --allow-proxy: {values: 0 to 0}
  --backup: {values: 1 to 1}
  --check:
    excludes: [--list]
    values: 0 to 0
  --keep-sessions: {values: 0 to 0}
  --list:
    excludes: [--check]
    values: 0 to 0
  --no-undo: {values: 0 to 0}
  --replace: {values: 0 to 0}
  argument 1: {required: true, values: 1 to 1}
manage.py resume_federation: {}
manage.py run_feed_worker: {}
manage.py run_grpc_server:
  --listen: {values: 1 to 1}
  argument 1:
    accepts: [accounts, feed, media, notifications, search, tweets]
    required: true
    values: 1 to many
manage.py run_live_server:
  --drain:
    accepts: ['0', '0.5', '1', '3600']
    values: 1 to 1
  --host: {values: 1 to 1}
  --migrate: {values: 0 to 0}
  --no-migrate: {values: 0 to 0}
  --no-seed: {values: 0 to 0}
  --port:
    accepts: ['0', '1', '3600', '65535']
    values: 1 to 1
  --seed: {values: 0 to 0}
  --threads:
    accepts: ['1', '3600', '65535', '1000000']
    values: 1 to 1
  --workers:
    accepts: ['1', '3600', '65535', '1000000']
    values: 1 to 1
manage.py run_live_worker: {}
manage.py run_media_server:
  --drain:
    accepts: ['0', '0.5', '1', '3600']
    values: 1 to 1
  --host: {values: 1 to 1}
  --migrate: {values: 0 to 0}
  --no-migrate: {values: 0 to 0}
  --no-seed: {values: 0 to 0}
  --port:
    accepts: ['0', '1', '3600', '65535']
    values: 1 to 1
  --seed: {values: 0 to 0}
  --threads:
    accepts: ['1', '3600', '65535', '1000000']
    values: 1 to 1
  --workers:
    accepts: ['1', '3600', '65535', '1000000']
    values: 1 to 1
manage.py run_media_worker: {}
manage.py run_notifications_worker: {}
manage.py run_outbox_relay: {}
manage.py run_search_worker: {}
manage.py run_tweets_worker: {}
manage.py runserver:
  --insecure: {values: 0 to 0}
  --ipv6: {values: 0 to 0}
  --noreload: {values: 0 to 0}
  --nostatic: {values: 0 to 0}
  --nothreading: {values: 0 to 0}
  '-6': {values: 0 to 0}
  argument 1: {values: 0 to 1}
manage.py search_index:
  --rebuild: {required: true, values: 0 to 0}
  -f: {values: 0 to 0}
manage.py seed_demo:
  --admin: {values: 0 to 0}
  --graph: {values: 1 to 1}
  --if-new: {values: 0 to 0}
  --tweets: {values: 1 to 1}
manage.py sendtestemail:
  --admins: {values: 0 to 0}
  --managers: {values: 0 to 0}
  argument 1: {values: 0 to many}
manage.py serve:
  --drain:
    accepts: ['0', '0.5', '1', '3600']
    values: 1 to 1
  --host: {values: 1 to 1}
  --migrate: {values: 0 to 0}
  --no-migrate: {values: 0 to 0}
  --no-seed: {values: 0 to 0}
  --port:
    accepts: ['0', '1', '3600', '65535']
    values: 1 to 1
  --seed: {values: 0 to 0}
  --threads:
    accepts: ['1', '3600', '65535', '1000000']
    values: 1 to 1
  --workers:
    accepts: ['1', '3600', '65535', '1000000']
    values: 1 to 1
manage.py test:
  argument 1: {values: 0 to many}
python -m deploy.services:
  argument 1:
    accepts: [start, stop, status, install, install-clients]
    required: true
    values: 1 to many
python -m deploy.services install: {}
python -m deploy.services install-clients: {}
python -m deploy.services start: {}
python -m deploy.services status: {}
python -m deploy.services stop: {}
python -m deploy.stack:
  --name: {values: 1 to 1}
  --redis-db:
    accepts: ['-1', '0', '1', '3600', '65535', '1000000', '9223372036854775807']
    values: 1 to 1
  argument 1:
    accepts: [start, stop, restart, status, logs, forget]
    required: true
    values: 1 to many
python -m deploy.stack forget: {}
python -m deploy.stack logs: {}
python -m deploy.stack restart:
  argument 1: {values: 0 to many}
python -m deploy.stack start:
  --email-url: {values: 1 to 1}
  --grpc-port:
    accepts: ['-1', '0', '1', '3600', '65535', '1000000', '9223372036854775807']
    values: 1 to 1
  --no-demo: {values: 0 to 0}
  --no-rate-limits: {values: 0 to 0}
  --no-services: {values: 0 to 0}
  --no-workers: {values: 0 to 0}
  --port:
    accepts: ['-1', '0', '1', '3600', '65535', '1000000', '9223372036854775807']
    values: 1 to 1
  --redis:
    accepts: [one, cluster]
    values: 1 to 1
  --topology:
    accepts: [one, services, databases]
    values: 1 to 1
python -m deploy.stack status: {}
python -m deploy.stack stop: {}
python -m deploy.test:
  --app: {values: 1 to 1}
  --coverage: {values: 0 to 0}
  --full: {values: 0 to 0}
  --no-services: {values: 0 to 0}
  --part: {values: 1 to 1}
  --system: {values: 0 to 0}
