"""Checks the image, the Kubernetes files, HAProxy's routes and production's settings."""

import re
import subprocess
import tomllib
from collections.abc import Callable
from pathlib import Path
from typing import Any

import kubernetes_validate
import pytest
import yaml
from django.conf import settings
from django.utils.module_loading import import_string

from messaging.worker import workers
from tests.boundaries.conftest import StartProduction
from tests.boundaries.test_boundaries import PRODUCTION
from tests.boundaries.test_compose import read_our_services
from tests.support.commands import ROOT, run
from twitter_project.settings.local_keys import keys

KUBERNETES = ROOT / "deploy/kubernetes"
KUBERNETES_VERSION = "1.30"
KEDA = "keda.sh/"  # not in the schemas of Kubernetes

LAYOUTS = sorted({file.stem for file in (ROOT / "deploy/stack").glob("*.cfg")} - {"haproxy"})
# The routes outside media that take or send files.
TRANSFERS = (
    *("/compose/media", "/documents/7.7", "/settings/data/export", "/settings/data/import"),
    *("/users/me/export", "/users/me/import"),
)

# The keys of the Secret that each process uses.
SECRETS_OF_ALL = {"DATABASE_URL", "SECRET_KEY", "JWT_VERIFYING_KEY"}
SECRETS_OF_CLIENTS = SECRETS_OF_ALL | {"REDIS_URL", "RABBITMQ_URL", "GRPC_TOKEN_KEYS"}
SECRETS_OF_STORAGE = {"S3_ACCESS_KEY", "S3_SECRET_KEY"}
SECRETS_OF_ACCOUNTS = {"JWT_SIGNING_KEY", "OIDC_CLIENT_SECRET"}
SECRETS = {
    "migrate": SECRETS_OF_ALL,
    "relay": SECRETS_OF_CLIENTS | {"EMAIL_URL"},
    "accounts-grpc": SECRETS_OF_CLIENTS | SECRETS_OF_ACCOUNTS,
    "tweets-grpc": SECRETS_OF_CLIENTS,
    "notifications-grpc": SECRETS_OF_CLIENTS,
    "tweets-worker": SECRETS_OF_CLIENTS,
    "notifications-worker": SECRETS_OF_CLIENTS,
    "feed-worker": SECRETS_OF_CLIENTS,
    "search-worker": SECRETS_OF_CLIENTS | {"ELASTICSEARCH_URL"},
    "live-worker": SECRETS_OF_CLIENTS,
    "live": SECRETS_OF_CLIENTS,
    "media": SECRETS_OF_CLIENTS | SECRETS_OF_STORAGE,
    "media-grpc": SECRETS_OF_CLIENTS | SECRETS_OF_STORAGE,
    "media-worker": SECRETS_OF_CLIENTS | SECRETS_OF_STORAGE,
    "web": SECRETS_OF_CLIENTS | SECRETS_OF_STORAGE | SECRETS_OF_ACCOUNTS | {"ELASTICSEARCH_URL"},
}

MANIFESTS = [
    document
    for file in sorted(KUBERNETES.glob("*.yaml"))
    for document in yaml.safe_load_all(file.read_text())
]
CONFIG = {doc["metadata"]["name"]: doc["data"] for doc in MANIFESTS if doc["kind"] == "ConfigMap"}
SECRET = {**PRODUCTION, "GRPC_TOKEN_KEYS": "k" * 32, "EMAIL_URL": "smtps://a:b@mail.example.com"}
SECRET |= dict.fromkeys([*SECRETS_OF_STORAGE, "OIDC_CLIENT_SECRET"], "test")
PROVIDER = {"OIDC_ISSUER": "https://id.example.com", "OIDC_CLIENT_ID": "microblog"}
PODS = [doc for doc in MANIFESTS if doc["kind"] in ("Deployment", "Job", "StatefulSet")]
WORKLOADS = [doc for doc in PODS if doc["metadata"]["name"] not in ("proxy", "redis")]  # ours


