"""Downloads RabbitMQ 4 for `make hosts` from conda-forge.

Debian 12 has version 3.10, which may not recover from a network partition.
See docs/operations/several-hosts.md.
"""

import shlex
import shutil

from deploy.services import conda, programs, unpacking

_PROGRAMS = {"rabbitmq4": "lib/rabbitmq/sbin/rabbitmq-server", "epmd4": "lib/erlang/bin/epmd"}


def download() -> None:
    """Installs RabbitMQ 4 in a conda environment, and writes wrapper scripts for it.

    A conda environment cannot be moved, so only the folder of wrappers is created atomically.
    """
    folder = programs.get_folder("rabbitmq4")
    prefix = folder / "environment"
    shutil.rmtree(prefix, ignore_errors=True)  # left by an interrupted download
    conda.create(prefix, "rabbitmq-server=4.2")
    erlang = shlex.quote(str(prefix / "lib/erlang/bin"))
    with unpacking.atomic_folder(folder / "bin") as staging_dir:
        for name, path in _PROGRAMS.items():
            program = shlex.quote(str(prefix / path))
            (staging_dir / name).write_text(f'#!/bin/sh\nPATH={erlang}:$PATH exec {program} "$@"\n')
            (staging_dir / name).chmod(0o755)
