"""Generates the test hosts' secrets, and writes their configuration from the operators' files."""

import json
import secrets
from pathlib import Path

from deploy.hosts.filling import REDIS_PORTS, render_config_files, write_private
from deploy.hosts.network import CLIENT_NAMESPACE, FOLDER, HOSTS
from twitter_project.settings.local_keys import keys

S3_URL = f"http://{CLIENT_NAMESPACE.address}:8333"
BUCKET = "microblog"
_SECRET_NAMES = (
    *("POSTGRES_PASSWORD", "DATABASE_PASSWORD", "REDIS_PASSWORD", "RABBITMQ_PASSWORD"),
    *("ERLANG_COOKIE", "GRPC_TOKEN", "S3_SECRET_KEY"),
)
_SECRETS_FILE = FOLDER / "secrets.json"


def write_all(files: Path) -> None:
    """Generates the secrets, and writes each host's configuration into its `etc` folder."""
    write_private(
        _SECRETS_FILE, json.dumps({name: secrets.token_hex(24) for name in _SECRET_NAMES})
    )
    addresses = {f"HOST_{number}": host.address for number, host in enumerate(HOSTS, 1)}
    for host in HOSTS:
        texts = render_config_files({"HOST": host.address, **addresses, **read_secrets()}, files)
        texts["site.env"] += _format_test_site_env()
        # The tests read the database from outside the three hosts.
        rule = f"pg_hba:\n    - host all all {CLIENT_NAMESPACE.address}/32 scram-sha-256\n"
        texts["patroni.yml"] = texts["patroni.yml"].replace("pg_hba:\n", rule)
        # The data folder must be replaced in the file itself, because Redis changes into that
        # folder before it reads its command-line options.
        for name in (f"redis-{port}.conf" for port in REDIS_PORTS):
            texts[name] = texts[name].replace("/var/lib/redis", f"{host.folder}/redis")
        (host.folder / "etc").mkdir(parents=True)
        for name, text in texts.items():
            write_private(host.folder / "etc" / name, text)


def read_secrets() -> dict[str, str]:
    values: dict[str, str] = json.loads(_SECRETS_FILE.read_text())
    return values


def read_pairs(file: Path, separator: str = "=") -> dict[str, str]:
    """Parses a file in which each line has a name and a value."""
    lines = (line for line in file.read_text().splitlines() if line and not line.startswith("#"))
    return {name: value for name, _, value in (line.partition(separator) for line in lines)}


def _format_test_site_env() -> str:
    """Returns the variables that a real operator would already have in the site's .env file."""
    site_keys = keys(FOLDER / "keys.json")
    variables = {
        "SECRET_KEY": site_keys["secret_key"],
        "JWT_SIGNING_KEY": site_keys["signing_key"].splitlines()[1],
        "JWT_VERIFYING_KEY": site_keys["verifying_key"].splitlines()[1],
        "ALLOWED_HOSTS": ",".join(host.address for host in HOSTS),
        "SITE_URL": f"http://{HOSTS[0].address}",
        "SECURE_SSL_REDIRECT": "false",
        "RATE_LIMITS": "false",
        "DEMO_LOGINS": "on",
        "S3_BUCKET": BUCKET,
        "S3_ENDPOINT_URL": S3_URL,
        "S3_REGION": "us-east-1",
        "S3_ACCESS_KEY": BUCKET,
        "S3_SECRET_KEY": read_secrets()["S3_SECRET_KEY"],
    }
    return "".join(f"{name}={value}\n" for name, value in variables.items())