@pytest.mark.parametrize(
    "manifest", MANIFESTS, ids=lambda doc: f"{doc['kind']}-{doc['metadata']['name']}"
)
def test_a_manifest_is_valid(manifest: dict[str, Any]) -> None:
    if manifest["apiVersion"].startswith(KEDA):
        assert manifest["spec"]["scaleTargetRef"]["name"] in names("Deployment")
        return
    kubernetes_validate.validate(manifest, KUBERNETES_VERSION, strict=True)


@pytest.mark.parametrize("workload", PODS, ids=lambda doc: doc["metadata"]["name"])
def test_a_pod_has_no_unneeded_privileges(workload: dict[str, Any]) -> None:
    pod = workload["spec"]["template"]["spec"]
    assert pod["automountServiceAccountToken"] is False
    assert pod["securityContext"]["runAsNonRoot"] is True
    for container in pod["containers"]:
        assert container["securityContext"] == {
            "allowPrivilegeEscalation": False,
            "readOnlyRootFilesystem": True,
            "capabilities": {"drop": ["ALL"]},
        }
        assert {"requests", "limits"} <= set(container["resources"])


@pytest.mark.parametrize(
    "deployment",
    [doc for doc in WORKLOADS if doc["kind"] == "Deployment"],
    ids=lambda doc: doc["metadata"]["name"],
)
def test_a_deployment_has_probes_and_an_existing_command(deployment: dict[str, Any]) -> None:
    [container] = deployment["spec"]["template"]["spec"]["containers"]
    assert "readinessProbe" in container
    # The monitoring port has a thread of its own: a busy server must not be killed.
    assert container["livenessProbe"]["httpGet"] == {"path": "/health", "port": 9100}
    assert container["command"][:2] == ["python", "manage.py"]
    assert command_exists(container["command"][2])
    labels = deployment["spec"]["template"]["metadata"]["labels"]
    assert deployment["spec"]["selector"]["matchLabels"].items() <= labels.items()


def test_each_deployment_has_a_number_of_replicas_or_an_autoscaler() -> None:
    """With both, each `apply` would take back what the autoscaler did."""
    scaled = names("HorizontalPodAutoscaler") | names("ScaledObject")
    fixed = {doc["metadata"]["name"] for doc in PODS if "replicas" in doc["spec"]}

    assert scaled.isdisjoint(fixed)
    assert names("Deployment") <= scaled | fixed


def test_every_queue_scales_its_workers() -> None:
    scaled = {
        trigger["metadata"]["queueName"]
        for doc in MANIFESTS
        if doc["kind"] == "ScaledObject"
        for trigger in doc["spec"]["triggers"]
    }

    assert scaled == {worker.queue for worker in workers().values()}


def test_the_proxys_configuration_has_the_files_that_it_reads() -> None:
    manifest = (KUBERNETES / "proxy.yaml").read_text()

    created = re.findall(r"--from-file=(\S+)", manifest)
    assert created
    assert all((ROOT / file).exists() for file in created)
    read = re.findall(r"-f, /etc/microblog/([\w.]+)", manifest)
    assert read == [Path(file).name for file in created]
    probes = set(re.findall(r"Probe: .*path: (\S+),", manifest))
    assert probes == set(re.findall(r"monitor-uri (\S+)", (ROOT / created[-1]).read_text()))


@pytest.mark.parametrize(
    "service",
    [doc for doc in MANIFESTS if doc["kind"] == "Service"],
    ids=lambda doc: doc["metadata"]["name"],
)
def test_a_policy_allows_traffic_to_each_service(service: dict[str, Any]) -> None:
    """The policy `closed` denies the rest."""
    allowed = {
        port["port"]
        for policy in MANIFESTS
        if policy["kind"] == "NetworkPolicy" and selects(policy, service["spec"]["selector"])
        for rule in policy["spec"].get("ingress", [])
        for port in rule["ports"]
    }
    assert {port["targetPort"] for port in service["spec"]["ports"]} <= allowed


