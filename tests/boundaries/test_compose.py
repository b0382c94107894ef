"""Checks the files of Docker Compose without an engine."""

import json
import re
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from importlib.resources import files
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path
from typing import Any

import jsonschema
import pytest
import yaml

from deploy.local import ports
from tests.boundaries.test_boundaries import PRODUCTION
from tests.support.commands import ROOT, run
from tests.support.plugins.programs import environment_with
from tests.support.servers.image import DOCKERFILE
from upkeep.doctor import database_role

SITE_FILES = ("docker-compose.yml", "docker-compose.cluster.yml", "deploy/one-server/compose.yaml")

# The variables of the manual that `.env` must not change: the Compose file lays out the processes.
_OF_THE_LAYOUT = re.compile(
    r"\w+_DATABASE_URL|\w+_GRPC(_LISTEN)?|GRPC_TLS_\w+|ENV_FILE|SINGLE_PROCESS|PORT|DATA_DIR|LIVELY"
    r"|WEB_WORKERS|OTEL_SERVICE_NAME|BACKUP_DIR"
)


def read_our_services() -> dict[str, Any]:
    services = yaml.safe_load((ROOT / "docker-compose.yml").read_text())["services"]
    return {name: one for name, one in services.items() if one["image"] == "microblog:latest"}


def test_one_service_builds_the_image_and_none_pulls_it() -> None:
    """Builds of one tag that run at the same time fail."""
    services = read_our_services()

    assert [name for name, service in services.items() if "build" in service] == ["migrate"]
    assert {service["pull_policy"] for service in services.values()} == {"never"}


def test_compose_passes_on_every_variable_of_the_manual() -> None:
    manual = (ROOT / "docs/operations/configuration.md").read_text()
    first_columns = " ".join(re.findall(r"^\| (`.+?) \|", manual, re.MULTILINE))
    documented = set(re.findall(r"`([A-Z0-9_]+)`", first_columns))
    passed = {name for service in read_our_services().values() for name in service["environment"]}

    assert "LOG_LEVEL" in documented
    assert {name for name in documented - passed if not _OF_THE_LAYOUT.fullmatch(name)} == set()


@pytest.mark.parametrize("name", [file.name for file in ROOT.glob("docker-compose*.yml")])
def test_a_compose_file_is_valid(name: str) -> None:
    schema = files("check_jsonschema") / "builtin_schemas/vendor/compose-spec.json"

    jsonschema.validate(yaml.safe_load((ROOT / name).read_text()), json.loads(schema.read_text()))


@pytest.mark.parametrize("name", SITE_FILES)
def test_every_container_of_a_site_rotates_its_log(name: str) -> None:
    services = yaml.safe_load((ROOT / name).read_text())["services"].values()
    lasting = [service for service in services if "image" in service and "profiles" not in service]

    assert {service.get("logging", {}).get("driver") for service in lasting} == {"local"}


@pytest.mark.parametrize("name", ["docker-compose.yml", "deploy/one-server/compose.yaml"])
def test_a_new_database_gets_the_script_that_doctor_names(name: str) -> None:
    compose = yaml.safe_load((ROOT / name).read_text())
    [included], [mount] = compose["include"], compose["services"]["postgres"]["configs"]
    configs = yaml.safe_load((ROOT / name).parent.joinpath(included).read_text())["configs"]

    assert "content" in configs[mount["source"]]
    assert mount["target"].startswith("/docker-entrypoint-initdb.d/")
    assert any(step.endswith(f" -f {mount['target']}") for step in database_role.STEPS)


def list_http_checks() -> list[object]:
    """Returns the command of each health check that makes an HTTP request."""
    [of_image] = re.findall(r"(?m)^HEALTHCHECK .* CMD (.+)", DOCKERFILE)
    checks = {"Dockerfile": json.loads(of_image)}
    for name in (*SITE_FILES, "docker-compose.test.yml"):
        for service, options in yaml.safe_load((ROOT / name).read_text())["services"].items():
            kind, *words = options.get("healthcheck", {}).get("test", ["NONE"])
            words = ["/bin/sh", "-c", *words] if kind == "CMD-SHELL" else words
            if "http://" in "".join(words) and words not in checks.values():
                checks[f"{name}:{service}"] = words
    return [pytest.param(words, id=name) for name, words in checks.items()]


