"""Rules for all services that import contracts cannot check."""

import json
from pathlib import Path

import pytest
from django.apps import apps
from django.core.management import CommandError, call_command, get_commands
from pytest_django import Settings

from tests.boundaries.conftest import StartProduction
from tests.support.commands import run, run_each

SERVICES = {
    "accounts",
    "tweets",
    "feed",
    "search",
    "notifications",
    "media",
    "moderation",
    "archives",
    "federation",
}
OUR_APPS = {*SERVICES, "grpc_services", "messaging", "twitter_project", "upkeep"}
OUR_COMMANDS = sorted(name for name, app in get_commands().items() if app in OUR_APPS)

PRODUCTION = {
    "DATABASE_URL": "postgres://app:app@127.0.0.1:1/app",
    "REDIS_URL": "redis://127.0.0.1:1/0",
    "RABBITMQ_URL": "amqp://127.0.0.1:1/",
    "ELASTICSEARCH_URL": "http://127.0.0.1:1",
    "SECRET_KEY": "not a secret",
    "JWT_SIGNING_KEY": "not a key",
    "JWT_VERIFYING_KEY": "not a key",
    "ALLOWED_HOSTS": "127.0.0.1:1,example.com",  # `doctor` requests the first
}
# Nothing listens on port 1.
ALL_DOWN = {
    "DJANGO_SETTINGS_MODULE": "twitter_project.settings.dev",
    "DATABASE_URL": "postgres://test:test@127.0.0.1:1/test",
    "REDIS_URL": "redis://127.0.0.1:1/0",
    "RABBITMQ_URL": "amqp://test:test@127.0.0.1:1/",
    "ELASTICSEARCH_URL": "http://127.0.0.1:1",
}


def test_no_relation_joins_two_services() -> None:
    joined = {
        f"{model._meta.label}.{field.name} -> {field.related_model._meta.label}"
        for model in apps.get_models()
        for field in model._meta.get_fields()
        if field.is_relation
        and field.related_model is not None
        and not isinstance(field.related_model, str)
        and len({model._meta.app_label, field.related_model._meta.app_label} & OUR_APPS) == 2
    }

    assert joined == set()


@pytest.mark.parametrize("name", PRODUCTION)
def test_production_needs_each_of_its_secrets_and_servers(
    name: str, start_production: StartProduction
) -> None:
    assert name in start_production(PRODUCTION | {name: ""})
    assert name in start_production(without(name))


def test_a_service_starts_with_the_settings_that_it_needs(
    start_production: StartProduction,
) -> None:
    unsigning = without("JWT_SIGNING_KEY") | {"SERVICES": "tweets,feed,search"}
    without_index = without("ELASTICSEARCH_URL") | {"SERVICES": "accounts,tweets,feed"}
    alone = {**PRODUCTION, "RABBITMQ_URL": "", "ELASTICSEARCH_URL": "", "SINGLE_PROCESS": "on"}

    for environment in (PRODUCTION, unsigning, without_index, alone):
        assert start_production(environment) == "started"


LOCAL_GRPC = {"USERS_GRPC": "127.0.0.1:50051", "TWEETS_GRPC": "dns:///localhost:50052"}
KEY = {"GRPC_TOKEN_KEYS": "k" * 32}
CERTIFICATES = {f"GRPC_TLS_{name}": "/some/file.pem" for name in ("CA", "CERTIFICATE", "KEY")}


@pytest.mark.parametrize(
    ("environment", "end"),
    [
        (LOCAL_GRPC, "started"),
        ({"USERS_GRPC": "accounts:50051"}, "accounts:50051: gRPC beyond loopback"),
        ({"TWEETS_GRPC_LISTEN": "0.0.0.0:50052"}, "0.0.0.0:50052: gRPC beyond loopback"),
        ({"USERS_GRPC": "accounts:50051", **KEY}, "started"),
        ({"USERS_GRPC": "accounts:50051", **CERTIFICATES}, "started"),
        ({"GRPC_TLS_CA": "/some/file.pem"}, "all or none"),
        ({"GRPC_TOKEN_KEYS": "short"}, "32 characters"),
    ],
    ids=str,
)
def test_production_needs_credentials_for_grpc_beyond_loopback(
    environment: dict[str, str], end: str, start_production: StartProduction
) -> None:
    assert end in start_production(PRODUCTION | environment)


