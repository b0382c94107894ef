"""`python -m deploy.services`: the command line of `make services`."""

import argparse
import sys
from collections.abc import Callable
from functools import partial

from deploy.local.failures import FAILURES, report_failure
from deploy.local.interrupts import raise_on_interrupts
from deploy.services import lifecycle, programs

DESCRIPTION = """\
Runs the four servers that the tests need, on 127.0.0.1 and on ports of their own:

  PostgreSQL     5433   user test, password test, database test_db
  Redis          6380
  RabbitMQ       5673   user test, password test; management on 15673
  Elasticsearch  9201   8.11.0, no password

Uses docker-compose.test.yml if a Docker engine answers, and otherwise this machine's programs.
On Debian and Ubuntu, missing programs are downloaded into ~/.cache/microblog-services without
root. So are the programs that tests start themselves, such as haproxy. Nothing is installed
system-wide. Data and logs stay in .services/; Redis starts empty.
Run it in the root of the repository.
"""

COMMANDS: dict[str, tuple[Callable[[], None], str]] = {
    "start": (
        lifecycle.start,
        "install what is missing, start the servers that are down, wait until all are ready",
    ),
    "stop": (lifecycle.stop, "stop the servers that start started; keeps their data"),
    "status": (lifecycle.status, "ask each server whether it is ready; exit 1 unless all are"),
    "install": (lifecycle.install, "install what is missing and start nothing"),
    "install-clients": (
        partial(lifecycle.install, required=programs.CLIENTS, optional=()),
        "install the clients that `make test-clients` runs",
    ),
}


def main() -> int:
    parser = argparse.ArgumentParser(
        prog="python -m deploy.services",
        description=DESCRIPTION,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    subparsers = parser.add_subparsers(dest="command", required=True, metavar="COMMAND")
    for name, (_, text) in COMMANDS.items():
        subparsers.add_parser(name, help=text, description=text[0].upper() + text[1:] + ".")
    command, _ = COMMANDS[parser.parse_args().command]

    raise_on_interrupts()
    try:
        command()
    except FAILURES as error:
        return report_failure("services", error)
    return 0


if __name__ == "__main__":
    sys.exit(main())
