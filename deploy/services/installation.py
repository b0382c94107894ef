"""Downloads missing programs without root. On a terminal, it asks for confirmation first."""

import sys
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from deploy.local.errors import DeployError
from deploy.services import (
    client_apps,
    conda,
    elasticsearch_build,
    packages,
    patroni,
    programs,
    rabbitmq4,
    unpacking,
)

# The disk space that each download takes on a minimal Debian 12. A system that has some of the
# dependencies needs less.
_MEGABYTES = {
    "postgresql": 260,
    "redis": 10,
    "rabbitmq": 70,
    "jdk": 290,
    "maven": 40,
    "elasticsearch": 40,
    "haproxy": 10,
    "caddy": 40,
    "new-caddy": 60,
    "nginx": 10,
    "systemd": 30,
    "seaweedfs": 200,
    "pgbouncer": 10,
    "promtool": 100,
    "chromium": 540,
    "whole-chromium": 650,  # the browser with its UI, as opposed to the headless shell
    "webkit": 680,
    "xvfb": 240,
    "firefox": 570,
    "geckodriver": 10,
    "grpcurl": 30,
    "page-fonts": 30,
    "curl": 10,
    "openssl": 10,
    "ps": 10,
    "iproute2": 10,
    "nftables": 10,
    "etcd": 30,
    "rabbitmq4": 340,
    "patroni": 50,
    "toot": 30,
    "mastodon_py": 50,
    "megalodon": 30,
    "http_ece": 1,
    "fedify": 110,
    "oidc-provider": 10,
    "pasture": 110,
    "browser-compat": 50,
}


@dataclass(frozen=True)
class Step:
    name: str
    megabytes: int
    destination: str
    run: Callable[[], None]


def is_obtainable(name: str) -> bool:
    """Returns whether the program is installed, or `install` can try to download it."""
    if programs.find(name) is not None:
        return True
    if name == "elasticsearch":
        return all(map(is_obtainable, elasticsearch_build.TOOLS))
    if name in programs.CLIENTS:
        return name in programs.FROM_PYPI or programs.find("npm") is not None
    if programs.DOWNLOAD_BY_PROGRAM.get(name) in programs.FROM_CONDA:
        return conda.find_installer() is not None
    return name in programs.DOWNLOAD_BY_PROGRAM and packages.is_offered(
        programs.DOWNLOAD_BY_PROGRAM[name]
    )


def install(names: Sequence[str], other_steps: Iterable[Step] = ()) -> dict[str, str]:
    """Downloads the missing programs and runs the other steps, after a single confirmation.

    Returns a one-line error for each program that is still missing, and for each of `other_steps`
    that failed or was declined.
    """
    other_steps = list(other_steps)
    with TemporaryDirectory(prefix="microblog-apt-") as folder:
        steps = [*other_steps, *_plan(names, packages.Apt(Path(folder)))]
        if steps and not _confirm(steps):
            failures = {step.name: "you declined the download" for step in steps}
        else:
            failures = _run(steps)
    problems = {}
    for name in names:
        if programs.find(name) is None:
            step = programs.DOWNLOAD_BY_PROGRAM.get(name, name)
            failure = failures.get(step)
            problems[name] = f"{step}: {failure}" if failure else programs.describe_missing(name)
    for step in (other.name for other in other_steps if other.name in failures):
        problems[step] = f"{step}: {failures[step]}"
    return problems


def _plan(names: Sequence[str], apt: packages.Apt) -> list[Step]:
    def download(name: str) -> None:
        if name == "seaweedfs":
            conda.download_program(name, package="seaweedfs", program="weed")
        elif name == "new-caddy":
            conda.download_program(name, package="caddy>=2.11", program="caddy")
        elif name in ("geckodriver", "grpcurl"):
            conda.download_program(name, package=name, program=name)
        elif name == "rabbitmq4":
            rabbitmq4.download()
        elif name == "pasture":
            client_apps.download_into_venv(name)
        elif name in programs.FROM_PYPI:
            client_apps.download_from_pypi(name)
        elif name in programs.FROM_NPM:
            client_apps.download_from_npm(name)
        elif name == "patroni":
            patroni.download(apt.fetch(name))
        else:
            unpacking.unpack(name, apt.fetch(name))

    missing = [name for name in names if programs.find(name) is None and is_obtainable(name)]
    builds = []
    if "elasticsearch" in missing:
        missing += [tool for tool in elasticsearch_build.TOOLS if programs.find(tool) is None]
        home = str(programs.get_elasticsearch_home())
        builds = [
            Step("elasticsearch", _MEGABYTES["elasticsearch"], home, elasticsearch_build.build)
        ]
    return [
        Step(name, _MEGABYTES[name], str(programs.get_folder(name)), partial(download, name))
        for name, program_names in programs.DOWNLOADS.items()
        if set(program_names) & set(missing)
    ] + builds


def _confirm(steps: Sequence[Step]) -> bool:
    print("These programs are missing and will be downloaded:")
    for step in steps:
        print(f"  {step.name:<20} {step.megabytes:>5} MB  into {step.destination}")
    print(
        f"They take at most about {sum(step.megabytes for step in steps)} MB. "
        "The system's packages stay as they are, and nothing will start by itself.",
        flush=True,
    )
    if not (sys.stdin and sys.stdin.isatty() and sys.stdout.isatty()):
        return True
    try:
        return input("Download them? [Y/n] ").strip().lower() in ("", "y", "yes")
    except EOFError:
        print()
        return False


def _run(steps: Sequence[Step]) -> dict[str, str]:
    """Runs the steps, and returns the error of each step that failed."""
    failures = {}
    for step in steps:
        print(f"downloading {step.name} ...", flush=True)
        try:
            step.run()
        except (DeployError, OSError) as error:
            failures[step.name] = str(error)
    return failures