@pytest.mark.parametrize(
    ("module", "services", "imports"),
    [
        ("feed.management.commands.run_feed_worker", "feed,search", False),
        ("twitter_project.wsgi", "feed", False),
        ("twitter_project.wsgi", "search", True),
    ],
)
def test_only_a_process_that_searches_imports_elasticsearch(
    module: str, services: str, imports: bool
) -> None:
    code = f"import django; django.setup(); import {module}, sys; print(*sys.modules)"

    answer = run("-c", code, environment=ALL_DOWN | {"SERVICES": services})

    assert answer.returncode == 0, answer.stderr
    assert ("elasticsearch" in answer.stdout.split()) is imports


@pytest.mark.parametrize(("service", "imports"), [("feed", False), ("search", True)])
def test_a_grpc_server_of_search_imports_elasticsearch_before_its_first_call(
    service: str, imports: bool
) -> None:
    code = (
        "import django, sys; django.setup(); from grpc_services.servers import Server; "
        f"Server({service!r}, address='127.0.0.1:0'); print(*sys.modules)"
    )

    response = run("-c", code, environment=ALL_DOWN | {"SERVICES": "feed,search"})

    assert response.returncode == 0, response.stderr
    assert ("elasticsearch" in response.stdout.split()) is imports


@pytest.mark.parametrize("command", ["run_search_worker", "rebuild_search"])
def test_search_commands_need_the_search_service(command: str, settings: Settings) -> None:
    settings.SERVICES = ["feed"]

    with pytest.raises(CommandError, match="add search to SERVICES"):
        call_command(command)


def without(name: str) -> dict[str, str]:
    return {key: value for key, value in PRODUCTION.items() if key != name}


def test_test_settings_refuse_another_database(tmp_path: Path) -> None:
    environment = {
        "DATABASE_URL": "postgres://test:test@127.0.0.1:5433/production",
        "DATA_DIR": str(tmp_path),
    }

    answer = run("-c", "import twitter_project.settings.test", environment=environment)

    assert answer.returncode != 0
    assert "'production' is not a test database" in answer.stderr.splitlines()[-1]


@pytest.mark.parametrize("command", OUR_COMMANDS)
def test_every_command_has_help(command: str, capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        call_command(command, "--help")

    assert ended.value.code == 0
    text = capsys.readouterr().out
    assert command in text
    assert text.split("options:")[0].strip().splitlines()[-1].strip(), "has a description"


@pytest.mark.parametrize(
    "command",
    [
        "run_outbox_relay",
        "run_feed_worker",
        "run_search_worker",
        "run_tweets_worker",
        "run_media_worker",
        "run_notifications_worker",
    ],
)
def test_a_worker_without_a_broker_url_is_refused(command: str, settings: Settings) -> None:
    settings.RABBITMQ_URL = None

    with pytest.raises(CommandError, match='RABBITMQ_URL is not set: see "Run a worker"'):
        call_command(command)


def test_a_command_reports_a_server_that_is_down_in_one_line() -> None:
    commands = [
        "dead_letters list", "serve --port 0 --migrate", "seed_demo", "reconcile_counters",
        "rebuild_feed", "rebuild_search", "prune_accounts", "migrate",
    ]  # fmt: skip

    answer = run_each(commands, environment=ALL_DOWN)

    ends = [json.loads(line) for line in answer.stdout.splitlines() if line.startswith('"')]
    assert len(ends) == len(commands), answer.stderr
    for command, end in zip(commands, ends, strict=True):
        assert end.startswith(("CommandError: ", "a server does not answer: ")), f"{command}: {end}"
        assert "\n" not in end


def test_a_failed_command_ends_with_one_line_and_a_status() -> None:
    answer = run("manage.py", "dead_letters", "list", environment=ALL_DOWN)

    assert answer.returncode == 1
    assert len(answer.stderr.splitlines()) == 1, answer.stderr
    assert "RabbitMQ" in answer.stderr