def selects(policy: dict[str, Any], labels: dict[str, str]) -> bool:
    selector = policy["spec"]["podSelector"]
    return selector.get("matchLabels", {}).items() <= labels.items() and all(
        labels.get(wanted["key"]) in wanted["values"]
        for wanted in selector.get("matchExpressions", [])
    )


@pytest.mark.parametrize("workload", WORKLOADS, ids=lambda doc: doc["metadata"]["name"])
def test_a_pod_gets_only_the_secrets_that_it_needs_to_start(
    workload: dict[str, Any], start_production: StartProduction
) -> None:
    name = workload["metadata"]["name"]
    [container] = workload["spec"]["template"]["spec"]["containers"]
    environment: dict[str, str] = {}
    for source in container["envFrom"]:  # ConfigMaps only
        environment |= CONFIG[source["configMapRef"]["name"]]
    taken = set()
    for variable in container["env"]:
        if "value" in variable:
            environment[variable["name"]] = variable["value"]
        else:
            taken.add(variable["valueFrom"]["secretKeyRef"]["key"])
            environment[variable["name"]] = SECRET[variable["name"]]
    assert taken == SECRETS[name]

    assert start_production(environment) == "started"
    assert start_production(environment | PROVIDER) == "started"


def test_the_image_and_its_build_context_have_every_package() -> None:
    copied = re.findall(r"^COPY (?!--from)(\S+) ", (ROOT / "Dockerfile").read_text(), re.MULTILINE)
    allowed = (ROOT / ".dockerignore").read_text().split()

    assert {f"!{name}" for name in copied} == {name for name in allowed if name.startswith("!")}
    build = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["hatch"]["build"]
    assert set(build["targets"]["wheel"]["only-include"]) <= set(copied)


def test_every_process_of_compose_has_a_deployment() -> None:
    assert read_our_services().keys() - {"migrate"} | {"proxy"} == names("Deployment")


def test_the_documented_upgrade_gives_every_pod_the_new_image() -> None:
    manual = (ROOT / "docs/operations/upgrading.md").read_text()
    commands = re.findall(r"^apply\b.*", manual, re.MULTILINE)
    script = ["IMAGE=example.com/microblog:7", "kubectl() { cat; echo ---; }", *commands]

    applied = subprocess.check_output(["sh", "-c", "\n".join(script)], cwd=ROOT, text=True)

    assert applied.count("image: example.com/microblog:7\n") == len(WORKLOADS)


def test_the_pods_of_each_deployment_are_spread_over_hosts() -> None:
    for deployment in (doc["spec"] for doc in WORKLOADS if doc["kind"] == "Deployment"):
        [spread] = deployment["template"]["spec"]["topologySpreadConstraints"]

        assert spread["topologyKey"] == "kubernetes.io/hostname"
        assert spread["labelSelector"] == deployment["selector"]


def test_the_relay_can_call_the_services() -> None:
    """It posts scheduled tweets."""
    [relay] = [doc for doc in WORKLOADS if doc["metadata"]["name"] == "relay"]
    [container] = relay["spec"]["template"]["spec"]["containers"]

    assert {"configMapRef": {"name": "microblog-grpc"}} in container["envFrom"]


def test_each_cluster_runs_with_the_documented_options() -> None:
    compose = yaml.safe_load((ROOT / "docker-compose.cluster.yml").read_text())["services"]
    [kubernetes] = [doc for doc in PODS if doc["metadata"]["name"] == "redis"]
    [container] = kubernetes["spec"]["template"]["spec"]["containers"]
    documented = (ROOT / "docs/operations/redis-cluster.md").read_text()

    for option in ("--cluster-node-timeout 5000", "--cluster-require-full-coverage no"):
        assert option in documented
        assert option in " ".join(compose["redis-2"]["command"])
        assert option in " ".join(container["args"])


