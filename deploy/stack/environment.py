"""The environment of the stack's processes: production's settings on the servers of the tests.

Secrets are generated at the first start and kept in the stack's folder.
"""

import hashlib
import os
import sys
from dataclasses import dataclass
from pathlib import Path

from deploy.local import ports
from deploy.services import servers
from deploy.stack.topology import grpc_target, name_databases
from twitter_project.settings.local_keys import keys

SERVER_PORTS = servers.TEST_PORTS
RABBITMQ_URL = f"amqp://{servers.USER}:{servers.PASSWORD}@{ports.LOOPBACK}:{SERVER_PORTS.rabbitmq}"
# These variables are inherited from the caller, because a busy machine needs longer deadlines.
_INHERITED_VARIABLES = ("DATABASE_DEADLINE_SECONDS", "GRPC_DEADLINE_SECONDS")


@dataclass(frozen=True)
class Options:
    name: str
    folder: Path
    topology: str
    redis_db: int
    has_rate_limits: bool
    email_url: str = ""


def make_environment(options: Options, stack_ports: dict[str, int]) -> dict[str, str]:
    secrets = keys(options.folder / "keys.json")
    host = ports.LOOPBACK
    environment = {
        "PATH": f"{Path(sys.executable).parent}:/usr/local/bin:/usr/bin:/bin:/usr/sbin",
        "LANG": "C.UTF-8",
        "PYTHONUNBUFFERED": "1",
        "DJANGO_SETTINGS_MODULE": "twitter_project.settings.prod",
        "ENV_FILE": "",  # this clone's `.env` may belong to a real site
        "DATA_DIR": str(options.folder),
        "REDIS_URL": redis_url(options.redis_db),
        "RABBITMQ_URL": f"{RABBITMQ_URL}/{options.name}",
        "ELASTICSEARCH_URL": f"http://{host}:{SERVER_PORTS.elasticsearch}",
        "ELASTICSEARCH_INDEX": f"{options.name}-tweets",
        "SECRET_KEY": secrets["secret_key"],
        "JWT_SIGNING_KEY": secrets["signing_key"],
        "JWT_VERIFYING_KEY": secrets["verifying_key"],
        "GRPC_TOKEN_KEYS": hashlib.sha256(f"grpc {secrets['secret_key']}".encode()).hexdigest(),
        "ALLOWED_HOSTS": "127.0.0.1,localhost",
        "SITE_URL": f"http://{host}:{stack_ports['PORT']}",
        "SECURE_SSL_REDIRECT": "false",
        "DEMO_LOGINS": "on",
        "NUM_PROXIES": "1",
        "PROXY_HEADERS": "forwarded",
        "RATE_LIMITS": "true" if options.has_rate_limits else "false",
    }
    environment |= {name: os.environ[name] for name in _INHERITED_VARIABLES if name in os.environ}
    if options.email_url:
        environment |= {"EMAIL_URL": options.email_url, "EMAIL_FROM": "microblog@localhost"}
    databases = name_databases(options.topology, options.name)
    environment["DATABASE_URL"] = database_url(databases["accounts"])
    if options.topology == "databases":
        for service, database in databases.items():
            environment[f"{service.upper()}_DATABASE_URL"] = database_url(database)
    environment["USERS_GRPC"] = grpc_target("accounts", stack_ports)
    environment["TWEETS_GRPC"] = grpc_target("tweets", stack_ports)
    environment["NOTIFICATIONS_GRPC"] = grpc_target("notifications", stack_ports)
    environment["MEDIA_GRPC"] = environment["NOTIFICATIONS_GRPC"]  # one process serves both
    return environment | {name: str(port) for name, port in stack_ports.items()}


def database_url(name: str) -> str:
    user, port = f"{servers.USER}:{servers.PASSWORD}", SERVER_PORTS.postgres
    return f"postgres://{user}@{ports.LOOPBACK}:{port}/{name}"


def redis_url(database: int) -> str:
    return f"redis://{ports.LOOPBACK}:{SERVER_PORTS.redis}/{database}"
