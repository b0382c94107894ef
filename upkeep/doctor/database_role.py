"""Warns a site whose role is the superuser that PostgreSQL's image has created under Compose."""

from collections.abc import Iterator

from django.conf import settings
from django.db import connections

from upkeep.doctor.findings import Finding

# They fit both Compose files. deploy/database-role.yaml has the script.
STEPS = (
    "docker compose stop",
    "docker compose up --wait postgres",
    "docker compose exec postgres psql -U microblog -f /docker-entrypoint-initdb.d/role.sql",
    "docker compose up --wait",
)
# The first role of every server has the id 10. The script converts only that role, and an operator
# has chosen any other superuser on purpose.
_IS_FIRST_ROLE_SQL = """
SELECT rolsuper AND oid = 10 AND rolname = 'microblog' FROM pg_roles WHERE rolname = current_user
"""


def check_role(component: str, using: str) -> Iterator[Finding]:
    if not settings.IS_PRODUCTION:
        return
    with connections[using].cursor() as cursor:
        cursor.execute(_IS_FIRST_ROLE_SQL)
        (is_first_role,) = cursor.fetchone()
    if is_first_role:
        text = "the site's role is a superuser, which can run programs on PostgreSQL's server"
        remedy = f"under Compose, make a backup, and then run: {' && '.join(STEPS)}"
        yield Finding(component, text, remedy, is_warning=True)
