# `make check` builds the manual. To read it, run `.venv/bin/mkdocs serve -a 127.0.0.1:8001`.
site_name: Microblog
site_dir: var/manual
theme:
  name: readthedocs
  highlightjs: false # it would load its script from another site
hooks: [deploy/manual.py] # adds help/, from web/help
watch: [web/help]
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

nav:
  - index.md
  - demo.md
  - Members:
      - help/getting-started.md
      - help/writing.md
      - help/who-sees-what.md
      - help/reading.md
      - help/groups.md
      - help/messages.md
      - help/notifications.md
      - help/blocking.md
      - help/logging-in.md
      - help/apps.md
      - help/other-servers.md
      - help/your-data.md
  - Administrators:
      - operations/first-steps.md
      - operations/appearance.md
      - operations/private-site.md
      - operations/invitations.md
      - operations/groups.md
      - operations/members.md
      - operations/moderation.md
      - operations/other-servers.md
  - Operators:
      - operations.md
      - One server:
          - operations/one-server.md
          - operations/python.md
          - operations/compose.md
          - operations/mail.md
          - operations/backup.md
          - operations/upgrading.md
          - operations/single-sign-on.md
          - operations/federation.md
          - operations/proxies.md
      - Larger sites:
          - operations/running.md
          - operations/several-hosts.md
          - operations/redis-cluster.md
          - operations/tls.md
          - operations/outages.md
          - operations/monitoring.md
      - Reference:
          - operations/configuration.md
          - operations/data.md
          - operations/outgoing.md
          - runbooks.md
          - security.md
          - tested.md
      - Upgrade notes:
          - releases/0.8.md
          - releases/0.7.md
          - releases/0.6.md
          - releases/0.5.md
          - releases/0.4.md
          - releases/0.3.md
          - releases/0.2.md
  - App developers:
      - api.md
      - api/accounts.md
      - api/users.md
      - api/tweets.md
      - api/drafts.md
      - api/media.md
      - api/timelines.md
      - api/groups.md
      - api/search.md
      - api/messages.md
      - api/notifications.md
      - api/live.md
      - api/blocking.md
      - api/moderation.md
      - api/archives.md
      - api/federation.md
      - api/grpc.md
      - apps.md
  - Contributors:
      - architecture.md
      - workers.md
      - recipes.md
      - translating.md
      - testing.md
      - releasing.md
      - performance.md
      - Design decisions:
          - decisions/README.md
          - decisions/outbox.md
          - decisions/posting.md
          - decisions/visibility.md
          - decisions/queries.md
          - decisions/workers.md
          - decisions/connections.md
          - decisions/timelines.md
          - decisions/cache.md
          - decisions/redis-cluster.md
          - decisions/search-versions.md
          - decisions/search-tokens.md
          - decisions/sessions.md
          - decisions/rate-limits.md
          - decisions/deleted-accounts.md
