"""The number of workers that a machine carries."""

import os
from pathlib import Path

import pytest
from pytest_django import Settings

from common.limits.media import MEGABYTE
from upkeep.doctor.configuration import check_workers
from upkeep.machine import Machine, measure


@pytest.mark.parametrize(
    ("cores", "megabytes", "workers"),
    [
        (4, 500, 1),
        (4, 1024, 1),
        (1, 8000, 1),
        (2, 1850, 2),  # what Linux leaves of 2 GB
        (4, 1850, 2),
        (4, 3800, 4),
        (64, 256_000, 8),
    ],
)
def test_a_worker_needs_a_core_and_memory(cores: int, megabytes: int, workers: int) -> None:
    assert Machine(cores, megabytes * MEGABYTE).workers == workers


@pytest.mark.parametrize(
    ("groups", "files"),
    [
        pytest.param("0::/", {"cpu.max": "50000 100000", "memory.max": "1048576"}, id="container"),
        pytest.param(
            "0::/system.slice/microblog.service",
            {
                "system.slice/memory.max": "1048576",
                "system.slice/cpu.max": "max 100000",
                "system.slice/microblog.service/memory.max": "max",
                "system.slice/microblog.service/cpu.max": "100000 100000",
            },
            id="unit and slice",
        ),
        pytest.param(
            "4:memory:/docker/a1\n3:cpu,cpuacct:/docker/a1",
            {
                "memory/memory.limit_in_bytes": "1048576",
                "cpu,cpuacct/cpu.cfs_quota_us": "100000",
                "cpu,cpuacct/cpu.cfs_period_us": "100000",
            },
            id="version 1",
        ),
    ],
)
def test_the_limits_of_control_groups_count(
    tmp_path: Path, groups: str, files: dict[str, str]
) -> None:
    texts = {"proc/self/cgroup": groups} | {f"sys/fs/cgroup/{name}": files[name] for name in files}
    for name, text in texts.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(f"{text}\n")

    assert measure(tmp_path) == Machine(cores=1, memory=MEGABYTE)


def test_doctor_says_how_many_workers_the_server_can_carry(settings: Settings) -> None:
    settings.IS_PRODUCTION, settings.EMBEDDED_DATABASE = True, False
    settings.BACKGROUND_THREADS = ["messaging.background_threads.start"]

    [finding] = check_workers()

    assert finding.text == f"WEB_WORKERS is 1; {measure()} can carry {measure().workers}"
    assert not finding.is_problem


def test_a_system_without_control_groups_has_all_its_cores(tmp_path: Path) -> None:
    assert measure(tmp_path).cores == os.process_cpu_count()
