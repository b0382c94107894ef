"""Which changes of a command, a make target or a variable count as breaks."""

import argparse
from typing import Any

import pytest
from marshmallow import fields, validate

from common.command_options import count, port
from tests.released.compare_inputs import Entries, find_breaks
from tests.released.describe_commands import describe_makefile, describe_parser
from tests.released.describe_variables import describe_compose, describe_field

pytestmark = pytest.mark.embedded


def command(*names: str, **options: Any) -> Entries:
    parser = argparse.ArgumentParser()
    if names:
        parser.add_argument(*names, **options)
    return dict(describe_parser("run", parser))


def with_subcommands(*words: str) -> Entries:
    parser = argparse.ArgumentParser()
    subparsers = parser.add_subparsers(required=True)
    for word in words:
        subparsers.add_parser(word)
    return dict(describe_parser("run", parser))


def two_flags(*, are_exclusive: bool) -> Entries:
    parser = argparse.ArgumentParser()
    group = parser.add_mutually_exclusive_group() if are_exclusive else parser
    group.add_argument("-a")
    group.add_argument("-b")
    return dict(describe_parser("run", parser))


def makefile(text: str) -> Entries:
    return dict(describe_makefile(text))


def variable(field: fields.Field, **more: Any) -> Entries:
    return {"settings": {"X": describe_field(field) | more}}


def compose(text: str) -> Entries:
    return {"compose": describe_compose(text)}


def one_of(*choices: str) -> fields.Field:
    return fields.Str(validate=validate.OneOf(choices))


# In each row the first description accepts more. So the way back is a harmless addition.
@pytest.mark.parametrize(
    ("wide", "narrow", "message"),
    [
        (command(), {}, "run: is gone"),
        (command("--x"), command(), "run > --x: is gone"),
        (command("-x", "--x"), command("--x"), "run > -x: is gone"),
        (
            command("--x", action=argparse.BooleanOptionalAction),
            command("--x", action="store_true"),
            "run > --no-x: is gone",
        ),
        (command("ids", nargs="*"), command(), "run > argument 1: is gone"),
        (command("--x"), command("--x", required=True), "run > --x: is newly required"),
        (command("id", nargs="?"), command("id"), "run > argument 1: is newly required"),
        (
            command("--x", nargs="+"),
            command("--x"),
            "run > --x: took 1 to many values, takes 1 to 1",
        ),
        (command("--x", nargs="?"), command("--x"), "run > --x: took 0 to 1 values, takes 1 to 1"),
        (command("--x", action="append"), command("--x"), "run > --x: is no longer repeatable"),
        (
            command("--x", choices=["a", "b"]),
            command("--x", choices=["a"]),
            "run > --x: no longer accepts 'b'",
        ),
        (command("--x"), command("--x", choices=["a"]), "run > --x: no longer accepts any text"),
        (
            command("--x", type=float),
            command("--x", type=int),
            "run > --x: no longer accepts '0.5'",
        ),
        (command("--x", type=int), command("--x", type=port), "run > --x: no longer accepts '-1'"),
        (with_subcommands("start", "stop"), with_subcommands("start"), "run stop: is gone"),
        (
            two_flags(are_exclusive=False),
            two_flags(are_exclusive=True),
            "run > -a: newly excludes -b",
        ),
        (makefile("a:\nb:\n"), makefile("a:\n"), "make b: is gone"),
        (makefile("a:\n\tgo $(if $(X),-x)"), makefile("a: ## $(X)\n\tgo"), "make a > X: is gone"),
        (
            makefile("URL = :$(PORT)\na: b\nb:\n\tgo \\\n$(URL)"),
            makefile("URL = :80\na: b\nb:\n\tgo \\\n$(URL)"),
            "make a > PORT: is gone",
        ),
        (makefile("X ?= 1\na:\n\t$(X)"), makefile("X := 1\na:\n\t$(X)"), "make a > X: is gone"),
        (variable(fields.Str()), {"settings": {}}, "settings > X: is gone"),
        (
            variable(fields.Str()),
            variable(fields.Str(), **{"required in": ["production"]}),
            "settings > X: is newly required in production",
        ),
        (variable(one_of("a", "b")), variable(one_of("a")), "settings > X: no longer accepts 'b'"),
        (variable(fields.Float()), variable(fields.Int()), "settings > X: no longer accepts '0.5'"),
        (
            variable(fields.Int()),
            variable(fields.Int(validate=validate.Range(0))),
            "settings > X: no longer accepts '-1'",
        ),
        (compose("${X:-1}"), compose(""), "compose > X: is gone"),
        (compose("${X:-1}"), compose("${X:?}"), "compose > X: is newly required"),
    ],
)
def test_an_input_may_accept_more_but_not_less(
    wide: Entries, narrow: Entries, message: str
) -> None:
    assert next(find_breaks(wide, narrow), None) == message
    assert list(find_breaks(narrow, wide)) == []


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (command(), command("id"), "run > argument 1: is newly required"),
        (compose(""), compose("${X:?}"), "compose > X: is newly required"),
        (
            command("--x", action="store_true"),
            command("--x"),
            "run > --x: took 0 to 0 values, takes 1 to 1",
        ),
        (command("--x", type=port), command("--x", type=count), "run > --x: no longer accepts '0'"),
    ],
)
def test_an_input_that_needs_other_values_is_a_break(
    old: Entries, new: Entries, message: str
) -> None:
    assert list(find_breaks(old, new)) == [message]


def test_an_argument_may_get_another_name() -> None:
    assert list(find_breaks(command("user"), command("username"))) == []
