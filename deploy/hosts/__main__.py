"""`python -m deploy.hosts`: the command line of `make hosts`."""

import argparse
import sys
from pathlib import Path

from deploy.hosts import lifecycle, machines
from deploy.hosts.network import FOLDER, HOSTS
from deploy.local.errors import DeployError
from deploy.local.failures import FAILURES, report_failure
from deploy.local.interrupts import raise_on_interrupts

DESCRIPTION = f"""\
Runs the site of docs/operations/several-hosts.md on this machine, as root on Linux. Its three
hosts are network namespaces, with the addresses {HOSTS[0].address} to {HOSTS[-1].address}.
Only the commands `run` and `manage` can reach them. Data and logs are in {FOLDER}.
"""


def make_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="python -m deploy.hosts", description=DESCRIPTION)
    commands = parser.add_subparsers(dest="command", required=True, metavar="COMMAND")
    start = commands.add_parser("start", help="start the hosts, and wait until they are ready")
    commands.add_parser("stop", help="remove the hosts with their data, also after a crash")
    run = commands.add_parser(
        "run", help="run a client of the hosts; starts and removes them if they are not running"
    )
    for command in (start, run):
        command.add_argument("--files", type=Path, help="a changed copy of deploy/hosts/files")
    run.add_argument("words", nargs="+", metavar="WORD", help="the client's command, after --")
    manage = commands.add_parser("manage", help="run manage.py on a host")
    manage.add_argument("host", type=int, choices=range(1, len(HOSTS) + 1))
    manage.add_argument("words", nargs=argparse.REMAINDER, help="the arguments of manage.py")
    return parser


def main() -> int:
    options = make_parser().parse_args()
    raise_on_interrupts()
    try:
        if options.command == "run":
            return lifecycle.run(options.words, options.files)
        if options.command == "start":
            lifecycle.start(options.files)
        elif options.command == "stop":
            lifecycle.stop()
        else:
            _exec_manage(options.host, options.words)
    except FAILURES as error:
        return report_failure("hosts", error)
    return 0


def _exec_manage(number: int, arguments: list[str]) -> None:
    lifecycle.require_root()
    if not lifecycle.is_running():
        raise DeployError("the hosts are not running: start them with `make hosts`")
    machines.exec_manage(HOSTS[number - 1], *arguments)


if __name__ == "__main__":
    sys.exit(main())
