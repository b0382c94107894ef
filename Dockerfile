# One image for all processes; the command chooses one.
# See docker-compose.yml and deploy/one-server/compose.yaml.
FROM python:3.14-slim-trixie AS build
WORKDIR /app
RUN python -m venv /venv
COPY requirements/base.txt requirements/base.txt
RUN /venv/bin/pip install --no-cache-dir --disable-pip-version-check --require-hashes \
    -r requirements/base.txt
COPY manage.py ./
COPY accounts accounts
COPY archives archives
COPY common common
COPY federation federation
COPY feed feed
COPY grpc_services grpc_services
COPY hydration hydration
COPY live live
COPY mastodon_api mastodon_api
COPY media media
COPY messaging messaging
COPY moderation moderation
COPY notifications notifications
COPY operations operations
COPY search search
COPY tweets tweets
COPY twitter_project twitter_project
COPY upkeep upkeep
COPY web web
# COPY keeps the clone's modes, which depend on its umask, and another user runs the image.
RUN chmod -R u=rwX,go=rX .
RUN /venv/bin/python -m compileall -q .
# The production settings require these variables. collectstatic does not use their values.
RUN DJANGO_SETTINGS_MODULE=twitter_project.settings.prod DATA_DIR=/data SINGLE_PROCESS=on \
    DATABASE_URL=sqlite:///:memory: REDIS_URL=redis://127.0.0.1:1 ALLOWED_HOSTS=none \
    SECRET_KEY=none JWT_SIGNING_KEY=none JWT_VERIFYING_KEY=none \
    /venv/bin/python manage.py collectstatic --no-input --verbosity 0

FROM python:3.14-slim-trixie
# `backup` and `restore` need these programs, in at least the version of the PostgreSQL server.
# Debian 13 has version 17, which also reads the dumps of 18.
RUN apt-get update && apt-get install --yes --no-install-recommends postgresql-client-17 \
    && rm -rf /var/lib/apt/lists/*
# A new volume at /data/media or /data/site gets that folder's owner.
RUN useradd --system --uid 10001 --no-create-home app && install -d -o app /data/media /data/site
COPY --from=build /venv /venv
COPY --from=build /app /app
COPY --from=build /data/static /data/static
WORKDIR /app
# With fewer heaps (MALLOC_ARENA_MAX), glibc keeps less of the threads' freed memory.
ENV PATH=/venv/bin:$PATH PYTHONUNBUFFERED=1 PYTHONDONTWRITEBYTECODE=1 DATA_DIR=/data \
    DJANGO_SETTINGS_MODULE=twitter_project.settings.prod MALLOC_ARENA_MAX=2
USER 10001
EXPOSE 8000
# For web, the default command; docker-compose.yml sets the checks of the others.
# Each check ignores the proxy that Docker's configuration may pass to every container.
HEALTHCHECK --interval=5s --timeout=3s --start-period=30s \
    CMD ["python", "-c", "import urllib.request as r; r.build_opener(r.ProxyHandler({})).open('http://127.0.0.1:8000/health', timeout=2)"]
CMD ["python", "manage.py", "serve", "--host", "0.0.0.0", "--drain", "5"]
