"""Each service lists its background jobs in its `jobs.py`."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.conf import settings as configured
from django.core.management import get_commands, load_command_class
from pytest_django import Settings

from common.jobs import collect_jobs

SWITCHES = {"FEDERATION": "listed", "MEMBERS_ONLY": True, "OIDC_ISSUER": "https://id.example"}


def list_paths() -> list[str]:
    jobs = collect_jobs(*configured.ALL_SERVICES)
    return [*jobs.relay, *jobs.worker, *jobs.prunes]


def find_declared(service: str) -> Iterator[str]:
    """Yields the functions that have a decorator of `periodic`, or are named `prune_…`."""
    for file in Path(configured.BASE_DIR, service).rglob("*.py"):
        module = ".".join(file.relative_to(configured.BASE_DIR).with_suffix("").parts)
        for node in ast.parse(file.read_text()).body:
            if isinstance(node, ast.FunctionDef) and (
                node.name.startswith("prune_")
                or any(ast.unparse(call).startswith("periodic.") for call in node.decorator_list)
            ):
                yield f"{module}.{node.name}"


def test_each_job_is_listed_once(settings: Settings) -> None:
    for name, value in SWITCHES.items():
        setattr(settings, name, value)
    declared = [path for service in configured.ALL_SERVICES for path in find_declared(service)]

    assert set(list_paths()) == set(declared), "list each job in its service's jobs.py"
    assert len(list_paths()) == len(declared)


def test_the_workers_commands_run_each_of_their_jobs_once(settings: Settings) -> None:
    settings.FEDERATION = "listed"
    names = [
        name for name in get_commands() if name.startswith("run_") and name.endswith("_worker")
    ]

    commands = [load_command_class(get_commands()[name], name) for name in names]

    paths = [path for command in commands for path in command.job_paths]
    assert sorted(paths) == sorted(collect_jobs(*configured.ALL_SERVICES).worker)


@pytest.mark.parametrize(
    ("switch", "names"),
    [
        (
            "FEDERATION",
            {"apply_domain_changes", "apply_moves", "evict_oldest", "prune_remote_posts"}
            | {"remove_suspended_followers"},
        ),
        ("MEMBERS_ONLY", {"send_broadcasts", "queue_digests"}),
        ("OIDC_ISSUER", {"expire_identities"}),
    ],
)
def test_a_switch_adds_its_jobs(settings: Settings, switch: str, names: set[str]) -> None:
    usual_paths = set(list_paths())

    setattr(settings, switch, SWITCHES[switch])

    added_paths = set(list_paths()) - usual_paths
    own_paths = set(find_declared("federation")) if switch == "FEDERATION" else set()
    assert own_paths <= added_paths
    assert {path.rpartition(".")[2] for path in added_paths - own_paths} == names