@pytest.mark.parametrize("layout", [*LAYOUTS, "../hosts/files/haproxy"])
@pytest.mark.parametrize("service", settings.SERVICES)
def test_haproxy_sends_each_route_to_its_service(service: str, layout: str) -> None:
    config = (ROOT / f"deploy/stack/{layout}.cfg").read_text()
    rules = re.findall(r"use_backend (?:web_)?(\w+) if (.+)", config)
    fits: dict[str, Callable[[str, str], object]] = {
        "path": lambda path, value: path == value,
        "path_beg": lambda path, value: path.startswith(value),
        "path_reg": lambda path, value: re.search(value, path),
    }

    def find_backend(path: str) -> str:
        for backend, condition in rules:
            for kind, values in re.findall(r"\{ (\w+) (.+?) \}", condition):
                if any(fits[kind](path, value) for value in values.split()):
                    return "pages" if backend == "web" else str(backend)
        return "pages"

    patterns = import_string(f"{service}.urls.urlpatterns")
    paths = ["/" + re.sub(r"<.+?>", "7", str(pattern.pattern)) for pattern in patterns]

    backend = "pages" if service == "web" else settings.SERVICE_HOSTS.get(service, service)
    if layout != "services" and service not in ("media", "live"):
        backend = "pages"  # the default one, which serves every service
    expected = {path: "media" if path in TRANSFERS else backend for path in paths}
    assert {path: find_backend(path) for path in paths} == expected


def test_doctor_accepts_a_process_without_the_signing_key(
    tmp_path: Path,
) -> None:
    verifying = keys(tmp_path / "keys.json")["verifying_key"]
    environment = {
        **PRODUCTION,
        "DJANGO_SETTINGS_MODULE": "twitter_project.settings.prod",
        "JWT_SIGNING_KEY": "none",
        "JWT_VERIFYING_KEY": verifying,
    }

    found = run("manage.py", "doctor", environment=environment)

    assert "the token keys are a pair" in found.stdout


def test_production_with_real_secrets_passes_djangos_checks() -> None:
    environment = {
        **PRODUCTION,
        "DJANGO_SETTINGS_MODULE": "twitter_project.settings.prod",
        "SECRET_KEY": "".join(map(chr, range(48, 123))),
    }

    answer = run(
        "manage.py", "check", "--deploy", "--fail-level", "WARNING", environment=environment
    )

    assert answer.returncode == 0, answer.stderr


_ASK = """
import django

django.setup()
from django.test import Client

for secure in (False, True):
    answer = Client(headers={"host": "example.com"}).get("/nowhere", secure=secure)
    print(answer.status_code, *map(answer.get, ("Location", "Strict-Transport-Security")), sep=", ")
"""


@pytest.mark.parametrize(
    ("variables", "header"),
    [
        ({}, "max-age=86400"),
        (
            {
                "SECURE_HSTS_SECONDS": "31536000",
                "SECURE_HSTS_INCLUDE_SUBDOMAINS": "on",
                "SECURE_HSTS_PRELOAD": "on",
            },
            "max-age=31536000; includeSubDomains; preload",
        ),
    ],
    ids=["by default", "as asked"],
)
def test_production_redirects_to_https_and_browsers_remember_it(
    variables: dict[str, str], header: str
) -> None:
    environment = {
        **PRODUCTION,
        "DJANGO_SETTINGS_MODULE": "twitter_project.settings.prod",
        "ALLOWED_HOSTS": "example.com",
        "RATE_LIMITS": "off",
        **variables,
    }

    answer = run("-c", _ASK, environment=environment)

    assert answer.stdout.splitlines() == [
        "301, https://example.com/nowhere, None",
        f"404, None, {header}",
    ], answer.stderr


def names(kind: str) -> set[str]:
    return {doc["metadata"]["name"] for doc in MANIFESTS if doc["kind"] == kind}


def command_exists(name: str) -> bool:
    return any(ROOT.glob(f"*/management/commands/{name}.py"))
