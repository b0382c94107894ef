"""Describes the commands with their arguments and flags, and the make targets with their variables.

`compare_inputs.py` explains the entries.
"""

import argparse
import re
import runpy
import warnings
from collections.abc import Collection, Iterator
from contextlib import suppress
from functools import partial
from typing import Any
from unittest import mock

from django.conf import settings
from django.core.management import BaseCommand, get_commands, load_command_class

from tests.released.samples import find_accepted

Commands = Iterator[tuple[str, dict[str, Any]]]

_MODULES = ("deploy.services", "deploy.stack", "deploy.test")
# Django's own commands that the docs tell operators to run.
_DJANGO_COMMANDS = ("collectstatic", "createsuperuser")
_NUMBERS_OF_VALUES = {None: (1, 1), "?": (0, 1), "*": (0, "many"), "+": (1, "many")}
_NUMBERS_OF_VALUES |= {argparse.REMAINDER: (0, "many"), argparse.PARSER: (1, "many")}


def describe() -> dict[str, Any]:
    description = dict(describe_makefile((settings.BASE_DIR / "Makefile").read_text()))
    for module in _MODULES:
        description.update(describe_parser(f"python -m {module}", _find_parser(module)))

    common_flags = BaseCommand().create_parser("manage.py", "")._option_string_actions
    for name, app in get_commands().items():
        if name in _DJANGO_COMMANDS or (settings.BASE_DIR / app).is_dir():
            parser = load_command_class(app, name).create_parser("manage.py", name)
            description.update(describe_parser(f"manage.py {name}", parser, common_flags))
    return description


def _find_parser(module: str) -> argparse.ArgumentParser:
    """Returns the module's argument parser, by running it with `--help`, which has no effects."""
    with (
        mock.patch("sys.argv", [module, "--help"]),
        mock.patch.object(argparse.ArgumentParser, "print_help", autospec=True) as print_help,
        warnings.catch_warnings(action="ignore"),  # runpy warns if another test has imported it
        suppress(SystemExit),
    ):
        runpy.run_module(module, run_name="__main__")
    return print_help.call_args.args[0]


def describe_parser(
    name: str, parser: argparse.ArgumentParser, ignored_flags: Collection[str] = ("-h", "--help")
) -> Commands:
    """Yields the command and its subcommands. Positional arguments are named by position."""
    inputs = {}
    positionals = [action for action in parser._actions if not action.option_strings]
    for action in parser._actions:
        for key in action.option_strings or [f"argument {positionals.index(action) + 1}"]:
            if key not in ignored_flags:
                inputs[key] = _describe_action(parser, action)
        if isinstance(action, argparse._SubParsersAction):
            for word, subparser in action.choices.items():
                yield from describe_parser(f"{name} {word}", subparser, ignored_flags)
    yield name, inputs


def _describe_action(parser: argparse.ArgumentParser, action: argparse.Action) -> dict[str, Any]:
    minimum, maximum = _NUMBERS_OF_VALUES.get(action.nargs, (action.nargs, action.nargs))
    description: dict[str, Any] = {"values": f"{minimum} to {maximum}"}
    if action.required:
        description["required"] = True
    if isinstance(action, argparse._AppendAction):
        description["repeatable"] = True
    if maximum:
        description |= find_accepted(partial(_accepts, action), action.choices or ())
    for group in parser._mutually_exclusive_groups:
        if action in group._group_actions:
            others = [other for other in group._group_actions if other is not action]
            description["excludes"] = [flag for other in others for flag in other.option_strings]
            if group.required:
                description["required"] = True
    return description


def _accepts(action: argparse.Action, text: str) -> bool:
    try:
        value = action.type(text) if action.type else text
    except argparse.ArgumentTypeError, TypeError, ValueError:
        return False
    return action.choices is None or value in action.choices


def describe_makefile(text: str) -> Commands:
    """Yields each make target with the user-settable variables that affect its recipe."""
    text = re.sub(r"(?m)^#.*|## .*", "", text.replace("\\\n", " "))
    definitions = re.findall(r"(?m)^(\w+) *([?:]?=)(.*)", text)
    fixed = {name for name, operator, _ in definitions if operator != "?="} | {"CURDIR", "MAKE"}
    bodies = {name: value for name, _, value in definitions}
    prerequisites: dict[str, list[str]] = {}
    for targets, needed, recipe in re.findall(r"(?m)^([\w./ -]+):(?!=)(.*)((?:\n\t.*)*)", text):
        needed = re.sub(r"\$\((\w+)\)", lambda use: bodies.get(use[1], ""), needed)
        for target in targets.split():
            bodies[target] = bodies.get(target, "") + needed + recipe
            prerequisites.setdefault(target, []).extend(needed.split())

    def find_variables(name: str) -> set[str]:
        used = set(re.findall(r"(?<!\$)\$[({]([A-Z_]+)[)}]", bodies.get(name, "")))
        return used.union(*map(find_variables, [*used, *prerequisites.get(name, [])]))

    for target in prerequisites:
        if not target.startswith("."):
            yield f"make {target}", {name: {} for name in sorted(find_variables(target) - fixed)}
