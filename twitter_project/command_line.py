"""The entry point of `manage.py`, which is named `microblog` in an installed package."""

import os
import re
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

import django
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, execute_from_command_line, load_command_class
from environs import EnvError, EnvValidationError

from common.database import version_check
from common.errors import OUTAGES, ServiceError, is_outage, one_line
from twitter_project import env_file, folders
from upkeep import variable_sources
from upkeep.program import INSTALLED_NAME, PROGRAM
from upkeep.version import describe_version

_SETTINGS_VARIABLE = env_file.SETTINGS_VARIABLE
# These commands write the installation's `.env`, so they start without settings and call `set_up`
# later.
_SITE_CREATING_COMMANDS = ("init", "restore")
# These commands may open a database that lacks migrations. The servers among them refuse it after
# their chance to migrate.
_COMMANDS_BEFORE_MIGRATING = (
    *("migrate", "migrate_databases", "makemigrations", "showmigrations", "sqlmigrate"),
    *("backup", "check", "shell", "test"),
    *("serve", "runserver", "run_live_server", "run_media_server"),
)
# Our words for the messages of environs that do not begin with "Must".
_REQUIREMENTS = {
    "Not a valid boolean.": "must be on or off",
    "Not a valid integer.": "must be a whole number",
    "Not a valid number.": "must be a number",
    "Special numeric values (nan or infinity) are not permitted.": "must be a finite number",
}


def run(arguments: Sequence[str]) -> None:
    """Runs a management command.

    Ctrl-C, configuration errors, outages and the errors of services are reported in one line,
    without a traceback.
    """
    if PROGRAM.startswith(INSTALLED_NAME) and "--version" in arguments:
        print(describe_version())  # noqa: T201 Django's --version prints Django's version
        return
    try:
        _execute([PROGRAM, *arguments[1:]])
    except version_check.WrongVersion as error:
        sys.exit(_explain_wrong_version(error))
    except (ServiceError, *OUTAGES) as error:
        sys.exit(_explain_server_error(error))
    except EnvValidationError as error:
        sys.exit(_explain_invalid_variable(error))
    except (EnvError, ImproperlyConfigured) as error:
        sys.exit(variable_sources.add_to_message(one_line(error)))
    except OSError as error:
        sys.exit(f"{one_line(error)}{variable_sources.format_cause(error)}")
    except ModuleNotFoundError as error:
        if not f"{os.environ.get(_SETTINGS_VARIABLE)}.".startswith(f"{error.name}."):
            raise
        variable = variable_sources.describe(_SETTINGS_VARIABLE)
        sys.exit(f"{variable}: there is no module {error.name}")
    except KeyboardInterrupt:
        sys.exit("interrupted")


def set_up() -> None:
    """Loads the installation's `.env`, its settings and Django's apps."""
    _choose_settings()
    django.setup(set_prefix=False)


def _execute(arguments: list[str]) -> None:
    command = arguments[1] if len(arguments) > 1 else None
    if command in _SITE_CREATING_COMMANDS:
        env_file.load(may_be_missing=True)
        load_command_class("twitter_project", command).run_from_argv(arguments)
        return
    if command == "test":
        os.environ["ENV_FILE"] = ""
    has_settings = _SETTINGS_VARIABLE in os.environ
    _choose_settings(may_lack_file=False)
    if (file := env_file.loaded()) and not has_settings:
        _protect_site(file, command)
    if command not in _COMMANDS_BEFORE_MIGRATING:
        version_check.require_migrations()
    execute_from_command_line(arguments)


def _protect_site(file: Path, command: str | None) -> None:
    """Refuses commands that would harm the real site whose `.env` was loaded implicitly."""
    try:
        folders.refuse_root(file)
    except CommandError as error:
        sys.exit(str(error))
    if command == "seed_demo" and os.environ[_SETTINGS_VARIABLE].endswith(".prod"):
        sys.exit(
            f"{file} is that of a real site, and the demo's passwords are public: "
            f"to add the demo there anyway, set {_SETTINGS_VARIABLE} in your shell"
        )


def _choose_settings(*, may_lack_file: bool = True) -> None:
    env_file.load(may_be_missing=may_lack_file)
    os.environ.setdefault(_SETTINGS_VARIABLE, "twitter_project.settings.dev")


def _explain_invalid_variable(error: EnvValidationError) -> str:
    name = str(error).split('"')[1]  # the error has the name only in its text
    requirements = [
        _REQUIREMENTS.get(message) or re.sub(r"^Must", "must", message).removesuffix(".")
        for message in error.error_messages
    ]
    return f"{variable_sources.describe(name)} {' and '.join(requirements)}"


def _explain_wrong_version(error: version_check.WrongVersion) -> str:
    """Names a lost database instead of its missing migrations, whose remedy would hide the loss."""
    from upkeep import lost_data  # needs the settings

    with suppress(*OUTAGES), version_check.accept_unmigrated():
        if lost_data.is_lost():
            return lost_data.format_refusal()
    return str(error)


def _explain_server_error(error: Exception) -> str:
    if is_outage(error):
        return f"a server does not answer: {one_line(error)}{variable_sources.format_cause(error)}"
    return one_line(error)
