"""The parts of `init --compose`, which runs in a container of deploy/one-server/compose.yaml."""

from collections.abc import Sequence

from django.core.management.base import CommandError

from twitter_project.installing import system_files
from twitter_project.installing.questions import Questions

CADDYFILE = "caddy/Caddyfile"  # relative to the folder of `.env`
START_STEPS = "To start the site behind Caddy, run:\n  docker compose up --wait"
_UPSTREAM = "site:8000"
_CONTAINER_VARIABLES = ("ENV_FILE", "DATA_DIR", "DATABASE_URL", "REDIS_URL")
_FIXED_FLAGS = ("--database-url", "--redis-url", "--port")


def check(questions: Questions) -> None:
    """Refuses to prepare other servers or folders than the site's container will use."""
    if not all(map(questions.environment.get, _CONTAINER_VARIABLES)):
        raise CommandError(
            "--compose: works only in a container; in deploy/one-server, run "
            "`docker compose run --rm manage init --compose`"
        )
    for flag in _FIXED_FLAGS:
        if questions.find_flag(flag) is not None:
            raise CommandError(f"{flag}: has no effect with --compose; leave it out")


def render_caddyfile(domains: Sequence[str]) -> str:
    return system_files.render_caddyfile(domains, _UPSTREAM, restart="docker compose restart caddy")