class _Healthy(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()


@pytest.mark.parametrize("check", list_http_checks())
def test_a_health_check_ignores_the_proxy_of_dockers_configuration(check: list[str]) -> None:
    environment = {
        "PATH": f"{Path(sys.executable).parent}:{environment_with('curl')['PATH']}",
        "http_proxy": f"http://127.0.0.1:{ports.find_free()}",
    }
    with HTTPServer(("127.0.0.1", 0), _Healthy) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        words = [re.sub(r":\d+/", f":{server.server_port}/", word) for word in check]

        assert subprocess.run(words, env=environment, check=False).returncode == 0


def test_every_process_that_uses_redis_uses_the_cluster_of_compose() -> None:
    cluster = yaml.safe_load((ROOT / "docker-compose.cluster.yml").read_text())["services"]
    ours = read_our_services().keys() - {"migrate"}

    assert {name for name, service in cluster.items() if "image" not in service} == ours
    nodes = [name for name, service in cluster.items() if "healthcheck" in service]
    assert len(nodes) == 6
    created = " ".join(cluster["redis-create"]["command"])
    for node in nodes:
        assert f"{cluster[node]['networks']['default']['ipv4_address']}:6379" in created


def test_postgresql_ends_statements_whose_client_has_gone() -> None:
    """docs/operations/outages.md asks for it."""
    for name, server in (("docker-compose", "postgres"), ("docker-compose.test", "postgres-test")):
        services = yaml.safe_load((ROOT / f"{name}.yml").read_text())["services"]
        assert "client_connection_check_interval=5s" in services[server]["command"]


def test_the_nodes_of_the_cluster_keep_their_addresses() -> None:
    """Docker gives the others addresses of `ip_range`."""
    cluster = yaml.safe_load((ROOT / "docker-compose.cluster.yml").read_text())
    [pool] = cluster["networks"]["default"]["ipam"]["config"]
    subnet, free = IPv4Network(pool["subnet"]), IPv4Network(pool["ip_range"])
    nodes = {
        IPv4Address(service["networks"]["default"]["ipv4_address"])
        for service in cluster["services"].values()
        if "networks" in service
    }

    assert free.subnet_of(subnet)
    assert all(node in subnet and node not in free for node in nodes)


@pytest.mark.parametrize("layers", [[""], ["", ".cluster"]], ids=["one", "cluster"])
def test_compose_waits_for_every_container_that_ends(layers: list[str]) -> None:
    """`up --wait` takes any other container that ends for a failure, whatever its exit code."""
    ending, awaited = set(), set()
    for layer in layers:
        compose = yaml.safe_load((ROOT / f"docker-compose{layer}.yml").read_text())
        for name, service in compose["services"].items():
            if service.get("restart") == "no":
                ending.add(name)
            for other, dependency in service.get("depends_on", {}).items():
                if dependency["condition"] == "service_completed_successfully":
                    awaited.add(other)

    assert ending
    assert ending == awaited


@pytest.mark.parametrize("secret", ["JWT_SIGNING_KEY", "OIDC_CLIENT_SECRET"])
def test_only_processes_that_serve_accounts_have_its_secrets_in_compose(secret: str) -> None:
    given = {name: one["environment"][secret] for name, one in read_our_services().items()}

    assert {name for name, key in given.items() if key != "none"} == {"web", "accounts-grpc"}


def test_the_documented_command_makes_every_secret_of_compose(tmp_path: Path) -> None:
    documented = (ROOT / "docs/operations/running.md").read_text()
    [command] = re.findall(r"```sh\n(\(.*?> \.env\n\))\n```", documented, re.DOTALL)
    subprocess.run(["sh", "-c", command], cwd=tmp_path, env=environment_with("openssl"), check=True)
    made = (tmp_path / ".env").read_text()
    # Compose gives a meaning to `$`, `#`, quotes and line breaks.
    secrets = dict(re.findall(r"^(\w+)=([\w+/=]+)$", made, re.MULTILINE))
    assert len(secrets) == len(made.splitlines())

    found = run(
        "manage.py",
        "doctor",
        environment={
            **PRODUCTION,
            **secrets,
            "DJANGO_SETTINGS_MODULE": "twitter_project.settings.prod",
        },
    )

    compose = (ROOT / "docker-compose.yml").read_text()
    assert secrets.keys() == set(re.findall(r"\$\{(\w+):\?\}", compose))
    assert "the token keys are a pair" in found.stdout
    assert "SECRET_KEY is long enough" in found.stdout
